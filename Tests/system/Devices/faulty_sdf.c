// Adds the faults of faults.h to the library of sdf.c, which it is linked with. It takes any PIN.
#define _GNU_SOURCE
#include <dlfcn.h>

#include "faults.h"

enum { UNKNOWERR = 0x01000001, COMMFAIL = 0x01000003, PRKRERR = 0x01000018 };

#define PLAIN(name) ((typeof(&name))dlsym(RTLD_NEXT, #name))
#define FAULTY(name, code, parameters, arguments) \
    int name parameters { return fails() ? code : PLAIN(name) arguments; }

int SDF_OpenDevice(void **device) {
    connect_again();
    return fails() ? COMMFAIL : PLAIN(SDF_OpenDevice)(device);
}

int SDF_GetPrivateKeyAccessRight(void *s, int index, char *pin, int length) {
    if (fails()) return size_of("vague") < 0 ? COMMFAIL : UNKNOWERR;
    return refuses_pin() ? PRKRERR : PLAIN(SDF_GetPrivateKeyAccessRight)(s, index, "12345678", 8);
}

FAULTY(SDF_OpenSession, COMMFAIL, (void *device, void *s), (device, s))
FAULTY(SDF_ExportSignPublicKey_ECC, COMMFAIL, (void *s, int index, void *key), (s, index, key))
FAULTY(SDF_ExportEncPublicKey_ECC, COMMFAIL, (void *s, int index, void *key), (s, index, key))
FAULTY(SDF_InternalSign_ECC, COMMFAIL, (void *s, int index, void *in, int length, void *out),
       (s, index, in, length, out))
// A wrong ciphertext has the same code.
FAULTY(SDF_InternalDecrypt_ECC, UNKNOWERR,
       (void *s, int index, int algorithm, void *in, void *out, void *length),
       (s, index, algorithm, in, out, length))
