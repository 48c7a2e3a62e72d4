internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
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
      return [try await $0.settings().upgradeRefusal]
    },
    Row("record.same_member", "CL10", at: ClaimStep.reviews, .refuses) {
      [try await $0.earlierMaker()]
    },

    // Patients' claims.
    Row("claim.exceeds_unfunded", "Z12", at: [.review], .refuses, files: .needed) {
      [try await $0.excessOverUnfunded()]
    },
    Row("claim.same_visit", "CL18", at: ClaimStep.reviews, .refuses, files: .used) {
      [try await $0.refusal { try await $0.treatments() }]
    },
    // The contract compares these persons too, but a link can change after the comparison above.
    Row("claim.other_person", "CL4", at: ClaimStep.reviews, .refuses) {
      try await $0.unlinkedInvoices()
    },
    Row("claim.bank_word", "FU20", at: ClaimStep.reviews, .refuses, files: .needed) {
      [try await $0.bankWord()]
    },
    Row("claim.year_changed", "CL21", at: ClaimStep.allCases, .refuses, files: .used) {
      [try await $0.refusal { try await $0.recalculation() }]
    },
    Row("claim.part_of_stay", "CL25", at: ClaimStep.allCases, .refuses) {
      try await $0.recalculation().openFacts.map(\.fault)
    },
    Row("claim.other_funds", "CL26", at: ClaimStep.reviews, .refuses) {
      guard let mismatch = try await $0.fundMismatch(), !mismatch.isTolerated else { return [] }
      return [mismatch.fault]
    },
    Row("claim.other_funds", "CL26", at: ClaimStep.reviews, .warns) {
      guard let mismatch = try await $0.fundMismatch(), mismatch.isTolerated else { return [] }
      return [mismatch.fault]
    },
    Row("claim.unconfirmed_entry", "CL24", at: ClaimStep.allCases, .refuses) {
      try await $0.recalculation().notes.filter(\.isUnconfirmedEntry)
    },
    Row("claim.other_payer", "CL24", at: ClaimStep.reviews, .overridable, files: .needed) {
      try await $0.recalculation().notes.filter(\.isOtherPayer)
    },
    // The calculation's other notes keep their own codes.
    Row("claim.undivided", "CL20", at: ClaimStep.reviews, .warns) {
      let reasons = try await $0.treatments().reasons
      let notes = try await $0.recalculation().notes
      return reasons + notes.filter { !$0.isUnconfirmedEntry && !$0.isOtherPayer }
    },
    // A decided claim waits by itself, so only its approval is refused.
    Row("invoice.paper_waits", "I45", at: ClaimStep.allCases, .refusesApproval) {
      try await $0.waitingPapers()
    },

    // An institution's bills bound its money, whatever its plans, tables and statements say.
    // The stay comes first, because its refusal names the row to mend.
    Row("claim.above_bill", "CL32", at: ClaimStep.reviews, .overridableByName, files: .caseTables) {
      try await $0.dueCheck()?.outliers ?? []
    },
    Row("claim.above_bills", "CL32", at: ClaimStep.reviews, .overridableByName) {
      [try await $0.bound()?.objection]
    },
    Row("claim.prepayment", "CL32", at: ClaimStep.reviews, .warns) {
      [try await BillBound.note(onPrepayment: $0.claim, on: $0.session.ledger)]
    },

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
    Row("claim.due_changed", "CL27", at: ClaimStep.allCases, .refuses, files: .caseTables) {
      [try await $0.dueCheck()?.refusal]
    },
    Row("claim.value_changed", "PT3", at: ClaimStep.reviews, .refuses, files: .caseTables) {
      [try await $0.dueCheck()?.staleValue]
    },
    Row("claim.bed_days", "PT10", at: ClaimStep.reviews, .refuses, files: .caseTables) {
      try await $0.dueCheck()?.overstays ?? []
    },
    Row("claim.stay_twice", "PT4", at: ClaimStep.reviews, .refuses, files: .caseTables) {
      try await $0.dueCheck()?.repeats ?? []
    },
    Row("claim.above_fund", "PT3", at: ClaimStep.reviews, .overridableByName, files: .caseTables) {
      [try await $0.dueCheck()?.excessOverFund]
    },
    Row("claim.row_ended", "PT10", at: ClaimStep.reviews, .overridableByName, files: .caseTables) {
      try await $0.dueCheck()?.favours ?? []
    },
    Row("claim.one_author", "CL27", at: ClaimStep.reviews, .overridableByName) {
      [try await $0.unconfirmedYear()]
    },
    Row(
      "claim.typed_clearing", "CL27", at: ClaimStep.reviews, .overridableByName, files: .caseTables
    ) {
      [try await $0.dueCheck()?.difference]
    },
    Row("claim.due_noted", "CL27", at: ClaimStep.reviews, .warns, files: .caseTables) {
      let notes: [Words?] = try await $0.dueCheck()?.notes ?? []
      return notes + [$0.claim.facts.likenessToCalculated(named: $0.name)]
    },
    Row("claim.recovery_undone", "CL9", at: ClaimStep.reviews, .overridable) {
      try await $0.undoneRecoveries()
    },

    // Months.
    Row("claim.month_unread", "CL8", at: ClaimStep.reviews, .refuses) {
      [$0.unreadMonth]
    },
    // The contract refuses the approval of a single stale claim, with a code of its own.
    Row("claim.month_changed", "CL8", at: ClaimStep.reviews, .refusesWholeMonth) {
      guard let month = $0.ownMonth, month.isStale else { return [] }
      return [month.staleness.reason]
    },
    // A whole month's rows show these findings themselves.
    Row("claim.settlement_noted", "Z5", at: ClaimStep.reviews, .warns) {
      guard let month = $0.month, !$0.isWholeMonth else { return [] }
      return month.findings.filter { $0.verdict != .notCompared }.map(\.warning)
    },
    Row("claim.share_unknown", "Z13", at: ClaimStep.reviews, .refuses) {
      let isRefund = $0.claim.coveredFen <= 0 && !$0.claim.clearsShares
      return try await [isRefund ? nil : $0.month?.unreservedShareWait] + $0.waitsOfClearedMonths()
    },
    Row("claim.settled_twice", "CL31", at: ClaimStep.reviews, .refuses, files: .settlements) {
      guard let twins = try await $0.twins(), !twins.isGiven else { return [] }
      return [twins.words]
    },
    Row("claim.settled_twice", "CL31", at: ClaimStep.reviews, .warns, files: .settlements) {
      guard let twins = try await $0.twins(), twins.isGiven else { return [] }
      return [twins.words]
    },
    Row("claim.care_waits", "CL30", at: ClaimStep.reviews, .refusesLastReview) {
      [$0.claim.clearsShares ? $0.month?.careWait?.words : nil]
    },
    Row("claim.debt_unclaimed", "CL19", at: ClaimStep.reviews, .refusesLastReview) {
      [$0.month?.unclaimedDebt]
    },
    Row("claim.never_paid", "CL9", at: ClaimStep.reviews, .refuses) {
      guard let neverPaid = $0.month?.neverPaid, !neverPaid.isOverridable else { return [] }
      return [neverPaid.reason]
    },
    Row("claim.never_paid", "CL9", at: ClaimStep.reviews, .overridable) {
      guard let neverPaid = $0.month?.neverPaid, neverPaid.isOverridable else { return [] }
      return [neverPaid.reason]
    },
    Row("claim.recovery_repeated", "CL19", at: ClaimStep.reviews, .overridable) {
      [$0.month?.repeatedRecovery]
    },
    Row("claim.other_sum", "CL23", at: ClaimStep.reviews, .overridable) {
      [$0.month?.otherSideDifference]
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

  /// The refusal of a grant above the part of the invoices that no fund has paid.
  fileprivate mutating func excessOverUnfunded() async throws -> (any GateFinding)? {
    try await refusal {
      try await $0.session.checkFunds(of: $0.claim, named: $0.name, by: $0.person)
    }
  }

  /// The proven values of some assets, among others. A value that the comparison of treatments has
  /// read is not read again.
  mutating func values(including assets: [AssetID]) async throws -> [ProvenValue] {
    let linked = try await treatments().compared.linked
    let unread = assets.filter { asset in !linked.contains { $0.asset == asset } }
    return try await linked + session.visible(unread).values
  }

  /// The invoices that were compared with another person's records than the patient's.
  fileprivate mutating func unlinkedInvoices() async throws -> [LedgerClientFault] {
    let claimAsset = Claims.asset(name)
    let invoices = claim.facts.invoices.map(Invoices.asset)
    guard !invoices.isEmpty else { return [] }
    let values = try await values(including: [claimAsset] + invoices)
    guard let patient = values.first(where: { $0.asset == claimAsset })?.patient else { return [] }
    return values.filter { invoices.contains($0.asset) && $0.patient != patient }.map {
      .refused(
        code: "claim.other_person", field: "invoice", value: $0.asset.key,
        remedy: "the invoice is not linked to the patient: if it is theirs, link it with 'invoice "
          + "attribute --person'. Otherwise refuse the claim")
    }
  }

  /// The refusal of a claim whose treatment, month or basis has a word of the bank without effect.
  fileprivate mutating func bankWord() async throws -> LedgerClientFault? {
    guard !claim.facts.invoices.isEmpty else { return bankStop }
    let check = BankWordCheck(in: session, by: person)
    let patientsClaims = try await treatments().compared.claims
    guard patientsClaims.isEmpty else {
      return try await check.stop(of: claim, named: name, among: patientsClaims)?.refusal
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
    let facts = claim.facts
    let province = name.placeOfRecord.province
    guard facts.business == .clearing, try await dueCheck()?.isCalculated != true,
      try await settings().has(.benefits)
    else { return [] }
    try await session.requireKeeper()
    let year = try await session.ledger.grantedClaims(
      of: facts.debtor, inYears: [facts.periodMonth.year])
    return year.compactMap { name, claim -> Words? in
      let fen = claim.grantedFen - RegionSums(claim.regions).visitors(of: province).total
      guard claim.facts.business == .recovery, fen != 0 else { return nil }
      return "the clearing gives back the \(Fen(rawValue: -fen)) yuan of \(name), unless its "
        + "statement takes them off: check the statement, then approve despite differences"
    }
  }

  /// An agency that answers for its institutions is the recipient of its own statements, and the
  /// contract then lets their issuer confirm them.
  fileprivate func unconfirmedYear() async throws -> Words? {
    guard claim.facts.business == .clearing, let basis = AssetID(named: claim.facts.basis),
      basis.namespace == Statements.name
    else { return nil }
    let events = try await session.ledger.events(of: basis, since: 0)
    guard let issued = events.last(where: { ["issue", "update"].contains($0.operation) }),
      events.last(where: { ["confirm", "uphold"].contains($0.operation) })?.actor == issued.actor
    else { return nil }
    return "\(issued.actor) issued and confirmed \(basis.key): refuse the claim, and have a second "
      + "person confirm a new statement"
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
