internal import COpenSSL

/// A point of the SM2 curve other than infinity, with OpenSSL's arithmetic.
package struct Point: Sendable {
  // OpenSSL only reads a group once it is made.
  nonisolated(unsafe) static let group = EC_GROUP_new_by_curve_name(NID_sm2)

  package let x, y: Number

  /// The bytes `0x04 ‖ x ‖ y`.
  package var encoded: [UInt8] { [4] + x.bytes + y.bytes }

  /// The public key of a secret; `nil` for a multiple of n.
  package init?(secret: Number) {
    let secret = secret.allocate()
    defer { BN_free(secret) }
    self.init { EC_POINT_mul(Self.group, $0, secret, nil, nil, nil) == 1 }
  }

  /// The point with this x and an even y; `nil` if the curve has none.
  package init?(x: Number) {
    self.init { EC_POINT_oct2point(Self.group, $0, [2] + x.bytes, 33, nil) == 1 }
  }

  private init?(_ compute: (OpaquePointer?) -> Bool) {
    let point = EC_POINT_new(Self.group)
    defer { EC_POINT_free(point) }
    var bytes = [UInt8](repeating: 0, count: 65)
    guard compute(point),
      EC_POINT_point2oct(Self.group, point, POINT_CONVERSION_UNCOMPRESSED, &bytes, 65, nil) == 65
    else { return nil }
    (x, y) = (Number(bytes[1...32]), Number(bytes[33...]))
  }

  /// The point t · self + s · G; `nil` if it is infinity.
  package func times(_ t: Number, plusGeneratorTimes s: Number) -> Point? {
    let (own, s, t) = (EC_POINT_new(Self.group), s.allocate(), t.allocate())
    defer { EC_POINT_free(own) }
    defer { [s, t].forEach(BN_free) }
    return Point {
      EC_POINT_oct2point(Self.group, own, encoded, 65, nil) == 1
        && EC_POINT_mul(Self.group, $0, s, own, t, nil) == 1
    }
  }
}
