package import BuiltinContracts
package import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
package import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// The result of comparing an invoice with its settlement (票实核对).
package enum InvoiceVerdict: String, CaseIterable, Sendable {
  case agrees = "AGREES"
  case differs = "DIFFERS"
  case notCompared = "NOT_COMPARED"

  /// `nil` for an invoice that is red, reversed or annulled.
  package init?(_ invoice: InvoiceState) {
    guard invoice.status == .recorded, !invoice.isRed else { return nil }
    let link = invoice.hasLink ? invoice.link : invoice.copyLink
    let agrees = link.differing.isEmpty && !link.ended
    self = link.settlement.isEmpty ? .notCompared : agrees ? .agrees : .differs
  }

  /// `nil` for a settlement that has ended.
  package init?(_ settlement: SettlementState) {
    guard settlement.isInForce else { return nil }
    self = settlement.isHeld ? .differs : settlement.invoice.isEmpty ? .notCompared : .agrees
  }
}

extension ComparisonCounts {
  package init(_ verdicts: [InvoiceVerdict]) {
    self.init(
      agree: verdicts.count { $0 == .agrees }, differ: verdicts.count { $0 == .differs },
      notCompared: verdicts.count { $0 == .notCompared })
  }
}

extension Session {
  /// Calls under one signature: their derived assets fit an organisation's share of a block.
  static let reservationsAtOnce: Int = 256

  /// Has a settlement, an invoice or both make their reservations, and be compared again.
  package func reserve(settlement: String, invoice: String) -> Plan {
    SettlementMethods.reserve {
      $0.record = settlement
      $0.invoice = invoice
    }
  }

  /// Makes the reservations of many pairs. Records that ended since they were read need none.
  package func reserve(_ pairs: [(settlement: String, invoice: String)]) async throws {
    for pairs in pairs.chunks(of: Self.reservationsAtOnce) {
      let calls = pairs.flatMap { reserve(settlement: $0, invoice: $1).calls }
      for case .refused(let refused) in try await ledger.submit(calls, by: identity).map(\.outcome)
      where !refused.isDoneAlready
        && !["record.not_found", "record.wrong_status"].contains(refused.code)
      {
        throw LedgerClientFault(refused)
      }
    }
  }

  /// Makes the reservations of the member's own records that version 1 of the rules recorded.
  package func reserve(ownAmong records: [ProvenValue]) async throws {
    var pairs: [(settlement: String, invoice: String)] = []
    for value in records {
      let record = BuiltinContracts.record(value.value, in: value.asset.namespace)
      guard record?.head.owner == identity.member else { continue }
      if let settlement = record as? SettlementState, settlement.isInForce, !settlement.hasPair,
        !settlement.head.hasOrigin
      {
        pairs.insert((value.asset.key, ""), at: settlement.invoice.isEmpty ? pairs.count : 0)
      } else if let invoice = record as? InvoiceState, invoice.needsReservation {
        pairs.append(("", value.asset.key))
      }
    }
    try await reserve(pairs)
  }

  /// Proposes to accept a pair that differs, or to release its records from each other (差异处理).
  /// - Parameter invoice: `nil` for the one that the settlement was compared with, or names.
  package func decide(
    _ verdict: SettlementDecide.Verdict, settlement name: String, invoice: String?,
    _ decision: Decision
  ) async throws -> Plan {
    let settlement = try await ledger.existing(SettlementState.self, Settlements.asset(name))
    let known = settlement.paidInvoice
    let isOfNumber = settlement.pair.differing == [PairFault.numberTwice.rawValue]
    return SettlementMethods.decide {
      $0.fill(verdict, name, invoice ?? (isOfNumber ? "" : known), decision)
    }
  }

  /// Confirms a settler's proposal, which the reviewer must repeat (差异复核).
  /// - Parameter invoice: `nil` for the one that the settlement was compared with, or names.
  package func confirm(
    _ verdict: SettlementDecide.Verdict, settlement name: String, invoice: String?,
    _ decision: Decision
  ) async throws -> Plan {
    let proposal = try await decide(verdict, settlement: name, invoice: invoice, decision)
    return try SettlementMethods.confirmDecision {
      try $0.merge(serializedBytes: proposal.calls.first?.arguments ?? [])
    }
  }
}

extension SettlementState {
  /// The amount of the settlement's upload: all funds' shares. Versions 1 and 2 of the rules take
  /// only the pooled share.
  package var uploadedFen: Int64 { pair.needsOrigin ? fundsFen : facts.pooledFen }
}

extension SettlementDecide {
  fileprivate mutating func fill(
    _ verdict: Verdict, _ settlement: String, _ invoice: String, _ decision: Decision
  ) {
    self.verdict = verdict
    record = settlement
    self.invoice = invoice
    reason = decision.reason
    self.operator = decision.person ?? ""
  }
}

extension InvoiceState {
  /// Whether a settlement can find the invoice only after the invoice has made a reservation.
  fileprivate var needsReservation: Bool {
    let name = "\(facts.code):\(facts.number)"
    if InvoiceContract.tenDigitSpelling(of: name) != name { return !isAnnulled }
    return switch InvoiceVerdict(self) {
    case .notCompared: !facts.settled.id.isEmpty
    case .differs: !link.reserved && !link.ended
    case .agrees, nil: false
    }
  }
}

extension RemoteLedger {
  /// Whether the chain's rules and a channel's terms have reservations.
  package func reserves(over channel: String) async throws -> Bool {
    guard try await standing().settings.has(.originReservations) else { return false }
    return try await terms(channel).terms?.carriesReservations == true
  }
}
