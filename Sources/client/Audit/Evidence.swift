internal import BuiltinContracts
internal import Cryptography
internal import LedgerModel
internal import LightVerifier
internal import Wire

/// What the proofs of an export establish about one state of the chain.
///
/// A chain advances while proofs are collected, so each may have another header. The first one
/// fixes the state. Others must not be older, and their later events are ignored (AU3).
struct Evidence {
  /// The header of the exported state.
  let header: BlockHeader
  let signer: Member
  private(set) var verifier: LightVerifier
  /// From the first epoch to that of the newest header.
  private(set) var links: [WireEpochLink] = []
  private var trails: [AssetID: ProvenTrail] = [:]
  private var values: [AssetID: ProvenValue] = [:]
  private var absent: Set<AssetID> = []

  var suite: any CryptoSuite { header.suite.suite }
  /// Records of the operation log in the exported state.
  var logSize: UInt64 { header.executed.logSize }

  /// The assets that the first bundle proves.
  static func standing(of signer: String) -> [AssetID] { [Member.asset(signer), Roster.asset] }

  /// - Parameter first: Proves `standing(of:)`.
  init(
    _ first: WireProofBundle, signer id: String, links: [WireEpochLink], genesis: Genesis
  ) throws(AuditFault) {
    var verifier = LightVerifier(genesis: genesis)
    for link in links { try proving { () throws(ProofFault) in try verifier.follow(link) } }
    let verified = try proving { () throws(ProofFault) in try verifier.verify(first) }
    verifier.remember(first.header, verified)
    let found = verified.facts.compactMap { if case .value(let value) = $0 { value } else { nil } }
    guard found.prefix(2).map(\.asset) == Self.standing(of: id),
      let signer = try? Member(decoding: found[0].value),
      let roster = try? Roster(decoding: found[1].value),
      (try? signer.checkStanding(atMs: verified.header.timeMs, roster: roster)) != nil
    else { throw .signerNotActive(member: id) }
    (self.verifier, self.links, self.signer, header) = (verifier, links, signer, verified.header)
    take(verified.facts)
  }

  /// Verifies a bundle and keeps its facts.
  @discardableResult
  mutating func add(_ bundle: WireProofBundle) throws(AuditFault) -> VerifiedBundle {
    try follow(bundle.epochs)
    let verified = try proving { () throws(ProofFault) in try verifier.verify(bundle) }
    verifier.remember(bundle.header, verified)
    let state = verified.header.executed
    guard state.logSize >= logSize else {
      throw .notProven(.tooOld(wanted: header.executed.height, proven: state.height))
    }
    take(verified.facts)
    return verified
  }

  /// - Parameter all: The links from the first epoch on.
  mutating func follow(_ all: [WireEpochLink]) throws(AuditFault) {
    for link in all.dropFirst(links.count) {
      try proving { () throws(ProofFault) in try verifier.follow(link) }
      links.append(link)
    }
  }

  private mutating func take(_ facts: [ProvenFact]) {
    for fact in facts {
      switch fact {
      case .trail(let trail) where trail.isComplete: trails[trail.current.asset] = trail
      case .value(let value): values[value.asset] = value
      // Nothing is ever deleted, so it was absent in the exported state too.
      case .absence(let asset): absent.insert(asset)
      case .trail, .event, .receipt, .consistency: break
      }
    }
  }

  /// Whether the asset's whole trail or its absence is proven.
  func hasHistory(of asset: AssetID) -> Bool { trails[asset] != nil || absent.contains(asset) }

  /// Refuses unless the asset is proven to exist.
  func requireValue(of asset: AssetID) throws(AuditFault) {
    guard values[asset] != nil else { throw .missing(asset) }
  }

  /// All events of an asset up to the exported state; none if it did not exist.
  func history(of asset: AssetID) throws(AuditFault) -> [AuditEntry] {
    guard hasHistory(of: asset) else { throw .missing(asset) }
    guard let trail = trails[asset] else { return [] }
    let positions = trail.events.dropFirst().map(\.previousPosition) + [trail.current.leaf.position]
    return zip(trail.events, positions).prefix { $1 < logSize }.map { event, position in
      AuditEntry(position: position, timeMs: event.timeMs, fact: .event(event))
    }
  }

  /// AU4. The records of a scope, each once: those that it names, and all in the person's lists.
  func records(of scope: AuditScope) throws(AuditFault) -> [AssetID] {
    var records = scope.namedRecords + scope.accounts
    for (list, kind) in scope.lists {
      for event in try history(of: list).compactMap(\.event) {
        records.append(AssetID(namespace: kind, key: try RecordListed(part: event.details).record))
      }
    }
    return records.distinct
  }

  /// AU7. The tags of whom a record concerns.
  func tags(of record: AssetID) throws(AuditFault) -> [String] {
    guard let tags = values[record]?.tags else { throw .missing(record) }
    return tags
  }
}

extension [AssetID] {
  /// Each asset once, where it first appears.
  var distinct: [AssetID] {
    var known: Set<AssetID> = []
    return filter { known.insert($0).inserted }
  }
}
