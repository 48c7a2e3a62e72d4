// A device of GM/T 0018 in software, for tests. Its keys follow from their index.
//
// Build it with -DFIELD=32 for the older structures, -DFIVE_ARGUMENTS for a decryption without an
// algorithm, and -DNO_DECRYPTION for none. The PIN is 12345678. In the working directory each wrong
// PIN adds a byte to `wrong-pins`, and the device is lost while `lost` exists.
// -DSTANDARD_ORDER keeps the order of a ciphertext's fields with -DFIELD=32.
#include <openssl/asn1t.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#ifndef FIELD
#define FIELD 64
#endif

enum { FAILED = 0x01000001, DENIED = 0x01000007, INDEXES = 16 };

typedef struct {
    uint32_t bits;
    unsigned char x[FIELD], y[FIELD];
} PublicKey;

typedef struct {
    unsigned char r[FIELD], s[FIELD];
} Signature;

typedef struct {
#if FIELD == 64 || defined STANDARD_ORDER
    unsigned char x[FIELD], y[FIELD], check[32];
    uint32_t length;
    unsigned char masked[136];
#else
    uint32_t length;
    unsigned char x[32], y[32], masked[136], check[32];
#endif
} Cipher;

typedef struct {
    char may_use[INDEXES];
} Session;

static int is_open;

static int is_lost(void) { return access("lost", F_OK) == 0; }

// Gives the key pair, and writes its public point.
static EVP_PKEY *pair(uint32_t index, int encrypts, unsigned char point[65]) {
    unsigned char bytes[31];
    memset(bytes, 2 * index + encrypts + 1, sizeof bytes);
    BIGNUM *secret = BN_bin2bn(bytes, sizeof bytes, NULL);
    EC_GROUP *group = EC_GROUP_new_by_curve_name(NID_sm2);
    EC_POINT *public = EC_POINT_new(group);
    EC_POINT_mul(group, public, secret, NULL, NULL, NULL);
    EC_POINT_point2oct(group, public, POINT_CONVERSION_UNCOMPRESSED, point, 65, NULL);
    OSSL_PARAM_BLD *builder = OSSL_PARAM_BLD_new();
    OSSL_PARAM_BLD_push_utf8_string(builder, OSSL_PKEY_PARAM_GROUP_NAME, "SM2", 0);
    OSSL_PARAM_BLD_push_BN(builder, OSSL_PKEY_PARAM_PRIV_KEY, secret);
    OSSL_PARAM_BLD_push_octet_string(builder, OSSL_PKEY_PARAM_PUB_KEY, point, 65);
    OSSL_PARAM *parameters = OSSL_PARAM_BLD_to_param(builder);
    EVP_PKEY_CTX *context = EVP_PKEY_CTX_new_from_name(NULL, "SM2", NULL);
    EVP_PKEY *key = NULL;
    EVP_PKEY_fromdata_init(context);
    EVP_PKEY_fromdata(context, &key, EVP_PKEY_KEYPAIR, parameters);
    EVP_PKEY_CTX_free(context);
    OSSL_PARAM_free(parameters);
    OSSL_PARAM_BLD_free(builder);
    EC_POINT_free(public);
    EC_GROUP_free(group);
    BN_free(secret);
    return key;
}

// Gives NULL to a session that may not use the key.
static EVP_PKEY_CTX *use(Session *session, uint32_t index, int encrypts) {
    unsigned char point[65];
    if (is_lost() || index >= INDEXES || !session->may_use[index]) return NULL;
    EVP_PKEY *key = pair(index, encrypts, point);
    EVP_PKEY_CTX *context = EVP_PKEY_CTX_new(key, NULL);
    EVP_PKEY_free(key);
    return context;
}

static int export(uint32_t index, int encrypts, PublicKey *key) {
    unsigned char point[65];
    if (is_lost() || index >= INDEXES) return FAILED;
    EVP_PKEY_free(pair(index, encrypts, point));
    *key = (PublicKey){.bits = 256};
    memcpy(key->x + FIELD - 32, point + 1, 32);
    memcpy(key->y + FIELD - 32, point + 33, 32);
    return 0;
}

int SDF_OpenDevice(void **device) {
    *device = &is_open;
    return is_lost() || is_open++ ? FAILED : 0;
}

int SDF_CloseDevice(void *device) { return *(int *)device = 0; }

int SDF_OpenSession(void *device, Session **session) {
    *session = calloc(1, sizeof(Session));
    return device == &is_open ? 0 : FAILED;
}

int SDF_CloseSession(Session *session) {
    free(session);
    return 0;
}

int SDF_GetPrivateKeyAccessRight(Session *session, uint32_t index, char *pin, uint32_t length) {
    if (index >= INDEXES) return FAILED;
    session->may_use[index] = length == 8 && memcmp(pin, "12345678", 8) == 0;
    if (session->may_use[index]) return 0;
    FILE *count = fopen("wrong-pins", "a");
    fputc('x', count);
    fclose(count);
    return DENIED;
}

int SDF_ReleasePrivateKeyAccessRight(Session *session, uint32_t index) {
    return index < INDEXES ? (session->may_use[index] = 0) : FAILED;
}

int SDF_ExportSignPublicKey_ECC(Session *session, uint32_t index, PublicKey *key) {
    return session ? export(index, 0, key) : FAILED;
}

int SDF_ExportEncPublicKey_ECC(Session *session, uint32_t index, PublicKey *key) {
    return session ? export(index, 1, key) : FAILED;
}

int SDF_InternalSign_ECC(
    Session *session, uint32_t index, unsigned char *digest, uint32_t length, Signature *result) {
    unsigned char bytes[80];
    size_t count = sizeof bytes;
    EVP_PKEY_CTX *context = use(session, index, 0);
    int is_signed = context && length == 32 && EVP_PKEY_sign_init(context) == 1
        && EVP_PKEY_sign(context, bytes, &count, digest, length) == 1;
    EVP_PKEY_CTX_free(context);
    if (!is_signed) return FAILED;
    const unsigned char *start = bytes;
    ECDSA_SIG *signature = d2i_ECDSA_SIG(NULL, &start, count);
    BN_bn2binpad(ECDSA_SIG_get0_r(signature), result->r, FIELD);
    BN_bn2binpad(ECDSA_SIG_get0_s(signature), result->s, FIELD);
    ECDSA_SIG_free(signature);
    return 0;
}

#ifndef NO_DECRYPTION
typedef struct {
    BIGNUM *x, *y;
    ASN1_OCTET_STRING *check, *masked;
} Encoded;

ASN1_SEQUENCE(Encoded) = {
    ASN1_SIMPLE(Encoded, x, BIGNUM),
    ASN1_SIMPLE(Encoded, y, BIGNUM),
    ASN1_SIMPLE(Encoded, check, ASN1_OCTET_STRING),
    ASN1_SIMPLE(Encoded, masked, ASN1_OCTET_STRING),
} static_ASN1_SEQUENCE_END(Encoded)

int SDF_InternalDecrypt_ECC(
    Session *session, uint32_t index,
#ifndef FIVE_ARGUMENTS
    uint32_t algorithm,
#endif
    Cipher *cipher, unsigned char *plain, uint32_t *length) {
#ifndef FIVE_ARGUMENTS
    if (algorithm != 0x00020800) return FAILED;
#endif
    if (cipher->length > sizeof cipher->masked) return FAILED;
    Encoded *encoded = (Encoded *)ASN1_item_new(ASN1_ITEM_rptr(Encoded));
    BN_bin2bn(cipher->x, FIELD, encoded->x);
    BN_bin2bn(cipher->y, FIELD, encoded->y);
    ASN1_OCTET_STRING_set(encoded->check, cipher->check, 32);
    ASN1_OCTET_STRING_set(encoded->masked, cipher->masked, cipher->length);
    unsigned char *bytes = NULL;
    int count = ASN1_item_i2d((ASN1_VALUE *)encoded, &bytes, ASN1_ITEM_rptr(Encoded));
    size_t room = *length;
    EVP_PKEY_CTX *context = use(session, index, 1);
    int is_opened = context && EVP_PKEY_decrypt_init(context) == 1
        && EVP_PKEY_decrypt(context, plain, &room, bytes, count) == 1;
    *length = room;
    EVP_PKEY_CTX_free(context);
    OPENSSL_free(bytes);
    ASN1_item_free((ASN1_VALUE *)encoded, ASN1_ITEM_rptr(Encoded));
    return is_opened ? 0 : FAILED;
}
#endif
