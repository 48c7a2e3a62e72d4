internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Workflows

extension Desk {
  /// A record's key from a form in which people have it: `KIND/KEY`, a name with the number as its
  /// file writes it, or the number without its region code that a patient is given. Such a number
  /// stays as it is unless the member's own region or province has exactly one record with it.
  func wholeKey(_ printed: String, in route: Route) async throws -> String {
    guard !printed.isEmpty,
      let kind = Kind.all.first(where: { route.path.hasPrefix("/v1/\($0.name)/") })
    else { return printed }
    let key = String(printed.trimmingPrefix("\(kind.assets.namespace)/"))
    guard !key.isEmpty else { return printed }
    guard kind.isNamedByRegion else { return key }
    guard !key.contains(":") else {
      return try await ledger.filed(kind.asset(RecordNumber.name(writtenAs: key))).key
    }
    let region = try await session.member().region.code
    let places = Set([region, region.prefix(2) + "0000"]).filter { $0.utf8.count == 6 }
    let names = places.flatMap { ["\($0):\(key)", "\($0):\(RecordNumber.of(key))"] }
    let assets = Set(names).compactMap { AssetID(named: "\(kind.asset($0))") }
    let found = try await session.visible(assets).values
    return found.count == 1 ? found[0].asset.key : key
  }
}

extension Kind {
  fileprivate var isNamedByRegion: Bool { !["invoice", "account", "authorisation"].contains(name) }
}
