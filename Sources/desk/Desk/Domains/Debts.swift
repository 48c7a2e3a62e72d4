internal import HTTPServer
internal import NetworkLayout
internal import Workflows

extension Desk {
  static let debtsRoute: Route = Route(
    method: "GET", path: "/v1/debts", name: "debts",
    summary: "The money that was paid too much, and is not repaid, set off or written off.",
    roles: [["handler", "reviewer", "treasurer", "auditor"]],
    parameters: ["listedOnly": .boolean], answer: .shape(["debts": .array(debt)])
  ) { desk, call in
    // The institutions' balances take a calculation, which a page about one claim does not need.
    let debts =
      try await call.flag("listedOnly")
      ? desk.session.debts() : desk.session(for: call).allDebts(by: call.user.person)
    return try WebResponse(["debts": JSON(encoding: debts)])
  }

  private static let debt: JSON = .shape([
    "claim": .string, "institution": .string, "insurance": .string, "fund": .string,
    "period": .whole, "fen": .whole,
    "proposedFen": .whole, "recoveringFen": .whole, "causes": .array(.string),
  ])
}
