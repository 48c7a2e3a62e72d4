package import Cryptography
package import LedgerModel
internal import Wire

// I37. Two members each type a paper invoice from its original, and it becomes an ordinary invoice.

extension InvoiceContract {
  static let papers: AssetKind = AssetKind.restricted(
    "invoice.paper", value: InvoicePaperState.self,
    permits: { $0.asker.isKeeper || $0.asker.carriesPackets }
  ).known(since: RuleChange.benefits.since)

  /// The namespaces in which a number has values beside its invoice.
  package static let paperEntries: String = papers.namespace
  package static let sharedNames: String = names.namespace

  package static let notPaper: Refusal.Code = Refusal.Code(
    "invoice.not_paper", "this paper is the named e-invoice, or was given for it: claim that one")
  package static let paperDiffers: Refusal.Code = Refusal.Code(
    "invoice.paper_differs",
    "the named member typed other values: each looks at the original, and enters it again")
  package static let paperTaken: Refusal.Code = Refusal.Code(
    "invoice.paper_taken",
    "another province has this paper's number, and reimburses it: refuse the claim, or retry "
      + "once that province's claim has ended unpaid")
  package static let paperWaits: Refusal.Code = Refusal.Code(
    "invoice.paper_waits",
    "the paper's number is not reserved yet: 'claim decide' has the desk reserve it, or run "
      + "'claim post' with --channel and --to")

  /// Where the entries and the reservation of a paper's number are kept.
  package static func paper(_ name: String) -> AssetID {
    AssetID(namespace: papers.namespace, key: tenDigitSpelling(of: name))
  }

  /// A handler's entry takes the place of any earlier one.
  static let enterPaper: Method = Method(
    "enterPaper", roles: [AccountContract.handler], arguments: InvoiceEnterPaper.self,
    touches: { call in [paper(call.name), invoices.asset(call.name)] + spellings(of: call.name) },
    derives: { call, state in otherSpelling(of: call.name, state) },
    perform: { (call, scope) throws(Refusal) in
      guard isName(call.name), call.digest.count == Digest.byteCount else {
        throw Refusal(Records.malformed, field: "name", value: call.name)
      }
      if !call.operator.isEmpty { try call.operator.checkText("operator") }
      var entry = try scope.openPaper(call.name)
      guard entry.digest != call.digest || entry.member != scope.caller.id else {
        throw Refusal(Records.duplicate, field: "name", value: call.name)
      }
      try scope.checkNumbered(call.operator)
      (entry.digest, entry.member) = (call.digest, scope.caller.id)
      entry.person = scope.person(call.operator) ?? RecordPerson()
      try scope.append(to: paper(call.name), "enterPaper", value: entry, details: call)
    }
  ).since(RuleChange.benefits.since)

  /// Another person of the same organisation brings what the first entry's digest stands for.
  static let putPaper: Method = Method(
    "putPaper", roles: [AccountContract.handler, AccountContract.reviewer],
    arguments: InvoicePutPaper.self,
    touches: { call in
      [paper(call.facts.name), invoices.asset(call.facts.name)] + spellings(of: call.facts.name)
        + invoices.lists(of: call.subjects, call.facts)
    },
    derives: { call, state in
      let first = state(paper(call.facts.name)).decoded(as: InvoicePaperState.self)?.member
      return (first.map { [Member.asset($0)] } ?? []) + otherSpelling(of: call.facts.name, state)
        + SettlementContract.assets(reservingFor: call.facts, state)
    },
    perform: { (call, scope) throws(Refusal) in try scope.putPaper(call) }
  ).since(RuleChange.benefits.since)
}

extension InvoicePutPaper {
  /// Its subjects have a keyed tag of the typed file, so nobody can guess what it stands for.
  package func digest(_ suite: any CryptoSuite) -> [UInt8] {
    var typed = InvoicePutPaper()
    (typed.facts, typed.subjects) = (facts, subjects)
    let bytes = typed.encoded
    return suite.hash(bytes.span).bytes
  }
}

extension Method {
  /// `exchangePaper`, after which the paper cannot be typed.
  var notingPaper: Method {
    @Sendable func paper(_ call: InvoiceExchangePaper) -> AssetID {
      InvoiceContract.paper("\(call.paperCode):\(call.paperNumber)")
    }
    return amended(
      in: RuleChange.benefits.since, InvoiceExchangePaper.self, touches: { [paper($0)] },
      perform: { (call, scope, exchange) throws(Refusal) in
        try exchange(&scope)
        var entry = scope.value(of: paper(call), as: InvoicePaperState.self) ?? InvoicePaperState()
        // I40. A paper's postings count for one e-invoice.
        if let file = scope.bill(paper(call).key)?.numbers.first,
          file.invoice?.postings.contains(where: \.ofPaper) == true
        {
          throw Refusal(InvoiceContract.alreadyExchanged, field: "invoice", value: file.name)
        }
        entry.givenFor = "\(call.code):\(call.number)"
        try scope.append(to: paper(call), "exchangePaper", value: entry, details: call)
      })
  }
}

extension Registers {
  /// The chain that gives a paper's number to one province, and the neighbour on the way there;
  /// `nil` if this chain gives it, or is on its own.
  package func reserver(ofPaper name: String) -> BillWay? {
    if let range = register(InvoiceContract.name, for: name), !range.prefix.isEmpty || range.isAway
    {
      return range.isAway ? (range.chain.octets, range.source) : nil
    }
    return records.first { !$0.hub.isEmpty }.map { ($0.hub.octets, $0.hub.octets) }
  }

  /// Whether an invoice is typed, and another chain has yet to give its number to this one.
  package func awaitsNumber(_ invoice: InvoiceState) -> Bool {
    invoice.hasTyped && !invoice.typed.reserved && reserver(ofPaper: invoice.facts.name) != nil
  }
}

extension WireRegister {
  fileprivate var isAway: Bool { !chain.isEmpty }
}

extension CallScope {
  /// The entries of a number that this chain knows neither as an invoice nor from another chain.
  func openPaper(_ name: String, for chain: [UInt8] = []) throws(Refusal) -> InvoicePaperState {
    let entry =
      value(of: InvoiceContract.paper(name), as: InvoicePaperState.self) ?? InvoicePaperState()
    if let known = invoice(spelt: name) {
      let code = chain.isEmpty ? Records.conflict : InvoiceContract.paperTaken
      throw Refusal(
        known.hasTyped ? code : InvoiceContract.notPaper, field: "invoice", value: known.facts.name)
    }
    guard entry.givenFor.isEmpty else {
      throw Refusal(InvoiceContract.notPaper, field: "invoice", value: entry.givenFor)
    }
    guard entry.chain.isEmpty || entry.chain.octets == chain else {
      throw Refusal(InvoiceContract.paperTaken, field: "invoice", value: name)
    }
    return entry
  }

  /// Under version 3, an e-invoice that came after its number was given to another chain's paper
  /// takes that chain's postings first.
  func checkPaper(of invoice: InvoiceState, postedBy unit: Party) throws(Refusal) {
    let paper = declared(InvoiceContract.paper(invoice.facts.name))
    guard let chain = paper.decoded(as: InvoicePaperState.self)?.chain, !chain.isEmpty,
      !invoice.head.hasOrigin, chain.octets != unit.chain,
      !invoice.postings.contains(where: { $0.chain == chain })
    else { return }
    throw Refusal(InvoiceContract.paperTaken, field: "invoice", value: invoice.facts.name)
  }

  fileprivate mutating func putPaper(_ call: InvoicePutPaper) throws(Refusal) {
    let (facts, name) = (call.facts, call.facts.name)
    try facts.check()
    try call.subjects.check("subjects")
    try checkKeeper(naming: call.subjects)
    if !call.operator.isEmpty { try call.operator.checkText("operator") }
    guard facts.amountFen > 0, facts.signed == .notSigned, facts.settled.id.isEmpty,
      call.subjects.person != nil, !call.contents.isEmpty
    else { throw Refusal(Records.malformed, field: "facts", value: name) }
    let entry = try openPaper(name)
    guard entry.digest.octets == call.digest(suite) else {
      throw Refusal(InvoiceContract.paperDiffers, field: "member", value: entry.member)
    }
    let owner = try member(entry.member, field: "member")
    guard owner.id != caller.id else {
      throw Refusal(Records.sameMember, field: "member", value: caller.id)
    }
    guard standing.registers.speaks(caller.organisation, for: owner.organisation) else {
      throw Refusal(.otherRegister, field: "member", value: owner.id)
    }
    try checkSecond(call.operator, after: entry.person.staff.isEmpty ? [] : [entry.person])
    try check(call.contents, owner: owner, field: "contents")
    let (kind, asset) = (InvoiceContract.invoices, InvoiceContract.invoices.asset(name))
    var (invoice, subjects) = (InvoiceState(), call.subjects)
    (invoice.facts, invoice.typed, subjects.by) = (facts, InvoiceTyped(), caller.id)
    invoice.head.after = value(of: asset, as: InvoiceState.self).map { $0.head.after + 1 } ?? 0
    invoice.head.owner = owner.id
    invoice.head.contents = call.contents.map { $0.sealed(by: caller) }
    try write(invoice, of: kind, at: asset, "putPaper", details: facts, subjects: subjects)
    try noteSpelling(name)
    try reserve(for: facts)
  }
}

extension InvoiceMethods {
  package static let enterPaper: MethodHandle<InvoiceEnterPaper> = MethodHandle(
    InvoiceContract.contract, "enterPaper")
}
