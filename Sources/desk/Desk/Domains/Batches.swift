internal import BuiltinContracts
internal import Documents
internal import Foundation
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

extension Step {
  /// The same step of a batch, with all that belongs to it; `nil` for one that has no route.
  var ofBatch: Step? {
    var step = self
    switch method.name {
    case "order":
      step.fields += [("despiteSuspensions", .boolean), ("despiteSilence", .boolean)]
      step.workflow = { desk, call, asset in
        try await call.flag("rehearse") ? desk.rehearsedOrder(of: asset, call) : nil
      }
    case "stop":
      step.workflow = { desk, call, asset in
        try desk.session(for: call).stopping(
          call.fields.words("payments"), of: asset.key, call.decision())
      }
    case "review", "recheck", "approve":
      step.furtherAnswer["warnings"] = Desk.warningsField
      if method.name == "approve" { step.fields.append(("despiteSilence", .boolean)) }
    case "setTerms": step.fields.removeAll { $0.name == "bank" }
    case "receive":
      step.fields = [("file", .file), ("reason", .string)]
      step.workflow = { desk, call, asset in
        guard let file = Data(base64Encoded: try call.text("file")) else {
          throw Problem.invalid("file", "", remedy: "send the order file in Base64")
        }
        return try await desk.session(for: call).receive(
          order: Array(file), of: asset.key, call.decision())
      }
    // `orderFile` calls it, with the file that it describes.
    case "write": return nil
    default: break
    }
    return step
  }

  /// The same for a claim.
  var ofClaim: Step {
    var step = self
    if let gated = ClaimStep(rawValue: method.name) {
      step.furtherAnswer["warnings"] = Desk.warningsField
      if ClaimStep.lastReviews.contains(gated) {
        step.fields += [("despiteDifferences", .boolean), ("institutions", .array(.string))]
      }
    }
    if method.name == "assess" { step.fields.append(("distinct", .string)) }
    if method.name == "writeOff" {
      step.workflow = { desk, call, asset in
        let fen = try call.read(ClaimWriteOff.self).amountFen
        return try await desk.session(for: call).writeOff(fen, of: asset.key, call.reasoned())
      }
    }
    guard method.name == "namePayee" else { return step }
    step.fields.removeAll { !["version", "reason"].contains($0.name) }
    step.fields += [
      ("holder", .string), ("account", .string), ("replace", .boolean), ("relation", Call.relation),
      ("bank", .string), ("city", .string), ("person", .string), ("unit", .string),
    ]
    step.workflow = { desk, call, _ in
      let session = desk.session(for: call)
      return try await session.namePayee(
        call.payee(in: session), call.decision(), replaces: call.fields["replace"] == true,
        parser: desk.invoices
      ).plan
    }
    return step
  }

  /// The same for a statement or a publication.
  var withWarnings: Step {
    guard ["confirm", "uphold", "approve"].contains(method.name) else { return self }
    var step = self
    step.furtherAnswer["warnings"] = Desk.warningsField
    return step
  }
}

extension Desk {
  static let payeesRoute: Route = Route(
    method: "POST", path: "/v1/fund/{key}/payees", name: "fundPayees",
    summary: "Opens a batch's payee table, checks it against the ledger, and lists the payees.",
    roles: [[AccountContract.reviewer, FundContract.treasurer]], body: .fields([:]),
    answer: .shape([
      "version": .whole, "account": .string, "payees": .array(payee), "unnumbered": .whole,
    ])
  ) { desk, call in
    try await desk.readers.use(by: call.user) {
      // It parses the claims' records, which may be pictures.
      try await offThePool { try await desk.payees(call) }
    }
  }

  private static let payee: JSON = .shape([
    "payment": .string, "name": .string, "account": .string, "bank": .string, "city": .string,
    "amountFen": .whole, "marks": .array(.string),
  ])

  private func payees(_ call: Call) async throws -> WebResponse {
    let review = try await session(for: call).inspect(
      batch: call.key, for: "fund payees", by: call.user.name)
    let payees: [JSON] = review.lines.map { line in
      [
        "payment": .text(line.payee.payment), "name": .text(line.payee.name),
        "account": .text(line.payee.account), "bank": .text(line.payee.bank ?? ""),
        "city": .text(line.payee.city ?? ""), "amountFen": .number(line.payee.amount.rawValue),
        "marks": .list(line.marks.map { .text($0.rawValue) }),
      ]
    }
    return WebResponse([
      "version": .number(review.state.head.version), "account": .text(review.state.account),
      "payees": .list(payees), "unnumbered": .number(review.unnumbered),
    ])
  }

  fileprivate func rehearsedOrder(of asset: AssetID, _ call: Call) async throws -> Plan? {
    guard let batch = try await ledger.record(asset).record as? FundState else { return nil }
    return try await session.order(batch: asset.key, batch, call.decision(), needsOwner: false)
  }
}
