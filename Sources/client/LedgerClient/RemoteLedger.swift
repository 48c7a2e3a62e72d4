public import Cryptography
public import LedgerModel
public import LightVerifier
public import Wire

/// A chain as a client sees it through nodes that it need not trust: every answer is proven against
/// the genesis document before it is returned. One node is asked until it cannot help.
public struct RemoteLedger: Sendable {
  /// The node that is asked now.
  public var connection: NodeConnection { nodes.current }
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
    copy.nodes = nodes.asked(by: asker, on: genesis)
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
    if memory != nil { return try await values(of: [asset]).first }
    let (bundle, verified) = try await proven { (height) async throws(ClientFault) in
      try await connection.asset(namespace: asset.namespace, key: asset.key, atLeast: height)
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
  /// least of one.
  /// - Parameters:
  ///   - assets: 1 to 1,024.
  ///   - told: A height at which something was recorded, as a node tells.
  public func values(
    of assets: [AssetID], atLeast told: UInt64 = 0
  ) async throws(LedgerClientFault) -> ProvenAnswers {
    guard let memory else { return try await ask(for: assets, atLeast: told) }
    return try await memory.values(of: assets, atLeast: told) {
      () async throws(LedgerClientFault) in try await ask(for: assets, atLeast: told)
    }
  }

  private func ask(
    for assets: [AssetID], atLeast told: UInt64
  ) async throws(LedgerClientFault) -> ProvenAnswers {
    var request = WireAssetsRequest()
    request.assets = assets.map { asset in
      var name = WireAssetName()
      name.namespace = asset.namespace
      name.key = asset.key
      return name
    }
    let (bundle, verified) = try await proven(atLeast: told) {
      [request] (height) async throws(ClientFault) in
      var request = request
      request.atLeast = height
      return try await connection.assets(request)
    }
    guard verified.facts.count <= assets.count else {
      throw .notProven(
        .otherAnswer(expected: "\(assets.count) values", found: "\(verified.facts.count)"))
    }
    var values: [ProvenValue?] = []
    for (fact, asset) in zip(verified.facts, assets) {
      switch fact {
      case .value(let value) where value.asset == asset: values.append(value)
      case .absence(asset): values.append(nil)
      default: throw .notProven(.otherAnswer(expected: "\(asset)", found: "something else"))
      }
    }
    return ProvenAnswers(values: values, header: verified.header, bundle: bundle)
  }

  /// The asset's history, or `nil` if it is proven not to exist. Long ones are asked for page by
  /// page, the newest first.
  /// - Parameter most: Ends once so many events are there; without it the history is complete.
  public func trail(
    of asset: AssetID, most: Int = .max
  ) async throws(LedgerClientFault) -> ProvenAnswer<ProvenTrail> {
    let (bundle, verified) = try await proven { (height) async throws(ClientFault) in
      try await connection.trail(namespace: asset.namespace, key: asset.key, atLeast: height)
    }
    guard verified.facts.count == 1 else {
      throw .notProven(.otherAnswer(expected: "trail of \(asset)", found: "something else"))
    }
    return try await trail(of: asset, most: most, beginning: bundle, verified)
  }

  /// The history of a list, and those of its records that came in the same answer.
  func listed(
    in list: AssetID
  ) async throws(LedgerClientFault) -> (ProvenAnswer<ProvenTrail>, records: [ProvenValue]) {
    var (bundle, verified) = try await proven { (height) async throws(ClientFault) in
      try await connection.listed(namespace: list.namespace, key: list.key, atLeast: height)
    }
    bundle.items = Array(bundle.items.prefix(1))
    return (
      try await trail(of: list, most: .max, beginning: bundle, verified),
      verified.facts.compactMap { if case .value(let value) = $0 { value } else { nil } }
    )
  }

  /// Asks for the pages before the one with which an answer begins.
  private func trail(
    of asset: AssetID, most: Int, beginning: WireProofBundle, _ verified: VerifiedBundle
  ) async throws(LedgerClientFault) -> ProvenAnswer<ProvenTrail> {
    var bundle = beginning
    switch verified.facts.first {
    case .trail(var trail) where trail.current.asset == asset:
      while trail.eventCount < most, let position = trail.earlierPosition {
        let page = try await asking { () async throws(ClientFault) in
          try await connection.trailPage(endingAt: position)
        }
        do { try trail.take(page) } catch { throw .notProven(error) }
        var item = WireProofItem()
        item.page = page
        bundle.items.append(item)
      }
      return ProvenAnswer(fact: trail, header: verified.header, bundle: bundle)
    case .absence(asset) where verified.facts.count == 1:
      return ProvenAnswer(fact: nil, header: verified.header, bundle: bundle)
    default:
      throw .notProven(.otherAnswer(expected: "trail of \(asset)", found: "something else"))
    }
  }

  /// Proof that the log was only appended to since an older header, with that header.
  public func consistency(
    from height: UInt64
  ) async throws(LedgerClientFault) -> ProvenAnswer<BlockHeader> {
    let (bundle, verified) = try await proven { (_) async throws(ClientFault) in
      try await connection.consistency(from: height)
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
    let (bundle, verified) = try await proven { (_) async throws(ClientFault) in
      try await connection.receipts(of: id).bundle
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
    return (receipts, bundle)
  }

  /// Asks for a proof until a node has one that is new enough, each node once.
  /// - Parameter told: A height at which something was recorded, as a node tells.
  private func proven(
    atLeast told: UInt64 = 0,
    _ ask: (_ height: UInt64) async throws(ClientFault) -> WireProofBundle
  ) async throws(LedgerClientFault) -> (bundle: WireProofBundle, verified: VerifiedBundle) {
    try await withNodes { () async throws(LedgerClientFault) in
      let seen = seen.mark
      let bundle: WireProofBundle
      do throws(ClientFault) {
        bundle = try await ask(max(seen.height, told))
      } catch {
        throw .node(error)
      }
      let verified = try checked(bundle, since: seen)
      let height = verified.header.executed.height
      guard height >= told || told <= seen.height else {
        throw .notProven(.tooOld(wanted: told, proven: height))
      }
      return (bundle, verified)
    }
  }

  /// The newest state that this client has seen proven.
  var seenState: SeenState.Mark { seen.mark }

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

  /// Checks a bundle and takes note of its state.
  /// - Parameter seen: The state that had been seen when the question was asked; others may have
  ///   seen more since.
  func checked(
    _ bundle: WireProofBundle, since seen: SeenState.Mark
  ) throws(LedgerClientFault) -> VerifiedBundle {
    guide.follow(bundle.epochs)
    let verified: VerifiedBundle
    do { verified = try guide.verifier.verify(bundle) } catch { throw .notProven(error) }
    guide.remember(bundle, verified)
    let state = verified.header.executed
    guard state.logSize >= seen.logSize else {
      throw .notProven(.tooOld(wanted: seen.height, proven: state.height))
    }
    try freshness?.check(verified.header, of: connection)
    self.seen.raise(to: verified.header)
    return verified
  }
}
