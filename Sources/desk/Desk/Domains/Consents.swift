internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Logging
internal import NetworkLayout
internal import Wire
internal import Workflows

// Persons, their consents, and reading under them. Identity numbers come in bodies only: addresses
// end up in logs.
extension Desk {
  /// Seconds that the desk of a record's owner is waited for.
  private static let patience = 20

  static let personRoute = Route(
    method: "POST", path: "/v1/persons", name: "findPerson",
    summary: "The key of a person's or unit's account, and their lists of the last 30 years.",
    roles: .only(.keeper), body: .fields(["person": .string, "unit": .string, "account": .string]),
    answer: .shape([
      "account": .string,
      "lists": .array(
        .shape(["kind": .string, "year": .whole, "namespace": .string, "key": .string])),
    ])
  ) { try await $0.find($1) }

  static let codeRoute = Route(
    method: "POST", path: "/v1/codes", name: "issueCode",
    summary: "A one-time code that a person shows to a unit that wants to request consent.",
    roles: [["registrar"]], body: .fields(["person": .string, "unit": .string]),
    answer: .shape(["code": .string, "expiresMs": .whole])
  ) { desk, call in
    let end = desk.nowMs() + AuthorisationContract.Limit.codeMs
    let code: String
    do { code = try await desk.session.issueCode(for: call.owner()) } catch let fault
      as LedgerClientFault
    {
      throw fault.withoutPseudonym
    }
    desk.logger.info("issued a code", metadata: ["operator": "\(call.user.name)"])
    return WebResponse(["code": .text(code), "expiresMs": .number(end)])
  }

  private func find(_ call: Call) async throws -> WebResponse {
    try audit("looks a person up", by: call)
    let known = try call.accountTag()
    let tags = if let known { [known] } else { try await session.tags(of: call.owner()) }
    let now = today.number / 10_000
    var lists: [(kind: String, year: UInt32, asset: AssetID)] = []
    for kind in Kind.all
    where kind.lists.contains(where: \.isOfPersons) && call.user.has(kind.roles) {
      guard call.permit?.station.has("\(kind.name)ListPerson") ?? true else { continue }
      // Consents are listed by the year in which they end.
      for year in (now - 29)...(now + 2) {
        lists += tags.map {
          (kind.name, year, Records.list(of: kind.name, tag: $0.bytes, year: year))
        }
      }
    }
    let present = zip(lists, try await ledger.allValues(of: lists.map(\.asset))).filter {
      $1 != nil
    }
    let described = present.map { list, _ -> JSON in
      [
        "kind": .text(list.kind), "year": .number(list.year),
        "namespace": .text(list.asset.namespace), "key": .text(list.asset.key),
      ]
    }
    let account = if let known { known.hex } else { try await session.account(of: call.owner()) }
    return WebResponse(["account": .text(account), "lists": .list(described)])
  }

  /// Says on the ledger that the operator opens a record, and why.
  /// - Returns: The use, once nodes hand out contents for it.
  func use(of record: AssetID, _ call: Call) async throws -> AssetID {
    let purpose = try call.text("purpose")
    guard purpose.utf8.count <= 1_024 else {
      throw Problem.invalid("purpose", "", remedy: "send at most \(1_024) bytes")
    }
    let reason = AuthorisationReason(purpose, by: call.user.name)
    try audit("opens", by: call, ["kind": "\(record.namespace)"])
    // The name is on disk before it leaves, so a request that is repeated is the same use.
    var attempt = call.attempt
    let name = attempt?.kept.use ?? randomBytes(16).hex
    attempt?.kept.use = name
    try await attempt?.save()
    guard call.fields["authorisation"] != nil else {
      return try await ledger.open([record], because: reason, named: name, by: identity)
    }
    let (use, status) = try await session.ask(
      for: ["\(record)"], under: String(call.text("authorisation").prefix(64)), purpose: purpose,
      by: call.user.name, named: name, waitSeconds: Self.patience)
    switch status {
    case .answered: return use
    case .asked:
      throw Problem(
        "desk.not_answered", status: 504, field: "use", value: use.key,
        remedy: "the record's owner has not answered yet: retry with the same Idempotency-Key")
    default:
      throw Problem(
        "desk.denied", status: 409, field: "use", value: use.key,
        remedy: "an owner of the records does not release their keys")
    }
  }
}

extension Step {
  /// The step with a code or a person in the place of digests and tags; `nil` if it has another
  /// route.
  var ofConsent: Step? {
    var step = self
    switch method.name {
    case "use", "issueCode": return nil
    case "request":
      step.fields.append(("code", .string))
      step.workflow = { desk, call, asset in try await Self.request(asset, call, desk) }
    case "accept":
      step.fields = [("person", .string), ("unit", .string), ("records", .array(.string))]
      step.workflow = { desk, call, asset in try await Self.accept(asset, call, desk) }
    case "refuse", "revoke":
      step.roles = [["clerk", "registrar", "reviewer"]]
      step.workflow = { desk, call, asset in
        let facts = try await Self.facts(of: asset, desk)
        let own = try await desk.ledger.member(desk.identity.member).organisation
        // A clerk gives up what the member was granted, and nobody else's consent.
        if facts.grantee != own || method.name == "refuse" { try call.user.need(facts.deciders) }
        return nil
      }
    default: break
    }
    return step
  }

  private static func request(_ asset: AssetID, _ call: Call, _ desk: Desk) async throws -> Plan {
    let digest = try call.fields["code"].flatMap { _ in
      desk.ledger.digest(ofCode: try call.text("code"))
    }
    guard call.fields["code"] == nil || digest != nil else {
      throw Problem.invalid(
        "code", "", remedy: "codes of this chain begin \(desk.ledger.codePrefix)")
    }
    return try await desk.session.requestConsent(
      asset.key, call.read(AuthorisationRequest.self).facts, code: digest,
      namesOutlet: call.fields["facts"]?["outlet"] != nil,
      namesLevels: call.fields["facts"]?["levels"] != nil)
  }

  private static func facts(of asset: AssetID, _ desk: Desk) async throws -> AuthorisationFacts {
    let state = try await desk.ledger.message(AuthorisationState.self, of: asset).message
    guard let state else { throw Problem.absent(asset.key) }
    return state.facts
  }

  /// Unless the caller says otherwise, a consent names the records that it covers.
  private static func accept(_ asset: AssetID, _ call: Call, _ desk: Desk) async throws -> Plan {
    let facts = try await facts(of: asset, desk)
    try call.user.need(facts.deciders)
    let records = try call.read(AuthorisationAccept.self).records
    do {
      return try await desk.session.acceptConsent(
        asset.key, facts, naming: call.fields["records"] == nil ? .covered : .records(records),
        checksIdentityFirst: true, owner: call.owner
      ).plan
    } catch let unfit as UnfitRecordCount {
      throw Problem.invalid(
        "records", .number(unfit.count),
        remedy: "a consent names 1 to 64 records of the person: ask for other days, or give a list")
    }
  }
}

extension AuthorisationFacts {
  /// The role that decides on it. The member may have both, and an operator only one.
  fileprivate var deciders: [[String]] { [[custodian.isEmpty ? "registrar" : "reviewer"]] }
}

extension Call {
  fileprivate func accountTag() throws(Problem) -> Digest? {
    guard fields["account"] != nil else { return nil }
    try fields.allow(["account"])
    guard let tag = [UInt8](hex: try text("account")).flatMap({ Digest($0) }) else {
      throw .invalid("account", "", remedy: "use a key that POST /v1/persons gave")
    }
    return tag
  }

  fileprivate func owner() throws(Problem) -> AccountOwner {
    guard fields["unit"] != nil else { return .person(try text("person")) }
    try fields.allow(["unit", "records"])
    return .unit(try text("unit"))
  }
}
