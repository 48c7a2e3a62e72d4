internal import Foundation
internal import Wire

/// A successful receipt in a block that the trusted sealers signed.
struct ProvenReceipt: Sendable {
  /// A record's version has so many bits for the index of its log.
  private static let logBits: UInt64 = 12
  /// Enough for a code or an id. A longer output may be somebody's record.
  private static let plainOutputBytes: Int = 128

  private let root: FISCORoot
  private let receipt: ForeignReceipt
  private let index: Int
  private let time: Int
  private let grade: ForeignGrade

  init(_ logged: ForeignLoggedEvent, under root: FISCORoot) throws(ForeignFault) {
    let header = logged.header
    let signers = try root.signers(of: header)
    guard logged.receipt.block == header.number, logged.receipt.status == 0,
      let index = FISCOTree.index(
        of: logged.receipt.hash(root.cryptography), by: logged.proof.map(\.octets),
        in: header.receiptsRoot.octets, root.cryptography)
    else { throw ForeignFault(.altered, "block \(header.number) has no such receipt") }
    self.root = root
    self.index = index
    receipt = logged.receipt
    time = Int(header.timeMs / 1_000)
    grade = ForeignGrade(
      chain: root.name, basis: root.authors == nil ? .nodes : .author, signers: signers,
      block: header.number)
  }

  /// Whether it has a further log of any contract, or an output that could hold a record.
  var hasMoreThanOneLog: Bool {
    receipt.logs.count > 1 || receipt.output.count > Self.plainOutputBytes
  }

  func rules(ofLog place: Int, among rules: [TrustRoot.Collected]) -> [TrustRoot.Collected] {
    guard receipt.logs.indices.contains(place) else { return [] }
    return rules.filter { rule in
      (try? root.isEvent(Solidity(rule.event), receipt.logs[place])) == true
    }
  }

  func events(inLog place: Int, by rules: [TrustRoot.Collected]) throws(ForeignFault)
    -> [ProvenEvent]
  {
    guard receipt.logs.indices.contains(place) else {
      throw ForeignFault(.altered, "block \(grade.block) has no such receipt")
    }
    let logsMax = 1 << Self.logBits
    guard place < logsMax else {
      throw ForeignFault(.mapping, "it is log \(place), and a transaction may have \(logsMax)")
    }
    let log = receipt.logs[place]
    let version = try ProvenEvent.version(
      block: grade.block, place: UInt64(index) << Self.logBits | UInt64(place))
    return try self.rules(ofLog: place, among: rules).map { (rule) throws(ForeignFault) in
      ProvenEvent(
        rule: rule, fields: try log.fields(by: rule), version: version, time: time, grade: grade)
    }
  }
}

extension ForeignReceipt.Log {
  func fields(by rule: TrustRoot.Collected) throws(ForeignFault) -> ForeignValue {
    try Solidity(rule.event).decode(data.octets, topics: topics.dropFirst().map(\.octets))
  }

  /// Its fields if the rule can read them, or else its bytes.
  package func clues(by rule: TrustRoot.Collected) -> [[UInt8]] {
    [(try? fields(by: rule))?.json ?? data.octets] + topics.dropFirst().map(\.octets)
  }
}
