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

  /// The events of a receipt that the mapping collects, each with its evidence.
  /// - Parameter proof: Leads from the receipt to the header.
  package func hints(
    in receipt: ForeignReceipt, of header: ForeignHeader, by root: TrustRoot,
    proof: () -> [[UInt8]]
  ) throws(ForeignFault) -> [(log: Int, rule: Int, evidence: [UInt8])] {
    var hints: [(log: Int, rule: Int, evidence: [UInt8])] = []
    for (index, log) in receipt.logs.enumerated() where receipt.status == 0 {
      for (rule, collected) in (root.collect ?? []).enumerated()
      where isEvent(try Solidity(collected.event), log) {
        var evidence = ForeignEvidence()
        (evidence.fisco.header, evidence.fisco.receipt) = (header, receipt)
        (evidence.fisco.proof, evidence.fisco.log) = (proof().map(\.data), UInt32(index))
        hints.append((index, rule, evidence.encoded))
      }
    }
    return hints
  }

  /// The bytes of the log that evidence is for, and its fields if the rule can read them.
  package func clues(in evidence: [UInt8], by rule: TrustRoot.Collected) -> [[UInt8]] {
    guard let logged = try? ForeignEvidence(foreign: evidence).fisco,
      let log = logged.receipt.logs.dropFirst(Int(logged.log)).first
    else { return [] }
    let topics = log.topics.dropFirst().map(\.octets)
    let fields = try? Solidity(rule.event).decode(log.data.octets, topics: topics)
    return [fields?.json ?? log.data.octets] + topics
  }

  private func isEvent(_ event: Solidity, _ log: ForeignReceipt.Log) -> Bool {
    log.address.lowercased() == address && log.topics.first?.octets == event.topic(cryptography)
  }

  func events(in logged: ForeignLoggedEvent, by rules: [TrustRoot.Collected])
    throws(ForeignFault) -> [ProvenEvent]
  {
    let (header, receipt) = (logged.header, logged.receipt)
    let signers = try signers(of: header)
    guard receipt.block == header.number, receipt.status == 0,
      let index = FISCOTree.index(
        of: receipt.hash(cryptography), by: logged.proof.map(\.octets),
        in: header.receiptsRoot.octets, cryptography),
      logged.log < 1 << 12, let log = receipt.logs.dropFirst(Int(logged.log)).first
    else { throw ForeignFault(.altered, "block \(header.number) has no such receipt") }
    let version = try ProvenEvent.version(
      block: header.number, place: UInt64(index) << 12 | UInt64(logged.log))
    let grade = ForeignGrade(
      chain: name, basis: authors == nil ? .nodes : .author, signers: signers, block: header.number)
    var events: [ProvenEvent] = []
    for rule in rules {
      let event = try Solidity(rule.event)
      guard isEvent(event, log) else { continue }
      let fields = try event.decode(log.data.octets, topics: log.topics.dropFirst().map(\.octets))
      events.append(
        ProvenEvent(
          rule: rule, fields: fields, version: version, time: Int(header.timeMs / 1_000),
          grade: grade))
    }
    return events
  }
}
