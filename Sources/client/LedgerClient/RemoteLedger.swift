public import Cryptography
public import LedgerModel
public import LightVerifier
public import Wire

/// A chain as a client sees it through nodes that it need not trust: every answer is proven against
/// the genesis document before it is returned. One node is asked until it cannot help.
public struct RemoteLedger: Sendable {
  /// The node that is asked now.
  public var connection: NodeConnection { nodes.current }
  /// The same node for proofs that `checked` makes whole.
  var prover: NodeConnection {
    var node = nodes.current
    node.knownEpoch = guide.verifier.epochs.known
    return node
  }
  /// Where the nodes answer that this client knows.
  public var urls: [String] { nodes.urls }

  public let genesis: Genesis
  public var suite: any CryptoSuite { genesis.suite }
  /// Judges answers, with all the epochs that this client was led to.
  public var verifier: LightVerifier { guide.verifier }
  /// Runs around each submission, as a client needs that must not lose one: it can keep the signed
  /// bytes until the outcome is known, and tell who waits why.
  public var submitting: Submitting = { (_, submit) async throws(LedgerClientFault) in
    try await submit()
  }
  /// The values that need not be asked for again.
  var memory: ValueMemory?
  /// The sealed contents that came in a batch.
  var fetched: [SealedName: ProvenSealed] = [:]
  /// The tasks with whose queries this client's are sent.
  var group: QueryGroup.Seat?
  var nodes: NodeRing
  private var guide: EpochGuide
  private var seen: SeenState
  private let freshness: Freshness?

  /// - Parameter submit: Submits the transaction and returns its proven receipts.
  public typealias Submitting =
    @Sendable (
      _ transaction: Transaction, _ submit: () async throws(LedgerClientFault) -> [Receipt]
    ) async throws(LedgerClientFault) -> [Receipt]

  /// - Parameters:
  ///   - nodes: At least one; the first is asked first.
  ///   - seen: Shared by clients of one chain that must not see older states than each other.
  ///   - freshness: How old answers may be; any age without it.
  public init(
    nodes: [NodeConnection], genesis: Genesis, seen: SeenState = SeenState(),
    freshness: Freshness? = nil
  ) {
    self.nodes = NodeRing(nodes)
    self.genesis = genesis
    self.seen = seen
    self.freshness = freshness
    guide = EpochGuide(genesis)
  }

  public init(connection: NodeConnection, genesis: Genesis) {
    self.init(nodes: [connection], genesis: genesis)
  }

  /// The same ledger for a member, who is answered more than a stranger.
  public func asked(by asker: Asker) -> RemoteLedger {
    var copy = self
    (copy.nodes, copy.group) = (nodes.asked(by: asker, on: genesis), nil)
    // Members are shown different things.
    copy.memory = memory.flatMap { $0.feed == nil ? ValueMemory($0.witness) : nil }
    return copy
  }

  /// The same client, which proves no header and no epoch again that another has proven, and
  /// probes no node again.
  package func sharingProofs(with other: RemoteLedger) -> RemoteLedger {
    var copy = self
    (copy.guide, copy.seen) = (other.guide, other.seen)
    copy.nodes = NodeRing(nodes.nodes, health: other.nodes.health)
    return copy
  }

  /// Asks the next node from now on, if this one is still the one that is asked.
  public func leave(_ node: NodeConnection) { nodes.moveOn(from: node) }

  /// Begins with a node that says that it is ready, if there is one.
  public func chooseReadyNode() async { await nodes.chooseReady() }

  /// The asset's value now, or `nil` if it is proven not to exist.
  public func value(of asset: AssetID) async throws(LedgerClientFault) -> ProvenAnswer<ProvenValue>
  {
    if memory != nil || group != nil { return try await values(of: [asset]).first }
    let (bundle, verified) = try await proven { (height) async throws(ClientFault) in
      try await prover.asset(namespace: asset.namespace, key: asset.key, atLeast: height)
    }
    switch verified.facts.first {
    case .value(let value) where value.asset == asset && verified.facts.count == 1:
      return ProvenAnswer(fact: value, header: verified.header, bundle: bundle)
    case .absence(asset) where verified.facts.count == 1:
      return ProvenAnswer(fact: nil, header: verified.header, bundle: bundle)
    default:
      throw .notProven(.otherAnswer(expected: "\(asset)", found: "something else"))
    }
  }

  /// Values of several assets under one header: of the first so many that fit an answer, and at
  /// least of the first 16.
  /// - Parameters:
  ///   - assets: 1 to 1,024.
  ///   - told: A height at which something was recorded, as a node tells.
  public func values(
    of assets: [AssetID], atLeast told: UInt64 = 0
  ) async throws(LedgerClientFault) -> ProvenAnswers {
    try await remembered(AssetQuery(assets: assets, height: told))
  }

  /// The answer to a query: about its first so many assets, and at least about one.
  func items(_ query: AssetQuery) async throws(LedgerClientFault) -> ProvenItems {
    if let group, !query.assets.isEmpty { return try await group.answer(query).get() }
    let (bundle, verified) = try await proven(atLeast: query.height, keepsValues: true) {
      (height) async throws(ClientFault) in
      let request = query.request(atLeast: height)
      return query.withTrails ? try await prover.trails(request) : try await prover.assets(request)
    }
    let items = ProvenItems(facts: verified.facts, header: verified.header, bundle: bundle)
    try items.check(against: query)
    return try await continued(items, toEvents: query.events)
  }

  /// The asset's history, or `nil` if it is proven not to exist. Long ones are asked for page by
  /// page, the newest first.
  /// - Parameter most: Ends once so many events are there; without it the history is complete.
  public func trail(
    of asset: AssetID, most: Int = .max
  ) async throws(LedgerClientFault) -> ProvenAnswer<ProvenTrail> {
    try await remembered(.trail(asset, events: most)) { () async throws(LedgerClientFault) in
      let trail = try await items(AssetQuery(assets: [asset], withTrails: true, events: most)).trail
      return (trail, trail.header, trail.bundle.memoryBytes)
    }
  }

  /// The newest events of the first so many assets that fit one answer, each with its own proof.
  package func newestEvents(of assets: [AssetID]) async throws(LedgerClientFault)
    -> [ProvenAnswer<ProvenTrail>]
  {
    let all = try await items(AssetQuery(assets: assets, withTrails: true))
    return all.facts.indices.map { all.only([$0]).trail }
  }

  /// The history of a list, and those of its records that came in the same answer.
  func listed(
    in list: AssetID
  ) async throws(LedgerClientFault) -> (ProvenAnswer<ProvenTrail>, records: [ProvenValue]) {
    if group != nil { return (try await trail(of: list), []) }
    return try await remembered(.listed(list)) { () async throws(LedgerClientFault) in
      let (trail, records) = try await ask(listed: list)
      let recordBytes = records.reduce(0) { $0 + $1.value.count }
      return ((trail, records), trail.header, trail.bundle.memoryBytes + recordBytes)
    }
  }

  private func ask(
    listed list: AssetID
  ) async throws(LedgerClientFault) -> (ProvenAnswer<ProvenTrail>, records: [ProvenValue]) {
    let (bundle, verified) = try await proven(keepsValues: true) {
      (height) async throws(ClientFault) in
      try await prover.listed(namespace: list.namespace, key: list.key, atLeast: height)
    }
    let all = ProvenItems(facts: verified.facts, header: verified.header, bundle: bundle)
    // Only a list that exists is followed by anything.
    let first = all.trail.fact == nil ? all : all.only([0])
    try first.check(against: AssetQuery(assets: [list], withTrails: true))
    return (
      try await continued(first, toEvents: .max).trail,
      verified.facts.compactMap { if case .value(let value) = $0 { value } else { nil } }
    )
  }

  /// Asks for the pages before the one with which a single trail begins.
  func continued(_ items: ProvenItems, toEvents most: Int) async throws(LedgerClientFault)
    -> ProvenItems
  {
    guard items.facts.count == 1, case .trail(var trail) = items.facts[0] else { return items }
    var bundle = items.bundle
    while trail.eventCount < most, let position = trail.earlierPosition {
      let page = try await asking { () async throws(ClientFault) in
        try await connection.trailPage(endingAt: position)
      }
      do { try trail.take(page) } catch { throw .notProven(error) }
      var item = WireProofItem()
      item.page = page
      bundle.items.append(item)
    }
    return ProvenItems(facts: [.trail(trail)], header: items.header, bundle: bundle)
  }

  /// Proof that the log was only appended to since an older header, with that header.
  public func consistency(
    from height: UInt64
  ) async throws(LedgerClientFault) -> ProvenAnswer<BlockHeader> {
    let (bundle, verified) = try await proven { (_) async throws(ClientFault) in
      try await prover.consistency(from: height)
    }
    guard case .consistency(let older) = verified.facts.first, older.height == height else {
      throw .notProven(.otherAnswer(expected: "consistency from \(height)", found: "another"))
    }
    return ProvenAnswer(fact: older, header: verified.header, bundle: bundle)
  }

  /// The newest finalised header, or `nil` before the first block.
  public func newestHeader() async throws(LedgerClientFault) -> BlockHeader? {
    let wanted = seen.mark.height
    let status = try await status()
    guard status.height >= wanted else {
      throw .notProven(.tooOld(wanted: wanted, proven: status.height))
    }
    return status.height > 0 ? try await provenHeader(at: status.height) : nil
  }

  /// The newest finalised header, also of a chain that was restored to below what this client has
  /// seen. Later answers are then judged by the restored chain.
  /// - Returns: Also the oldest block that the node says it holds.
  package func newestHistory() async throws(LedgerClientFault) -> (BlockHeader, heldFrom: UInt64) {
    let status = try await status()
    guard status.height > 0 else { throw .notProven(.tooOld(wanted: 1, proven: 0)) }
    let header = try await provenHeader(at: status.height)
    seen.follow(header)
    return (header, status.heldFrom)
  }

  /// The length of the log in the newest state that this client has seen proven.
  package var provenLogSize: UInt64 { seen.mark.logSize }

  /// At most `count` of the newest finalised headers, the oldest first.
  package func newestHeaders(_ count: Int) async throws(LedgerClientFault) -> [BlockHeader] {
    let status = try await status()
    guard status.height > 0 else { return [] }
    let first = max(1, status.heldFrom, status.height - min(status.height, UInt64(count - 1)))
    let answer = try await asking { () async throws(ClientFault) in
      try await connection.headers(from: first, limit: count)
    }
    return Array(try await proven(answer.headers).suffix(count))
  }

  /// The finalised header of a height above 0.
  public func provenHeader(at height: UInt64) async throws(LedgerClientFault) -> BlockHeader {
    try await headerProof(at: height).header
  }

  /// The finalised header of a height above 0, with the headers that prove it.
  public func headerProof(
    at height: UInt64
  ) async throws(LedgerClientFault) -> (header: BlockHeader, proof: WireHeaderProof) {
    let answer = try await asking { () async throws(ClientFault) in
      try await connection.headers(from: height, limit: 1)
    }
    guard !answer.headers.isEmpty, let header = try await proven(answer.headers).first else {
      throw .notProven(.otherAnswer(expected: "header \(height)", found: "nothing"))
    }
    guard header.height == height else {
      throw .notProven(
        .otherAnswer(expected: "header \(height)", found: "header \(header.height)"))
    }
    var proof = WireHeaderProof()
    proof.headers = answer.headers
    return (header, proof)
  }

  /// Consecutive headers, proven; if they are of an epoch that is not known yet, the node is asked
  /// for the links that are missing.
  private func proven(
    _ headers: [WireProvenHeader]
  ) async throws(LedgerClientFault) -> [BlockHeader] {
    while true {
      let newest = guide.verifier.epochs.newest
      do throws(ProofFault) {
        return try guide.verifier.verify(headers)
      } catch {
        guard case .unknownEpoch = error else { throw .notProven(error) }
        try await followEpochs(from: newest)
        guard guide.verifier.epochs.newest > newest else { throw .notProven(error) }
      }
    }
  }

  /// A header with a certificate of its own. The same bytes are judged once.
  func proven(_ wire: WireProvenHeader) async throws(LedgerClientFault) -> BlockHeader {
    if let known = guide.verifier.recall(wire) { return known }
    guard let header = try await proven([wire]).first else {
      throw .notProven(.malformedPart("no header"))
    }
    guide.remember(wire, as: header)
    return header
  }

  /// Takes note of a proven header whose log is known to have all that this client has seen.
  func note(_ header: BlockHeader) { seen.raise(to: header) }

  func isFresh(_ header: BlockHeader) -> Bool {
    freshness.map { (try? $0.check(header, of: connection)) != nil } ?? true
  }

  /// An epoch of the chain, led to if it is not known yet.
  func epoch(_ number: UInt64) async throws(LedgerClientFault) -> Epoch {
    let newest = guide.verifier.epochs.newest
    if number > newest { try await followEpochs(from: newest) }
    guard let epoch = guide.verifier.epochs[number] else {
      throw .notProven(.unknownEpoch(number, newest: guide.verifier.epochs.newest))
    }
    return epoch
  }

  private func followEpochs(from newest: UInt64) async throws(LedgerClientFault) {
    let answer = try await asking { () async throws(ClientFault) in
      try await connection.epochs(from: newest)
    }
    guide.follow(answer.links)
  }

  /// What a node says of itself and the chain; not proven.
  public func status() async throws(LedgerClientFault) -> WireStatusResponse {
    try await asking { () async throws(ClientFault) in try await connection.status() }
  }

  /// The receipts of a transaction that was executed, proven and complete.
  public func receipts(of transaction: Transaction) async throws(LedgerClientFault) -> [Receipt] {
    let receipts = try await receipts(of: transaction.id)
    guard receipts.count == transaction.calls.count else {
      throw .notProven(
        .otherAnswer(
          expected: "\(transaction.calls.count) receipts", found: "\(receipts.count)"))
    }
    return receipts
  }

  /// The receipts of a transaction of which only the id is known, each proven. That there are no
  /// more is the node's word.
  public func receipts(of id: Digest) async throws(LedgerClientFault) -> [Receipt] {
    try await provenReceipts(of: id).receipts
  }

  /// The same with their proof.
  public func provenReceipts(
    of id: Digest
  ) async throws(LedgerClientFault) -> (receipts: [Receipt], bundle: WireProofBundle) {
    try await remembered(.receipts(id)) { () async throws(LedgerClientFault) in
      let (receipts, bundle, header) = try await ask(receiptsOf: id)
      return ((receipts, bundle), header, bundle.memoryBytes)
    }
  }

  private func ask(
    receiptsOf id: Digest
  ) async throws(LedgerClientFault) -> ([Receipt], WireProofBundle, BlockHeader) {
    let (bundle, verified) = try await proven { (_) async throws(ClientFault) in
      try await prover.receipts(of: id).bundle
    }
    var receipts: [Receipt] = []
    for fact in verified.facts {
      guard case .receipt(let receipt, _) = fact, receipt.transactionID == id,
        receipt.callIndex == receipts.count
      else {
        throw .notProven(.otherAnswer(expected: "receipts of \(id)", found: "something else"))
      }
      receipts.append(receipt)
    }
    return (receipts, bundle, verified.header)
  }

  /// Asks for a proof until a node has one that is new enough, each node once.
  /// - Parameter told: A height at which something was recorded, as a node tells.
  private func proven(
    atLeast told: UInt64 = 0, keepsValues: Bool = false,
    _ ask: (_ height: UInt64) async throws(ClientFault) -> WireProofBundle
  ) async throws(LedgerClientFault) -> (bundle: WireProofBundle, verified: VerifiedBundle) {
    try await withNodes { () async throws(LedgerClientFault) in
      let start = queryStart
      let seen = start.seen
      var bundle: WireProofBundle
      do throws(ClientFault) {
        bundle = try await ask(max(seen.height, told))
      } catch {
        throw .node(error)
      }
      let verified = try checked(&bundle, since: start, keepsValues: keepsValues)
      let height = verified.header.executed.height
      guard height >= told || told <= seen.height else {
        throw .notProven(.tooOld(wanted: told, proven: height))
      }
      return (bundle, verified)
    }
  }

  /// The newest state that this client has seen proven.
  var seenState: SeenState.Mark { seen.mark }

  /// The client's knowledge before it sends a query. Others may see more before the answer comes.
  struct QueryStart {
    let seen: SeenState.Mark
    let ticket: ValueMemory.Ticket?
  }

  var queryStart: QueryStart { QueryStart(seen: seen.mark, ticket: memory?.ticket) }

  /// The log from a position on, as the first node that has that position tells it.
  package func feed(from position: UInt64) async throws(LedgerClientFault) -> EventFeed {
    try await asking { () async throws(ClientFault) in try await connection.events(from: position) }
  }

  package func asking<Value>(
    _ body: () async throws(ClientFault) -> Value
  ) async throws(LedgerClientFault) -> Value {
    try await withNodes { () async throws(LedgerClientFault) in
      do throws(ClientFault) { return try await body() } catch { throw .node(error) }
    }
  }

  /// Asks one node after the other, each once, until one can help.
  func withNodes<Value>(
    _ body: () async throws(LedgerClientFault) -> Value
  ) async throws(LedgerClientFault) -> Value {
    var others = nodes.count - 1
    while true {
      let node = connection
      do throws(LedgerClientFault) {
        return try await body()
      } catch {
        guard others > 0, error.isOfOneNode, error.deviceFailure == nil, !Task.isCancelled else {
          throw error
        }
        others -= 1
        nodes.moveOn(from: node)
      }
    }
  }

  /// Checks a bundle, gives it all its links, and takes note of its state.
  func checked(
    _ bundle: inout WireProofBundle, since start: QueryStart, keepsValues: Bool = false
  ) throws(LedgerClientFault) -> VerifiedBundle {
    let seen = start.seen
    guide.follow(bundle.epochs)
    let verified: VerifiedBundle
    do { verified = try guide.verifier.verify(bundle) } catch { throw .notProven(error) }
    guide.remember(bundle, verified)
    bundle.epochs = guide.links(to: verified.header.epoch)
    let state = verified.header.executed
    guard state.logSize >= seen.logSize else {
      throw .notProven(.tooOld(wanted: seen.height, proven: state.height))
    }
    try freshness?.check(verified.header, of: connection)
    self.seen.raise(to: verified.header)
    if let ticket = start.ticket {
      memory?.note(verified, in: bundle, keepsValues: keepsValues, ticket)
    }
    return verified
  }
}
