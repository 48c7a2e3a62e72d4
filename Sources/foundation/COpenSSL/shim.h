#include <openssl/evp.h>
#include <openssl/ec.h>
#include <openssl/ecdsa.h>
#include <openssl/core_names.h>
#include <openssl/param_build.h>
#include <openssl/err.h>
#include <openssl/kdf.h>
#include <openssl/bn.h>
#include <openssl/cms.h>
#include <openssl/pem.h>
#include <openssl/pkcs7.h>
#include <openssl/x509v3.h>

// Sums of flags, which Swift does not import as macros.
static const int copenssl_public_key = EVP_PKEY_PUBLIC_KEY;
static const int copenssl_key_pair = EVP_PKEY_KEYPAIR;

// Stacks of certificates are macros.
static inline STACK_OF(X509) *copenssl_certificates(void) { return sk_X509_new_null(); }
static inline int copenssl_count(const STACK_OF(X509) *all) { return sk_X509_num(all); }
static inline X509 *copenssl_certificate(const STACK_OF(X509) *all, int place) {
  return sk_X509_value(all, place);
}
static inline int copenssl_add(STACK_OF(X509) *all, X509 *one) { return sk_X509_push(all, one); }
static inline void copenssl_free(STACK_OF(X509) *all) { sk_X509_free(all); }

// So are those of a signed message.
static inline PKCS7_SIGNER_INFO *copenssl_only_signer(const PKCS7_SIGNED *message) {
  if (sk_PKCS7_SIGNER_INFO_num(message->signer_info) != 1) return NULL;
  return sk_PKCS7_SIGNER_INFO_value(message->signer_info, 0);
}
static inline const ASN1_OCTET_STRING *copenssl_message_digest(PKCS7_SIGNER_INFO *signer) {
  const ASN1_TYPE *digest = PKCS7_get_signed_attribute(signer, NID_pkcs9_messageDigest);
  return digest && digest->type == V_ASN1_OCTET_STRING ? digest->value.octet_string : NULL;
}
static inline int copenssl_encode_attributes(STACK_OF(X509_ATTRIBUTE) *all, unsigned char **out) {
  return ASN1_item_i2d((ASN1_VALUE *)all, out, ASN1_ITEM_rptr(PKCS7_ATTR_VERIFY));
}

// OpenSSL keeps the addresses of these names, not copies, and what Swift makes of a macro or a
// string lives for one call only.
static const char *const copenssl_type_sm2 = "SM2";
static const char *const copenssl_type_ec = "EC";
static const char *const copenssl_name_group = OSSL_PKEY_PARAM_GROUP_NAME;
static const char *const copenssl_name_public_key = OSSL_PKEY_PARAM_PUB_KEY;
static const char *const copenssl_name_private_key = OSSL_PKEY_PARAM_PRIV_KEY;
static const char *const copenssl_name_digest = OSSL_KDF_PARAM_DIGEST;
static const char *const copenssl_name_key = OSSL_KDF_PARAM_KEY;
static const char *const copenssl_name_info = OSSL_KDF_PARAM_INFO;
