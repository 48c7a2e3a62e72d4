package import BuiltinContracts
package import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
package import LightVerifier
internal import Wire
internal import Wording

// The calls that confirm an account's entry name no version. So the client compares the entry with
// what its confirmer saw (J20).

extension Accounts {
  /// An account's version: the number of events in its trail. An entry does not change its head.
  @Sendable package static func version(of account: ProvenValue) -> UInt64 {
    account.leaf.sequence + 1
  }
}

extension Session {
  /// Confirms an entry, or begins the enrolment that another region proposed.
  /// - Parameter version: The account's version that the confirmer saw. A script needs none for an
  ///   entry that was set only once, because nobody can have seen other terms of it.
  package func confirm(
    _ step: AccountStandingStep, by method: MethodHandle<AccountStandingStep>,
    basedOn version: UInt32?, as person: String? = nil
  ) async throws -> Plan {
    var plan = method { $0 = step }
    let asset = Accounts.asset(step.record)
    // The contract ignores the kind of a move.
    let kind = method.name == AccountMethods.moveEnrolment.name ? .enrolment : step.kind
    let entry: AccountChange.Entry = (kind, step.number)
    guard let trail = try await ledger.trail(of: asset).fact else { return plan }
    let seenTerms = AccountState(stored: trail.current.value)?.terms(of: entry) ?? []
    if kind == .station, let station = seenTerms.first {
      plan = try await confirmation(of: station, in: asset, by: person)
    }
    let replacement = trail.events.filter { $0.sets(entry) }.dropFirst().last
    let current = Accounts.version(of: trail.current)
    let changed = LedgerClientFault.foreseen("record.newer_version", "version", "\(current)")
    if let version {
      guard version <= current, replacement.map({ $0.sequence < version }) ?? true else {
        throw changed
      }
      return plan
    }
    // The contract refuses a step for which nothing waits.
    let waits =
      kind == .station || seenTerms.contains { $0.status == .proposed || $0.kind.choosesRow }
    guard waits, ask != nil || replacement != nil else { return plan }
    if ask != nil { for terms in seenTerms { notify(terms.words) } }
    plan.approval = Approval(
      question: "Confirm the entry \(step.number)?",
      refusal: Approval.noVersion(of: step.number, shownBy: "account show")
    ) { [ledger] in
      guard try await ledger.existing(AccountState.self, asset).terms(of: entry) == seenTerms else {
        throw changed
      }
    }
    return plan
  }
}

extension AccountState {
  /// An entry's present terms, and those of its proposed change.
  fileprivate func terms(of entry: AccountChange.Entry) -> [AccountStanding] {
    (standings + changes).filter { ($0.kind, $0.number) == entry }
  }
}

extension AssetEvent {
  fileprivate func sets(_ entry: AccountChange.Entry) -> Bool {
    let standing: AccountStanding? =
      switch operation {
      case AccountMethods.setStanding.name: AccountSetStanding(stored: details)?.standing
      case "adoptFiling": AccountAdoptFiling(stored: details)?.standing
      default: nil
      }
    return standing.map { ($0.kind, $0.number) == entry } ?? false
  }
}

extension AccountStanding {
  fileprivate var words: Words {
    let days = "\(fromDate.dayWords) – \(untilDate == 0 ? "" : untilDate.dayWords)"
    let terms = ["\(kind)", number, place, scope, institution, days].filter { !$0.isEmpty }
      .joined(separator: " ")
    let whole: Words = chosen ? "\(terms), marked as the one that counts" : "\(terms)"
    return status == .proposed ? "proposed by \(by): \(whole)" : "entered by \(by): \(whole)"
  }
}
