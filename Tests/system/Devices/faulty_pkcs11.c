// Adds the faults of faults.h to SoftHSM. It is preloaded, so that no module need be registered.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <p11-kit/p11-kit.h>

#include "faults.h"

#define PLAIN(name) ((typeof(&name))dlsym(RTLD_NEXT, #name))
#define FAULTY(name, parameters, arguments) \
    static CK_RV name parameters { return fails() ? CKR_DEVICE_ERROR : token->C_##name arguments; }

static CK_FUNCTION_LIST **modules, *token, faulty;

static CK_RV Login(CK_ULONG s, CK_ULONG user, CK_BYTE *pin, CK_ULONG length) {
    if (fails()) return CKR_DEVICE_ERROR;
    return refuses_pin() ? CKR_PIN_INCORRECT : token->C_Login(s, user, pin, length);
}

FAULTY(OpenSession, (CK_ULONG slot, CK_ULONG flags, void *own, CK_NOTIFY notify, CK_ULONG *s),
       (slot, flags, own, notify, s))
FAULTY(FindObjectsInit, (CK_ULONG s, CK_ATTRIBUTE *wanted, CK_ULONG n), (s, wanted, n))
FAULTY(FindObjects, (CK_ULONG s, CK_ULONG *found, CK_ULONG most, CK_ULONG *n), (s, found, most, n))
FAULTY(GetAttributeValue, (CK_ULONG s, CK_ULONG key, CK_ATTRIBUTE *wanted, CK_ULONG n),
       (s, key, wanted, n))
FAULTY(SignInit, (CK_ULONG s, CK_MECHANISM *how, CK_ULONG key), (s, how, key))
FAULTY(Sign, (CK_ULONG s, CK_BYTE *in, CK_ULONG length, CK_BYTE *out, CK_ULONG *room),
       (s, in, length, out, room))
FAULTY(DeriveKey,
       (CK_ULONG s, CK_MECHANISM *how, CK_ULONG key, CK_ATTRIBUTE *kind, CK_ULONG n, CK_ULONG *out),
       (s, how, key, kind, n, out))

CK_FUNCTION_LIST **p11_kit_modules_load_and_initialize(int flags) {
    static CK_FUNCTION_LIST *list[] = {&faulty, NULL};
    connect_again();
    modules = PLAIN(p11_kit_modules_load_and_initialize)(flags);
    token = PLAIN(p11_kit_module_for_name)(modules, "softhsm2");
    faulty = *token;
    faulty.C_Login = Login;
    faulty.C_OpenSession = OpenSession;
    faulty.C_FindObjectsInit = FindObjectsInit;
    faulty.C_FindObjects = FindObjects;
    faulty.C_GetAttributeValue = GetAttributeValue;
    faulty.C_SignInit = SignInit;
    faulty.C_Sign = Sign;
    faulty.C_DeriveKey = DeriveKey;
    return list;
}

void p11_kit_modules_finalize_and_release(CK_FUNCTION_LIST **list) {
    PLAIN(p11_kit_modules_finalize_and_release)(modules);
}
