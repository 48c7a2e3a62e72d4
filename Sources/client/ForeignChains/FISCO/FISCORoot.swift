internal import Cryptography
internal import Foundation
internal import Wire

/// The trust root of a FISCO BCOS 3 chain.
package struct FISCORoot: Codable, Hashable, Sendable {
  package struct Sealer: Codable, Hashable, Sendable {
    /// Its node id, in hexadecimal.
    package var key: String
    package var weight: UInt32

    var bytes: [UInt8] { [UInt8](hex: key.withoutHexMark) ?? [] }
  }

  package var chain: String
  package var group: String
  package var cryptography: FISCOSuite
  /// The address of the contract.
  package var contract: String
  package var sealers: [Sealer]
  /// A receipt's hash does not tell a log from an output. So either one of these certificates
  /// signs each payload,
  package var authors: [String]?
  /// or deployment is restricted there, and so many nodes give the same receipts.
  package var agreeingNodes: Int?

  static let keyBytes: Int = 64
  static let sealersMax: Int = 256

  var name: String { "FISCO BCOS \(chain)/\(group)/0x\(address)" }

  /// The contract's address as logs have it.
  package var address: String { contract.withoutHexMark.lowercased() }

  func check() throws(ForeignFault) {
    try require(!chain.isEmpty && !group.isEmpty, "chain or group is empty")
    try require(
      [UInt8](hex: address)?.count == 20, "contract is '\(contract)', not 40 hexadecimal digits")
    try require(
      1...Self.sealersMax ~= sealers.count,
      "sealers has \(sealers.count) entries, not 1 to \(Self.sealersMax)")
    var seen: Set<[UInt8]> = []
    for sealer in sealers {
      try require(
        sealer.bytes.count == Self.keyBytes && sealer.weight > 0,
        "sealer '\(sealer.key.prefix(16))' needs a key of 128 hexadecimal digits and a weight")
      try require(seen.insert(sealer.bytes).inserted, "sealers has \(sealer.key.prefix(16)) twice")
    }
    try require(
      (authors == nil) != (agreeingNodes == nil), "it must have either authors or agreeingNodes")
    try require(try authors?.certificates("authors").isEmpty != true, "authors is empty")
    if let agreeingNodes {
      try require(2...8 ~= agreeingNodes, "agreeingNodes is \(agreeingNodes), not 2 to 8")
    }
  }

  /// The weight that makes a block final: all but what may be faulty.
  static func quorum(of total: UInt64) -> UInt64 { total - (max(total, 1) - 1) / 3 }

  /// Checks that distinct sealers of the trusted list make a quorum, whatever list the header has.
  /// - Returns: The start of each one's key.
  package func signers(of header: ForeignHeader) throws(ForeignFault) -> [String] {
    try header.checkForm()
    let signers = header.signers(cryptography)
    if let wrong = signers.first(where: { !$0.isValid }) {
      throw ForeignFault(
        .altered, "sealer \(wrong.key.prefix(8).hex) did not sign header \(header.number)")
    }
    let keys = Set(signers.map(\.key))
    let counted = sealers.filter { keys.contains($0.bytes) }
    let weight = counted.reduce(0) { $0 + UInt64($1.weight) }
    let needed = Self.quorum(of: sealers.reduce(0) { $0 + UInt64($1.weight) })
    guard weight >= needed else {
      let isSameList = Set(header.sealers.map(\.octets)) == Set(sealers.map(\.bytes))
      throw ForeignFault(
        !isSameList ? .otherSealers : keys.count < signers.count ? .countedTwice : .tooFewSigners,
        "trusted sealers of weight \(weight) signed block \(header.number), and \(needed) is needed"
      )
    }
    return counted.map { $0.bytes.prefix(8).hex }
  }

  /// The events of a receipt that the mapping collects. They share the bytes of one evidence.
  /// - Parameter proof: Leads from the receipt to the header.
  package func hints(
    in receipt: ForeignReceipt, of header: ForeignHeader, by root: TrustRoot,
    proof: () -> [[UInt8]]
  ) throws(ForeignFault) -> [(log: Int, rule: Int, evidence: [UInt8])] {
    var found: [(log: Int, rule: Int)] = []
    for (index, log) in receipt.logs.enumerated() where receipt.status == 0 {
      for (rule, collected) in (root.collect ?? []).enumerated()
      where isEvent(try Solidity(collected.event), log) {
        found.append((index, rule))
      }
    }
    guard !found.isEmpty else { return [] }
    var evidence = ForeignEvidence()
    evidence.fisco.header = header
    evidence.fisco.receipt = receipt
    evidence.fisco.proof = proof().map(\.data)
    let bytes = evidence.encoded
    return found.map { ($0.log, $0.rule, bytes) }
  }

  func isEvent(_ event: Solidity, _ log: ForeignReceipt.Log) -> Bool {
    log.address.lowercased() == address && log.topics.first?.octets == event.topic(cryptography)
  }
}
