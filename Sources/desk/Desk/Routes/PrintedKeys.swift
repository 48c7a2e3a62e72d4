internal import BuiltinContracts
internal import LedgerModel
internal import LightVerifier
internal import Workflows

extension Desk {
  /// A record's key from a form in which the product prints it: `KIND/KEY`, or the number without
  /// its region code that a patient is given. Such a number stays as it is unless the member's own
  /// region or province has exactly one record with it.
  func wholeKey(_ printed: String, in route: Route) async throws -> String {
    guard !printed.isEmpty, printed.contains("/") || !printed.contains(":"),
      let kind = Kind.all.first(where: { route.path.hasPrefix("/v1/\($0.name)/") })
    else { return printed }
    let key = String(printed.trimmingPrefix("\(kind.assets.namespace)/"))
    guard !key.isEmpty else { return printed }
    guard !key.contains(":"), kind.isNamedByRegion else { return key }
    let region = try await session.member().region.code
    let assets = Set([region, region.prefix(2) + "0000"]).filter { $0.utf8.count == 6 }
      .compactMap { AssetID(named: "\(kind.asset("\($0):\(key)"))") }
    let found = try await session.visible(assets).values
    return found.count == 1 ? found[0].asset.key : key
  }
}

extension Kind {
  fileprivate var isNamedByRegion: Bool { !["invoice", "account", "authorisation"].contains(name) }
}
