internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wording

extension ClaimGate {
  /// The checks in the order in which they apply. docs/spec/35-claims.md lists the same rows.
  ///
  /// A check submits nothing but the record of a reading. It makes no request for an ordinary
  /// monthly claim: `MonthRow` has those facts.
  static let table: [Row] = [
    // A claim that only brings money back passes on any chain.
    Row("chain.upgrade_needed", "CL28", at: ClaimStep.lastReviews, .refuses) {
      guard $0.claim.coveredFen > 0 else { return [] }
      return [try await $0.terms().settings.upgradeRefusal]
    },
    Row("record.same_member", "CL10", at: ClaimStep.reviews, .refuses) {
      [try await $0.earlierMaker()]
    },

    // Patients' claims.
    Row("claim.exceeds_unfunded", "Z12", at: [.review], .refuses, files: .needed) {
      try await $0.session.checkFunds(of: $0.claim, named: $0.name, by: $0.person)
      return []
    },
    Row("claim.same_visit", "CL18", at: ClaimStep.reviews, .refuses, files: .used) {
      guard !$0.claim.facts.invoices.isEmpty else { return [] }
      guard $0.session.dryRun == nil else {
        $0.reasons = try await $0.session.statedReason(in: $0.name)
        return []
      }
      ($0.reasons, $0.compared) = try await $0.session.checkTreatments(
        of: $0.claim, named: $0.name, by: $0.person)
      return []
    },
    // The contract compares these persons too, but a link can change after the row above.
    Row("claim.other_person", "CL4", at: ClaimStep.reviews, .refuses) {
      try await $0.unlinkedInvoices()
    },
    Row("claim.bank_word", "FU20", at: ClaimStep.reviews, .refuses, files: .needed) {
      [try await $0.bankWord()]
    },
    Row("claim.year_changed", "CL21", at: ClaimStep.allCases, .refuses, files: .used) {
      let opens = $0.step != .complete && $0.session.dryRun == nil
      $0.recalculation = try await $0.session.recalculate(
        $0.claim, named: $0.name, opens: opens, by: $0.person)
      return []
    },
    Row("claim.part_of_stay", "CL25", at: ClaimStep.allCases, .refuses) {
      $0.recalculation.openFacts.map(\.fault)
    },
    Row("claim.other_funds", "CL26", at: ClaimStep.reviews, .warns) {
      let stored = $0.recalculation.stored
      return [
        try await ClaimFunds(claim: $0.claim, calculation: stored, session: $0.session).check()
      ]
    },
    Row("claim.unconfirmed_entry", "CL24", at: ClaimStep.allCases, .refuses) {
      $0.recalculation.notes.filter(\.isUnconfirmedEntry)
    },
    Row("claim.other_payer", "CL24", at: ClaimStep.reviews, .overridable, files: .needed) {
      $0.recalculation.notes.filter(\.isOtherPayer)
    },
    // The calculation's other notes keep their own codes.
    Row("claim.undivided", "CL20", at: ClaimStep.reviews, .warns) {
      $0.reasons + $0.recalculation.notes.filter { !$0.isUnconfirmedEntry && !$0.isOtherPayer }
    },
    // A decided claim waits by itself, so only its approval is refused.
    Row(
      "invoice.paper_waits", "I45", at: ClaimStep.allCases, .refuses,
      when: { ClaimStep.approvals.contains($0.step.rawValue) },
      check: { try await $0.waitingPapers() }),

    // Institutions' corrections and clearings.
    Row("claim.cleared", "CL9", at: ClaimStep.reviews, .refuses) {
      [try await $0.session.objection(toPeriodOf: $0.claim.facts)]
    },
    Row("claim.month_owed", "CL19", at: ClaimStep.reviews, .refuses) {
      [try await $0.recoveredMonth()]
    },
    Row("claim.other_regions", "CL20", at: ClaimStep.reviews, .refuses) {
      guard $0.ownMonth?.hasOtherRegions ?? true else { return [] }
      return [try await $0.session.objection(toRegionsOf: $0.claim, named: $0.name)]
    },
    Row("claim.due_changed", "CL27", at: ClaimStep.allCases, .refuses, files: .tables) {
      if $0.due == nil {
        $0.due = try await DueCheck.all(
          of: [($0.name, $0.claim)], isLast: $0.step != .review, by: $0.person, in: $0.session
        )[$0.name]
      }
      return [$0.due?.refusal]
    },
    Row("claim.typed_clearing", "CL27", at: ClaimStep.reviews, .overridable, files: .tables) {
      [$0.due?.difference]
    },
    Row("claim.due_noted", "CL27", at: ClaimStep.reviews, .warns, files: .tables) {
      ($0.due?.notes ?? []) + [$0.claim.facts.likenessToCalculated(named: $0.name)]
    },
    Row("claim.recovery_undone", "CL9", at: ClaimStep.reviews, .overridable) {
      try await $0.undoneRecoveries()
    },

    // Months.
    Row("claim.month_unread", "CL8", at: ClaimStep.reviews, .refuses) {
      [$0.unreadMonth]
    },
    // The contract refuses the approval of a single stale claim, with a code of its own.
    Row(
      "claim.month_changed", "CL8", at: ClaimStep.reviews, .refuses, when: { $0.isWholeMonth },
      check: { [$0.ownMonth.flatMap { $0.isStale ? $0.staleness.reason : nil }] }),
    // A whole month's rows show these findings themselves.
    Row("claim.settlement_noted", "Z5", at: ClaimStep.reviews, .warns) {
      guard let month = $0.month, !$0.isWholeMonth else { return [] }
      return month.findings.filter { $0.verdict != .notCompared }.map(\.warning)
    },
    Row("claim.share_unknown", "Z13", at: ClaimStep.reviews, .refuses) {
      let isRefund = $0.claim.coveredFen <= 0 && !$0.claim.clearsShares
      return [isRefund ? nil : $0.month?.unknownShares]
    },
    Row(
      "claim.care_waits", "CL30", at: ClaimStep.reviews, .refuses, when: { $0.step != .review },
      check: { [$0.claim.clearsShares ? $0.month?.careWait?.words : nil] }),
    Row(
      "claim.debt_unclaimed", "CL19", at: ClaimStep.reviews, .refuses, when: { $0.step != .review },
      check: { [$0.month?.unclaimedDebt] }),
    Row("claim.never_paid", "CL9", at: ClaimStep.reviews, .overridable) {
      guard let (reason, isOverridable) = $0.month?.neverPaid else { return [] }
      guard isOverridable else { throw Objection(reason, cause: "claim.never_paid") }
      return [reason]
    },
    Row("claim.recovery_repeated", "CL19", at: ClaimStep.reviews, .overridable) {
      [$0.month?.repeatedRecovery]
    },
    Row("claim.other_sum", "CL23", at: ClaimStep.reviews, .overridable) {
      [$0.month?.otherSum]
    },
    Row("claim.settlements_differ", "Z8", at: ClaimStep.reviews, .overridable) {
      [$0.month?.differingPairs]
    },

    // The needs of a batch.
    Row("fund.unconfirmed", "CL11", at: ClaimStep.reviews, .warns) {
      $0.needsOfBatch
    },
  ]
}

extension ClaimGate.Candidate {
  /// The claim's month, unless another open claim has that month's figures.
  fileprivate var ownMonth: MonthRow? { month?.open?.name == name ? month : nil }

  /// The invoices that were compared with another person's records than the patient's.
  fileprivate func unlinkedInvoices() async throws -> [LedgerClientFault] {
    let (own, invoices) = (Claims.asset(name), claim.facts.invoices.map(InvoiceRelease.asset))
    guard !invoices.isEmpty else { return [] }
    let unread = ([own] + invoices).filter { asset in
      !compared.linked.contains { $0.asset == asset }
    }
    let values = try await compared.linked + session.visible(unread).values
    guard let patient = values.first(where: { $0.asset == own })?.patient else { return [] }
    return values.filter { invoices.contains($0.asset) && $0.patient != patient }.map {
      .refused(
        code: "claim.other_person", field: "invoice", value: $0.asset.key,
        remedy: "the invoice is not linked to the patient: if it is theirs, link it with 'invoice "
          + "attribute --person'. Otherwise refuse the claim")
    }
  }

  fileprivate func bankWord() async throws -> LedgerClientFault? {
    guard !claim.facts.invoices.isEmpty else { return bankStop }
    let check = BankWordCheck(in: session, by: person)
    guard compared.claims.isEmpty else {
      return try await check.stop(of: claim, named: name, among: compared.claims)?.refusal
    }
    return try await check.stops(among: [name])[name]?.refusal
  }

  /// Only monthly claims take a month's debt back, so a RECOVERY would repeat them. A RECOVERY with
  /// a basis of its own asks other money back.
  fileprivate func recoveredMonth() async throws -> Words? {
    let facts = claim.facts
    guard facts.business == .recovery, !facts.institution.isEmpty, facts.basis.isEmpty,
      let value = try await session.visible([Claims.asset(facts.corrects)]).values.first,
      let month = ClaimState(stored: value.value)?.facts, month.paysMonth,
      try await session.ledger.wasOverclaimed(month)
    else { return nil }
    return
      "claim.month_owed: monthly claims take back the ended settlements of \(facts.corrects): "
      + "refuse this RECOVERY, or give it a basis if it is for other money"
  }

  /// A clearing grants the year's sum less all other claims, and so gives recovered money back.
  fileprivate mutating func undoneRecoveries() async throws -> [Words] {
    let (facts, province) = (claim.facts, name.placeOfRecord.province)
    guard facts.business == .clearing, due?.isCalculated != true,
      try await terms().settings.has(.benefits)
    else { return [] }
    try await session.keeper()
    let year = try await session.ledger.grantedClaims(
      of: facts.debtor, inYears: [facts.period / 100])
    return year.compactMap { name, claim -> Words? in
      let fen = claim.grantedFen - RegionSums(claim.regions).visitors(of: province).total
      guard claim.facts.business == .recovery, fen != 0 else { return nil }
      return "the clearing gives back the \(Fen(rawValue: -fen)) yuan of \(name), unless its "
        + "statement takes them off: check the statement, then approve despite differences"
    }
  }

  fileprivate var unreadMonth: Words? {
    guard claim.facts.isMonthly, month == nil else { return nil }
    return "the month's settlements are not compared: \(session.identity.member) lacks the chain's "
      + "index key, so act as a member who has it"
  }

  fileprivate var needsOfBatch: [Words?] {
    let lacksPayee = claim.grantedFen > 0 && claim.payee.confirmedBy.isEmpty
    // A whole month's steps confirm the basis themselves.
    let lacksBasis =
      !isWholeMonth && claim.grantedFen > 0 && claim.facts.restsOnName
      && claim.basisConfirmedBy.isEmpty
    let payee: Words =
      claim.hasPayee
      ? "no batch takes the claim until a second member confirms its payee with 'claim payee'"
      : "no batch takes the claim without a payee: two members enter it with 'claim payee'"
    let basis: Words = "no batch takes the claim until a second handler runs 'claim confirm-basis'"
    return [lacksPayee ? payee : nil, lacksBasis ? basis : nil]
  }
}

extension MonthRow {
  fileprivate var differingPairs: Words? {
    guard pairs.differ > 0 else { return nil }
    return
      "\(pairs.differ) settlements differ from their invoices: settle that, or approve despite "
      + "differences"
  }
}

extension MonthRow.Finding {
  fileprivate var warning: Words { "settlement \(settlement): \(reason)" }
}

extension LedgerClientFault {
  fileprivate var isOtherPayer: Bool { refusalCode == BenefitCause.otherPayer.name }
  fileprivate var isUnconfirmedEntry: Bool { refusalCode == BenefitCause.unconfirmedEntry.name }
}
