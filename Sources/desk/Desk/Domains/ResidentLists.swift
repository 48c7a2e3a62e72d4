internal import BuiltinContracts
internal import Flows
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Projection
internal import Workflows

// A community's residents. Their list has no names and opens nothing. An export with names opens
// each account. Rules: docs/spec/41-desk.md, "Stations".
extension Kind {
  var residentParameters: JSON {
    guard name == Accounts.name else { return [:] }
    return [
      "community": .string + ["description": "The code of the unit in which they are enrolled."]
    ]
  }

  /// - Parameter filters: The parameters of the kind's search.
  func namedExportRoutes(filters: JSON) -> [Route] {
    guard name == Accounts.name else { return [] }
    let route = Route(
      method: "POST", path: "/v1/exports/\(name)", name: "\(name)ExportNames",
      summary: "The same export with names and numbers. It records an opening of each account.",
      roles: .only(.opener), parameters: filters + ExportForm.parameters,
      body: .fields(["purpose": .string]), types: Desk.exportTypes
    ) { desk, call in
      try await desk.readers.use(by: call.user) { try await desk.exportNames(self, call) }
    }
    return [route]
  }
}

extension Desk {
  static let labeller: String = "residents"

  /// Rows of one file with names. Each costs an event on the ledger.
  private static let namesMax: Int64 = 1_000

  /// Keeps the communities and regions of each account.
  var labelling: Follower {
    Follower(name: Self.labeller, namespaces: [Accounts.name]) { [self] in
      let stored = try await projection.reading { try $0.labelProgress() }
      return LogPlace(position: stored.position, history: stored.history)
    } rewind: { [projection] _ in
      try await projection.writing { try $0.deleteLabels() }
      return LogPlace()
    } handle: { [self] events, stride in
      let values = try await followersSession.visible(events.withoutOpenings.assets).values
      // Values can be newer than the events that named them.
      let place = try await stride.place(knowing: values.map { $0.leaf.position + 1 }.max() ?? 0)
      try await projection.writing {
        try $0.label(
          values.map { ($0.asset.key, Residents.labels(of: $0)) }, from: stride.start.position,
          next: stride.next, history: place.history)
      }
      return place
    }
  }

  /// The persons to whom a search is narrowed: by its parameter, and by its station's scope.
  func residents(of call: Call) throws -> Residents? {
    let community = call.query["community"]?.text
    if let community, community.isEmpty || community.utf8.count > Limits.nameBytes {
      throw Problem.invalid("community", "", remedy: "give the unit's code, as its entries have it")
    }
    guard let permit = call.permit, case .residents = permit.subject else {
      return Residents(of: community, within: nil, on: today)
    }
    return Residents(of: community, within: try permit.scope(), on: today)
  }

  fileprivate func exportNames(_ kind: Kind, _ call: Call) async throws -> WebResponse {
    let reason = try reason(of: call, toOpen: kind.name)
    return try await export(kind, call, rowsMax: Self.namesMax) { records in
      let keys = records.map(\.asset.key)
      let profiles = try await session(for: call).profiles(of: keys, because: reason)
      return [
        ExportedText(name: "name", label: "姓名", texts: keys.map { profiles[$0]?.name }),
        ExportedText(name: "person", label: "证件号码", texts: keys.map { profiles[$0]?.person }),
      ]
    }
  }
}
