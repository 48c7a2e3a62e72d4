"""A chain whose private keys are at hand, so that a forgery can pass every check but one."""

import hashlib
from struct import pack
from typing import NamedTuple

import botan2 as botan
import nacl.bindings
import nacl.pwhash
import nacl.signing
from yilian.v1.ledger_pb2 import BlockHeader

OTHER = bytes(range(32))  # It stands where any wrong digest will do.


class Key(NamedTuple):
    name: str
    public: bytes
    secret: bytes


def header_of(signed):
    return BlockHeader.FromString(signed.header)


def change(message, **fields):
    """Sets fields; a dictionary changes an inner message, and `None` removes a field."""
    for name, value in fields.items():
        if value is None:
            message.ClearField(name)
        elif isinstance(value, dict):
            change(getattr(message, name), **value)
        elif isinstance(value, list):
            message.ClearField(name)
            getattr(message, name).extend(value)
        else:
            setattr(message, name, value)
    return message


def flipped(data):
    return data[:-1] + bytes([data[-1] ^ 1])


class Chain:
    def __init__(self, folder, suite):
        self.folder, self.suite = folder, suite
        self.genesis = (folder / "genesis.json").read_bytes()
        self.id = self.hash(0x24, self.genesis)
        self.epochs = [[self.key(f"node-{index}/node.key") for index in range(4)]]

    def key(self, file):
        """Opens a key file (docs/spec/12-key-files.md)."""
        lines = (self.folder / file).read_text().splitlines(keepends=True)
        fields = dict(line.strip().split(": ") for line in lines)
        salt, nonce, sealed, public = (
            bytes.fromhex(fields[name]) for name in ("salt", "nonce", "ciphertext", "signing-key"))
        key = nacl.pwhash.argon2id.kdf(
            32, (self.folder / "passphrase").read_bytes().strip(), salt,
            int(fields["kdf-operations"]), int(fields["kdf-memory-bytes"]))
        secrets = nacl.bindings.crypto_aead_xchacha20poly1305_ietf_decrypt(
            sealed, "".join(lines[:10]).encode(), nonce, key)
        return Key(fields["name"], public, secrets[:32])

    def digest(self, message):
        return hashlib.new("sm3" if self.suite == "sm" else "sha256", message).digest()

    def hash(self, tag, *parts):
        return self.digest(bytes([tag]) + b"".join(parts))

    def sign(self, key, message, signer_id="1234567812345678"):
        if self.suite == "intl":
            return nacl.signing.SigningKey(key.secret).sign(message).signature
        load, curve, scheme = {
            "sm": (botan.PrivateKey.load_sm2, "sm2p256v1", f"{signer_id},SM3"),
            "nist": (botan.PrivateKey.load_ecdsa, "secp256r1", "EMSA1(SHA-256)"),
        }[self.suite]
        private = load(curve, "0x" + key.secret.hex())
        operation = botan.PKSign(private, scheme)
        # `PKSign.update` of Botan 2 takes only text.
        botan._DLL.botan_pk_op_sign_update(operation._PKSign__obj, message, len(message))
        return operation.finish(botan.RandomNumberGenerator())

    def statement(self, votes, kind=3, chain_id=None):
        """Returns the parts of what a certificate's signers sign."""
        return [
            b"SIMPLEX1", chain_id or self.id, pack(">Q", votes.epoch), bytes([kind]),
            pack(">Q", votes.view), pack(">Q", votes.parent_view), votes.block]

    def vote(self, votes, keys, signers=(0, 1, 2), **statement):
        """Replaces the votes of a certificate."""
        message = b"".join(self.statement(votes, **statement))
        signatures = [self.sign(keys[signer % len(keys)], message) for signer in signers]
        change(votes, signers=list(signers), signatures=signatures)

    def rewrite(self, signed, keys=None, suffix=b"", **fields):
        """Changes a header, and lets the validators of its former epoch finalise it."""
        header = header_of(signed)
        keys = keys or self.epochs[header.epoch]
        signed.header = change(header, **fields).SerializeToString() + suffix
        block = self.hash(0x21, signed.header)
        votes = change(signed.finalization, epoch=header.epoch, view=header.view, block=block)
        self.vote(votes, keys, range(min(3, len(keys))))

    def set_parts(self, epoch, keys):
        parts = [part for key in keys for part in (key.name.encode(), key.public)]
        return [pack(">QB", epoch, len(keys))] + [pack(">H", len(part)) + part for part in parts]

    def place(self, asset, is_public=False):
        namespace = asset.namespace.encode()
        digest = self.hash(0x27, bytes([len(namespace)]), namespace, asset.key.encode())
        return bytes([digest[0] & 0x7F | (0 if is_public else 0x80)]) + digest[1:]

    def leaf_node(self, value):
        return self.hash(0x02, self.place(value), self.hash(0x11, value.leaf))

    def index_root(self, place, node, siblings, hash_node=None):
        bits = f"{int.from_bytes(place):0256b}"[:len(siblings)]
        for bit, sibling in zip(reversed(bits), siblings):
            pair = (sibling, node) if bit == "1" else (node, sibling)
            node = (hash_node or self.hash)(0x03, *pair)
        return node

    def plant_value(self, bundle, value):
        """Makes the header commit to an index that has this value's leaf alone."""
        value.ClearField("path")
        self.rewrite(bundle.header, executed={"index_root": self.leaf_node(value)})

    def plant_record(self, bundle, kind, record):
        """Makes the header commit to a log that has this record alone."""
        change(bundle.items[0].log, kind=kind, record=record, position=0, path=[])
        leaf = self.hash(0x00, bytes([kind]), self.hash(0x10 if kind == 1 else 0x13, record))
        self.rewrite(bundle.header, executed={"log_root": leaf, "log_size": 1})
