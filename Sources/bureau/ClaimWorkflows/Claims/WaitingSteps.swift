internal import BuiltinContracts
internal import ChainWorkflows
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire

/// A step for two people of which one has done their half, and which no record's status shows.
package struct WaitingStep: Encodable, Equatable, Sendable {
  /// The operations that may leave a waiting step, by the namespace of their asset.
  package static let beginnings: [String: [String]] = [
    InvoiceContract.paperEntries: ["enterPaper"], InvoiceContract.name: ["matchPayer"],
    Accounts.name: ["setStanding"], Settlements.name: ["decide"], Claims.name: ["writeOff"],
    Payments.name: ["propose", "override"],
  ]

  /// The method that the second person calls, or `payee` for the second typing of a standing one.
  package let step: String
  /// The kind and key of the record on which it is taken.
  package let kind: String
  package let key: String
  /// The member who has acted.
  package let by: String
}

extension Session {
  /// The limit on the accounts' trails that one answer reads.
  private static let trailsOfEntriesMax: Int = 50

  /// The steps with these assets for which the member can be the second person.
  package func waitingSteps(with assets: [AssetID]) async throws -> [WaitingStep] {
    let member = try await member()
    let standing = try await ledger.standing()
    let colleagues = Set(
      try await ledger.members().filter { $0.organisation == member.organisation }.map(\.id))
    let values = try await visible(assets).values
    var steps = try await each(of: values) {
      try await $0.steps(waitingIn: $1, for: member, standing)
    }
    if member.roles.contains(AccountContract.reviewer) {
      let accounts = values.indices.filter { steps[$0].isEmpty && values[$0].choosingEntry != nil }
        .prefix(Self.trailsOfEntriesMax)
      let trails = try await ledger.each(of: accounts.map { values[$0].asset }) {
        try await $0.trail(of: $1).fact?.events ?? []
      }
      for (index, events) in zip(accounts, trails) {
        guard Standings(trails: [events]).hasEntryOfOneAuthor,
          let entry = values[index].choosingEntry
        else { continue }
        steps[index] = [WaitingStep("confirmStanding", values[index].asset, by: entry.by)]
      }
    }
    // Only the bank completes another organisation's step.
    return steps.joined().filter {
      $0.by != member.id && ($0.step == "correct" || colleagues.contains($0.by))
    }
  }

  private func steps(waitingIn value: ProvenValue, for member: Member, _ standing: Standing)
    async throws -> [WaitingStep]
  {
    let asset = value.asset
    let isReviewer = member.roles.contains(AccountContract.reviewer)
    if asset.namespace == InvoiceContract.paperEntries {
      let invoice = Invoices.asset(asset.key)
      guard member.roles.contains(AccountContract.handler),
        let entry = InvoicePaperState(stored: value.value), entry.givenFor.isEmpty,
        let last = try await ledger.trail(of: asset, most: 1).fact?.events.last,
        last.operation == "enterPaper", try await visible([invoice]).values.isEmpty
      else { return [] }
      return [WaitingStep("putPaper", invoice, by: entry.member)]
    }
    switch BuiltinContracts.record(value.value, in: asset.namespace) {
    case let account as AccountState where isReviewer && account.status == .open:
      let entries = account.standings.filter { $0.status == .proposed } + account.changes
      let other = entries.first { $0.by != member.id }
      return other.map {
        [WaitingStep($0.isOfPayee ? "payee" : "confirmStanding", asset, by: $0.by)]
      } ?? []
    case let settlement as SettlementState where isReviewer && settlement.pair.hasProposal:
      guard !settlement.head.hands.contains(member.id) else { return [] }
      return [WaitingStep("confirmDecision", asset, by: settlement.pair.proposer)]
    case let claim as ClaimState where isReviewer && claim.waitingWriteOffFen > 0:
      return [WaitingStep("writeOff", asset, by: claim.debt.proposer.member)]
    case let payment as FundPaymentState:
      return try await steps(waitingIn: payment, for: member, standing)
    case is InvoiceState where isReviewer || member.roles.contains(AccountContract.registrar):
      let matchAsset = InvoiceContract.match(asset.key)
      guard let match = try await values(InvoicePhoneMatch.self, of: [matchAsset])[matchAsset],
        match.confirmer.isEmpty, value.subjects?.encoded == match.former.encoded
      else { return [] }
      return [WaitingStep("confirmPayer", asset, by: match.payer.by)]
    default: return []
    }
  }

  private func steps(waitingIn payment: FundPaymentState, for member: Member, _ standing: Standing)
    async throws -> [WaitingStep]
  {
    let batch = Funds.asset(payment.facts.batch)
    if payment.hasProposed, member.roles.contains(FundContract.bank),
      standing.registers.speaks(member.organisation, for: payment.facts.bank)
    {
      return [WaitingStep("correct", batch, by: "")]
    }
    let role = payment.overrideBy.isEmpty ? FundContract.treasurer : AccountContract.reviewer
    guard payment.status == .waiting, member.roles.contains(role),
      payment.overrideBy.isEmpty != payment.overrideReviewer.isEmpty,
      try await values(FundState.self, of: [batch])[batch]?.makers.isEmpty == true
    else { return [] }
    return [WaitingStep("override", batch, by: payment.overrideBy + payment.overrideReviewer)]
  }
}

extension ProvenValue {
  /// An account's last entry that chooses a policy's row.
  fileprivate var choosingEntry: AccountStanding? {
    guard asset.namespace == Accounts.name else { return nil }
    return AccountState(stored: value)?.standings.last(where: \.kind.choosesRow)
  }
}

extension WaitingStep {
  fileprivate init(_ step: String, _ asset: AssetID, by member: String) {
    self.init(step: step, kind: asset.namespace, key: asset.key, by: member)
  }
}
