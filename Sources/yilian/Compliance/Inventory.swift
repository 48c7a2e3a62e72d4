internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire
internal import Wording
internal import Workflows

/// The cryptography of a running node: what it uses, how old the keys are, and what deviates.
struct Inventory: Encodable {
  /// A key that the chain registers.
  struct Key: Encodable {
    enum Kind: String, Encodable { case node, signing, sealing, index }

    let holder: String
    let kind: Kind
    /// When the chain first named it.
    let since: String
    let ageDays: UInt64
    /// Whether its holder may act now.
    let isActive: Bool
  }

  let time = isoTime(nowMs())
  /// Name, address and version are the node's word.
  let node: String
  let url: String
  let version: String
  let chain: String
  let suite: String
  let state: ProvenState
  let validators: Int
  let faultsTolerated: Int
  /// Contradictory votes that the ledger has proof of.
  let lies: Int
  let hasAuditor: Bool
  let rulesVersion: UInt64
  let safeguardsOff: [String]
  let home: HomeInventory?
  let mechanisms: [Mechanism]
  /// Versions of the libraries on the machine that made the report.
  let libraries = [
    "OpenSSL": LibraryVersions.openSSL, "libgcrypt": LibraryVersions.gcrypt,
    "libsodium": LibraryVersions.sodium,
  ]
  private(set) var keys: [Key] = []
  private(set) var deviations: [Deviation] = []

  init(of ledger: RemoteLedger, home: HomeInventory?, maxAgeDays: UInt64) async throws {
    let (record, answer) = try await ledger.nodes()
    let status = try await ledger.status()
    if let home, home.node != status.node {
      throw Failure.usage(
        "the home is that of \(home.node), but \(status.node) answers: name the node with --node")
    }
    (node, url, version, self.home) = (status.node, ledger.connection.url, status.version, home)
    (chain, suite) = (ledger.genesis.chainID.hex, ledger.suite.id.name)
    state = ProvenState(answer.header)
    (validators, faultsTolerated) = (record.validators.committee.count, record.validators.maxFaulty)
    mechanisms = Mechanism.all(of: ledger.suite.id, usesSM2Tables: home?.usesSM2Tables ?? true)
    lies = try await ledger.evidence().0.count
    let settings = try await ledger.settings()
    rulesVersion = settings.rulesVersion
    safeguardsOff = settings.safeguardsOff.map(\.rawValue)

    let (members, roster) = (try await ledger.members(), try await ledger.roster())
    let isActive = { (member: Member) in
      (try? member.checkStanding(atMs: answer.header.timeMs, roster: roster)) != nil
    }
    hasAuditor = members.contains { isActive($0) && $0.roles.contains(ExportOptions.auditor) }
    let dates = KeyDates(ledger, nowMs: answer.header.timeMs)
    keys = try await dates.keys(of: record.validators.validators + record.observers.nodes)
    for member in members { keys += try await dates.keys(of: member, isActive: isActive(member)) }
    keys += try await dates.indexKeys()
    deviations = Deviation.all(in: self, maxAgeDays: maxAgeDays)
  }
}

/// Finds in proven trails when the chain first named a key.
private struct KeyDates {
  private let ledger: RemoteLedger
  private let nowMs: UInt64
  private let founding: Set<[UInt8]>

  init(_ ledger: RemoteLedger, nowMs: UInt64) {
    (self.ledger, self.nowMs) = (ledger, nowMs)
    let genesis = ledger.genesis
    founding = Set(
      (genesis.validators.validators + genesis.observers.nodes).map(\.publicKey.encoded)
        + genesis.members.flatMap { [$0.signingKey, $0.sealingKey] })
  }

  func keys(of nodes: [Validator]) async throws -> [Inventory.Key] {
    let trail = try await events(of: Registry.validators)
    return nodes.map { key(.node, of: $0.name, since: time(of: $0.publicKey.encoded, in: trail)) }
  }

  func keys(of member: Member, isActive: Bool) async throws -> [Inventory.Key] {
    let trail = try await events(of: Member.asset(member.id))
    return [(Inventory.Key.Kind.signing, member.signingKey), (.sealing, member.sealingKey)].map {
      key($0, of: member.id, since: time(of: $1, in: trail), isActive: isActive)
    }
  }

  /// The newest key of the blind index; none if the chain has no keeper.
  func indexKeys() async throws -> [Inventory.Key] {
    let trail = try await events(of: BlindIndexKey.asset)
    let made = trail.last { $0.operation == "replaceIndexKey" } ?? trail.first
    return made.map { [key(.index, of: ledger.genesis.name, since: $0.timeMs)] } ?? []
  }

  private func events(of asset: AssetID) async throws -> [AssetEvent] {
    try await ledger.trail(of: asset).fact?.events ?? []
  }

  /// The details of a decision have the keys that it brings. A key that returns keeps its age.
  private func time(of key: [UInt8], in trail: [AssetEvent]) -> UInt64 {
    let first = founding.contains(key) ? nil : trail.first { $0.details.contains(key) }
    return first?.timeMs ?? ledger.genesis.timeMs
  }

  private func key(
    _ kind: Inventory.Key.Kind, of holder: String, since: UInt64, isActive: Bool = true
  ) -> Inventory.Key {
    Inventory.Key(
      holder: holder, kind: kind, since: isoTime(since),
      ageDays: (nowMs - min(nowMs, since)) / 86_400_000, isActive: isActive)
  }
}
