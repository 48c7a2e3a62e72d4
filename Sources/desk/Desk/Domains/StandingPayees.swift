internal import BuiltinContracts
internal import HTTPServer
internal import NetworkLayout
internal import Workflows

extension Desk {
  static let standingPayeeRoute: Route = Route(
    method: "POST", path: "/v1/accounts/payee", name: "accountPayee",
    summary: "Enters the standing payee of a person or institution, or confirms it by the same.",
    roles: [[AccountContract.handler, AccountContract.reviewer]],
    body: .fields([
      "person": .string, "unit": .string, "use": .string, "holder": .string, "account": .string,
      "bank": .string, "city": .string, "replace": .boolean,
    ]), answer: .shape(["confirmed": .boolean, "already": .boolean]), once: .answer
  ) { desk, call in
    let (session, fields) = (desk.session(for: call), call.fields)
    let payee = try StandingPayee(
      for: PayeeUse(typed: call.text("use"), as: "use"), name: call.text("holder"),
      account: call.text("account"), bank: fields.word("bank"), city: fields.word("city"))
    let (plan, isConfirmed) = try await session.typePayee(
      payee, of: call.payeeOwner() ?? .person(call.text("person")),
      Decision(by: call.user.person), replaces: fields.truth("replace"))
    if let plan { try await session.submit(plan) }
    return WebResponse(["confirmed": .flag(isConfirmed), "already": .flag(plan == nil)])
  }
}

extension Call {
  /// The person or unit whose standing payee the request is about, if it names one.
  func payeeOwner() throws -> AccountOwner? {
    guard fields["unit"] != nil else {
      return try fields["person"].map { _ in .person(try text("person")) }
    }
    guard fields["person"] == nil else {
      throw Problem.invalid("person", "", remedy: "give either person or unit")
    }
    return .unit(try text("unit"))
  }

  /// The payee that the request types for its claim, or else the claim's standing payee.
  func payee(in session: Session) async throws -> PayeeEntry {
    guard ["holder", "account", "bank", "city"].allSatisfy({ fields[$0] == nil }) else {
      try fields.allow(fields.fields.keys.filter { !["person", "unit"].contains($0) }.sorted())
      return try payee()
    }
    var entry = try await session.standingPayee(
      ofClaim: key, for: payeeOwner(), by: user.person, replaces: fields.truth("replace"))
    entry.relation = try statedRelation()
    return entry
  }
}

extension Step {
  /// A step with an entry, which refuses that of a standing payee.
  var sparingPayees: Step {
    guard ["setStanding", "confirmStanding"].contains(method.name) else { return self }
    var step = self
    step.workflow = { [workflow] desk, call, asset in
      let entry = call.fields["standing"] ?? call.fields
      if let number = entry["number"]?.text { try Session.checkNoPayee((.benefit, number)) }
      return try await workflow(desk, call, asset)
    }
    return step
  }
}
