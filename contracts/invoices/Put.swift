internal import Cryptography
internal import LedgerModel
internal import Wire

// Recording invoices: N01, N02, N22.

extension InvoiceContract {
  /// I4. A blue invoice is not negative, of the issuer's region and register, and recorded once.
  static let putBlue = Method(
    "putBlue", roles: [issuer], arguments: InvoicePutBlue.self,
    touches: assets(ofBlue:),
    perform: { (call, scope) throws(Refusal) in try scope.putBlue(call) }
  ).with(bulk: BulkPutBlue.form(in: 1))

  /// I31, Z7. The invoice takes its name in all spellings, and meets its settlement. This is a form
  /// of its own, as an amendment would decode each call twice.
  static let reservingPutBlue = Method(
    "putBlue", roles: [issuer], arguments: InvoicePutBlue.self,
    touches: { call in
      assets(ofBlue: call) + spellings(of: call.facts.name)
        + (SettlementContract.number(statedBy: call.facts).map { [$0] } ?? [])
    },
    derives: { call, state in SettlementContract.partners(of: call.facts, state) },
    perform: { (call, scope) throws(Refusal) in
      let annulled = scope.value(of: invoices.asset(call.facts.name), as: InvoiceState.self)
      try scope.putBlue(call)
      try scope.checkKeeper(naming: call.subjects)
      try scope.takeName(call.facts.name)
      guard scope.has(.reservations) else { return }
      try scope.reserve(for: call.facts, formerly: annulled?.link.settlement ?? "")
    }
  ).with(bulk: BulkPutBlue.form(in: 2)).since(2, replacing: putBlue)

  @Sendable private static func assets(ofBlue call: InvoicePutBlue) -> [AssetID] {
    [invoices.asset(call.facts.name), Member.asset(call.owner)]
      + invoices.lists(of: call.subjects, call.facts)
  }

  /// I31. A red invoice takes its name as a blue one does.
  static let namingPutRed = putRed.amended(
    in: 2, InvoicePutRed.self, touches: { call in spellings(of: call.facts.name) },
    derives: { call, state in otherSpelling(of: call.facts.name, state) },
    perform: { (call, scope, former) throws(Refusal) in
      try former(&scope)
      try scope.checkKeeper(naming: call.subjects)
      try scope.takeName(call.facts.name)
    })

  /// I5. A red invoice reverses a blue one of the same institution, payer, owner and amount, once,
  /// and before version 3 not while a unit has posted it or a member holds it.
  static let putRed = Method(
    "putRed", roles: [issuer], arguments: InvoicePutRed.self,
    touches: { call in
      [
        invoices.asset(call.facts.name), asset(code: call.blueCode, number: call.blueNumber),
        Member.asset(call.owner),
      ] + invoices.lists(of: call.subjects, call.facts)
    },
    derives: { call, state in
      // The blue one's payer is the red one's, and its sums change.
      let blue = state(asset(code: call.blueCode, number: call.blueNumber))
      return invoices.lists(of: blue)
        + invoices.lists(of: blue.subjects, call.facts)
    },
    perform: { (call, scope) throws(Refusal) in
      guard call.facts.amountFen <= 0 else {
        throw Refusal(
          Records.malformed, field: "facts.amount_fen", value: "\(call.facts.amountFen)")
      }
      var red = try scope.newInvoice(call.facts, owner: call.owner, call.content, call.subjects)
      let name = asset(code: call.blueCode, number: call.blueNumber).key
      try scope.checkRegister(InvoiceContract.name, name, field: "blue")
      let blue = try scope.reverse((call.blueCode, call.blueNumber), by: &red)
      try scope.put(red, "putRed", try scope.subjects(call.subjects, ofReversed: blue))
      try scope.putReversed(blue, by: red)
    })

  /// I6. Further sealed content of an invoice comes from who speaks for it.
  static let putDetail = Method(
    "putDetail", roles: [issuer], arguments: InvoicePutDetail.self,
    touches: { call in [asset(code: call.code, number: call.number)] },
    perform: { (call, scope) throws(Refusal) in
      // First: others learn nothing of the invoice.
      try scope.checkRegister(name, "\(call.code):\(call.number)", field: "number")
      var (asset, invoice) = try scope.ownInvoice(call.code, call.number)
      let contents = invoice.head.contents
      guard contents.count < Records.Limit.contents else {
        throw Refusal(.tooLarge, field: "contents", value: "\(contents.count)")
      }
      try scope.checkAttached(call.content, field: "content")
      guard !contents.contains(where: { $0.commitment == call.content.commitment }) else {
        throw Refusal(Records.duplicate, field: "content.commitment", value: asset.key)
      }
      // The owner's key is the one that the main content is wrapped to.
      try scope.check(
        call.content.ownerKey, recipient: invoice.head.owner,
        keyID: contents[0].ownerKey.keyID.octets, field: "content.owner_key")
      invoice.head.contents.append(call.content.sealed(by: scope.caller))
      try scope.write(invoice, of: invoices, at: asset, "putDetail", details: call.content)
    })
}

extension CallScope {
  fileprivate mutating func putBlue(_ call: InvoicePutBlue) throws(Refusal) {
    guard call.facts.amountFen >= 0 else {
      throw Refusal(Records.malformed, field: "facts.amount_fen", value: "\(call.facts.amountFen)")
    }
    let invoice = try newInvoice(call.facts, owner: call.owner, call.content, call.subjects)
    let asset = InvoiceContract.invoices.asset(call.facts.name)
    let keepsPayer = invoice.hasBill && call.subjects.subjects.isEmpty
    try put(invoice, "putBlue", keepsPayer ? subjects(of: asset) : call.subjects)
  }

  /// J5. Without the index key a member can only make tags up.
  func checkKeeper(naming subjects: RecordSubjects) throws(Refusal) {
    guard caller.isKeeper || subjects.subjects.isEmpty && subjects.elements.isEmpty else {
      throw Refusal(Records.notKeeper, field: "subjects", value: caller.id)
    }
  }

  fileprivate func newInvoice(
    _ facts: InvoiceFacts, owner: String, _ content: RecordContent, _ subjects: RecordSubjects
  ) throws(Refusal) -> InvoiceState {
    try facts.check()
    try subjects.check("subjects")
    try checkRegion(facts.region, field: "facts.region")
    let asset = InvoiceContract.invoices.asset(facts.name)
    try checkRegister(InvoiceContract.name, asset.key, field: "facts.number")
    try checkInstitution(facts.institution)
    let known = value(of: asset, as: InvoiceState.self)
    // I40. An e-invoice takes the place of its typed printout, and inherits the postings.
    let isPrintout =
      has(.billEntries) && known?.hasTyped == true && known?.status == .recorded
      && facts.amountFen > 0
    if let known, known.status != .annulled, !isPrintout {
      // Commitments are deterministic for one submitter, so equal content is recognised sealed.
      // What is found of its signatures changes with the certificates that the chain trusts.
      var before = known.facts(completedBy: facts)
      before.signed = facts.signed
      let isSame =
        before.encoded == facts.encoded
        && known.head.contents.first?.commitment == content.commitment
      throw Refusal(
        isSame ? Records.duplicate : Records.conflict, field: "facts.number", value: asset.key)
    }
    let owner = try member(owner, field: "owner")
    try check(content, owner: owner, field: "content")
    var invoice = InvoiceState()
    invoice.facts = facts
    invoice.head.after = known.map { $0.head.after + 1 } ?? 0
    invoice.revoked = known?.revoked ?? []
    invoice.revokedByUnit = known?.revokedByUnit ?? false
    if let known, known.hasUpload { invoice.upload = known.upload }
    if let known, isPrintout {
      let isSamePerson =
        subjects.subjects.isEmpty || subjects.mayBeSame(as: self.subjects(of: asset))
      invoice.inherit(from: known, isSamePerson: isSamePerson)
    }
    invoice.head.owner = owner.id
    invoice.head.contents = [content.sealed(by: caller)]
    return invoice
  }

  /// An organisation that speaks for institutions issues for no other's. A finance platform speaks
  /// for none, and records for all.
  func checkInstitution(_ code: String) throws(Refusal) {
    let (kind, registers) = ("institution", standing.registers)
    guard registers.register(kind, for: code) != nil,
      registers.records.contains(where: {
        $0.organisation == caller.organisation && $0.kind == kind
      })
    else { return }
    try checkRegister(kind, code, field: "facts.institution")
  }

  /// J6. Appends to the invoice's trail and to its payer's lists, so that those are complete.
  fileprivate mutating func put(
    _ invoice: InvoiceState, _ operation: String, _ subjects: RecordSubjects
  ) throws(Refusal) {
    var subjects = subjects
    if !subjects.subjects.isEmpty { subjects.by = caller.id }
    try write(
      invoice, of: InvoiceContract.invoices,
      at: InvoiceContract.invoices.asset(invoice.facts.name), operation, details: invoice.facts,
      subjects: subjects)
  }

  /// I5. Whom a red invoice concerns: the payer of its blue one, whether it says so or not.
  fileprivate func subjects(
    _ said: RecordSubjects, ofReversed blue: InvoiceState
  ) throws(Refusal) -> RecordSubjects {
    let known = subjects(of: InvoiceContract.invoices.asset(blue.facts.name))
    guard !known.subjects.isEmpty else { return said }
    guard said.subjects.isEmpty || said.mayBeSame(as: known) else {
      throw Refusal(
        InvoiceContract.redPayerDiffers, field: "subjects", value: "\(said.subjects.count) tags")
    }
    var subjects = said
    subjects.subjects = known.subjects
    return subjects
  }

  /// I5. The blue invoice as the red one reverses it; each names the other.
  func reverse(
    _ name: (code: String, number: String), by red: inout InvoiceState
  ) throws(Refusal) -> InvoiceState {
    let asset = InvoiceContract.asset(code: name.code, number: name.number)
    guard var blue = value(of: asset, as: InvoiceState.self), blue.status != .annulled else {
      throw Refusal(InvoiceContract.blueNotFound, field: "blue", value: asset.key)
    }
    // A copy whose origin told before that this red one reverses it.
    let isTold =
      blue.status == .reversed && blue.head.hasOrigin && blue.relatedCode == red.facts.code
      && blue.relatedNumber == red.facts.number
    if isTold { blue.status = .recorded }
    // I40. The owner of a typed paper is its handler, whom no issuer knows.
    var compared = blue
    if has(.billEntries), blue.hasTyped { compared.head.owner = red.head.owner }
    try compared.checkReversible(by: red, isFact: has(.lateFacts))
    if !has(.lateFacts) { try checkNotHeld(blue, except: nil) }
    red.relatedCode = name.code
    red.relatedNumber = name.number
    blue.status = .reversed
    blue.relatedCode = red.facts.code
    blue.relatedNumber = red.facts.number
    return blue
  }

  /// Appends the reversal to the blue invoice's trail.
  mutating func putReversed(
    _ blue: InvoiceState, by red: InvoiceState
  ) throws(Refusal) {
    let asset = InvoiceContract.asset(code: red.relatedCode, number: red.relatedNumber)
    try write(blue, of: InvoiceContract.invoices, at: asset, "reverse", details: red.facts)
  }
}

extension InvoiceState {
  /// - Parameter isFact: Nothing that was done with the invoice on this chain refuses the red one.
  fileprivate func checkReversible(by redState: Self, isFact: Bool) throws(Refusal) {
    let red = redState.facts
    guard !isRed else {
      throw Refusal(InvoiceContract.notBlue, field: "blue", value: facts.name)
    }
    guard status != .reversed else {
      throw Refusal(
        InvoiceContract.alreadyFlushed, field: "blue", value: "\(relatedCode):\(relatedNumber)")
    }
    guard red.amountFen == -facts.amountFen else {
      throw Refusal(
        InvoiceContract.redAmountDiffers, field: "facts.amount_fen",
        value: "\(red.amountFen), the blue one has \(facts.amountFen)")
    }
    guard red.institution.utf8.elementsEqual(facts.institution.utf8) else {
      throw Refusal(
        InvoiceContract.redInstitutionDiffers, field: "facts.institution", value: red.institution)
    }
    // Else the reversal would stay unknown to the owner.
    guard redState.head.owner == head.owner || isFact && head.hasOrigin else {
      throw Refusal(
        InvoiceContract.redOwnerDiffers, field: "owner",
        value: "\(redState.head.owner), the blue one has \(head.owner)")
    }
    // Else one chain would count a reversal that the other, which recorded the blue one, does not.
    guard redState.head.origin.chain == head.origin.chain else {
      throw Refusal(
        InvoiceContract.otherOrigin, field: "blue", value: head.origin.chain.octets.prefix(4).hex)
    }
    if let posting = postings.first, !isFact {
      throw Refusal(InvoiceContract.posted, field: "unit", value: "\(posting.party)")
    }
  }
}
