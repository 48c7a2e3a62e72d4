public import Cryptography

/// What the index keeps of an asset: enough to prove its value and its whole trail.
///
/// - Source: docs/spec/04-state.md, rule S4.
public struct AssetLeaf: Hashable, Sendable {
  /// Sequence of the newest event.
  public let sequence: UInt64
  /// Digest of the newest event.
  public let head: Digest
  public let valueDigest: Digest
  /// Position of the newest event in the operation log.
  public let position: UInt64

  public init(sequence: UInt64, head: Digest, valueDigest: Digest, position: UInt64) {
    self.sequence = sequence
    self.head = head
    self.valueDigest = valueDigest
    self.position = position
  }

  /// Bytes of `encoded`.
  public static let byteCount = 80

  /// `sequence 8 ‖ position 8 ‖ head 32 ‖ value digest 32`, integers big-endian.
  public var encoded: [UInt8] {
    var bytes = [UInt8](capacity: Self.byteCount)
    write(to: &bytes)
    return bytes
  }

  package func write(to bytes: inout [UInt8]) {
    bytes.append(bigEndian: sequence)
    bytes.append(bigEndian: position)
    bytes.append(digest: head)
    bytes.append(digest: valueDigest)
  }

  public init(decoding bytes: [UInt8]) throws(ModelFault) {
    guard bytes.count == Self.byteCount, let sequence = UInt64(bigEndian: bytes[..<8]),
      let position = UInt64(bigEndian: bytes[8..<16]), let head = Digest(bytes[16..<48]),
      let valueDigest = Digest(bytes[48...])
    else {
      throw .invalid(
        field: "leaf", value: "\(bytes.count) bytes", remedy: "it must have \(Self.byteCount)")
    }
    // The number of its events is one more.
    guard sequence < .max else {
      throw .invalid(
        field: "leaf.sequence", value: "\(sequence)", remedy: "no trail is that long")
    }
    self.init(sequence: sequence, head: head, valueDigest: valueDigest, position: position)
  }

  /// What the index tree hashes.
  public func digest(_ suite: any CryptoSuite) -> Digest {
    suite.hash(.indexLeaf, encoded)
  }
}

/// An asset as it is now: its value and its place in the trail.
public struct AssetState: Hashable, Sendable {
  public let leaf: AssetLeaf
  /// The open part of its value.
  public let value: [UInt8]
  /// The part of its value that few may see; empty for most assets.
  public let closed: [UInt8]

  public init(leaf: AssetLeaf, value: [UInt8], closed: [UInt8] = []) {
    self.leaf = leaf
    self.value = value
    self.closed = closed
  }
}

/// An asset as a contract sees it: without digests, which are made once its block has run.
public struct AssetValue: Hashable, Sendable {
  /// The open part.
  public let value: [UInt8]
  /// The part that few may see; empty for most assets.
  public let closed: [UInt8]
  /// Events in its trail.
  public let eventCount: UInt64

  public init(value: [UInt8], closed: [UInt8] = [], eventCount: UInt64) {
    (self.value, self.closed, self.eventCount) = (value, closed, eventCount)
  }

  public init(_ state: AssetState) {
    self.init(value: state.value, closed: state.closed, eventCount: state.leaf.sequence + 1)
  }
}

// S7. A value is committed to so that its closed part can be left out of an answer.
extension CryptoSuite {
  /// The digest of a value's closed part; zero if it has none. The asset's name is in it, so that
  /// equal parts do not show which assets belong together.
  public func closedDigest(_ closed: [UInt8], of asset: Digest) -> Digest {
    closed.isEmpty ? .zero : hash(.closedPart, asset.bytes + closed)
  }

  /// The digest of a value, as leaves and events have it.
  /// - Parameter closed: The digest of its closed part.
  public func valueDigest(_ value: [UInt8], closed: Digest = .zero) -> Digest {
    hash(.assetValue, closed.bytes + value)
  }

  /// The digests of many values, each with the index key of its asset.
  public func valueDigests(_ values: [(asset: Digest, value: AssetValue)]) -> [Digest] {
    func joined(_ digest: Digest, _ part: [UInt8]) -> [UInt8] {
      var bytes = [UInt8](capacity: Digest.byteCount + part.count)
      bytes.append(digest: digest)
      bytes += part
      return bytes
    }
    let closedParts = values.compactMap { $1.closed.isEmpty ? nil : joined($0, $1.closed) }
    var closed = hashes(.closedPart, closedParts).makeIterator()
    return hashes(
      .assetValue,
      values.map { joined($1.closed.isEmpty ? .zero : closed.next() ?? .zero, $1.value) })
  }
}
