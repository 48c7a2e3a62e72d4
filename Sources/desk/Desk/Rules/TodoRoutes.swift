internal import Flows
internal import HTTPServer
internal import LedgerModel
internal import Logging
internal import NetworkLayout
internal import Workflows

extension Todo {
  fileprivate static let schema: JSON = .shape([
    "id": .string, "rule": .choice(Desk.ruleNames), "sinceMs": .whole, "retried": .boolean,
    "records": .array(.shape(["kind": .string, "key": .string])), "details": .shape([:]),
    "problem": .problem,
  ])

  fileprivate func json(under rule: Rule) -> JSON {
    let records = job.assets.map { asset -> JSON in
      ["kind": .text(Kind.of(asset)?.name ?? asset.namespace), "key": .text(asset.key)]
    }
    var json: JSON = [
      "id": .text(job.id), "rule": .text(job.rule), "sinceMs": .number(sinceMs),
      "records": .list(records), "details": .object(job.details.mapValues(JSON.text)),
      "retried": .flag(failure != nil && rule.retries),
    ]
    json["problem"] = failure.map { Problem(obstacle: $0).json }
    return json
  }
}

extension Desk {
  static let ruleNames: [String] = Rule.all.map(\.name) + [indexer.name]

  static let todoRoutes: [Route] = [
    Route(
      method: "GET", path: "/v1/todos", name: "todos",
      summary: "The to-do entries of this desk user, the oldest first. Not proven.",
      answer: .shape(["todos": .array(Todo.schema)])
    ) { desk, call in
      let shown = desk.todos.all.compactMap { todo in
        desk.rule(of: todo.job, shownTo: call.user).map(todo.json)
      }
      return WebResponse(["todos": .list(shown)])
    },
    route(for: .perform, "Performs a to-do entry, or retries it."),
    route(for: .decline, "Drops it from the list. A use is denied."),
  ]

  /// - Returns: `nil` if the job is not for this desk user.
  private func rule(of job: Job, shownTo user: DeskOperator) -> Rule? {
    guard let rule = flows.rule(of: job), user.has(.only(rule.role)),
      job.assets.allSatisfy({ user.has(Kind.of($0)?.roles ?? []) })
    else { return nil }
    return rule
  }

  private static func route(for decision: TodoDecision, _ summary: String) -> Route {
    let (name, roles) = (decision.rawValue, Set(Rule.all.map(\.role) + [indexer.role]))
    return Route(
      method: "POST", path: "/v1/todos/{key}/\(name)", name: "\(name)Todo", summary: summary,
      roles: [roles.map(\.rawValue).sorted()], answer: .shape(["already": .boolean])
    ) { desk, call in
      guard let job = desk.todos[call.key]?.job, desk.rule(of: job, shownTo: call.user) != nil
      else {
        throw Problem(
          "desk.no_todo", status: 404, field: "key", value: call.key,
          remedy: "nothing waits for you under this id: read the list again")
      }
      desk.logger.info(
        "decides",
        metadata: [
          "operator": "\(call.user.name)", "to": "\(name)", "rule": "\(job.rule)",
          "for": "\(job.records)",
        ])
      let isDue = try await desk.flows.decide(decision, on: job)
      return WebResponse(["already": .flag(!isDue)])
    }
  }
}
