internal import BuiltinContracts
internal import Flows
internal import Foundation
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import Logging
internal import NetworkLayout
internal import Projection
internal import Synchronization
internal import Workflows

/// The rules in force. A change is in `desk.json` before the desk acts on it.
///
/// With PostgreSQL they are a row too, which gets what was edited in the file of any desk.
final class Rulebook: Sendable {
  /// Rings after each change.
  let changed: WakeUp = WakeUp()
  private let state: DeskState
  private let rules: Mutex<Rules>
  /// Held while the file is written, so that nobody who only reads waits for the disk.
  private let writing = Mutex(())
  private let changes: Atomic<Int> = Atomic(0)

  /// Blocks.
  init(_ rules: Rules, _ state: DeskState) throws {
    self.rules = Mutex(rules)
    self.state = state
    if state.isShared { try change([:]) }
  }

  var current: Rules { rules.withLock { $0 } }

  /// Rises with each change.
  var revision: Int { changes.load(ordering: .acquiring) }

  /// Takes over the rules of `desk.json` and of a standby, and replaces those that `fields` names.
  /// Blocks.
  func change(_ fields: JSON) throws {
    let isChanged = try writing.withLock { _ in
      // Other settings may have been edited for the next start.
      var configuration = try DeskConfiguration(home: state.home)
      let new =
        try state.isShared
        ? shared(configuration.rules, fields) : configuration.rules.replacing(fields)
      if configuration.rules != new {
        configuration.rules = new
        try configuration.write(home: state.home)
      }
      if state.isShared { try state.local.write { try $0.store(new, .own, "rules") } }
      return rules.withLock { rules in
        defer { rules = new }
        return rules != new
      }
    }
    guard isChanged || !fields.fields.isEmpty else { return }
    applyAgain()
  }

  /// Makes the followers begin anew under the present rules.
  func applyAgain() {
    changes.add(1, ordering: .releasing)
    changed.wake()
  }

  private func shared(_ file: Rules, _ fields: JSON) throws -> Rules {
    let seen: Rules? = try state.local.read { try $0.value(.own, "rules") }
    let edited = file.json.fields.filter { name, value in
      seen.map { $0.json[name] != value } ?? false
    }
    return try state.store.write { rows in
      let stored: Rules? = try rows.value(.rules, "all")
      let new = try (stored ?? file).replacing(.object(edited) + fields)
      if new != stored { try rows.store(new, .rules, "all") }
      return new
    }
  }
}

extension Rules {
  static let schema: JSON = [
    "answerUses": .boolean, "registrars": .array(.string), "linkLate": .boolean,
    "adopt": .array(.choice(adoptable)), "index": .array(.choice(indexable)),
    "feedback": [
      "type": ["object", "null"], "properties": ["channel": .string, "member": .string],
    ],
    "flows": .array(.choice(Flow.all.map(\.name))),
    "partners": .shape(
      .object(
        Dictionary(
          uniqueKeysWithValues: Partner.allCases.map {
            ($0.rawValue, JSON.shape(["channel": .string, "member": .string]))
          }))),
  ]

  static let indexable = Kind.all.filter(\.assets.hasContents).map(\.name)

  var json: JSON {
    ["feedback": .null, "flows": .list([]), "partners": .object([:])]
      + ((try? JSONEncoder().encode(self)).flatMap(JSON.read) ?? [:])
  }

  func check() throws(Problem) {
    let named = (partners ?? [:]).keys.filter { !$0.hasPrefix(Self.linkPrefix) }.sorted()
    for (field, names, known) in [
      ("adopt", adopt, Self.adoptable), ("index", index, Self.indexable),
      ("flows", flows ?? [], Flow.all.map(\.name)),
      ("partners", named, Partner.allCases.map(\.rawValue) + ["\(Self.linkPrefix)NAME"]),
    ] where !names.allSatisfy(known.contains) {
      throw .invalid(field, .texts(names), oneOf: known)
    }
  }

  /// - Throws: The first field that is of another type, or names an unknown kind.
  func replacing(_ fields: JSON) throws(Problem) -> Rules {
    var rules = self
    for (name, value) in fields.fields.sorted(by: { $0.key < $1.key }) {
      let bytes = Data((rules.json + [name: value]).encoded)
      guard let next = try? JSONDecoder().decode(Rules.self, from: bytes), next.json[name] == value
      else { throw .invalid(name, value, remedy: "give it as GET /v1/rules shows it") }
      rules = next
    }
    try rules.check()
    return rules
  }
}

extension Desk {
  static let ruleRoutes = [
    Route(
      method: "GET", path: "/v1/rules", name: "rules",
      summary: "The rules by which the desk acts for its member.", answer: .shape(Rules.schema)
    ) { desk, _ in WebResponse(desk.rules.current.json) },
    Route(
      method: "POST", path: "/v1/rules", name: "changeRules",
      summary: "Changes the named rules, immediately and permanently, and returns all rules.",
      roles: .only(.manager), body: .fields(Rules.schema), answer: .shape(Rules.schema)
    ) { try await $0.changeRules($1) },
  ]

  private func changeRules(_ call: Call) async throws -> WebResponse {
    // Here `null` ends a rule, and `call.fields` leaves it out.
    let fields = JSON.read(call.body) ?? [:]
    let wanted = try rules.current.replacing(fields)
    if fields["registrars"] != nil {
      // A misspelt name would deny every use.
      let roster = try await ledger.roster()
      let known = roster.active + roster.suspended
      guard wanted.registrars.allSatisfy(known.contains) else {
        throw Problem.invalid("registrars", .texts(wanted.registrars), oneOf: known)
      }
    }
    if fields["feedback"] != nil, let feedback = wanted.feedback {
      try Problem.check(name: feedback.channel, of: "feedback.channel")
      try Problem.check(name: feedback.member, of: "feedback.member")
      _ = try await ledger.way(over: feedback.channel)
    }
    if fields["partners"] != nil {
      for (name, partner) in (wanted.partners ?? [:]).sorted(by: { $0.key < $1.key }) {
        try Problem.check(name: partner.member, of: "partners.\(name).member")
        _ = try await ledger.way(over: partner.channel)
      }
    }
    try await logins.state.changingRights { try self.rules.change(fields) }
    logger.notice(
      "rules changed",
      metadata: [
        "operator": "\(call.user.name)", "to": "\(String(decoding: fields.encoded, as: UTF8.self))",
      ])
    return WebResponse(rules.current.json)
  }

  /// Runs the followers that the rules ask for. After a change they all end, and resume from their
  /// positions under the new rules.
  func followRules(on log: SharedLog) async {
    while !Task.isCancelled {
      let revision = rules.revision
      let current = rules.current
      todos.reviewAllSoon()
      await withTaskGroup { tasks in
        tasks.addTask { await self.deleteTexts(except: current.index) }
        let acting = lease.isHeld ? flows(in: followersSession).followers : []
        for follower in acting + indexing(current) {
          assert(Self.followed.isSuperset(of: follower.namespaces))
          tasks.addTask { await self.run(follower, on: log) }
        }
        await rules.changed.sleep { rules.revision != revision }
        tasks.cancelAll()
      }
    }
  }
}
