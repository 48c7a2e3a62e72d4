internal import BuiltinContracts
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Workflows

// Names are sealed in accounts, so reading a list by name is an opening.
extension Desk {
  static let accountRoutes: [Route] = [
    Route(
      method: "POST", path: "/v1/lists/\(AccountContract.listed)/{key}/open",
      name: "accountListOpen",
      summary: "The entries in force of black:REGION or white:REGION, with their owners' names.",
      roles: .only(.opener), body: .fields(["purpose": .string, "name": .string]),
      answer: .shape([
        "entries": .array(
          .shape([
            "account": .string, "name": .string, "person": .string, "unit": .string,
            "standing": .schema(of: standing), "change": .schema(of: standing),
          ])), "height": .whole,
      ])
    ) { desk, call in try await desk.readers.use(by: call.user) { try await desk.openList(call) } },
    Route(
      method: "POST", path: "/v1/\(Accounts.name)/{key}/name", name: "accountName",
      summary: "Seals the name of the account's person or unit, or a new one.",
      roles: [[AccountContract.registrar]], body: .fields(["name": .string]),
      answer: .shape(receiptFields + ["already": .boolean]), once: .answer
    ) { desk, call in
      let profile = try AccountProfile(name: call.text("name"))
      let plan = try await desk.session.add(profile, to: call.key, for: call.user.person)
      return try await desk.answer(call, submitting: desk.session.sign(plan))
    },
    Route(
      method: "POST", path: "/v1/accounts", name: "openAccount",
      summary: "Opens the account of a person or unit, unless there is one.",
      roles: [[AccountContract.registrar]],
      body: .fields([
        "person": .string, "unit": .string, "name": .string, "place": .string, "insurance": .string,
      ]), answer: .shape(["account": .string, "already": .boolean]), once: .answer
    ) { desk, call in
      let fields = call.fields
      let owner: AccountOwner =
        try fields["unit"] == nil ? .person(call.text("person")) : .unit(call.text("unit"))
      let (account, isNew) = try await desk.session(for: call).openMissingAccount(
        of: owner, name: fields.word("name"), region: fields.word("place"),
        insurance: fields.word("insurance") ?? "")
      return WebResponse(["account": .text(account), "already": .flag(!isNew)])
    },
  ]

  private static let standing: String = AccountStanding.protoMessageName

  /// The ledger's lists that make up a list: those of its cities too, for a province's accounts.
  func parts(of list: AssetID) async throws -> [AssetID] {
    guard list.namespace == AccountContract.listed else { return [list] }
    return try await ledger.parts(of: AccountList(key: list.key))
  }

  private func openList(_ call: Call) async throws -> WebResponse {
    let list = try AccountList(key: call.key)
    let reason = try reason(of: call, toOpen: Accounts.name)
    let name = try call.fields["name"].map { _ in try call.text("name") }
    let (all, header) = try await ledger.entries(of: list)
    let entries = try await session.named(all, containing: name, because: reason).map { entry in
      var json: JSON = [
        "account": .text(entry.account),
        "standing": JSON(entry.standing.encoded[...], as: Self.standing),
      ]
      json["change"] = entry.change.map { JSON($0.encoded[...], as: Self.standing) }
      json["name"] = entry.profile?.name.map(JSON.text)
      json["person"] = entry.profile?.person.map(JSON.text)
      json["unit"] = entry.profile?.unit.map(JSON.text)
      return json
    }
    return WebResponse([
      "entries": .list(entries), "height": .number(header?.executed.height ?? 0),
    ])
  }
}

extension Step {
  /// A step with an account's tag, which also takes the phone number that the tag stands for.
  var takingPhone: Step {
    guard ["addTag", "endTag"].contains(method.name) else { return self }
    var step = self
    step.fields.append(("phone", .string))
    step.workflow = { [ends = method.name == "endTag"] desk, call, asset in
      guard call.fields["phone"] != nil else { return nil }
      try call.fields.allow(["phone", "reason"])
      let phone = try call.text("phone")
      guard phone.wholeMatch(of: #/1[0-9]{10}/#) != nil else {
        throw Problem.invalid("phone", "", remedy: "give the 11 digits of a mobile number")
      }
      return try await desk.session.tag(account: asset.key, with: phone, .phone, ends: ends)
    }
    return step
  }
}

extension AccountList {
  init(key: String) throws(Problem) {
    let parts = key.split(separator: ":").map(String.init)
    guard parts.count == 2, let list = try? Self(parts[0], region: parts[1]) else {
      throw .invalid("key", .text(key), remedy: "write it as black:REGION or white:REGION")
    }
    self = list
  }
}
