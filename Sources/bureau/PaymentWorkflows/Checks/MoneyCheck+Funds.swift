internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

// Payments, their batches and budgets.
extension MoneyCheck {
  /// Checks the batches that a bank got in the month.
  /// - Parameter form: A PAYMENT_FORM statement that should have their sums.
  package mutating func check(bank: String, form: String?) async throws {
    let lists = (0..<UInt32(31)).map {
      Funds.list(of: "bank", bank, insurance, "\(first.number + $0)")
    }
    let batches = try await books.read(FundState.self, books.listed(in: lists).map(Funds.asset))
      .filter { _, batch in
        ![.returned, .revoked, .annulled].contains(batch.status) && batch.facts.bank == bank
          && batch.facts.insurance == insurance && batch.facts.date / 100 == period
      }
    let listed = Dictionary(uniqueKeysWithValues: try await books.read(RecordTotals.self, lists))
    for (day, list) in zip(first.number..., lists) {
      let totals = listed[list.key] ?? RecordTotals()
      compare(
        "\(list)", "total", FundTally(count: totals.records, fen: totals.fen.first ?? 0),
        from: Funds.name, batches.filter { $0.value.facts.date == day }.tally(\.facts.totalFen))
    }
    try await check(batches)
    if batches.isEmpty {
      skip(Funds.name, words: "'\(bank)' has no batch of insurance \(insurance) in this month")
    }
    guard let form else { return skip(Statements.name, words: "no payment form is named") }
    try await check(form: form, batches.map(\.value))
  }

  /// Follows granted claims to their payments, and these to their batches.
  mutating func check(paymentsOf claims: Named<ClaimState>) async throws {
    for (name, claim) in claims where claim.status == .approved {
      note(
        .open, "claim/\(name)", words: "\(Fen(rawValue: claim.grantedFen)) yuan are not paid yet")
    }
    for (name, claim) in claims {
      checkLapse(of: claim, named: name)
      for payment in claim.overpaid { try await check(overpaid: name, claim, by: payment) }
    }
    let moved = claims.filter { $0.value.status != .approved }
    let payments = try await books.read(
      FundPaymentState.self, moved.map { Payments.asset($0.value.payment) })
    for (name, claim) in moved {
      let payment = payments.first { $0.name == claim.payment }?.value
      guard payment?.isInForce != true || payment?.facts.claims.contains(name) != true else {
        continue
      }
      note(.differ, "claim/\(name)", words: "it does not agree with payment/\(claim.payment)")
    }
    try await check(payments)
    try await check(books.read(FundState.self, payments.map { Funds.asset($0.value.facts.batch) }))
  }

  /// A payment in force has the amount of its claims, and these have their postings.
  private mutating func check(_ payments: Named<FundPaymentState>) async throws {
    let payments = payments.filter(\.value.isInForce)
    let claims = try await books.read(
      ClaimState.self, payments.flatMap(\.value.facts.claims).map(Claims.asset))
    let byName = Dictionary(uniqueKeysWithValues: claims)
    for (name, payment) in payments {
      let statuses: [ClaimState.Status] = payment.status == .paid ? [.paid, .recovered] : [.paying]
      var granted: Int64 = 0
      for claim in payment.facts.claims {
        let state = byName[claim] ?? ClaimState()
        granted &+= state.grantedFen
        if state.overpaid.contains(name) {
          try await check(overpaid: claim, state, by: name)
        } else if state.payment != name || !statuses.contains(state.status) {
          note(.differ, "claim/\(claim)", words: "it does not agree with payment/\(name)")
        }
      }
      compare("payment/\(name)", "amount", payment.facts.amountFen, from: Claims.name, granted)
    }
    // A recovered claim has freed its postings.
    let posted = claims.filter { !$0.value.facts.invoices.isEmpty && $0.value.status != .recovered }
      .filter(\.value.isGranted)
    let invoices = Dictionary(
      uniqueKeysWithValues: try await books.read(
        InvoiceState.self,
        posted.flatMap(\.value.facts.invoices).map {
          AssetID(namespace: InvoiceContract.name, key: $0)
        }))
    for (name, claim) in posted {
      let own = claim.facts.invoices.compactMap { invoices[$0] }
      let valid = own.filter { $0.status == .recorded }
      // The posting of an invoice that has ended stays, also when its debt is settled.
      let counted = claim.debt.lapsedFen > 0 && claim.owedFen == 0 ? own : valid
      compare(
        "claim/\(name)", "granted", claim.postedFen, from: InvoiceContract.name,
        counted.reduce(0) { $0 + $1.postedFen(for: name) })
      checkTransfers(of: valid, for: name)
    }
  }

  private mutating func check(_ batches: Named<FundState>) async throws {
    guard !batches.isEmpty else { return }
    for (name, batch) in batches { try await check(batch, named: name) }
    let sum = { (tally: KeyPath<FundState, FundTally>) in
      batches.reduce(FundTally()) { $0 + $1.value[keyPath: tally] }
    }
    let (paid, waiting) = (sum(\.paid), sum(\.waiting))
    conclude(
      Funds.name,
      words: "\(batches.count) with \(paid.count) payments made for \(Fen(rawValue: paid.fen)) "
        + "yuan, and \(waiting.count) waiting for \(Fen(rawValue: waiting.fen))")
    if readsRecords {
      conclude(Payments.name, words: "each has the amount that its claims grant")
    } else {
      skip(Payments.name, words: "the single payments of these batches: add --records")
    }
    let budgets = batches.flatMap { name, batch in
      batch.items.map { batch.budget(of: $0, named: name) }
    }
    for (name, budget) in try await books.read(FundBudgetState.self, budgets.map(Budgets.asset)) {
      try await check(budget, named: name)
    }
  }

  private mutating func check(_ batch: FundState, named name: String) async throws {
    let (record, known) = ("fund/\(name)", differences.count)
    let list = FundContract.payments(of: name, bank: batch.facts.bank)
    let totals = try await books.read(RecordTotals.self, [list]).first?.value ?? RecordTotals()
    compare(
      record, "waiting+paid", batch.waiting + batch.paid, from: "\(list)",
      FundTally(count: totals.records, fen: totals.fen.first ?? 0))
    compare(
      record, "paid", batch.paid.fen, from: "items", batch.items.reduce(0) { $0 &+ $1.paidFen })
    if ![.generated, .returned, .revoked].contains(batch.status) {
      let stated = FundTally(count: batch.facts.count, fen: batch.facts.totalFen)
      compare(record, "total", stated, from: Payments.name, batch.added)
    }
    guard readsRecords || differences.count > known || batch.warnings.corrections > 0 else {
      return
    }
    let payments = try await books.read(
      FundPaymentState.self, books.listed(in: [list]).map(Payments.asset))
    let tallies: [(FundPaymentState.Status, FundTally)] = [
      (.waiting, batch.waiting), (.paid, batch.paid), (.failed, batch.failed),
      (.bounced, batch.bounced), (.stopped, batch.stopped),
    ]
    for (status, tally) in tallies {
      let made = payments.filter { $0.value.status == status }.tally(\.facts.amountFen)
      compare(record, "\(status)", tally, from: Payments.name, made)
    }
    try await checkCorrections(of: payments)
    try await check(payments)
  }

  /// A budget's trail names every batch that ever moved it, of whatever month or bank.
  private mutating func check(_ budget: FundBudgetState, named name: String) async throws {
    var (reserved, paid): (Int64, Int64) = (0, 0)
    let names = try await books.listed(in: [Budgets.asset(name)])
    for (batchName, batch) in try await books.read(FundState.self, names.map(Funds.asset)) {
      for item in batch.items where batch.budget(of: item, named: batchName) == name {
        reserved &+= batch.reserves ? item.waitingFen : 0
        paid &+= item.paidFen
      }
    }
    let record = "budget/\(name)"
    compare(record, "reserved", budget.reservedFen, from: Funds.name, reserved)
    compare(record, "paid", budget.paidFen, from: Funds.name, paid)
    conclude(
      record, words: "\(Fen(rawValue: paid)) yuan paid and \(Fen(rawValue: reserved)) reserved")
  }

  /// On the form, what bounced is a part of what was paid.
  private mutating func check(form name: String, _ batches: [FundState]) async throws {
    let record = "statement/\(name)"
    guard
      let form = try await books.read(StatementState.self, [Statements.asset(name)]).first?.value,
      form.facts.sort == .paymentForm, form.facts.period == period,
      form.facts.insurance == insurance
    else {
      return note(.differ, record, words: "it is not a payment form of this month and insurance")
    }
    if form.isDerived {
      guard let check = try await recalculate?(name) else {
        return skip(record, words: "it is derived, and was not calculated again")
      }
      guard check.verdict != .unreadable else { return skip(record, words: check.text) }
      return note(check.verdict == .agree ? .agree : .differ, record, words: check.text)
    }
    let headings: KeyValuePairs<String, (FundState) -> FundTally> = [
      "paid": { $0.paid + $0.bounced }, "failed": { $0.failed }, "bounced": { $0.bounced },
    ]
    for (heading, tally) in headings {
      compare(
        record, heading, form.tally(under: heading) ?? FundTally(), from: Funds.name,
        batches.map(tally).reduce(FundTally(), +))
    }
    conclude(record, words: "it has the sums of the batches")
  }
}

extension FundPaymentState {
  /// Whether it holds its claims.
  fileprivate var isInForce: Bool { status == .waiting || status == .paid }
}

extension FundState {
  fileprivate func budget(of item: FundItem, named name: String) -> String {
    FundContract.budgetName(
      place: String(name.prefix { $0 != ":" }), year: facts.date / 10_000,
      insurance: facts.insurance, item: item.item)
  }
}
