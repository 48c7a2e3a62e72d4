internal import BuiltinContracts
internal import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows

// Finds the settlements of an application's invoices, and asks the hub for missing ones.
extension ApplicationIntake {
  /// The settlements that the application names or its invoices state, once all are here. A voucher
  /// (电子结算凭证) is the content of its settlement.
  func settlements(of invoices: [InvoiceState], _ summary: ApplicationSummary) async throws
    -> [String]
  {
    // Each element has the names under which one settlement may be recorded.
    var wanted = summary.settlements.map { [$0] }
    for invoice in invoices where !summary.settlements.contains(where: invoice.isSettled(by:)) {
      if let linked = invoice.linkedSettlement {
        wanted.append([linked])
      } else if let copy = try await copy(statedBy: invoice) {
        wanted.append([copy])
      } else if !invoice.facts.settled.id.isEmpty {
        wanted.append(invoice.facts.placesOfCare.map { "\($0):\(invoice.facts.settled.id)" })
      }
    }
    var recorded: [String] = []
    var firstWait: RecordWait?
    for names in wanted {
      let values = try await ledger.allValues(of: names.map(Settlements.asset)).compactMap(\.self)
      guard values.count < 2 else {
        throw RecordWait(ApplicationCause.otherSettlement, settlements: names)
      }
      if let value = values.first {
        try await check(value, belongsTo: invoices, summary)
        recorded.append(value.asset.key)
      } else {
        let cause = try await ask(for: names)
        firstWait = firstWait ?? RecordWait(cause, settlements: names)
      }
    }
    if let firstWait { throw firstWait }
    guard recorded.count <= invoices.count else {
      throw RecordWait(ApplicationCause.otherSettlement, settlements: recorded)
    }
    return recorded
  }

  /// The settlement of another chain with the number and institution that an invoice states. Its
  /// name may have any region code of that province.
  private func copy(statedBy invoice: InvoiceState) async throws -> String? {
    guard let number = SettlementContract.number(statedBy: invoice.facts) else { return nil }
    let copy = try await ledger.message(SettlementNumber.self, of: number).message?.copy
    return copy?.isEmpty == false ? copy : nil
  }

  /// Refuses a settlement that belongs to none of the invoices, or to another person.
  ///
  /// The approval tests the person again, also of a settlement that is attributed later.
  private func check(
    _ value: ProvenValue, belongsTo invoices: [InvoiceState], _ summary: ApplicationSummary
  ) async throws {
    let name = value.asset.key
    let settlement = BuiltinContracts.record(value.value, in: Settlements.name) as? SettlementState
    let takesAlike = try await ledger.standing().settings.has(.allFunds)
    let isPaired = invoices.contains { invoice in
      let isLinked = invoice.isSettled(by: name) || settlement?.facts.invoice == invoice.asset.key
      if isLinked { return true }
      return takesAlike && settlement?.mayBeNamed(with: invoice, among: summary.invoices) == true
    }
    guard isPaired else {
      throw RecordWait(ApplicationCause.otherSettlement, settlements: [name])
    }
    guard let subjects = value.subjects, !subjects.subjects.isEmpty else { return }
    let indexes = try await ledger.blindIndexes(for: session.identity)
    guard subjects.names(summary.identityNumber, under: indexes) else {
      throw RecordWait(ApplicationCause.otherPayer, settlements: [name])
    }
  }

  /// Asks the hub for a settlement under each of its names.
  /// - Returns: `waiting` while an answer is missing.
  private func ask(for names: [String]) async throws -> Refusal.Code {
    guard let hub = hub?.forApplications else { return ApplicationCause.noVoucher }
    var cause = ApplicationCause.noVoucher
    for name in names {
      if let plan = try await session.ask(.voucher, for: name, over: hub) {
        try await session.submit(plan)
      }
      switch try await session.answer(to: .voucher, for: name, over: hub.channel) {
      case .notAsked, .waiting: cause = ApplicationCause.waiting
      case .refused: break
      case .arrived:
        // It may have come a moment ago. A voucher that came as a document is no settlement.
        if try await ledger.record(Settlements.asset(name)).record != nil {
          cause = ApplicationCause.waiting
        }
      }
    }
    return cause
  }
}

extension InvoiceState {
  fileprivate var linkedSettlement: String? {
    link.settlement.isEmpty ? uncountedLink?.settlement : link.settlement
  }

  fileprivate func isSettled(by settlement: String) -> Bool {
    linkedSettlement.map { $0 == settlement } ?? names(settlement)
  }
}
