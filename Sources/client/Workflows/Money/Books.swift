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
  /// For each settlement the tag of its person, where invoices may exist that never met it.
  func persons(ofUnpaired settlements: [AssetID]) async throws -> [[UInt8]?]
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

  package func persons(ofUnpaired settlements: [AssetID]) async throws -> [[UInt8]?] {
    guard mayHaveUnreserved, !settlements.isEmpty else { return [] }
    return try await allValues(of: settlements).map { value in
      value?.subjects?.subjects.first { $0.part == .person }?.tag.octets
    }
  }

  /// Whether the chain began with rules under which records made no reservations.
  package var mayHaveUnreserved: Bool { genesis.settings.rulesVersion == 1 }
}

extension Books {
  /// Books without tags find no invoice by its person.
  package func persons(ofUnpaired settlements: [AssetID]) async throws -> [[UInt8]?] { [] }

  /// Whether the chain's rules have invoices and settlements reserve each other.
  package func hasReservations() async throws -> Bool {
    let settings = try await bytes(of: [ChainSettings.asset]).first ?? nil
    return try settings.map { try ChainSettings(decoding: $0).rulesVersion > 1 } ?? false
  }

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
  /// - Parameter fromMs: The time of that height. All events of a predecessor have height 0.
  func listed(in lists: [AssetID], since height: UInt64 = 0, fromMs: UInt64 = 0) async throws
    -> [String]
  {
    var (names, seen) = ([String](), Set<String>())
    for (list, value) in zip(lists, try await bytes(of: lists)) where value != nil {
      for event in try await events(of: list, since: height)
      where event.operation != "setBudget" && event.timeMs >= fromMs {
        let name = try RecordListed(strict: event.details, limit: Limits.valueBytes).record
        if seen.insert(name).inserted { names.append(name) }
      }
    }
    return names
  }
}

/// An institution's settled and claimed sums of a month, from 33 values.
package struct InstitutionMonth: Sendable {
  /// The names of a list's sums, in their order.
  static let sums = BuiltinContracts.assets(in: "settlement.institution")?.sums ?? []

  let institution: String
  let insurance: String
  let period: UInt32
  /// The lists of the days that have any.
  let days: [(list: AssetID, totals: RecordTotals)]
  /// What approved monthly claims have asked for.
  var claimedFen: Int64
  /// The list of the settlements that are held back; `nil` if none ever was.
  let held: (list: AssetID, totals: RecordTotals)?

  /// - Parameter period: As yyyymm.
  package init(
    _ institution: String, insurance: String, period: UInt32, in books: some Books
  ) async throws {
    (self.institution, self.insurance, self.period) = (institution, insurance, period)
    let lists = SettlementContract.lists(of: institution, insurance: insurance, in: period)
    let year = ClaimContract.year(period / 100, of: institution, insurance: insurance)
    let heldLists =
      try await books.hasReservations()
      ? [SettlementContract.held(of: institution, insurance: insurance, in: period)] : []
    let values = try await books.bytes(of: lists + [year] + heldLists)
    held = try zip(heldLists, values.suffix(1)).compactMap { list, bytes in
      try bytes.map { (list, try RecordTotals(strict: $0, limit: Limits.valueBytes)) }
    }.first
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

  /// The part of a sum that is held back.
  func heldFen(_ sum: String) -> Int64 {
    Self.sums.firstIndex(of: sum).flatMap { held?.totals.fen.dropFirst($0).first } ?? 0
  }

  /// A sum without the settlements that are held back.
  func claimableFen(_ sum: String) -> Int64 { fen(sum) &- heldFen(sum) }

  /// What a further monthly claim asks for; below zero after settlements were revoked.
  package var unclaimedFen: Int64 { claimableFen("pooledFen") &- claimedFen }
}

extension InvoiceState {
  /// What units of this chain have posted under a claim's name.
  package func postedFen(for claim: String) -> Int64 {
    postings(for: claim).reduce(0) { $0 + $1.amountFen }
  }

  /// The postings of this chain's units for a claim.
  package func postings(for claim: String) -> [InvoicePosting] {
    postings.filter {
      $0.chain.isEmpty
        && [$0.postingID, ClaimContract.claim(ofPosting: $0.postingID)].contains(claim)
    }
  }
}
