package import BuiltinContracts
internal import ChainWorkflows
package import LedgerClient
package import LedgerModel

/// Books with many values that were read in few requests. The ledger answers for all others.
package struct ReadAhead: Books {
  private let ledger: RemoteLedger
  private let values: [AssetID: [UInt8]?]

  package init(_ assets: [AssetID], on ledger: RemoteLedger) async throws {
    self.ledger = ledger
    values = Dictionary(zip(assets, try await ledger.bytes(of: assets))) { $1 }
  }

  package func bytes(of assets: [AssetID]) async throws -> [[UInt8]?] {
    let known = assets.compactMap { values[$0] }
    return known.count == assets.count ? known : try await ledger.bytes(of: assets)
  }

  func events(of asset: AssetID, since height: UInt64) async throws -> [AssetEvent] {
    try await ledger.events(of: asset, since: height)
  }
}

extension RemoteLedger {
  /// The sums of many months, read in few requests.
  package func months(_ wanted: [ClaimFacts]) async throws -> [InstitutionMonth] {
    let reserves = try await hasReservations()
    var seen: Set<AssetID> = []
    let assets = wanted.flatMap { $0.days + [$0.year] + (reserves ? $0.heldBack : []) }
    let books = try await ReadAhead(
      assets.filter { seen.insert($0).inserted } + [ChainSettings.asset], on: self)
    var months: [InstitutionMonth] = []
    for facts in wanted { months.append(try await InstitutionMonth(facts, in: books)) }
    return months
  }

  /// The monthly claims that pay too much: settlements were revoked or held back after the
  /// approval, and are not claimed back yet. None for a member who may not read the sums.
  package func overclaimed(among claims: [String: ClaimState]) async throws -> Set<String> {
    let monthly = claims.filter { $1.facts.isMonthly && $1.grantedFen > 0 }
    var names: Set<String> = []
    do {
      for part in Array(monthly).chunks(of: Plan.claimsAtOnce) {
        let months = try await months(part.map(\.value.facts))
        names.formUnion(zip(part, months).filter { $1.unclaimedFen < 0 }.map(\.0.key))
      }
    } catch let fault as LedgerClientFault where fault.isNotPermitted {}
    return names
  }
}
