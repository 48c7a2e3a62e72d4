package import Cryptography

/// The cryptography of a FISCO BCOS chain.
package enum FISCOSuite: String, CaseIterable, Codable, Sendable {
  /// SM3 and SM2.
  case sm
  /// Keccak-256 and secp256k1.
  case ecdsa

  package var curve: ForeignCurve { self == .sm ? .sm2 : .secp256k1 }

  package func hash(_ bytes: [UInt8]) -> [UInt8] {
    self == .sm ? SMSuite().hash(bytes.span).bytes : Keccak256.hash(bytes)
  }

  /// - Parameter key: `x ‖ y`.
  package func isValid(_ signature: [UInt8], of digest: [UInt8], by key: [UInt8]) -> Bool {
    guard let numbers = Signature(Array(signature.prefix(Signature.byteCount))) else {
      return false
    }
    let rest = Array(signature.dropFirst(Signature.byteCount))
    guard self == .sm else {
      return curve.recoveryID(of: numbers, over: digest, by: [4] + key).map { rest == [$0] } == true
    }
    guard rest.isEmpty || rest == key, let key = try? SMSuite().publicKey([4] + key, use: .signing)
    else { return false }
    return SMSuite().isValid(numbers, of: digest.span, by: key)
  }

  /// A signature with the part that names its signer: the key, or the recovery id.
  package func sign(_ digest: [UInt8], with key: ForeignKey) throws(CryptographyFault) -> [UInt8] {
    let signature = try key.sign(digest: digest)
    guard self == .ecdsa else { return signature.bytes + key.point.dropFirst() }
    guard let id = curve.recoveryID(of: signature, over: digest, by: key.point) else {
      throw .wrongKey(expected: curve.rawValue)
    }
    return signature.bytes + [id]
  }
}

/// The tree over a block's transactions or receipts. A node has two children, or the last one.
package struct FISCOTree: Sendable {
  /// The leaves first.
  private var levels: [[[UInt8]]]

  package init(_ leaves: [[UInt8]], _ suite: FISCOSuite) {
    levels = [leaves]
    while let level = levels.last, level.count > 1 {
      levels.append(
        stride(from: 0, to: level.count, by: 2).map {
          suite.hash(Array(level[$0...].prefix(2).joined()))
        })
    }
  }

  package var root: [UInt8] { levels.last?.first ?? Digest.zero.bytes }

  /// As nodes give it: for each level a count, then so many hashes.
  package func proof(of index: Int) -> [[UInt8]] {
    levels.dropLast().enumerated().flatMap { height, level in
      let group = level[(index >> height & ~1)...].prefix(2)
      return [[0, 0, 0, UInt8(group.count)] + Digest.zero.bytes.dropFirst(4)] + group
    }
  }

  /// The index of a leaf that a proof leads to the root; `nil` if it does not.
  package static func index(
    of leaf: [UInt8], by proof: [[UInt8]], in root: [UInt8], _ suite: FISCOSuite
  ) -> Int? {
    guard proof.count > 1 else { return leaf == root && (proof.first ?? root) == root ? 0 : nil }
    guard proof.count <= 3 * 20, proof.allSatisfy({ $0.count == Digest.byteCount }) else {
      return nil
    }
    var (node, rest, index, height) = (leaf, proof[...], 0, 0)
    while let head = rest.popFirst() {
      // In a wider group, the bytes of a receipt could pass for hashes.
      let count = Int(head[3])
      guard 1...2 ~= count, head.count(where: { $0 != 0 }) == 1, rest.count >= count,
        case let group = Array(rest.prefix(count)), let place = group.firstIndex(of: node)
      else { return nil }
      (node, index, height) = (
        suite.hash(group.flatMap(\.self)), index | place << height, height + 1
      )
      rest = rest.dropFirst(count)
    }
    return node == root ? index : nil
  }
}
