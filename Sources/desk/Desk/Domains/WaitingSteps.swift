internal import BuiltinContracts
internal import HTTPServer
internal import LedgerModel
internal import NetworkLayout
internal import Projection
internal import Workflows

// The second person's queue. The projection suggests records, and their proven values decide.
extension Desk {
  /// The newest events of each operation among which waiting steps are looked for.
  private static let beginningsMax: Int = 500

  static let waitingRoute: Route = Route(
    method: "GET", path: "/v1/waiting", name: "waitingSteps",
    summary: "The steps for two people that wait for this member, and that no status shows.",
    answer: .shape([
      "steps": .array(.shape(["step": .string, "kind": .string, "key": .string, "by": .string]))
    ])
  ) { desk, call in
    let progress = try await desk.projectionProgress()
    let assets = try await desk.projection.reading { projection in
      try WaitingStep.beginnings.sorted { $0.key < $1.key }.flatMap { namespace, operations in
        try operations.flatMap { operation in
          let filters = [("kind", namespace), ("operation", operation)].map {
            Projection.Filter(column: $0, comparison: .equal, value: .text($1))
          }
          return try projection.search(
            Changes.table.name, filters: filters, text: nil, before: nil, limit: beginningsMax)
        }
      }
    }.compactMap { Changes.asset(ofRow: $0.key) }
    var (seen, steps) = (Set<AssetID>(), [WaitingStep]())
    for step in try await desk.session.waitingSteps(
      with: assets.filter { seen.insert($0).inserted })
    where !steps.contains(step) && call.user.has(step.roles) { steps.append(step) }
    return WebResponse(["steps": try JSON(encoding: steps)]).stating(progress)
  }
}

extension WaitingStep {
  /// The roles that a user needs to see the record, and to take the step.
  fileprivate var roles: [[String]] {
    let kind = Kind.all.first { $0.name == self.kind }
    let method = step == "payee" ? AccountMethods.confirmStanding.name : step
    let own = kind?.steps.first { $0.method.name == method }?.roles ?? [["handler"]]
    return (kind?.roles ?? []) + own + (step == "confirmPayer" ? .only(.keeper) : [])
  }
}

extension Step {
  /// `confirmPayer`, which compares the match with the identity number that the user has seen.
  var comparingPayer: Step {
    guard method.name == "confirmPayer" else { return self }
    var step = self
    step.fields.append(("person", .string))
    step.workflow = { desk, call, asset in
      guard call.fields["person"] != nil else { return nil }
      try call.user.need(.only(.keeper))
      return try await desk.session.confirmPayer(of: asset, person: call.text("person"))
    }
    return step
  }
}
