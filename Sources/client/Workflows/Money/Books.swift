package import BuiltinContracts
internal import Foundation
package import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import Wire

/// What a check of sums reads. A ledger proves each answer.
package protocol Books: Sendable {
  /// The values of any number of assets, in order; `nil` for one that does not exist.
  func bytes(of assets: [AssetID]) async throws -> [[UInt8]?]
  /// All events of an asset from a height on, the oldest first.
  func events(of asset: AssetID, since height: UInt64) async throws -> [AssetEvent]
}

extension RemoteLedger: Books {
  package func bytes(of assets: [AssetID]) async throws -> [[UInt8]?] {
    try await allValues(of: assets).map { $0?.value }
  }

  package func events(of asset: AssetID, since height: UInt64) async throws -> [AssetEvent] {
    // A day's list may have 20,000 events, of which the newest page is nearly always enough.
    var most = height == 0 ? Int.max : 1
    while let trail = try await trail(of: asset, most: most).fact {
      guard let oldest = trail.events.first, oldest.sequence > 0, oldest.height >= height else {
        return trail.events.filter { $0.height >= height }
      }
      most = trail.events.count * 4
    }
    return []
  }
}

extension Books {
  /// The assets as messages, each under its key. Those that do not exist are left out.
  func read<Value: WireMessage>(
    _ type: Value.Type, _ assets: [AssetID]
  ) async throws -> [(name: String, value: Value)] {
    var seen = Set<AssetID>()
    let assets = assets.filter { seen.insert($0).inserted }
    return try await zip(assets, bytes(of: assets)).compactMap { asset, bytes in
      try bytes.map { (asset.key, try Value(strict: $0, limit: Limits.valueBytes)) }
    }
  }

  /// The records that the events of lists, or of a budget, name from a height on.
  func listed(in lists: [AssetID], since height: UInt64 = 0) async throws -> [String] {
    var (names, seen) = ([String](), Set<String>())
    for (list, value) in zip(lists, try await bytes(of: lists)) where value != nil {
      for event in try await events(of: list, since: height) where event.operation != "setBudget" {
        let name = try RecordListed(strict: event.details, limit: Limits.valueBytes).record
        if seen.insert(name).inserted { names.append(name) }
      }
    }
    return names
  }
}

/// What an institution settled and claimed in a month, from 32 values.
package struct InstitutionMonth: Sendable {
  /// The names of a list's sums, in their order.
  static let sums = BuiltinContracts.assets(in: "settlement.institution")?.sums ?? []

  let institution: String
  let insurance: String
  let period: UInt32
  /// The lists of the days that have any.
  let days: [(list: AssetID, totals: RecordTotals)]
  /// What approved monthly claims have asked for.
  let claimedFen: Int64

  /// - Parameter period: As yyyymm.
  package init(
    _ institution: String, insurance: String, period: UInt32, in books: some Books
  ) async throws {
    (self.institution, self.insurance, self.period) = (institution, insurance, period)
    let lists = SettlementContract.lists(of: institution, insurance: insurance, in: period)
    let year = ClaimContract.year(period / 100, of: institution, insurance: insurance)
    let values = try await books.bytes(of: lists + [year])
    days = try zip(lists, values).compactMap { list, bytes in
      try bytes.map { (list, try RecordTotals(strict: $0, limit: Limits.valueBytes)) }
    }
    claimedFen = try ClaimYear(strict: values[lists.count] ?? [], limit: Limits.valueBytes)
      .claimed(in: period)
  }

  /// Settlements in force.
  var count: UInt64 { days.reduce(0) { $0 &+ $1.totals.records } }

  /// One of the month's sums, by its name in JSON.
  package func fen(_ sum: String) -> Int64 {
    guard let place = Self.sums.firstIndex(of: sum) else { return 0 }
    return days.reduce(0) { $0 &+ ($1.totals.fen.dropFirst(place).first ?? 0) }
  }

  /// What a further monthly claim asks for; below zero after settlements were revoked.
  package var unclaimedFen: Int64 { fen("pooledFen") &- claimedFen }
}

extension InvoiceState {
  /// What units of this chain have posted under a claim's name.
  package func postedFen(for claim: String) -> Int64 {
    postings.filter { $0.postingID == claim && $0.chain.isEmpty }.reduce(0) { $0 + $1.amountFen }
  }
}
