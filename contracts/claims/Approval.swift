internal import LedgerModel
internal import Wire

// CL4 to CL6. What an approved claim holds, so that nothing is reimbursed twice (杜绝重复报销).
//
// A MAKE_UP holds invoices and settlements under the name of the claim that it corrects. So they
// have one holder, however many claims pay a part of them.

extension ClaimContract {
  static let bases = "claim.basis"

  @Sendable static func heldAssets(
    _ call: some NamesRecord, _ claim: ClaimState, _ state: AssetLookup
  ) -> [AssetID] { claim.facts.heldAssets + claim.facts.yearAssets }

  @Sendable static func approve(
    _ call: RecordStep, _ claim: inout ClaimState, _ scope: inout CallScope
  ) throws(Refusal) {
    claim.shared = try scope.hold(Holding(name: call.record, claim: claim), needsPostings: true)
    // CL20. No bank has anything to do for it.
    if !claim.facts.invoices.isEmpty, claim.postedInvoices.isEmpty { claim.status = .paid }
  }

  /// CL7. A claim ends without money, and frees what it held.
  @Sendable static func end(
    _ call: some NamesRecord, _ claim: inout ClaimState, _ scope: inout CallScope
  ) throws(Refusal) {
    guard try scope.record(call.record, of: claims).1.isGranted else { return }
    // Its payment bounced after a recovery was approved.
    guard claim.recovery.approvedFen == 0 else {
      throw Refusal(Records.inUse, field: "recovery", value: "\(claim.recovery.approvedFen)")
    }
    let held = Holding(name: call.record, claim: claim)
    try scope.leaveYear(held)
    try scope.changeRecovered(by: held) { $0.recovery.approvedFen += held.claim.grantedFen }
    try scope.release(held)
  }

  /// CL7. Payments name a claim for ever, so its name is not free once it was in one.
  @Sendable static func annul(
    _ call: RecordAnnul, _ claim: inout ClaimState, _ scope: inout CallScope
  ) throws(Refusal) {
    guard claim.payment.isEmpty else {
      throw Refusal(Records.inUse, field: "payment", value: claim.payment)
    }
    try end(call, &claim, &scope)
  }
}

/// A claim with its name.
struct Holding {
  let name: String
  var claim: ClaimState

  var facts: ClaimFacts { claim.facts }

  /// Under which name it holds invoices and settlements.
  var holder: String {
    facts.business == .makeUp && !facts.corrects.isEmpty ? facts.corrects : name
  }

  /// The paid claim of which it asks something back.
  var recovered: String? {
    facts.business == .recovery && !facts.corrects.isEmpty ? facts.corrects : nil
  }
}

extension ClaimFacts {
  /// What a claim reads and changes when it begins or ceases to hold.
  var heldAssets: [AssetID] {
    records
      + [basisAsset, corrects.isEmpty ? nil : ClaimContract.asset(corrects)].compactMap(\.self)
  }

  /// A statement says itself who rests on it. Other bases are only names here.
  var basisAsset: AssetID? {
    ground.map { kind, name in
      kind == StatementContract.name
        ? StatementContract.statements.asset(name)
        : AssetID(namespace: ClaimContract.bases, key: "\(kind):\(name)")
    }
  }
}

extension CallScope {
  /// Takes all that an approved claim holds.
  /// - Parameter needsPostings: `false` in a trial before anything is posted.
  /// - Returns: The records in which other chains or places have a say.
  @discardableResult
  mutating func hold(_ held: Holding, needsPostings: Bool) throws(Refusal) -> [String] {
    try holdCorrected(for: held)
    let shared = try holdRecords(for: held, needsPostings: needsPostings)
    try holdBasis(for: held)
    try enterYear(held)
    return shared
  }
}

// Invoices and settlements.
extension CallScope {
  /// CL4. The agency has posted what it grants, for this person, and nobody can take that back.
  /// - Returns: The records in which other chains or places have a say.
  fileprivate mutating func holdRecords(for held: Holding, needsPostings: Bool) throws(Refusal)
    -> [String]
  {
    guard !held.facts.invoices.isEmpty else { return [] }
    var (shared, posted, paired) = ([String](), Int64(0), [String]())
    let alike = has(.allFunds) ? held.facts.alikeSettlements(bytes) : [:]
    for name in held.facts.invoices {
      var (asset, invoice) = try record(name, of: InvoiceContract.invoices)
      try invoice.checkUsable()
      // I38. A paper's number is reserved after the decision, for its posting.
      let isPosted = needsPostings && held.claim.postedInvoices.contains(name)
      if isPosted || !invoice.hasTyped { try checkKeptHere(invoice) }
      try checkPerson(of: asset, held)
      if let other = invoice.postings.first(where: { !$0.claim.isEmpty && $0.claim != held.holder })
      {
        throw Refusal(ClaimContract.inClaim, field: "\(asset)", value: other.claim)
      }
      paired += try settlement(of: invoice, held, alike: alike[name]).map { [$0] } ?? []
      guard needsPostings else { continue }
      let own = invoice.postings.indices.filter { isOwn(invoice.postings[$0], held) }
      if own.isEmpty, !held.claim.postedInvoices.contains(name) { continue }
      guard !own.isEmpty, own.allSatisfy({ invoice.isSettled(invoice.postings[$0]) }) else {
        throw Refusal(
          ClaimContract.notPosted, field: "\(asset)", value: own.isEmpty ? "none" : "not settled")
      }
      // Another unit's posting may have crossed this one on the way to a foreign chain.
      if has(.lateFacts), invoice.hasEvidence { try invoice.checkRoomAtOrigin(for: 0) }
      for index in own {
        invoice.postings[index].claim = held.holder
        posted += invoice.postings[index].amountFen
      }
      if invoice.head.hasOrigin || own.contains(where: { invoice.postings[$0].hasPlace }) {
        shared.append("\(asset)")
      }
      try write(
        invoice, of: InvoiceContract.invoices, at: asset, "claim", details: RecordListed(held.name))
    }
    guard posted == held.claim.coveredFen || !needsPostings else {
      throw Refusal(
        ClaimContract.notPosted, field: "postings",
        value: "\(posted), \(held.claim.coveredFen) are granted")
    }
    for name in held.facts.settlements {
      var (asset, settlement) = try record(name, of: SettlementContract.settlements)
      guard paired.count(where: { $0 == name }) == 1 else {
        throw Refusal(ClaimContract.invoiceDiffers, field: "\(asset)", value: "not of one invoice")
      }
      try checkPerson(of: asset, held)
      // CL18. A reissued invoice may have the settlement of the claim that is set off.
      let kin = has(.debts) ? held.claim.setOffs.map(\.claim) + [held.holder] : []
      if let other = settlement.claims.first(where: { $0 != held.holder }),
        !kin.contains(where: settlement.claims.contains)
      {
        throw Refusal(ClaimContract.inClaim, field: "\(asset)", value: other)
      }
      settlement.claims.append(held.holder)
      if settlement.head.hasOrigin { shared.append("\(asset)") }
      try write(
        settlement, of: SettlementContract.settlements, at: asset, "claim",
        details: RecordListed(held.name))
    }
    return shared
  }

  private func isOwn(_ posting: InvoicePosting, _ held: Holding) -> Bool {
    isPosting(posting, of: held.name) && posting.chain.isEmpty
      && standing.registers.speaks(caller.organisation, for: posting.unit)
  }

  /// The claim's settlement that paid a part of an invoice; `nil` if the invoice has none.
  /// Records of other chains are never linked here, so they are compared now.
  private func settlement(
    of invoice: InvoiceState, _ held: Holding, alike: String?
  ) throws(Refusal) -> String? {
    func differs(_ value: String) -> Refusal {
      Refusal(ClaimContract.invoiceDiffers, field: "invoice/\(invoice.facts.name)", value: value)
    }
    for name in held.facts.settlements {
      let settlement = try record(name, of: SettlementContract.settlements).1
      let isLinked = invoice.link.settlement == name
      let isNamed = invoice.names(name) || settlement.names(invoice.facts.name)
      guard invoice.hasLink ? isLinked : isNamed || name == alike else { continue }
      guard settlement.isInForce else { throw differs("\(name) is \(settlement.status)") }
      // Z8. Only version 2 of the rules gives a settlement a pair.
      guard !settlement.isHeld else {
        throw differs("\(name): \(settlement.pair.differing.joined(separator: ", "))")
      }
      let isOfOther = !settlement.partner.isEmpty && settlement.partner != invoice.facts.name
      if settlement.hasPair, isOfOther || settlement.isReleased(from: invoice.facts.name) {
        throw differs("\(name): \(PairFault.otherInvoice.rawValue)")
      }
      let link = isLinked ? invoice.link : invoice.link(to: settlement.facts, named: name)
      guard link.differing.isEmpty else {
        throw differs("\(name): \(link.differing.joined(separator: ", "))")
      }
      return name
    }
    let stated = invoice.hasLink ? invoice.link.settlement : invoice.facts.settled.id
    guard stated.isEmpty else { throw differs("settlement \(stated) is not named") }
    return nil
  }

  private func checkPerson(of record: AssetID, _ held: Holding) throws(Refusal) {
    guard let person = subjects(of: record).person else {
      throw Refusal(Records.noSubject, field: record.namespace, value: record.key)
    }
    guard person == subjects(of: ClaimContract.asset(held.name)).person else {
      throw Refusal(ClaimContract.otherPerson, field: record.namespace, value: record.key)
    }
  }
}

// Bases and corrections.
extension CallScope {
  /// CL5. A basis of the agency's own serves one claim at a time.
  fileprivate mutating func holdBasis(for held: Holding) throws(Refusal) {
    guard let (kind, name) = held.facts.ground, let asset = held.facts.basisAsset else { return }
    guard kind == StatementContract.name else {
      try checkRegister(ClaimContract.name, name, field: "facts.basis")
      var basis = value(of: asset, as: ClaimBasis.self) ?? ClaimBasis()
      guard basis.claim.isEmpty else {
        throw Refusal(ClaimContract.inClaim, field: held.facts.basis, value: basis.claim)
      }
      basis.claim = held.name
      return try append(to: asset, "claim", value: basis, details: RecordListed(held.name))
    }
    try checkRegister(kind, name, field: "facts.basis")
    var statement = try record(name, of: StatementContract.statements).1
    try statement.checkIsBasis(of: held, named: name)
    statement.claims.append(held.name)
    try write(
      statement, of: StatementContract.statements, at: asset, "claim",
      details: RecordListed(held.name))
  }

  /// CL6. A correction is about a paid claim of the same agency and claimant.
  fileprivate mutating func holdCorrected(for held: Holding) throws(Refusal) {
    let name = held.facts.corrects
    guard !name.isEmpty else { return }
    try checkRegister(ClaimContract.name, name, field: "facts.corrects")
    let (asset, corrected) = try record(name, of: ClaimContract.claims)
    guard corrected.status == .paid else {
      throw Refusal(
        ClaimContract.noBasis, field: "facts.corrects", value: "\(name) is \(corrected.status)")
    }
    let (own, other) = (subjects(of: ClaimContract.asset(held.name)), subjects(of: asset))
    guard own.person == other.person, own.person != nil || own.payee?.tag == other.payee?.tag,
      held.facts.institution == corrected.facts.institution,
      held.facts.insurance == corrected.facts.insurance, held.facts.fund == corrected.facts.fund
    else { throw Refusal(ClaimContract.otherPerson, field: "facts.corrects", value: name) }
    guard held.recovered != nil else {
      // Without postings of its own it would pay more than the invoices allow.
      guard corrected.facts.corrects.isEmpty,
        held.facts.invoices.isEmpty == corrected.facts.invoices.isEmpty
      else { throw Refusal(ClaimContract.noBasis, field: "facts.corrects", value: name) }
      return
    }
    // CL17. It would free the postings while the payee keeps the other payment.
    if has(.debts), corrected.paidTwiceFen > 0, let payment = corrected.overpaid.first {
      throw Refusal(ClaimContract.noBasis, field: "facts.basis", value: "payment/\(payment)")
    }
    let left = corrected.coveredFen - corrected.recovery.approvedFen - corrected.debt.setOffFen
    guard -held.claim.grantedFen <= left else {
      throw Refusal(
        ClaimContract.overRecovered, field: "facts.corrects", value: "\(left) of \(name)")
    }
    try changeRecovered(by: held) { $0.recovery.approvedFen -= held.claim.grantedFen }
  }

  /// Changes the claim that a RECOVERY corrects. All that is paid back frees what it held.
  mutating func changeRecovered(
    by recovery: Holding, _ change: (inout ClaimState) -> Void
  ) throws(Refusal) {
    guard let name = recovery.recovered else { return }
    var (asset, claim) = try record(name, of: ClaimContract.claims)
    change(&claim)
    if claim.status == .paid, claim.recovery.paidFen == claim.coveredFen {
      claim.status = .recovered
      claim.head.version += 1
      try release(Holding(name: name, claim: claim))
    }
    try write(
      claim, of: ClaimContract.claims, at: asset, "recovery", details: RecordListed(recovery.name))
  }

  /// Frees postings, settlements and basis. The postings stay until the agency revokes them.
  fileprivate mutating func release(_ held: Holding) throws(Refusal) {
    let details = RecordListed(held.name)
    // A copy may have ended since, and its name gone to another record.
    for asset in held.facts.invoices.map(InvoiceContract.invoices.asset) {
      guard var invoice = value(of: asset, as: InvoiceState.self) else { continue }
      for (index, posting) in invoice.postings.enumerated()
      where isPosting(posting, of: held.name) {
        invoice.postings[index].claim = ""
      }
      try append(to: asset, "unclaim", value: invoice, details: details)
    }
    for asset in held.facts.settlements.map(SettlementContract.settlements.asset) {
      guard var settlement = value(of: asset, as: SettlementState.self),
        let place = settlement.claims.firstIndex(of: held.holder)
      else { continue }
      settlement.claims.remove(at: place)
      try append(to: asset, "unclaim", value: settlement, details: details)
    }
    guard let asset = held.facts.basisAsset else { return }
    if asset.namespace == ClaimContract.bases {
      try append(to: asset, "unclaim", value: ClaimBasis(), details: details)
    } else if var statement = value(of: asset, as: StatementState.self) {
      statement.claims.removeAll { $0 == held.name }
      try append(to: asset, "unclaim", value: statement, details: details)
    }
  }
}

extension StatementState {
  /// CL5. The statement is final, and about what is claimed. A year may be cleared again with it.
  fileprivate func checkIsBasis(of held: Holding, named name: String) throws(Refusal) {
    let (business, institution) = (held.facts.business, held.facts.institution)
    let isOfYear = facts.sort == .grouping && facts.period / 100 == held.facts.period / 100
    guard isFinal, facts.insurance == held.facts.insurance,
      institution.isEmpty || institution == facts.recipient, business != .clearing || isOfYear,
      facts.sort != .finding || business == .recovery && !institution.isEmpty
    else {
      throw Refusal(
        ClaimContract.noBasis, field: "facts.basis",
        value: "\(name): \(facts.sort) of \(facts.recipient) in \(facts.period), \(status)")
    }
    if business != .clearing, let other = claims.first {
      throw Refusal(ClaimContract.inClaim, field: held.facts.basis, value: other)
    }
    guard facts.sort != .finding || -held.claim.grantedFen <= facts.lines.fen else {
      throw Refusal(
        ClaimContract.overRecovered, field: "facts.basis", value: "\(facts.lines.fen) of \(name)")
    }
  }
}
