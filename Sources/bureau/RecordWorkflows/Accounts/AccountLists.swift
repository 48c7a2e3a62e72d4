package import BuiltinContracts
internal import ChainWorkflows
package import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import Wire
internal import Wording

/// The black or the white list of a region, with those of the regions within it.
package struct AccountList: Sendable {
  /// An entry in force.
  package struct Entry: Sendable {
    package let account: String
    package let standing: AccountStanding
    /// The change that waits for its confirmation.
    package let change: AccountStanding?
    package internal(set) var profile: AccountProfile?
  }

  let kind: AccountStanding.Kind
  let region: Region

  /// - Parameter kind: `black` or `white`, in any case.
  package init(_ kind: String, region code: String) throws {
    self.kind = try choice(kind.lowercased(), "LIST", of: [AccountStanding.Kind.black, .white])
    guard !code.isEmpty, let region = try? Region(code: code, field: "place") else {
      throw Objection.usage("the region code is '\(code)': give six digits")
    }
    self.region = region
  }

  /// The ledger keeps a list for each region code, and no list of those lists.
  fileprivate var parts: [AssetID] {
    let code = region.code
    let first = Int(code) ?? 0
    // A province spans the codes with its first two digits, and a city those with its first four.
    let count = code.hasSuffix("0000") ? 10_000 : code.hasSuffix("00") ? 100 : 1
    return (first..<first + count).map { number in
      let sixDigits = "\(1_000_000 + number)".dropFirst()
      return AssetID(namespace: AccountContract.listed, key: "\(kind):\(sixDigits)")
    }
  }
}

extension RemoteLedger {
  /// The region's own list, and those within it that exist. The others are proven to be absent.
  package func parts(of list: AccountList) async throws -> [AssetID] {
    let all = list.parts
    return try await all.prefix(1) + allValues(of: Array(all.dropFirst())).compactMap { $0?.asset }
  }

  /// All entries in force, proven to be complete.
  package func entries(
    of list: AccountList
  ) async throws -> (entries: [AccountList.Entry], header: BlockHeader?) {
    var accounts: Set<String> = []
    var header: BlockHeader?
    for part in try await parts(of: list) {
      let answer = try await trail(of: part)
      var counts: [String: Int] = [:]
      for event in answer.fact?.events ?? [] {
        let account = try RecordListed(strict: event.details, limit: Limits.valueBytes).record
        counts[account, default: 0] += event.operation == "list" ? 1 : -1
      }
      // A person with two entries stays on the list when one ends.
      accounts.formUnion(counts.filter { $0.value > 0 }.keys)
      header = header ?? answer.header
    }
    let names = accounts.sorted()
    let states = try await messages(AccountState.self, of: names.map(Accounts.asset))
    let entries = zip(names, states).flatMap { name, state in
      (state?.standings ?? []).filter {
        $0.kind == list.kind && $0.status == .inForce && list.region.contains($0.place)
      }.map { standing in
        let change = state?.changes.first { ($0.kind, $0.number) == (list.kind, standing.number) }
        return AccountList.Entry(account: name, standing: standing, change: change)
      }
    }
    return (entries, header)
  }
}

extension Session {
  /// The entries with the profiles that the member can open.
  /// - Parameter name: If given, keeps only the entries whose owner's name contains it.
  package func named(
    _ entries: [AccountList.Entry], containing name: String?, because reason: AuthorisationReason
  ) async throws -> [AccountList.Entry] {
    let profiles = try await profiles(of: Set(entries.map(\.account)).sorted(), because: reason)
    return entries.compactMap { entry in
      var entry = entry
      entry.profile = profiles[entry.account]
      guard let name else { return entry }
      return entry.profile?.name?.contains(name) == true ? entry : nil
    }
  }
}
