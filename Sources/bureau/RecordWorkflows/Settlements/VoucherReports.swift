package import BuiltinContracts
package import ChainWorkflows
internal import Clocks
package import LedgerClient
package import LedgerModel
package import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// Reports the vouchers of a province's settlements to the national chain (电子结算凭证上报).
///
/// - Source: docs/spec/40-flows.md, "Vouchers".
package struct VoucherReports: Sendable {
  /// A version of a settlement's document that the other chain lacks.
  private struct Report: Sendable {
    let settlement: AssetID
    let version: UInt64
    /// The status with which the settlement has ended; `nil` while its voucher counts.
    let end: String?
    let way: Crossing
  }

  private static let type: String = PassedDocument.voucher.messageType

  private let session: Session
  private let channel: String
  private let rules: [WireGround]

  /// - Throws: If no sharing rule of the channel releases vouchers.
  package init(in session: Session, over channel: String) async throws {
    self.session = session
    self.channel = channel
    rules = try await session.ledger.existingTerms(channel).grounds
      .filter { $0.kind == PassedDocument.voucher.rawValue }
    guard !rules.isEmpty else {
      throw Objection(
        "no sharing rule of \(channel) releases vouchers: decide one with 'yilian channel open "
          + "--forward voucher', or turn the flow 'vouchers' off")
    }
  }

  /// The settlement that a packet reports; `nil` for any other packet.
  package static func settlement(in packet: RelayPacket) -> AssetID? {
    guard packet.messageType == type else { return nil }
    return RelayDocument(stored: packet.body.octets).flatMap {
      AssetID(named: "\(Settlements.name)/\($0.key)")
    }
  }

  package func isDue(_ settlements: [ProvenValue]) async throws -> Bool {
    try await !reports(of: settlements).isEmpty
  }

  /// Sends the vouchers that are not reported, and the ends of those that are.
  /// - Returns: The fault of each report that cannot be sent.
  package func send(_ settlements: [ProvenValue]) async throws
    -> [(settlement: AssetID, fault: LedgerClientFault)]
  {
    var faults: [(settlement: AssetID, fault: LedgerClientFault)] = []
    for reports in try await reports(of: settlements)
      .chunks(of: AuthorisationContract.Limit.records)
    {
      let files = try await files(of: reports.filter { $0.end == nil })
      var ready: [(report: Report, content: [UInt8])] = []
      for report in reports {
        let end = #"{"settlement":"\#(report.settlement.key)","status":"\#(report.end ?? "")"}"#
        switch files[report.settlement] ?? .success(Array(end.utf8)) {
        case .failure(let fault): faults.append((report.settlement, fault))
        case .success(let content): ready.append((report, content))
        }
      }
      let plans = try await session.each(of: ready) { session, one in
        let asset = one.report.settlement
        return try await session.document(
          one.content, Self.type, key: asset.key, version: one.report.version, over: one.report.way
        ).map { (settlement: asset, plan: $0) }
      }.compactMap(\.self)
      let refusals = try await session.send(plans.map(\.plan), over: channel)
      for case (let sent, let fault?) in zip(plans, refusals) {
        faults.append((sent.settlement, fault))
      }
    }
    return faults
  }

  private func reports(of settlements: [ProvenValue]) async throws -> [Report] {
    let organisation = try await session.member().organisation
    let member = session.identity.member
    let registers = try await session.ledger.standing().registers
    return try await session.each(of: settlements) { session, value -> Report? in
      guard let state = SettlementState(stored: value.value), !state.head.hasOrigin,
        let register = registers.register(Settlements.name, for: value.asset.key),
        registers.speaks(organisation, for: register.organisation),
        let rule = rules.first(where: { $0.covers(region: state.facts.enrolmentPlace) })
      else { return nil }
      let way = Crossing(over: channel, to: rule.recipient, for: rule.purpose)
      func isSent(_ version: UInt64) async throws -> Bool {
        let document = RelayDocument.with {
          $0.key = value.asset.key
          $0.version = version
        }
        return try await session.ledger.isSent(
          session.address(RelayPacket(Self.type, document, isDocument: true), way))
      }
      // A name that was annulled goes on with later versions.
      let first = UInt64(state.head.after) + 1
      guard !state.isInForce else {
        guard !state.head.contents(readableBy: member).isEmpty, try await !isSent(first) else {
          return nil
        }
        return Report(settlement: value.asset, version: first, end: nil, way: way)
      }
      guard try await isSent(first), try await !isSent(first + 1) else { return nil }
      return Report(settlement: value.asset, version: first + 1, end: state.statusName, way: way)
    }.compactMap(\.self)
  }

  /// A voucher is its settlement's main file. Opening it is an event with the rule's purpose.
  private func files(of reports: [Report]) async throws
    -> [AssetID: Result<[UInt8], LedgerClientFault>]
  {
    guard let purpose = reports.first?.way.purpose else { return [:] }
    let ledger = session.ledger
    let identity = session.identity
    let reason = AuthorisationReason(purpose, by: channel)
    var files: [Result<[UInt8], LedgerClientFault>] = []
    let opening: Keeper.Opening = { (records) async throws(LedgerClientFault) in
      try await ledger.open(records, because: reason, by: identity)
    }
    try await ledger.mainFiles(
      of: reports.map(\.settlement), by: identity, nowMs: session.clock.nowMs, opening: opening
    ) { files += $0.map { $0.map(\.original) } }
    return Dictionary(zip(reports.map(\.settlement), files)) { $1 }
  }
}
