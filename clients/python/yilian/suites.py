"""The three suites: hashes from OpenSSL, Ed25519 from libsodium, SM2 and ECDSA from `ecdsa`."""

import hashlib
import hmac
from enum import IntEnum

import nacl.bindings
import nacl.exceptions

from . import curves


class Domain(IntEnum):
    """The first byte of a hashed message (W4)."""

    LOG_LEAF = 0x00
    LOG_NODE = 0x01
    INDEX_LEAF_NODE = 0x02
    INDEX_NODE = 0x03
    EVENT = 0x10
    INDEX_LEAF = 0x11
    VALUE = 0x12
    RECEIPT = 0x13
    HEADER = 0x21
    GENESIS = 0x24
    VALIDATOR_SET = 0x25
    ATTACHMENT = 0x26
    ASSET_KEY = 0x27
    SEALING = 0x2A
    CLOSED_PART = 0x3C


class Suite:
    """A hash function, and in subclasses a signature scheme."""

    def __init__(self, number, hash_name):
        self.number = number
        self._hash_name = hash_name

    def digest(self, message):
        return hashlib.new(self._hash_name, message).digest()

    def hash(self, domain, *parts):
        return self.digest(b"".join([bytes([domain]), *parts]))

    def commitment(self, blinding, schema, content):
        """docs/spec/10-sealing.md, C2."""
        message = bytes([Domain.SEALING, 1]) + schema.to_bytes(4, "big") + content
        return hmac.digest(blinding, message, self._hash_name)


class Edwards(Suite):
    def is_key(self, key):
        return len(key) == 32 and nacl.bindings.crypto_core_ed25519_is_valid_point(key)

    def is_signed(self, key, message, signature):
        try:
            nacl.bindings.crypto_sign_open(signature + message, key)
        except nacl.exceptions.BadSignatureError:
            return False
        return True


class Weierstrass(Suite):
    def __init__(self, number, hash_name, curve):
        super().__init__(number, hash_name)
        self._curve = curve

    def is_key(self, key):
        return len(key) == 65 and key[0] == 4 and curves.is_on_curve(self._curve, key)

    def is_signed(self, key, message, signature):
        return curves.is_signed(self._curve, key, message, signature)


SUITES = {
    "sm": Weierstrass(1, "sm3", "sm2p256v1"),
    "intl": Edwards(2, "sha256"),
    "nist": Weierstrass(3, "sha256", "secp256r1"),
}
