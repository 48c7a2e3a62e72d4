internal import HTTPServer
internal import Workflows

extension Desk {
  static let debtsRoute: Route = Route(
    method: "GET", path: "/v1/debts", name: "debts",
    summary: "The money that was paid too much, and is not repaid, set off or written off.",
    roles: [["handler", "reviewer", "treasurer", "auditor"]],
    answer: .shape(["debts": .array(debt)])
  ) { desk, _ in
    try await WebResponse(["debts": JSON(encoding: desk.session.debts())])
  }

  private static let debt: JSON = .shape([
    "claim": .string, "institution": .string, "insurance": .string, "fund": .string,
    "period": .whole, "fen": .whole,
    "proposedFen": .whole, "recoveringFen": .whole, "causes": .array(.string),
  ])
}
