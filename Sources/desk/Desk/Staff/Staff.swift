internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import Logging
internal import NetworkLayout
internal import Projection
internal import Workflows

// The people of a desk and their posts. Logins of programs are made on the desk's machine only.
extension Desk {
  private static let operatorsMax: Int = 2_000
  /// Staff numbers that managers can give one login, one after the other.
  private static let numbersMax: Int = 64
  private static let staffFields: JSON = ["operator": .string, "staff": .string]
  private static let personFields: JSON = [
    "name": .string, "posts": .array(.string), "manager": .boolean,
  ]
  private static let outcomeFields: JSON = ["waits": .boolean, "password": .string]

  static let staffRoutes: [Route] = [
    Route(
      method: "GET", path: "/v1/staff", name: "staff",
      summary: "The operators with their posts, and the changes that wait for a second manager.",
      roles: .only(.manager),
      answer: .shape([
        "operators": .array(
          .shape(
            staffFields + personFields + [
              "program": .boolean, "left": .boolean, "loginMs": .whole, "unit": .string,
            ])),
        "changes": .array(
          .shape(
            staffFields + personFields + [
              "id": .string, "by": .string, "newPassword": .boolean, "timeMs": .whole,
            ])),
        "restored": .shape(["id": .string, "confirmedBy": .string]),
      ])
    ) { desk, _ in try await desk.listStaff() },
    Route(
      method: "POST", path: "/v1/staff", name: "assignStaff",
      summary: "Assigns a staff number to an operator; an empty one removes it.",
      roles: .only(.manager), body: .fields(staffFields), answer: .shape(staffFields)
    ) { try await $0.assignStaff($1) },
    Route(
      method: "POST", path: "/v1/staff/{key}", name: "appoint",
      summary: "Adds or changes the person with this login. Money posts need a second manager.",
      roles: .only(.manager), body: .fields(personFields + ["newPassword": .boolean]),
      answer: .shape(outcomeFields)
    ) { try await $0.appoint($1) },
    Route(
      method: "POST", path: "/v1/staff/{key}/confirm", name: "confirmAppointment",
      summary:
        "Confirms another manager's change and gives the password's second half, or drops it.",
      roles: .only(.manager),
      body: .fields(["id": .string, "drop": .boolean]), answer: .shape(outcomeFields)
    ) { try await $0.confirmAppointment($1) },
    Route(
      method: "POST", path: "/v1/staff/{key}/dismiss", name: "dismiss",
      summary: "Ends a person's login and sessions. The name stays for the trails.",
      roles: .only(.manager), body: .fields([:]), answer: .shape([:])
    ) { try await $0.dismiss($1) },
    Route(
      method: "POST", path: "/v1/restore/confirm", name: "confirmStaff",
      summary: "Confirms the staff list of a restored desk. The second manager unlocks the logins.",
      roles: .only(.manager), body: .fields(["id": .string]), answer: .shape(["waits": .boolean]),
      isForPeople: true
    ) { try await $0.confirmStaff($1) },
    Route(
      method: "POST", path: "/v1/password", name: "changePassword",
      summary: "Draws a new password for the person who gives the present one, and ends sessions.",
      body: .fields(["password": .string]), answer: .shape(["password": .string]), isForPeople: true
    ) { try await $0.changePassword($1) },
  ].map(\.ofBureau)

  private func listStaff() async throws -> WebResponse {
    let (changes, latest, restored) = try await DeskState.reading { [logins] in
      try logins.reread()
      return try logins.state.store.read { rows in
        let latest = try rows.all(.logins).map { ($0.name, UInt64($0.value) ?? 0) }
        return (try rows.staffChanges(), Dictionary(latest) { $1 }, try rows.restoredList())
      }
    }
    let manager = DeskOperator.Role.manager.rawValue
    let operators = logins.all.map { user -> JSON in
      [
        "operator": .text(user.name), "staff": .text(user.staff ?? ""),
        "name": .text(user.fullName ?? ""), "posts": .texts(user.posts ?? [identity.member]),
        "manager": .flag(user.roles.contains(manager)), "program": .flag(user.isProgram),
        "left": .flag(user.hasLeft), "loginMs": .number(latest[user.name] ?? 0),
        "unit": .text(user.unit ?? ""),
      ]
    }
    let waiting = changes.map { change -> JSON in
      [
        "operator": .text(change.login), "staff": .text(change.staff), "id": .text(change.id),
        "name": .text(change.fullName ?? ""), "posts": .texts(change.posts ?? []),
        "manager": .flag(change.roles.contains(manager)), "by": .text(change.by),
        "newPassword": .flag(change.password != nil), "timeMs": .number(change.timeMs),
      ]
    }
    var answer: JSON = ["operators": .list(operators), "changes": .list(waiting)]
    answer["restored"] = restored
    return WebResponse(answer)
  }

  private func assignStaff(_ call: Call) async throws -> WebResponse {
    let name = try call.text("operator")
    guard let staff = call.fields["staff"]?.text, staff.isEmpty || DeskOperator.isStaffNumber(staff)
    else {
      throw Problem.invalid(
        "staff", call.fields["staff"] ?? "",
        remedy: "give up to 32 letters, digits, dashes or underscores")
    }
    guard posts.isEmpty else {
      // With a new number, one person could take a second step with the same record.
      throw Problem.invalid(
        "staff", .text(staff),
        remedy:
          "at a desk with staff positions, use 'yilian-desk operator add --staff' on its machine")
    }
    let isFinal = try await ledger.standing().settings.safeguards.contains(.staff)
    try await changeLogins { rows, all in
      guard let user = all.first(where: { $0.name == name }) else {
        throw Problem.invalid("operator", .text(name), remedy: "name one that GET /v1/staff lists")
      }
      let isOwn = !user.allNumbers.isDisjoint(with: call.user.allNumbers)
      let changed = user.renumbered(staff)
      guard user.staff == nil || user.staff == staff || !(isFinal || isOwn),
        changed.allNumbers.count <= Self.numbersMax
      else {
        throw Problem.invalid(
          "staff", .text(staff),
          remedy: "only 'yilian-desk operator add --staff' changes the number of this login")
      }
      try rows.store(changed)
    }
    logger.notice(
      "staff number assigned",
      metadata: ["operator": "\(call.user.name)", "of": "\(name)", "staff": "\(staff)"])
    return WebResponse(["operator": .text(name), "staff": .text(staff)])
  }

  private func appoint(_ call: Call) async throws -> WebResponse {
    let name = try call.text("name")
    guard DeskOperator.isStaffNumber(call.key) else {
      throw Problem.invalid(
        "key", .text(call.key), remedy: "give up to 32 letters, digits, dashes or underscores")
    }
    guard name.utf8.count <= 96, !name.unicodeScalars.contains(where: \.isInvisible) else {
      throw Problem.invalid("name", "", remedy: "give a name of at most 96 bytes on one line")
    }
    let held = try call.fields.words("posts")
    let roles = try await roles(at: held, isManager: call.fields.truth("manager"))
    let (resets, time) = (try call.fields.truth("newPassword"), nowMs())
    let (waits, password) = try await changeLogins { rows, all -> (Bool, String) in
      let former = all.first { $0.name.lowercased() == call.key.lowercased() }
      guard former.map({ !$0.isProgram && $0.name == call.key }) ?? true,
        try all.count + rows.staffChanges().count < Self.operatorsMax
      else { throw Problem.invalid("key", .text(call.key), remedy: "choose another login") }
      // The page has no word for these, so a change of posts keeps them.
      let kept = (former?.roles ?? []).filter { ["governor", "auditor"].contains($0) }
      // One manager alone may have made the login, and know its password.
      let isRaised = StaffChange.isGuarded(roles) && !StaffChange.isGuarded(former?.roles ?? [])
      let drawn = resets || isRaised || former?.hasLeft != false ? StaffChange.Password.draw() : nil
      let change = StaffChange(
        login: call.key, fullName: name, staff: former.map { $0.staff ?? "" } ?? call.key,
        posts: held.isEmpty ? nil : held, roles: Set(roles + kept).sorted(),
        password: drawn?.kept, by: call.user.numbered.person, timeMs: time)
      guard change.needsSecondManager(replacing: former) else {
        try change.apply(in: rows)
        return (false, drawn.map { $0.firstHalf + $0.kept.secondHalf } ?? "")
      }
      try rows.store(change, .staffChanges, change.login)
      return (true, drawn?.firstHalf ?? "")
    }
    log(waits ? "change of staff proposed" : "staff changed", call)
    return WebResponse(["waits": .flag(waits), "password": .text(password)])
  }

  private func confirmAppointment(_ call: Call) async throws -> WebResponse {
    let (id, drops) = (try call.text("id"), try call.fields.truth("drop"))
    let password = try await changeLogins { rows, all -> String? in
      guard
        let change = try rows.staffChanges().first(where: {
          $0.login == call.key && $0.id == id
        })
      else {
        throw Problem(
          "desk.no_change", status: 409, field: "id", value: id,
          remedy: "this change was decided or replaced: read the list again")
      }
      if drops {
        try rows.withdraw(.staffChanges, change.login)
        return nil
      }
      guard !change.isBy(call.user.name, among: all) else {
        throw Problem(
          "desk.same_manager", status: 409, field: "operator", value: call.user.name,
          remedy: "you proposed this change: another manager must confirm it")
      }
      try change.apply(in: rows)
      return change.password?.secondHalf
    }
    log(drops ? "change of staff dropped" : "staff changed", call)
    return WebResponse(["waits": false, "password": .text(password ?? "")])
  }

  private func dismiss(_ call: Call) async throws -> WebResponse {
    try await changeLogins { rows, all in
      guard let user = all.first(where: { $0.name == call.key }), !user.isProgram,
        user.name != call.user.name
      else {
        throw Problem.invalid("key", .text(call.key), remedy: "name the login of another person")
      }
      try rows.store(user.with(roles: []))
      // Neither the person's changes nor changes of the person outlive the login.
      for change in try rows.staffChanges()
      where change.login == user.name || change.isBy(user.name, among: all) {
        try rows.withdraw(.staffChanges, change.login)
      }
    }
    log("staff dismissed", call)
    return WebResponse([:])
  }

  private func changePassword(_ call: Call) async throws -> WebResponse {
    let digest = DeskOperator.digest(of: try call.text("password"))
    let password = try await changeLogins { rows, all in
      guard var user = all.first(where: { $0.name == call.user.name && $0.digest == digest })
      else { throw Problem.invalid("password", "", remedy: "give your present password") }
      let password = user.drawSecret()
      try rows.store(user)
      return password
    }
    log("password changed", call)
    return WebResponse(["password": .text(password)])
  }

  /// The roles of a person at these posts: those of their members, and those of daily work.
  private func roles(at held: [String], isManager: Bool) async throws -> [String] {
    let known = allPosts.map(\.identity.member)
    guard held.allSatisfy(known.contains), isManager || !held.isEmpty else {
      throw Problem.invalid("posts", .texts(held), oneOf: known)
    }
    var roles: [String] = []
    for member in held { roles += try await ledger.member(member).roles }
    let findsPersons = held.contains(identity.member) || DeskOperator.findsPersons(as: roles)
    let daily: [DeskOperator.Role] =
      (held.isEmpty ? [] : [.clerk, .opener]) + (findsPersons ? [.keeper] : [])
    return roles + (daily + (isManager ? [.manager] : [])).map(\.rawValue)
  }

  private func changeLogins<Value: Sendable>(
    _ work: @escaping @Sendable (StateRows, [DeskOperator]) throws -> Value
  ) async throws -> Value {
    try await logins.change { try work($0, $0.operators()) }
  }

  func log(_ message: Logger.Message, _ call: Call) {
    logger.notice(message, metadata: ["operator": "\(call.user.name)", "of": "\(call.key)"])
  }
}

extension Unicode.Scalar {
  fileprivate var isInvisible: Bool { [.control, .format].contains(properties.generalCategory) }
}
