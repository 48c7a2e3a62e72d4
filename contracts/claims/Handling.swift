internal import Cryptography
internal import LedgerModel
internal import Wire

// CL2, CL3. A handler accepts a claim and says what is granted. Neither reserves anything.

extension ClaimContract {
  @Sendable static func claimantAssets(
    _ call: RecordStep, _ claim: ClaimState, _ state: AssetLookup
  ) -> [AssetID] {
    state(claims.asset(call.record)).subjects.subjects.flatMap { accountAssets(of: $0, state) }
      + (claim.facts.arrival.map { [$0] } ?? [])
  }

  /// CL2. It is known who claims, and no authority of the place has stopped their benefits.
  @Sendable static func accept(
    _ call: RecordStep, _ claim: inout ClaimState, _ scope: inout CallScope
  ) throws(Refusal) {
    let subjects = scope.subjects(of: claims.asset(call.record))
    let isKnown = claim.facts.invoices.isEmpty ? subjects.payee != nil : subjects.person != nil
    guard isKnown || !claim.facts.institution.isEmpty else {
      throw Refusal(Records.noSubject, field: "record", value: call.record)
    }
    // A bar stops benefits, not the return of money.
    let isRepayment = scope.has(.debts) && claim.facts.business == .recovery
    for subject in subjects.subjects where !isRepayment {
      guard let bar = scope.bar(on: subject, in: call.record.place) else { continue }
      let (code, entry) = bar.kind == .black ? (listed, "listed") : (suspended, "suspended")
      let field = "\(subject.part)" + (scope.rules > 1 ? ".\(entry)_in_region" : "")
      throw Refusal(code, field: field, value: bar.place)
    }
    if let arrival = claim.facts.arrival, scope.bytes(of: arrival) == nil {
      throw Refusal(noBasis, field: "facts.application", value: claim.facts.application)
    }
  }

  @Sendable static func assessedAssets(
    _ call: ClaimAssess, _ claim: ClaimState, _ state: AssetLookup
  ) -> [AssetID] {
    [PublicationContract.publications.asset(call.assessment.catalogue)]
      + claim.facts.invoices.map(InvoiceContract.invoices.asset)
  }

  /// CL3. The assessment is by the present catalogue, and leaves out what the fund paid already.
  @Sendable static func assess(
    _ call: ClaimAssess, _ claim: inout ClaimState, _ scope: inout CallScope
  ) throws(Refusal) {
    let assessment = call.assessment
    try assessment.check(of: claim.facts)
    if !assessment.catalogue.isEmpty {
      let catalogue = try scope.record(assessment.catalogue, of: PublicationContract.publications).1
      guard catalogue.isCurrent(assessment.version) else {
        throw Refusal(
          Records.newerVersion, field: "assessment.version",
          value: "\(assessment.version), it is \(catalogue.head.version)")
      }
    }
    var unpaid: Int64 = 0
    for name in claim.facts.invoices {
      let invoice = try scope.record(name, of: InvoiceContract.invoices).1
      unpaid += max(0, invoice.facts.amountFen - invoice.fundFen)
    }
    if !claim.facts.invoices.isEmpty { try assessment.checkGranted(atMost: unpaid, "unpaid") }
    claim.facts.assessment = assessment
    // CL11. The caller becomes a maker of the claim, so another person must confirm its payee.
    if scope.needsOutsiders, claim.hasPayee, scope.hasConfirmedPayee(of: claim, call.operator) {
      claim.payee.confirmedBy = ""
    }
  }

  /// The account that a tag names, or leads to.
  static func accountAssets(of subject: RecordSubject, _ state: AssetLookup) -> [AssetID] {
    let tag = subject.tag.octets.hex
    let led = state(AccountContract.tagged(tag)).flatMap {
      try? AccountTagged(strict: $0.value, limit: Limits.valueBytes).account
    }
    return [AccountContract.tagged(tag)]
      + [tag, led].compactMap(\.self).map(AccountContract.accounts.asset)
  }
}

extension ClaimFacts {
  /// Where this chain keeps the application that the claim names.
  fileprivate var arrival: AssetID? {
    application.isEmpty ? nil : DocumentMessage<ReimbursementApplication>.asset(of: application)
  }
}

extension RecordSubjects {
  /// Whose treatment it was.
  var person: RecordSubject? { subjects.first { $0.part == .person } }

  /// Who gets the money: the payee, else who applied, else whom the record concerns.
  var payee: RecordSubject? {
    [RecordSubject.Part.payee, .applicant, .person, .unit].lazy
      .compactMap { part in subjects.first { $0.part == part } }.first
  }
}

extension CallScope {
  /// The black list's entry or the suspension that holds today for somebody in a place. What the
  /// authority of another place says stops nothing here.
  func bar(on subject: RecordSubject, in place: String) -> AccountStanding? {
    let tag = subject.tag.octets.hex
    let led = value(of: AccountContract.tagged(tag), as: AccountTagged.self)?.account
    let accounts = [tag, led].compactMap(\.self).compactMap {
      value(of: AccountContract.accounts.asset($0), as: AccountState.self)
    }
    return accounts.flatMap(\.standings).first { $0.bars(in: place, on: today) }
  }
}

extension AccountStanding {
  /// Whether it keeps somebody from being paid in a place.
  /// - Parameter day: As yyyymmdd.
  public func bars(in other: String, on day: UInt32) -> Bool {
    let contains = { (region: String, place: String) in
      (try? Region(code: region, field: "place"))?.contains(place) ?? false
    }
    return (kind == .black || kind == .suspension) && status == .inForce && fromDate <= day
      && (untilDate == 0 || day <= untilDate) && (contains(place, other) || contains(other, place))
  }
}
