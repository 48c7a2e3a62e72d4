internal import BuiltinContracts
internal import Documents
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import SwiftProtobuf
internal import Synchronization
internal import Wording
internal import Workflows

// A batch from its claims to the bank's answer. Each route may take several transactions, and
// repeating it resumes it.
extension Desk {
  private static let answerParameters: JSON =
    tableParameters + [
      "withoutNumber": .boolean,
      "final": .string + [
        "description": "Reasons in 'waiting' that the bank calls final, with ; between them."
      ],
    ]

  static let batchFileRoutes: [Route] = [
    Route(
      method: "POST", path: "/v1/fund/{key}/pick", name: "fundPick",
      summary: "Makes a batch of approved claims: one payment for each, to its payee.",
      roles: [[FundContract.treasurer]],
      body: .fields(
        batchTerms + [
          "claims": .array(.string),
          "banks": .array(.shape(["claim": .string, "bank": .string, "city": .string])),
        ]),
      answer: .shape(batchFields), once: .answer
    ) { try await $0.pickClaims($1) },
    Route(
      method: "POST", path: "/v1/fund/{key}/table", name: "fundTable",
      summary: "Makes a batch from a payee table: a workbook or CSV.",
      roles: [[FundContract.treasurer]], parameters: batchTerms + tableParameters, body: .file,
      answer: .shape(batchFields), once: .answer
    ) { try await $0.importPayees($1) },
    // It takes no `Idempotency-Key`, which would keep the payees' accounts on the disk.
    Route(
      method: "POST", path: "/v1/fund/{key}/orderFile", name: "fundOrderFile",
      summary:
        "Orders a batch if it is approved, and gives the bank's file until the bank answers.",
      roles: [[FundContract.treasurer]],
      body: .fields([
        "account": .string, "format": .choice(BankOrder.Format.allCases.map { "\($0)" }),
        "profile": .shape([:]), "despiteSuspensions": .boolean, "despiteSilence": .boolean,
        "version": .whole, "reason": .string,
      ]), answer: .shape(batchFields + ["file": .file, "copy": .whole])
    ) { desk, call in
      try await desk.readers.use(by: call.user) { try await desk.writeOrder(call) }
    },
    Route(
      method: "POST", path: "/v1/fund/{key}/answer", name: "fundAnswer",
      summary: "Records the bank's answer to an order, from its file.",
      roles: [Funds.contract.method("report")?.roles ?? []],
      parameters: answerParameters, body: .file,
      answer: .shape(batchFields),
      once: .answer
    ) { desk, call in
      let needsNumber = try !call.flag("withoutNumber")
      let answer = try await desk.changeBatch(call) {
        try await $0.report(
          .file(call.body, name: "body"), to: call.key, needsNumber: needsNumber,
          choices: call.tableChoices(), final: call.parts(of: "final"))
      }
      return WebResponse(answer)
    },
    Route(
      method: "POST", path: "/v1/fund/{key}/readAnswer", name: "fundReadAnswer",
      summary: "Compares the bank's file with the order, and counts its new results. Records none.",
      roles: [Funds.contract.method("report")?.roles ?? []],
      parameters: answerParameters, body: .file,
      answer: .shape([
        "paid": .whole, "paidFen": .whole, "failed": .whole, "failedFen": .whole,
        "waiting": .array(
          .shape([
            "reason": .string, "mayBeFinal": .boolean, "count": .whole, "amountFen": .whole,
          ])),
        "notes": .array(.string),
      ])
    ) { try await $0.readAnswer($1) },
    Route(
      method: "POST", path: "/v1/fund/{key}/forward", name: "fundForward",
      summary: "Sends a batch's trail with its proof to a member of another chain.",
      roles: [[FundContract.treasurer]], body: .fields(["channel": .string, "recipient": .string]),
      answer: .shape(receiptFields + ["already": .boolean]), once: .answer
    ) { desk, call in
      let (channel, recipient) = (try call.text("channel"), try call.text("recipient"))
      try Problem.check(name: channel, of: "channel")
      try Problem.check(name: recipient, of: "recipient")
      var crossing = Crossing(over: channel, to: recipient)
      crossing.fitsChannel = true
      let plan = try await desk.session.forward(trailOf: call.key, over: crossing)
      return try await desk.answer(call, submitting: desk.session.sign(plan))
    },
  ]

  static let batchTerms: JSON = [
    "bank": .string, "account": .string, "date": .whole, "summary": .string,
  ]
  private static let batchFields: JSON = [
    "status": .string, "version": .whole, "count": .whole, "totalFen": .whole,
    "notes": .array(.string), "receipts": .array(.shape(receiptFields)),
  ]

  private func pickClaims(_ call: Call) async throws -> WebResponse {
    guard case .list(let items) = call.fields["claims"], items.allSatisfy({ $0.text != nil }) else {
      throw Problem.invalid("claims", call.fields["claims"] ?? "", remedy: "give a list of texts")
    }
    let claims = items.compactMap(\.text)
    for claim in claims { try Problem.check(name: claim, of: "claims") }
    var terms = try await batchTerms(call, in: call.fields)
    terms.payeeBanks = try call.payeeBanks(among: claims)
    let answer = try await changeBatch(call) { [terms] in
      try await $0.generate(batch: call.key, paying: claims, terms)
    }
    return WebResponse(answer)
  }

  private func importPayees(_ call: Call) async throws -> WebResponse {
    var given = call.query
    given["date"] = try call.number("date").map { .number($0) }
    let terms = try await batchTerms(call, in: given)
    let answer = try await changeBatch(call) {
      try await $0.generate(batch: call.key, from: call.body, terms, choices: call.tableChoices())
    }
    return WebResponse(answer)
  }

  private func writeOrder(_ call: Call) async throws -> WebResponse {
    let payer = try Call.payingAccount(call.fields["account"] ?? "")
    let given = try call.fields["profile"].map { try BankProfile($0.encoded) }
    let batch = try await ledger.existing(FundState.self, Funds.asset(call.key))
    try await checkBankWasAsked(about: call.key, batch)
    let stored = try await storedProfile(ofBank: batch.facts.bank)
    guard given == nil || stored == nil || given == stored else {
      throw Problem.invalid("profile", "", remedy: "a manager has stored this bank's: leave it out")
    }
    var profile = given ?? stored
    let named = call.fields["format"] ?? .text("\(profile?.format ?? .text)")
    guard let format = BankOrder.Format.allCases.first(where: { "\($0)" == named.text }) else {
      throw Problem.invalid("format", named, oneOf: BankOrder.Format.allCases.map { "\($0)" })
    }
    if given == nil, profile?.format != format { profile = nil }
    let copies = batch.status == .ordered ? try await session.copies(of: call.key) : nil
    try await DeskState.run { [state] in try state.outdateCopies() }
    var file: [UInt8]?
    var answer = try await changeBatch(call) { [profile] session in
      try await session.order(
        batch: call.key, as: format, profile: profile, from: payer, over: nil, call.decision(),
        checksPayees: call.fields["despiteSuspensions"] != true
      ) { written, _ in file = written }
    }
    answer["file"] = file.map(JSON.base64)
    if file != nil { answer["copy"] = .number(UInt64(1 + (copies?.count ?? 0))) }
    return WebResponse(answer)
  }

  private func readAnswer(_ call: Call) async throws -> WebResponse {
    let notes = Mutex<[String]>([])
    var session = session(for: call)
    session.notify = { note in notes.withLock { $0.append("\(note)") } }
    let (results, waiting) = try await offThePool {
      try await session.results(
        in: call.body, for: call.key, needsNumber: !call.flag("withoutNumber"),
        choices: call.tableChoices(), final: call.parts(of: "final"))
    }
    var answer: JSON = ["notes": .texts(notes.withLock { $0 })]
    answer["waiting"] = try JSON(encoding: waiting)
    for (name, isPaid) in [("paid", true), ("failed", false)] {
      let own = results.filter { ($0.status == .paid) == isPaid }
      answer[name] = .number(own.count)
      answer[name + "Fen"] = .number(own.reduce(0) { $0 + $1.amountFen })
    }
    return WebResponse(answer)
  }

  /// Runs a workflow on the batch that a request names.
  /// - Returns: How the batch stands afterwards, the workflow's notes, and its proven receipts.
  private func changeBatch(_ call: Call, _ work: (Session) async throws -> Void) async throws
    -> JSON
  {
    let notes = Mutex<[String]>([])
    var session = session
    session.notify = { note in notes.withLock { $0.append("\(note)") } }
    let (_, receipts) = try await recording(call) { ledger in
      session.ledger = ledger
      // It parses files, and seals or opens a table of up to 10,000 payees.
      try await offThePool { try await work(session) }
    }
    let batch = try await ledger.existing(FundState.self, Funds.asset(call.key))
    return [
      "status": .text(Schema.name(ofStatus: batch.statusName)),
      "version": .number(batch.head.version), "count": .number(batch.facts.count),
      "totalFen": .number(batch.facts.totalFen), "notes": .texts(notes.withLock { $0 }),
      "receipts": .list(receipts),
    ]
  }
}

extension Desk {
  /// - Parameter given: The body's fields, or the query's parameters.
  func batchTerms(_ call: Call, in given: JSON) async throws -> BatchTerms {
    let facts = try FundFacts(
      serializedBytes: given.only(FundFacts.self).encoded(as: FundFacts.protoMessageName))
    try Problem.check(name: facts.bank, of: "bank")
    return BatchTerms(
      bank: facts.bank, date: given["date"].map { _ in facts.date }, summary: facts.summary,
      payer: try given["account"].map(Call.payingAccount),
      profile: try await storedProfile(ofBank: facts.bank), person: call.user.person)
  }
}

extension Call {
  fileprivate func payeeBanks(among claims: [String]) throws -> [String: (
    bank: String, city: String?
  )] {
    guard case .list(let items) = fields["banks"] ?? [] else {
      throw Problem.invalid("banks", "", remedy: "give a list of objects with claim, bank and city")
    }
    var banks: [String: (bank: String, city: String?)] = [:]
    for item in items {
      guard let claim = try item.word("claim"), claims.contains(claim),
        let bank = try item.word("bank")
      else { throw Problem.invalid("banks", item, remedy: "name a picked claim, and its bank") }
      let city = try item.word("city")
      guard (bank + (city ?? "")).isPlain, !bank.allSatisfy(\.isWhitespace) else {
        throw Problem.invalid("banks", item, remedy: "give bank and city as one line of text each")
      }
      banks[claim.inPlace(of: key)] = (bank, city)
    }
    return banks
  }

  fileprivate static func payingAccount(_ value: JSON) throws -> String {
    guard let digits = value.text.flatMap(BankOrder.account) else {
      throw Problem.invalid("account", value, remedy: "give its 10 to 32 digits as a text")
    }
    return digits
  }
}
