import BuiltinContracts
import Cryptography
import LedgerModel
import SwiftProtobuf
import TestSupport
import Wire

/// A chain with all who handle money. Records are named by their numbers in the place 460100.
///
/// The fund's `handler` handles, `first`, `second` and `third` review, `treasurer` and `cashier`
/// pay; `everything` and `everything-2` have all these roles. `bank` and `other-bank` report.
/// `usurper` has all roles too, but for the employer and the places that begin with 52.
extension TestChain {
  typealias Lines = KeyValuePairs<String, Int64>

  static let day = 24 * hour
  /// The institution whose settlements `settle` records.
  static let hospital = "hospital-1"

  static func money(
    rules: UInt64 = TestRules.version, safeguards: [Safeguard]? = nil
  ) throws -> TestChain {
    let all = ["handler", "reviewer", "treasurer", "reimburser", "archivist"]
    let posts: [(id: String, organisation: String, roles: [String])] = [
      ("handler", "fund", ["handler", "reimburser"]), ("first", "fund", ["reviewer"]),
      ("second", "fund", ["reviewer", "reimburser"]), ("third", "fund", ["reviewer"]),
      ("treasurer", "fund", ["treasurer"]), ("cashier", "fund", ["treasurer"]),
      ("everything", "fund", all), ("everything-2", "fund", all), ("bank", "bank", ["bank"]),
      ("other-bank", "people", ["bank"]), ("usurper", "employer", all),
    ]
    return try TestChain(rules: rules, safeguards: safeguards) { genesis in
      genesis.organisations.append(.with { ($0.id, $0.name) = ("bank", "bank") })
      genesis.members += posts.map { post in
        .with { ($0.id, $0.organisation, $0.roles) = (post.id, post.organisation, post.roles) }
      }
      // From version 2 on, only a keeper names a claim's person.
      let keepers = rules > 1 ? ["everything", "handler", "usurper"] : ["everything"]
      for keeper in genesis.members.indices where keepers.contains(genesis.members[keeper].id) {
        genesis.members[keeper].wrappedIndexKey = [UInt8](repeating: 0x44, count: 80).data
      }
      genesis.registers += ["statement", "claim", "fund"].flatMap { kind -> [WireRegister] in
        [.names(kind, "46", "fund"), .names(kind, "52", "employer")]
      }
      genesis.registers.append(.names("agency", "hospital", "fund"))
    }
  }

  /// A number of 460100, or a whole name as it is.
  static func name(_ number: String) -> String {
    number.contains(":") ? number : "460100:\(number)"
  }

  static func asset(_ kind: String, _ number: String) -> AssetID {
    AssetID(namespace: kind, key: name(number))
  }

  func call(_ contract: String, _ method: String, _ call: some Message) -> Request {
    Request(contract: contract, method: method, arguments: call.encoded)
  }

  /// A step that is based on the record's present version.
  func take(_ kind: String, _ method: String, _ number: String, reason: String = "") -> Request {
    step(kind, method, Self.name(number), version: version(kind, number)) { $0.reason = reason }
  }

  func version(_ kind: String, _ number: String) -> UInt32 {
    asset(Self.asset(kind, number)).flatMap { Records.head(of: $0.value) }?.version ?? 0
  }

  /// What a call is refused with; `nil` if it is carried out.
  mutating func refusal(_ member: String, _ request: Request) throws -> String? {
    try submit(member, request).first?.refused?.code
  }

  func value<Value: WireMessage>(_ asset: AssetID) throws -> Value {
    try Value(strict: self.asset(asset)?.value ?? [], limit: Limits.valueBytes)
  }

  func statement(_ number: String) throws -> StatementState {
    try value(Self.asset("statement", number))
  }

  func claimed(_ number: String) throws -> ClaimState { try value(Self.asset("claim", number)) }

  func batch(_ number: String) throws -> FundState { try value(Self.asset("fund", number)) }

  func payment(_ number: String) throws -> FundPaymentState {
    try value(Self.asset("payment", number))
  }

  func budget(_ item: String) throws -> FundBudgetState {
    try value(Self.asset("budget", "2026-310-\(item)"))
  }

  /// The joint decision that a record is wrong is in force.
  mutating func givenAnnulment(of record: AssetID) throws {
    try givenDecision("p\(height)", WireChange(.annulRecord("\(record)")))
    try endEpoch()
  }

  func annul(_ record: AssetID) -> Request {
    call(record.namespace, "annul", RecordAnnul.with { $0.record = record.key })
  }
}

// Statements.
extension TestChain {
  /// A statement of January 2026, to be answered within a week.
  func issue(
    _ number: String, _ sort: StatementFacts.Sort, to recipient: String = hospital, _ lines: Lines,
    counts: [UInt64] = [], _ change: (inout StatementFacts) -> Void = { _ in }
  ) -> Request {
    var call = StatementIssue()
    (call.draft.name, call.draft.version) = (Self.name(number), version("statement", number))
    (call.facts.sort, call.facts.recipient, call.facts.insurance) = (sort, recipient, "310")
    (call.facts.date, call.facts.period) = (20_260_201, 202_601)
    call.facts.dueMs = timeMs + 7 * Self.day
    call.facts.lines = lines.enumerated().map { place, line in
      StatementLine(line.key, fen: line.value, count: counts.dropFirst(place).first ?? 0)
    }
    change(&call.facts)
    return self.call("statement", call.draft.version == 0 ? "issue" : "update", call)
  }

  /// The hospital has confirmed a statement.
  mutating func givenConfirmed(
    _ number: String, _ sort: StatementFacts.Sort, _ lines: Lines, counts: [UInt64] = []
  ) throws {
    try given("handler", issue(number, sort, lines, counts: counts))
    try given("hospital", take("statement", "confirm", number))
  }
}

// Claims.
extension TestChain {
  /// A claim of the patient, or of the hospital for January 2026. Without invoices or a claim
  /// that it corrects, it rests on a task of its own number.
  func claim(
    _ number: String, _ business: ClaimFacts.Business, _ fen: Int64, invoices: [String] = [],
    settlements: [String] = [], person: UInt8 = 0x11, ofHospital: Bool = false,
    _ change: (inout ClaimFacts) -> Void = { _ in }
  ) -> Request {
    var call = ClaimSubmit()
    (call.draft.name, call.draft.version) = (Self.name(number), version("claim", number))
    var facts = ClaimFacts()
    (facts.business, facts.agency, facts.insurance) = (business, "fund", "310")
    (facts.date, facts.askedFen) = (20_260_201, fen)
    facts.totalFen = invoices.isEmpty ? fen : 10_000 * Int64(invoices.count)
    facts.invoices = invoices.map { Self.asset($0).key }
    facts.settlements = settlements.map { Self.settlement($0).key }
    if ofHospital || [.month, .clearing, .prepayment].contains(business) {
      (facts.institution, facts.period) = (Self.hospital, 202_601)
    } else if call.draft.version == 0 {
      call.draft.subjects.subjects = [.with { $0.tag = [UInt8](repeating: person, count: 32).data }]
    }
    change(&facts)
    if invoices.isEmpty, facts.basis.isEmpty, facts.corrects.isEmpty, business != .month {
      facts.basis = "task/\(Self.name(number))"
    }
    call.facts = facts
    return self.call("claim", call.draft.version == 0 ? "submit" : "update", call)
  }

  /// Grants an amount; of invoices all is eligible.
  func assess(
    _ number: String, _ fen: Int64, _ change: (inout ClaimAssessment) -> Void = { _ in }
  ) throws -> Request {
    var call = ClaimAssess()
    let claim = try claimed(number)
    (call.record, call.version) = (Self.name(number), claim.head.version)
    call.assessment.grantedFen = fen
    if !claim.facts.invoices.isEmpty { call.assessment.eligibleFen = claim.facts.totalFen }
    change(&call.assessment)
    return self.call("claim", "assess", call)
  }

  /// A claim waits for its last review.
  /// - Parameter fen: What is granted; without it, what is asked.
  mutating func givenReviewed(
    _ submission: Request, granting fen: Int64? = nil, items: Lines = [:]
  ) throws {
    let call = try ClaimSubmit(strict: submission.arguments, limit: Limits.argumentBytes)
    let name = call.draft.name
    try given("handler", submission)
    try given("handler", take("claim", "accept", name))
    try given(
      "handler",
      assess(name, fen ?? call.facts.askedFen) { $0.items = items.map { .init($0, fen: $1) } })
    try given("first", take("claim", "review", name))
  }

  /// A claim is approved. What it grants is posted on its first invoice, if it has any.
  mutating func givenApproved(
    _ submission: Request, granting fen: Int64? = nil, items: Lines = [:]
  ) throws {
    try givenReviewed(submission, granting: fen, items: items)
    let name = try ClaimSubmit(strict: submission.arguments, limit: Limits.argumentBytes).draft.name
    let claim = try claimed(name)
    if let invoice = claim.facts.invoices.first?.split(separator: ":").last {
      try given("handler", post(String(invoice), claim.grantedFen, id: name))
    }
    try given("second", approve(name))
    try givenVouched(for: name)
  }

  func approve(_ claim: String) -> Request { take("claim", "approve", claim) }

  /// An invoice of 100 yuan, linked to the settlement by which the fund paid 60.
  mutating func givenSettledInvoice(_ number: String) throws {
    try given("hospital", settledBlue(number))
    try given("centre", settle(number))
    try given("patient", link(number, with: number))
  }

  /// The patient has an account with a standing in force.
  mutating func givenStanding(
    _ kind: AccountStanding.Kind, of person: UInt8 = 0x11,
    _ change: (inout AccountStanding) -> Void = { _ in }
  ) throws {
    if asset(Self.account(person)) == nil { try given("desk", openAccount(person)) }
    try given("desk", stand(person, kind, "1", change))
    if kind.needsAnother { try given("desk-2", standingStep("confirmStanding", person, kind, "1")) }
  }
}

// Batches. The payment of claim `C` in batch `B` is `B-C`.
extension TestChain {
  func generate(
    _ number: String, count: UInt64, _ fen: Int64, by owner: String = "treasurer",
    _ change: (inout FundFacts) -> Void = { _ in }
  ) throws -> Request {
    var call = FundGenerate()
    call.draft.name = Self.name(number)
    (call.facts.insurance, call.facts.bank, call.facts.date) = ("310", "bank", 20_260_210)
    (call.facts.count, call.facts.totalFen) = (count, fen)
    change(&call.facts)
    guard has(.payees) else { return self.call("fund", "generate", call) }
    let table = Array("payees".utf8)
    call.draft.contents = [try sealed(table, owner: owner)]
    call.draft.contents[0].schema = FundContract.tableSchema
    return Request(contract: "fund", method: "generate", arguments: call.encoded, contents: [table])
  }

  func add(
    _ claims: [String], to batch: String, _ change: (inout FundAdd.Entry) -> Void = { _ in }
  ) throws -> Request {
    var call = FundAdd()
    call.record = Self.name(batch)
    call.payments = try claims.map { claim in
      var entry = FundAdd.Entry()
      (entry.name, entry.claims) = (Self.name("\(batch)-\(claim)"), [Self.name(claim)])
      entry.amountFen = try claimed(claim).grantedFen
      change(&entry)
      return entry
    }
    return self.call("fund", "add", call)
  }

  func stop(_ claims: [String], in batch: String, as method: String = "stop") -> Request {
    var call = FundStop()
    (call.record, call.payments) = (Self.name(batch), claims.map { Self.name("\(batch)-\($0)") })
    return self.call("fund", method, call)
  }

  func result(
    _ claim: String, in batch: String, _ status: FundPaymentState.Status
  ) throws -> FundResult {
    var result = FundResult()
    (result.payment, result.status, result.entry) = (Self.name("\(batch)-\(claim)"), status, "E1")
    result.amountFen = try payment(result.payment).facts.amountFen
    return result
  }

  func report(
    _ batch: String, paid: [String] = [], failed: [String] = [],
    _ change: (inout FundReport) -> Void = { _ in }
  ) throws -> Request {
    var call = FundReport()
    call.record = Self.name(batch)
    call.results = try paid.map { try result($0, in: batch, .paid) }
    call.results += try failed.map { try result($0, in: batch, .failed) }
    change(&call)
    return self.call("fund", "report", call)
  }

  func correct(_ claim: String, in batch: String, to status: FundPaymentState.Status) throws
    -> Request
  {
    var call = FundCorrect()
    (call.record, call.result) = (Self.name(batch), try result(claim, in: batch, status))
    return self.call("fund", "correct", call)
  }

  func reconcile(_ batch: String, paid: (UInt64, Int64), unpaid: (UInt64, Int64) = (0, 0))
    -> Request
  {
    var call = FundReconcile()
    (call.record, call.version) = (Self.name(batch), version("fund", batch))
    call.paid = FundTally(count: paid.0, fen: paid.1)
    call.unpaid = FundTally(count: unpaid.0, fen: unpaid.1)
    return self.call("fund", "reconcile", call)
  }

  func setBudget(_ item: String, _ fen: Int64, _ change: (inout FundBudget) -> Void = { _ in })
    -> Request
  {
    var call = FundSetBudget()
    (call.budget, call.facts.totalFen) = (Self.name("2026-310-\(item)"), fen)
    change(&call.facts)
    return self.call("fund", "setBudget", call)
  }

  /// A batch with a payment for each claim has come as far as a status.
  mutating func givenBatch(
    _ batch: String, of claims: [String], _ status: FundState.Status, summary: String = ""
  ) throws {
    let fen = try claims.reduce(0) { $0 + (try claimed($1).grantedFen) }
    try given(
      "treasurer", generate(batch, count: UInt64(claims.count), fen) { $0.summary = summary })
    try given("treasurer", add(claims, to: batch))
    try advance(batch, to: status)
  }

  /// Takes a batch's ordinary steps, up to its order.
  mutating func advance(_ batch: String, to status: FundState.Status, withTerms: Bool = true) throws
  {
    let steps = [
      ("treasurer", "accept"), ("first", "review"), ("second", "recheck"), ("third", "approve"),
      ("treasurer", "order"),
    ]
    for (member, step) in steps[try self.batch(batch).status.rawValue..<status.rawValue] {
      if step == "accept", withTerms {
        let reviewers = ["first", "second", "third"]
        for call in try preparations(of: batch, teller: "bank", reviewers: reviewers) {
          try given(member, call)
        }
      }
      try given(member, take("fund", step, batch))
    }
  }

  /// The bank has paid the claims, in a batch of their own.
  mutating func givenPaid(_ claims: String..., in batch: String) throws {
    try givenBatch(batch, of: claims, .ordered)
    try given("bank", report(batch, paid: claims))
  }

  /// Claims of the patient for 100 fen each are approved.
  mutating func givenApproved(_ claims: String...) throws {
    for number in claims { try givenApproved(claim(number, .special, 100)) }
  }

  func recovery(_ number: String, of claim: String, _ fen: Int64) -> Request {
    self.claim(number, .recovery, -fen) { $0.corrects = Self.name(claim) }
  }
}

// Archives.
extension TestChain {
  func transfer(_ number: String, to owner: String, under statement: String) throws -> Request {
    var call = ArchiveHandOver()
    (call.record, call.version) = (Self.archive(number).key, version("archive", "A\(number)"))
    (call.owner, call.statement) = (owner, Self.name(statement))
    call.keys = [try wrappedKey(owner)]
    return self.call("archive", "transfer", call)
  }
}
