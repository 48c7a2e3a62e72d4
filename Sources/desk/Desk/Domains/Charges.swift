internal import BuiltinContracts
internal import Documents
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import Workflows

// Real-time settlement asks what is paid before any invoice exists.
extension Desk {
  static let chargesRoute: Route = Route(
    method: "POST", path: "/v1/\(Publications.name)/{key}/assess",
    name: "\(Publications.name)Assess",
    summary:
      "Classifies charges by this catalogue, and computes what a policy pays. Records nothing.",
    roles: [["clerk", "handler"]],
    body: .fields([
      "date": .whole, "codes": .string, "policy": .string, "care": .string, "grade": .string,
      "groups": .array(.string), "place": .string, "earlierEligibleFen": .whole,
      "earlierPaidFen": .array(.whole),
      "charges": .array(.shape(["code": .string, "amountFen": .whole, "quantity": quantity])),
    ]),
    answer: .shape(
      partFields + [
        "paidFen": .whole, "steps": .array(stepFields), "height": .whole,
        "charges": .array(
          .shape(
            partFields + ["code": .string, "name": .string, "grade": .string, "listed": .boolean])),
      ])
  ) { try await $0.assessCharges($1) }

  /// A whole number, or a decimal as a text.
  private static let quantity: JSON = ["type": ["integer", "string"]]
  private static let chargesMax: Int = 1_000
  /// So many charges of this amount add up within what the ledger takes for an amount.
  private static let chargeFenMax: Int64 = Records.Limit.amountFen / Int64(chargesMax)
  private static let partFields: JSON = [
    "overLimitFen": .whole, "firstSelfPaidFen": .whole, "uncoveredFen": .whole,
    "eligibleFen": .whole,
  ]

  private func assessCharges(_ call: Call) async throws -> WebResponse {
    guard case .integer(let number) = call.fields["date"],
      let day = UInt32(exactly: number).flatMap(CalendarDate.init(number:))
    else {
      throw Problem.invalid("date", call.fields["date"] ?? "", remedy: "give a day as yyyymmdd")
    }
    guard case .list(let items) = call.fields["charges"], 1...Self.chargesMax ~= items.count else {
      throw Problem.invalid("charges", "", remedy: "give a list of 1 to \(Self.chargesMax) charges")
    }
    let charges = try items.enumerated().map { try Self.charge($1, at: "charges[\($0)].") }
    let codes = try call.fields["codes"].map { _ in try call.text("codes") }
    let policy = try call.fields["policy"].map { _ in try call.text("policy") }
    if let codes { try Problem.check(name: codes, of: "codes") }
    if let policy { try Problem.check(name: policy, of: "policy") }
    try await ledger.check(call.key, is: .catalogue, on: day)
    if let codes { try await ledger.check(codes, is: .codes, on: day) }
    let divided = try await ledger.divide(charges, by: call.key, codes: codes, on: day)
    let lines = divided.lines.map { line in
      Self.json(line.parts) + [
        "code": .text(line.code), "name": .text(line.meaning?.name ?? ""),
        "grade": .text("\(line.meaning?.grade ?? .none)".uppercased()),
        "listed": .flag(line.meaning != nil),
      ]
    }
    var answer = Self.json(divided.sum)
    answer["charges"] = .list(lines)
    answer["height"] = divided.header.map { .number($0.height) }
    if let policy {
      let steps = try await Self.question(to: policy, call.fields)
        .steps(
          eligibleFen: divided.sum.eligibleFen, classBFen: divided.sum.firstSelfPaidFen, on: day,
          ledger)
      answer["paidFen"] = .number(steps.reduce(0) { $0 + $1.dueFen })
      answer["steps"] = try JSON(encoding: steps)
    }
    return WebResponse(answer)
  }

  private static func question(to policy: String, _ fields: JSON) throws -> PolicyQuestion {
    func fen(_ json: JSON, _ field: String) throws -> Int64 {
      guard case .integer(let fen) = json, 0...Records.Limit.amountFen ~= fen else {
        throw Problem.invalid(
          field, json, remedy: "give a whole number from \(0) to \(Records.Limit.amountFen)")
      }
      return fen
    }
    var question = PolicyQuestion(policy)
    try question.state(
      care: fields.word("care"), grade: fields.word("grade"), groups: fields.words("groups"),
      place: fields.word("place"))
    question.earlierEligibleFen = try fen(
      fields["earlierEligibleFen"] ?? .integer(0), "earlierEligibleFen")
    guard case .list(let paid) = fields["earlierPaidFen"] ?? [], paid.count <= 3 else {
      throw Problem.invalid("earlierPaidFen", "", remedy: "give up to three amounts: 统筹, 大病 and 救助")
    }
    question.earlierPaid = try paid.map { try fen($0, "earlierPaidFen") }
    return question
  }

  /// A price limit is that of one unit, so no quantity is assumed.
  private static func charge(_ json: JSON, at path: String) throws -> HospitalCharge {
    try json.allow(["amountFen", "code", "quantity"], at: path)
    guard let code = json["code"]?.text, !code.isEmpty else {
      throw Problem.invalid(
        path + "code", json["code"] ?? "", remedy: "give a text that is not empty")
    }
    guard case .integer(let fen) = json["amountFen"], 0...chargeFenMax ~= fen else {
      throw Problem.invalid(
        path + "amountFen", json["amountFen"] ?? "",
        remedy: "give a whole number from \(0) to \(chargeFenMax)")
    }
    let written = json["quantity"] ?? ""
    let text: String? = if case .integer(let count) = written { "\(count)" } else { written.text }
    guard let quantity = text.flatMap(DecimalNumber.init), quantity > .zero else {
      throw Problem.invalid(
        path + "quantity", written, remedy: "give a whole number above 0, or a decimal as a text")
    }
    return HospitalCharge(code: code, amount: Fen(rawValue: fen), quantity: quantity)
  }

  private static func json(_ parts: Deduction) -> JSON {
    [
      "overLimitFen": .number(parts.overLimitFen),
      "firstSelfPaidFen": .number(parts.firstSelfPaidFen),
      "uncoveredFen": .number(parts.uncoveredFen), "eligibleFen": .number(parts.eligibleFen),
    ]
  }
}
