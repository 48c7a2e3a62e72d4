package import LedgerModel

/// A named difference between versions of the rules. A contract asks `scope.has(.change)`, and a
/// client asks `settings.has(.change)`.
///
/// - Source: docs/spec/08-contracts.md, rule X8.
package enum RuleChange: CaseIterable, Sendable {
  /// A claim enters a payment only if it is not overpaid, and its payee is confirmed where needed.
  case payeeChecks
  /// A packet that carries a decision, such as a payment order, needs that decision on the ledger.
  case decidedPackets
  /// A treasurer only proposes a correction, and the bank's own correction is always recorded.
  case bankCorrections
  /// Invoices and settlements reserve each other when they are recorded or linked.
  case reservations
  /// Every fund's payment at the hospital counts against the invoice, not only the pooled share.
  case allFunds
  /// A settlement is held until the origin of its invoice has reserved its share.
  case originReservations
  /// A red invoice, a refund or an origin's status is always recorded, and stops unpaid claims.
  case lateFacts
  /// An overpayment is a debt until it is repaid, set off or written off.
  case debts
  /// A claim has at most one order that a bank may act on.
  case liveOrders
  /// A successor chain pays only after it has compared with its neighbours and its bank.
  case successorChecks
  /// A second check needs another person, not only another member.
  case persons
  /// A record leaves only under the condition of its ground.
  case groundConditions
  /// Amounts are kept by fund, visit and region, and paper invoices and provinces have claims.
  case benefits
  /// A foreign chain is sent only the end of a lock or posting that the sender's unit began.
  case ownEnds
  /// The origin has one entry for a bill, with every share and posting, for files and papers alike.
  case billEntries
  /// A month between provinces has a hospital's checks, and a month names what it leaves out.
  case oneMonth
  /// A debt follows the bank's latest word, so a bounced repayment restores it.
  case latestWord
  /// An update cannot turn an application into another kind of claim.
  case keptApplications
  /// Under the safeguard `authors`, a change to a publication waits for a second person's approval.
  case approvedPublications
  /// A consent covers its grantor's records under every index key.
  case consentTags
  /// A policy's row has layers and further limits, and visits keep the facts that these need.
  case cityPolicies
  /// A hand-over's list names its archives, and an archive's readers and custodian check it.
  case archiveCustody
  /// A decision can retire another chain.
  case retiredChains

  /// The first version that has the change.
  package var since: UInt64 {
    switch self {
    case .payeeChecks, .decidedPackets, .bankCorrections, .reservations: 2
    case .allFunds, .originReservations, .lateFacts, .debts, .liveOrders, .successorChecks,
      .persons, .groundConditions, .benefits, .ownEnds:
      3
    case .billEntries, .oneMonth, .latestWord, .keptApplications, .approvedPublications,
      .consentTags, .cityPolicies:
      4
    case .archiveCustody, .retiredChains: 5
    }
  }

  /// The newest version that has a change.
  static var newest: UInt64 { allCases.map(\.since).max() ?? 1 }
}

extension CallScope {
  /// Whether the rules of this call have a change.
  func has(_ change: RuleChange) -> Bool { rules >= change.since && change != disabledChange }
}

extension ChainSettings {
  /// Whether the chain's rules have a change.
  package func has(_ change: RuleChange) -> Bool { rulesVersion >= change.since }
}
