internal import BuiltinContracts
internal import Documents
internal import HTTPServer
internal import LedgerModel
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wording
internal import Workflows

// The gate before every route, for the staff of stations. Rules: docs/spec/41-desk.md, "Stations".
extension Desk {
  /// Routes about the operator's own login and lists, and about the nodes. They need no right.
  static let routesOfAllStations: Set<String> = [
    "logOut", "changePassword", "describe", "network", "channels", "imports", "importList",
    "keepImportList",
  ]

  /// Lets a request pass if it is made for no unit, or within its unit's rights.
  /// - Returns: The call, with the permit that its handler must apply to rows and files.
  func gate(_ call: Call, of route: Route) async throws -> Call {
    guard let unit = try call.unit(), !Self.routesOfAllStations.contains(route.name) else {
      return call
    }
    do {
      let permit = try await Permit(for: route.name, at: unit, in: session)
      try await check(call, of: route, by: permit)
      var call = call
      call.permit = permit
      return call
    } catch let fault as FileFault {
      throw Problem(
        fault.code, status: 403, field: fault.place, value: "\(fault.value)",
        remedy: "\(fault.remedy)")
    }
  }

  private func check(_ call: Call, of route: Route, by permit: Permit) async throws {
    switch permit.subject {
    // Its handler narrows the search.
    case .nobody, .everybody, .residents: break
    case .owner:
      // The other routes mean a bank account by this field.
      if route.name == "findPerson", call.fields["account"] != nil {
        return try await permit.check(account: call.name("account"), changes: false)
      }
      try await permit.check(call.namedOwner())
    case .newcomer:
      try await permit.check(newcomer: call.namedOwner(), in: call.fields.word("place"))
    case .record(let kind): try await permit.check(reading: AssetID(namespace: kind, key: call.key))
    case .account:
      // A tag could be a stranger's, whose records would then count as this person's.
      if call.fields["tag"] != nil { try permit.refuse(field: "tag") }
      try await permit.check(account: call.key, changes: true)
    case .list:
      try await permit.check(account: String(call.key.prefix(64)), changes: false)
    case .entry: try await permit.check(call.entryStep(of: route), ofAccount: call.key)
    case .claim: try await permit.check(claim: call.key)
    case .application:
      let application = try await Self.asRequest { try call.order().application }
      try await permit.check(application, asClaim: call.key)
    case .rows:
      // An owner can read.
      if call.query["owner"] != nil { try permit.refuse(field: "owner") }
    }
  }
}

extension Call {
  /// The operator's unit, or the one that a program without a unit names.
  func unit() throws(Problem) -> String? {
    guard let named = request.header("yilian-unit") else { return user.unit }
    guard user.unit.map({ $0 == named }) ?? user.isProgram else {
      throw Problem(
        "desk.other_unit", status: 403, field: "yilian-unit", value: named,
        remedy: "only a program that is bound to no unit may name one: leave this header out")
    }
    return named
  }

  fileprivate func name(_ field: String) throws(Problem) -> String {
    try Problem.check(name: text(field), of: field)
    return try text(field)
  }

  fileprivate func namedOwner() throws(Problem) -> AccountOwner {
    guard fields["unit"] == nil else { return .unit(try text("unit")) }
    return .person(try text(fields["identityNumber"] == nil ? "person" : "identityNumber"))
  }

  fileprivate func entryStep(of route: Route) throws -> Permit.EntryStep {
    guard route.name != "accountSetStanding" else {
      return .set(try read(AccountSetStanding.self).standing)
    }
    let step = try read(AccountStandingStep.self)
    let entry = (kind: step.kind, number: step.number)
    return route.name == "accountEndStanding" ? .end(entry) : .confirm(entry)
  }
}
