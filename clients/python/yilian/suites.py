"""The three suites: hashes from OpenSSL, Ed25519 from libsodium, SM2 and ECDSA from Botan.

PyPI has no Botan, so the package `ecdsa` stands in where it is missing.
"""

import hashlib
from enum import IntEnum

import nacl.bindings
import nacl.exceptions

try:
    import botan2 as botan
except ImportError:
    from . import curves
    botan = None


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
    ASSET_KEY = 0x27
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
    def __init__(self, number, hash_name, load, curve, scheme):
        super().__init__(number, hash_name)
        self._load, self._curve, self._scheme = load, curve, scheme

    def is_key(self, key):
        if len(key) != 65 or key[0] != 4:
            return False
        if not botan:
            return curves.is_on_curve(self._curve, key)
        try:
            # Botan checks that a point is on its curve only when it reads an encoded key.
            botan.PublicKey.load(self._key(key).to_der())
        except botan.BotanException:
            return False
        return True

    def is_signed(self, key, message, signature):
        if not botan:
            return curves.is_signed(self._curve, key, message, signature)
        public = self._key(key)  # It must outlive the operation, which points into it.
        operation = botan.PKVerify(public, self._scheme)
        operation.update(message)
        return operation.check_signature(signature)

    def _key(self, key):
        load = getattr(botan.PublicKey, self._load)
        return load(self._curve, "0x" + key[1:33].hex(), "0x" + key[33:].hex())


SUITES = {
    "sm": Weierstrass(1, "sm3", "load_sm2", "sm2p256v1", "1234567812345678,SM3"),
    "intl": Edwards(2, "sha256"),
    "nist": Weierstrass(3, "sha256", "load_ecdsa", "secp256r1", "EMSA1(SHA-256)"),
}
