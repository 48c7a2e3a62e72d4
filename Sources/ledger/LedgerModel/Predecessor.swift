public import Cryptography
public import Wire

/// The stopped chain that a successor continues.
///
/// - Source: docs/spec/39-successors.md.
public struct Predecessor: Hashable, Sendable {
  public let chainID: Digest
  /// The id of the first chain of the line.
  public let lineageID: Digest
  /// The height of its last header.
  public let height: UInt64
  /// The hash of that header.
  public let header: Digest
  /// The size of its log. Each of these records has the same position in the successor's log.
  public let logSize: UInt64
  /// The digest of the successor's first state.
  public let firstState: Digest

  init(_ wire: WirePredecessor) throws(ModelFault) {
    chainID = try Digest(wire.chainID, field: "genesis.predecessor.chain_id")
    lineageID = try Digest(wire.lineageID, field: "genesis.predecessor.lineage_id")
    header = try Digest(wire.header, field: "genesis.predecessor.header")
    firstState = try Digest(wire.firstState, field: "genesis.predecessor.first_state")
    (height, logSize) = (wire.height, wire.logSize)
  }
}

extension Genesis {
  /// The chain's name in packets, registers and sealed contents, which a successor keeps. Any
  /// document can claim one, so only `chainID` proves anything.
  public var lineageID: Digest { predecessor?.lineageID ?? chainID }

  /// Whether the record at this position of the log was carried over from the predecessor.
  public func inherits(position: UInt64) -> Bool { position < predecessor?.logSize ?? 0 }
}

extension WireChainRecord {
  /// The chain id that the trusted headers have.
  public var idOfHeaders: [UInt8] { (successor.isEmpty ? chainID : successor).octets }
}
