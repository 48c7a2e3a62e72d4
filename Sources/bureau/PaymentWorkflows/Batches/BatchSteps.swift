package import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wording

extension FundStop: Explained {}
extension FundSetBudget: Explained {}

// A batch before its order.
extension Session {
  /// Makes a batch of payments from a payee table (生成). Repeating it resumes it.
  /// - Parameter file: The table as it was handed in. Claims that have a payee need no name and
  ///   account.
  package func generate(
    batch name: String, from file: [UInt8], _ terms: BatchTerms,
    choices: TableChoices = TableChoices()
  ) async throws {
    let standing = try await terms.payer == nil ? ledger.standing() : ledger.require(.payeeChecks)
    let isTied = standing.settings.rulesVersion > 1
    let table = try PayeeTable(file, for: isTied ? .draft : .batch, choices: choices)
    for note in table.notes { notify("note: \(Words(note: note))") }
    try await generate(batch: name, of: table, file: file, terms, standing)
  }

  /// - Parameter file: Sealed as it is under version 1 of the rules, if it reads as the table.
  func generate(
    batch name: String, of table: PayeeTable, file: [UInt8], _ terms: BatchTerms,
    _ standing: Standing
  ) async throws {
    let bank = terms.bank
    let payer = terms.payer
    let isTied = standing.settings.rulesVersion > 1
    let entries = table.payees.map { payee in
      FundAdd.Entry.with {
        $0.name = payee.payment.inPlace(of: name)
        $0.amountFen = payee.amount.rawValue
        $0.claims = payee.claims.map { $0.inPlace(of: name) }
        $0.replaces = payee.replaces?.inPlace(of: name) ?? ""
      }
    }
    var call = FundGenerate.with { $0.draft.name = name }
    call.draft.operator = terms.person
    let claims = try await Dictionary(
      uniqueKeysWithValues: ledger.read(
        ClaimState.self, entries.flatMap(\.claims).map(Claims.asset)))
    let known = try await ledger.record(Funds.asset(name)).record as? FundState
    if let known {
      call.facts = known.facts
    } else {
      let underPayees = standing.settings.safeguards.contains(.payees)
      guard payer != nil || !underPayees else {
        throw LedgerClientFault.foreseen("fund.no_terms", "account", "none")
      }
      if isTied { _ = try await ledger.tellers(of: bank, standing) }
      let first = try await checkPayments(entries, claims, underPayees: underPayees)
      call.facts.insurance = first.insurance
      call.facts.business = first.business
      call.facts.date = today.number
    }
    call.facts.bank = bank
    call.facts.summary = terms.summary
    call.facts.date = terms.date ?? call.facts.date
    if known == nil { try checkDate(call.facts.day, paying: claims.values.map(\.facts)) }
    call.facts.count = UInt64(entries.count)
    call.facts.totalFen = table.total.rawValue
    if known == nil {
      try await checkNumber(
        ofBatch: name, call.facts, paying: entries.map(\.amountFen), from: payer)
    }
    var content = file
    if known?.custody.tied ?? isTied {
      content = try await PayeeTable.file(
        of: complete(table.payees, of: name, claims: claims, payer: payer))
    } else if table.isWorkbook || (try? PayeeTable(file))?.payees != table.payees {
      content = try PayeeTable.file(of: table.payees)
    }
    if known == nil { try PayeeTable(content).checkNames() }
    if let profile = terms.profile {
      let payees = try PayeeTable(content).payees.filter { $0.amount > .zero }
      let lacking = payees.filter { $0.bank == nil }.compactMap(\.claims.first)
      guard lacking.isEmpty || !file.isEmpty else {
        throw LedgerClientFault.refused(
          code: "payment.no_bank", field: "banks", value: lacking.joined(separator: " "),
          remedy: "the bank profile needs each payee's bank: give it for the named claims")
      }
      _ = try BankOrder(batch: name, date: today, payees: payees)
        .file(profile.format, from: payer ?? "", profile: profile)
    }
    guard content.count <= SealedContent.bytesMax else {
      throw Objection.usage("the table has \(content.count) bytes when sealed: divide the batch")
    }
    // If the batch is there, the contract confirms that it has this table.
    let sealed = try await ledger.prepare(
      "generate", of: Funds.name, call, sealing: [PlainContent(schema: Funds.payeeTable, content)],
      owner: member(), by: identity)
    try await submit(Plan(sealed))
    try await ledger.setTerms(of: name, payer: payer, by: identity)
    if let before = known?.account, let payer, !before.isEmpty, payer != before {
      notify("\(name) now pays from the account \(payer), in the place of \(before)")
    }
    try await ledger.letReviewersRead([Funds.asset(name)], by: identity)
    do {
      try await submit(entries) { portion in
        FundMethods.add {
          $0.record = name
          $0.payments = portion
        }
      }
    } catch {
      notify("\(name) lacks payments: repeat this command, or revoke the batch")
      throw error
    }
  }

  /// Takes the steps of the member's batch that decide nothing: it accepts one that has all its
  /// payments, and frees the claims of one that has ended.
  package func carry(batch name: String, _ batch: FundState) async throws {
    guard batch.status == .generated else { return try await releasePayments(of: name, Decision()) }
    try await Funds.share([name], on: ledger, by: identity)
    let head = try await ledger.existing(FundState.self, Funds.asset(name)).head
    try await submit(step("accept", with: Funds.asset(name), head, Decision()))
  }

  /// Whether `carry` has something to do.
  package func needsCarrying(_ batch: FundState) -> Bool {
    guard batch.head.owner == identity.member, !batch.head.hasOrigin else { return false }
    return batch.status == .generated
      ? batch.added.count == batch.facts.count
      : [.returned, .revoked].contains(batch.status) && batch.waiting.count > 0
  }

  /// Takes payments out of a batch that is not ordered (抽单止付).
  package func stop(_ payments: [String], of batch: String, _ decision: Decision) async throws {
    try await take(payments.map { $0.inPlace(of: batch) }, from: batch, FundMethods.stop, decision)
  }

  /// The one call that takes payments out of a batch. Their names may lack the region code.
  package func stopping(_ payments: [String], of batch: String, _ decision: Decision) -> Plan {
    FundMethods.stop {
      decision.explain(&$0)
      $0.record = batch
      $0.payments = payments.map { $0.inPlace(of: batch) }
    }
  }

  /// Ends a batch before its order with `return` or `revoke`, and frees its claims. Repeating it
  /// resumes it.
  package func end(batch name: String, with step: String, _ decision: Decision) async throws {
    let batch = try await ledger.existing(FundState.self, Funds.asset(name))
    if batch.statusName != Funds.contract.method(step)?.transition?.to {
      try await submit(self.step(step, with: Funds.asset(name), batch.head, decision))
    }
    try await releasePayments(of: name, decision)
  }

  /// Frees the claims of a batch if it was returned or revoked.
  package func releasePayments(of batch: String, _ decision: Decision) async throws {
    let state = try await ledger.record(Funds.asset(batch)).record as? FundState
    guard let state, [.returned, .revoked].contains(state.status), state.waiting.count > 0 else {
      return
    }
    let waiting = try await WholeBatch(batch, on: ledger).payments.filter {
      $0.state.status == .waiting
    }
    try await take(waiting.map(\.value.asset.key), from: batch, FundMethods.release, decision)
  }

  /// Sets the budget of an item for a year (预算).
  /// - Parameter marks: Single payments below and above these amounts are marked; 0 for no bound.
  package func setBudget(
    _ name: String, totalFen: Int64, quarterFen: [Int64], marks: (leastFen: Int64, mostFen: Int64),
    _ decision: Decision
  ) -> Plan {
    FundMethods.setBudget {
      decision.explain(&$0)
      $0.budget = name
      $0.facts.totalFen = totalFen
      $0.facts.quarterFen = quarterFen
      $0.facts.leastFen = marks.leastFen
      $0.facts.mostFen = marks.mostFen
    }
  }

  private func take(
    _ payments: [String], from batch: String, _ method: MethodHandle<FundStop>, _ decision: Decision
  ) async throws {
    try await submit(payments) { portion in
      method {
        decision.explain(&$0)
        $0.record = batch
        $0.payments = portion
      }
    }
  }

  /// A sealed table cannot be corrected, so the usual mistakes are refused before the batch exists.
  /// - Returns: The facts of the first claim.
  private func checkPayments(
    _ entries: [FundAdd.Entry], _ claims: [String: ClaimState], underPayees: Bool
  ) async throws -> ClaimFacts {
    let taken = try await ledger.allValues(of: entries.map { Payments.asset($0.name) })
    if let (entry, _) = zip(entries, taken).first(where: { $1 != nil }) {
      throw LedgerClientFault.foreseen("record.conflict", "payments.name", entry.name)
    }
    let first = entries.first?.claims.first.flatMap { claims[$0] }?.facts ?? ClaimFacts()
    for entry in entries {
      var grantedFen: Int64 = 0
      for name in entry.claims {
        guard let claim = claims[name] else {
          throw LedgerClientFault.foreseen("record.not_found", Claims.name, name)
        }
        guard claim.status == .approved else {
          throw LedgerClientFault.foreseen("fund.not_approved", "claim/\(name)", claim.statusName)
        }
        guard claim.facts.insurance == first.insurance else {
          throw LedgerClientFault.foreseen(
            "fund.other_insurance", "claim/\(name)", claim.facts.insurance)
        }
        do throws(Refusal) {
          try claim.checkPayable(named: name, underPayees: underPayees, isPaid: entry.amountFen > 0)
        } catch {
          throw LedgerClientFault(Receipt.Refused(error))
        }
        grantedFen += claim.grantedFen
      }
      guard grantedFen == entry.amountFen else {
        throw LedgerClientFault.foreseen(
          "fund.other_amount", entry.name,
          "\(Fen(rawValue: entry.amountFen)) ≠ \(Fen(rawValue: grantedFen))")
      }
    }
    return first
  }
}
