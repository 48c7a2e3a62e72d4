internal import BuiltinContracts
internal import Foundation
package import LedgerClient
package import LedgerModel
internal import LightVerifier
package import Wire

/// What a check of sums reads. A ledger proves each answer.
package protocol Books: Sendable {
  /// The values of any number of assets, in order; `nil` for one that does not exist.
  func bytes(of assets: [AssetID]) async throws -> [[UInt8]?]
  /// All events of an asset from a height on, the oldest first.
  func events(of asset: AssetID, since height: UInt64) async throws -> [AssetEvent]
  /// For each settlement the tag of its person, where invoices may exist that never met it.
  func persons(ofUnpaired settlements: [AssetID]) async throws -> [[UInt8]?]
  /// Reads something for each item. A ledger sends their queries together.
  func read<Item: Sendable, Value: Sendable>(
    each items: [Item], _ read: @escaping @Sendable (any Books, Item) async throws -> Value
  ) async throws -> [Value]
}

extension RemoteLedger: Books {
  package func read<Item: Sendable, Value: Sendable>(
    each items: [Item], _ read: @escaping @Sendable (any Books, Item) async throws -> Value
  ) async throws -> [Value] {
    try await each(of: items) { try await read($0, $1) }
  }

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
  package func read<Item: Sendable, Value: Sendable>(
    each items: [Item], _ read: @escaping @Sendable (any Books, Item) async throws -> Value
  ) async throws -> [Value] {
    var values: [Value] = []
    for item in items { values.append(try await read(self, item)) }
    return values
  }

  /// Books without tags find no invoice by its person.
  package func persons(ofUnpaired settlements: [AssetID]) async throws -> [[UInt8]?] { [] }

  /// Whether the chain's rules have invoices and settlements reserve each other.
  package func hasReservations() async throws -> Bool { try await rulesVersion() > 1 }

  /// Whether its months pay every fund.
  package func hasFunds() async throws -> Bool {
    try await rulesVersion() >= RuleChange.benefits.since
  }

  private func rulesVersion() async throws -> UInt64 {
    let settings = try await bytes(of: [ChainSettings.asset]).first ?? nil
    return try settings.map { try ChainSettings(decoding: $0).rulesVersion } ?? 1
  }

  /// The assets as messages, each under its key. Those that do not exist are left out.
  package func read<Value: WireMessage>(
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
  package func listed(in lists: [AssetID], since height: UInt64 = 0, fromMs: UInt64 = 0)
    async throws -> [String]
  {
    let present = try await zip(lists, bytes(of: lists)).filter { $1 != nil }.map(\.0)
    let names = try await read(each: present) { books, list in
      try await books.events(of: list, since: height)
        .filter { $0.operation != "setBudget" && $0.timeMs >= fromMs }
        .map { try RecordListed(strict: $0.details, limit: Limits.valueBytes).record }
    }
    var seen: Set<String> = []
    return names.joined().filter { seen.insert($0).inserted }
  }
}
