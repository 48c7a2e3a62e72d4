"""SM2 and ECDSA. The arithmetic of points is that of the package `ecdsa`."""

import hashlib

from ecdsa import NIST256p
from ecdsa.ellipticcurve import INFINITY, CurveFp, PointJacobi

# The curve of GB/T 32918.5.
P = 0xFFFFFFFEFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFF00000000FFFFFFFFFFFFFFFF
B = 0x28E9FA9E9D9F5E344D5A9E4BCF6509A7F39789F515AB8F92DDBCBD414D940E93
N = 0xFFFFFFFEFFFFFFFFFFFFFFFFFFFFFFFF7203DF6B21C6052B53BBF40939D54123
X = 0x32C4AE2C1F1981195F9904466A39C9948FE30BBFF2660BE1715A4589334C74C7
Y = 0xBC3736A2F4F6779C59BDCEE36B692153D0A9877CC62A474002DF32E52139F0A0
SIGNER = b"\x00\x801234567812345678" + b"".join(n.to_bytes(32, "big") for n in (P - 3, B, X, Y))
GENERATORS = {
    "sm2p256v1": PointJacobi(CurveFp(P, P - 3, B, 1), X, Y, 1, N, generator=True),
    "secp256r1": NIST256p.generator,
}


def is_on_curve(name: str, key: bytes) -> bool:
    curve, (x, y) = GENERATORS[name].curve(), _halves(key[1:])
    return bool(max(x, y) < curve.p() and curve.contains_point(x, y))


def is_signed(name: str, key: bytes, message: bytes, signature: bytes) -> bool:
    generator, (r, s) = GENERATORS[name], _halves(signature)
    order = generator.order()
    if not (0 < r < order and 0 < s < order):
        return False
    point = PointJacobi(generator.curve(), *_halves(key[1:]), 1, order)
    if name == "secp256r1":
        e, inverse = int.from_bytes(hashlib.sha256(message).digest(), "big"), pow(s, -1, order)
        total = generator.mul_add(e * inverse % order, point, r * inverse % order)
        return bool(total != INFINITY and total.x() % order == r)
    # GB/T 32918.2, section 7.
    e, t = int.from_bytes(_sm3(_sm3(SIGNER + key[1:]) + message), "big"), (r + s) % order
    total = generator.mul_add(s, point, t)
    return bool(t != 0 and total != INFINITY and (e + total.x()) % order == r)


def _halves(data: bytes) -> tuple[int, int]:
    return int.from_bytes(data[:32], "big"), int.from_bytes(data[32:], "big")


def _sm3(message: bytes) -> bytes:
    return hashlib.new("sm3", message).digest()
