internal import Cryptography
internal import LedgerModel
internal import LightVerifier
internal import Wire

/// Proven answers, each with the state in which it holds. It is bounded, and judges no state's age.
struct ProvenFacts: Sendable {
  /// A proven header, with a bundle that has no items.
  final class State: Sendable {
    let header: BlockHeader
    let bundle: WireProofBundle

    init(_ header: BlockHeader, in bundle: WireProofBundle) {
      var empty = bundle
      empty.items = []
      self.header = header
      self.bundle = empty
    }
  }

  struct Value: Sendable {
    /// `nil` for an absence.
    let proven: ProvenValue?
    let item: WireProofItem
    let state: State

    var byteCount: Int { ProvenFacts.proofBytes + 2 * (proven?.value.count ?? 0) }
  }

  /// A query for more than a value.
  enum Query: Hashable, Sendable {
    case trail(AssetID, events: Int)
    case listed(AssetID)
    case sealed(SealedName)
    case receipts(Digest)
  }

  struct Answer: Sendable {
    let content: any Sendable
    let header: BlockHeader
  }

  /// An estimate for one item of a proof.
  static let proofBytes: Int = 3_072
  private static let bytesMax: Int = 8 << 20

  /// The latest header of any answer.
  private(set) var newest: State?
  private(set) var values: [AssetID: Value] = [:]
  private(set) var answers: [Query: Answer] = [:]
  private var bytes: Int = 0

  mutating func note(_ state: State) {
    if state.header.timeMs >= newest?.header.timeMs ?? 0 { newest = state }
  }

  /// The latest header that is known to have the same values as another.
  func latest(like header: BlockHeader) -> BlockHeader {
    guard let newest, newest.header.hasState(of: header) else { return header }
    return newest.header
  }

  /// The values under one header; `nil` unless all were proven in the same state.
  func joined(_ assets: [AssetID]) -> ProvenAnswers? {
    let found = assets.compactMap { values[$0] }
    guard var state = found.first?.state, found.count == assets.count,
      found.allSatisfy({ $0.state.header.hasState(of: state.header) })
    else { return nil }
    if let newest, newest.header.hasState(of: state.header) { state = newest }
    var bundle = state.bundle
    bundle.items = found.map(\.item)
    return ProvenAnswers(values: found.map(\.proven), header: state.header, bundle: bundle)
  }

  mutating func keep(_ value: Value, of asset: AssetID) {
    let former = values[asset]
    guard value.state.header.timeMs >= former?.state.header.timeMs ?? 0 else { return }
    bytes -= values.removeValue(forKey: asset)?.byteCount ?? 0
    makeRoom(for: value.byteCount)
    values[asset] = value
  }

  mutating func keep(_ answer: Answer, to query: Query, byteCount: Int) {
    guard byteCount <= Self.bytesMax / 4 else { return }
    makeRoom(for: byteCount)
    answers[query] = answer
  }

  /// Public values stay if they are few, because the registry is among them.
  private mutating func makeRoom(for count: Int) {
    defer { bytes += count }
    guard bytes + count > Self.bytesMax else { return }
    answers = [:]
    values = values.filter { $0.key.isPublic }
    bytes = values.values.reduce(0) { $0 + $1.byteCount }
    guard bytes > Self.bytesMax / 4 else { return }
    values = [:]
    bytes = 0
  }
}

extension BlockHeader {
  /// Blocks without records change no value, and no path in the index.
  func hasState(of other: BlockHeader) -> Bool {
    executed.logSize == other.executed.logSize && executed.indexRoot == other.executed.indexRoot
  }
}
