internal import BucketArchives
internal import Buckets
internal import BuiltinContracts
internal import Cryptography
internal import HTTPServer
internal import LedgerModel
internal import LedgerStore
internal import NIOPosix
internal import NodeAPI
internal import NodeCore
internal import RocksStorage
internal import Synchronization
internal import TransactionPool
internal import Transport
internal import Wire

/// Answers clients from the ledger. Everything that blocks runs on the workers.
struct LedgerService: NodeService {
  /// How long a client waits for a header that commits to the height it asks for.
  private static let proofWaitMs = 10_000
  /// Assets of one question.
  private static let assetsMax = 1_024
  /// Bytes after which an answer about several things ends; the first may be longer.
  static let batchBytes = 8 * 1_024 * 1_024

  let ledger: Ledger
  let store: RocksStore
  let inBucket: BucketArchive?
  let admission: Admission
  let submissions: Submissions
  let mailbox: Mailbox<OrderingDriver.Message>
  let watch: NodeWatch
  let proven: Gate
  let logged: Gate
  let workers: NIOThreadPool
  let stages: Stages
  let links: PeerLinks
  let proposedRules: ProposedRules
  let allowed: AllowedPeers
  /// Whether this node's own key is one that others link.
  let isRegistered: @Sendable () -> Bool
  let name: String
  /// Why clients are served on loopback only, against `apiHost`; `nil` if they are not.
  let confinement: String?
  let failure: Failure
  let clock: @Sendable () -> UInt64
  let gaps: LogGaps = LogGaps()
  /// Who asks; a stranger unless a question says so.
  var reader: Reader

  func answering(_ question: Question) async throws(Problem) -> any NodeService {
    var service = self
    service.reader = try await work { () throws(Problem) in
      try Reader(question, admission: admission, ledger: ledger, nowMs: clock())
    }
    return service
  }

  var genesisDocument: [UInt8] { ledger.genesis.document }

  func receipts(of id: Digest) async throws(Problem) -> WireReceiptsResponse {
    let place = try await read { () throws(LedgerFault) in
      guard let place = try ledger.receipts(of: id) else {
        // One from before a snapshot is unknown here.
        let what = "transaction \(id)"
        throw ledger.heldFrom > 1 ? ledger.notHeld(what) : .notAvailable(what: what)
      }
      return place
    }
    try await waitUntilProven(place.height)
    return try await read { () throws(LedgerFault) in
      let anchor = try anchor()
      var response = WireReceiptsResponse()
      response.transactionID = id.bytes.data
      response.height = place.height
      let positions = place.position..<place.position + UInt64(place.count)
      response.bundle = anchor.bundle(try ledger.proveRecords(positions, at: anchor))
      return response
    }
  }

  func asset(
    namespace: String, key: String, atLeast height: UInt64
  ) async throws(Problem) -> WireProofBundle {
    let asset = try checked(namespace, key)
    try await waitUntilProven(height)
    try await check([asset])
    return try await read { () throws(LedgerFault) in
      let anchor = try anchor()
      return anchor.bundle([
        try ledger.prove(asset, at: anchor, showsClosed: reader.seesClosedParts)
      ])
    }
  }

  func document(
    _ digest: Digest, of namespace: String, key: String
  ) async throws(Problem) -> [UInt8] {
    let asset = try checked(namespace, key)
    let content = try await read { () throws(LedgerFault) -> [UInt8]? in
      guard BuiltinContracts.assets(in: namespace)?.isPublic ?? false,
        let value = try ledger.asset(asset)?.value, let head = Records.head(of: value),
        case let proposed = BuiltinContracts.record(value, in: namespace)?.proposedContents ?? [],
        (head.contents + proposed).contains(where: { $0.attachment.octets == digest.bytes })
      else { return nil }
      return try ledger.content(digest)
    }
    guard let content else {
      throw Problem(
        "query.unknown_attachment", status: 404, field: "digest", value: digest.hex,
        remedy: "name a content of this record")
    }
    return content
  }

  func assets(_ request: [UInt8]) async throws(Problem) -> WireProofBundle {
    try await bundle(for: request, withTrails: false)
  }

  func trails(_ request: [UInt8]) async throws(Problem) -> WireProofBundle {
    try await bundle(for: request, withTrails: true)
  }

  private func bundle(for request: [UInt8], withTrails: Bool) async throws(Problem)
    -> WireProofBundle
  {
    let question: WireAssetsRequest
    do {
      question = try WireAssetsRequest(
        strict: request, limit: request.count, counts: FieldCounts(most: [1: Self.assetsMax]))
    } catch {
      throw Problem(.wire(error))
    }
    guard 1...Self.assetsMax ~= question.assets.count else {
      throw Problem(
        "request.invalid", status: 400, field: "assets", value: "\(question.assets.count)",
        remedy: "name 1 to \(Self.assetsMax) assets")
    }
    var assets: [AssetID] = []
    for name in question.assets { assets.append(try checked(name.namespace, name.key)) }
    try await waitUntilProven(question.atLeast)
    try await check(assets)
    return try await read { [assets] () throws(LedgerFault) in
      let anchor = try anchor()
      return anchor.bundle(try values(of: assets, withTrails: withTrails, at: anchor))
    }
  }

  /// Of the first so many that fit an answer, and at least of one.
  private func values(of assets: [AssetID], withTrails: Bool = false, at anchor: Ledger.Anchor)
    throws(LedgerFault) -> [WireProofItem]
  {
    var items: [WireProofItem] = []
    var size = 0
    for asset in assets {
      let item =
        withTrails
        ? try ledger.proveTrail(asset, at: anchor, showsClosed: reader.seesClosedParts)
        : try ledger.prove(asset, at: anchor, showsClosed: reader.seesClosedParts)
      size += item.encoded.count
      guard items.isEmpty || size <= Self.batchBytes else { break }
      items.append(item)
    }
    return items
  }

  func listed(
    namespace: String, key: String, atLeast height: UInt64
  ) async throws(Problem) -> WireProofBundle {
    let list = try checked(namespace, key)
    try await waitUntilProven(height)
    try await check([list])
    return try await read { () throws(LedgerFault) in
      let anchor = try anchor()
      let item = try ledger.proveTrail(list, at: anchor, showsClosed: reader.seesClosedParts)
      let isList = BuiltinContracts.assets(in: namespace)?.value is RecordTotals.Type
      var (records, known) = ([AssetID](), Set<AssetID>())
      for event in isList ? item.trail.events : [] {
        guard let record = try? AssetEvent(decoding: event.octets).listedRecord(),
          known.insert(record).inserted, try reader.maySee(record)
        else { continue }
        records.append(record)
      }
      return anchor.bundle([item] + (try values(of: records, at: anchor)))
    }
  }

  func trail(
    namespace: String, key: String, atLeast height: UInt64
  ) async throws(Problem) -> WireProofBundle {
    let asset = try checked(namespace, key)
    try await waitUntilProven(height)
    try await check([asset])
    return try await read { () throws(LedgerFault) in
      let anchor = try anchor()
      return anchor.bundle([
        try ledger.proveTrail(asset, at: anchor, showsClosed: reader.seesClosedParts)
      ])
    }
  }

  func trailPage(endingAt position: UInt64) async throws(Problem) -> WireTrailPage {
    try await check(recordAt: position, continuesTrail: true)
    return try await read { () throws(LedgerFault) in try ledger.trailPage(endingAt: position) }
  }

  func logRecord(at position: UInt64) async throws(Problem) -> WireProofBundle {
    try await waitUntilProven(0)
    try await check(recordAt: position)
    return try await read { () throws(LedgerFault) in
      let anchor = try anchor()
      return anchor.bundle([try ledger.proveRecord(at: position, at: anchor)])
    }
  }

  func consistency(from olderHeight: UInt64) async throws(Problem) -> WireProofBundle {
    try await waitUntilProven(0)
    return try await read { () throws(LedgerFault) in
      let anchor = try anchor()
      return anchor.bundle([try ledger.proveConsistency(from: olderHeight, at: anchor)])
    }
  }

  func headers(from height: UInt64, limit: Int) async throws(Problem) -> WireHeadersResponse {
    try await read { () throws(LedgerFault) in
      var response = WireHeadersResponse()
      response.headers = try ledger.headers(from: height, limit: limit).map(\.wire)
      return response
    }
  }

  func epochs(from epoch: UInt64, limit: Int) async throws(Problem) -> WireEpochsResponse {
    try await read { () throws(LedgerFault) in
      var response = WireEpochsResponse()
      response.links = try ledger.epochLinks(from: epoch, limit: limit)
      return response
    }
  }

  func sealed(_ query: [UInt8]) async throws(Problem) -> WireSealedResponse {
    let question = try await work { () throws(Problem) in
      try SealedQuery(decoding: query, admission: admission, ledger: ledger, nowMs: clock())
    }
    // What is proven must be as new as what was judged, or a revocation could be missed.
    try await waitUntilProven(question.judgedHeight)
    return try await read { () throws(LedgerFault) in
      try question.answer(from: ledger, at: anchor())
    }
  }

  func contents(_ query: [UInt8]) async throws(Problem) -> WireContentsResponse {
    let question = try await work { () throws(Problem) in
      try ContentsQuery(decoding: query, admission: admission, ledger: ledger, nowMs: clock())
    }
    try await waitUntilProven(question.judgedHeight)
    return try await read { () throws(LedgerFault) in
      try question.answer(from: ledger, at: anchor())
    }
  }

  func packets(_ query: [UInt8]) async throws(Problem) -> WirePacketContents {
    let question = try await work { () throws(Problem) in
      try PacketsQuery(decoding: query, admission: admission, ledger: ledger, nowMs: clock())
    }
    return try await read { () throws(LedgerFault) in try question.contents(of: ledger) }.get()
  }

  // MARK: Who may ask

  private func check(_ assets: [AssetID]) async throws(Problem) {
    try await work { () throws(Problem) in
      for asset in assets { try reader.check(asset) }
    }
  }

  /// What is asked of a record of the log is asked of its asset.
  /// - Parameter continuesTrail: Whether the earlier events of a trail are asked for.
  private func check(
    recordAt position: UInt64, continuesTrail: Bool = false
  ) async throws(Problem) {
    guard !reader.isAuditor else { return }
    let record = try await read { () throws(LedgerFault) in
      try ledger.record(at: position)
    }
    // That there is none yet everybody may know.
    guard let record else { return }
    let name = "log record \(position)"
    guard case .event(let bytes) = record, let event = try? AssetEvent(decoding: bytes) else {
      return try reader.checkAuditor(name)
    }
    // Trying each position would list all records. Only a trail of several pages needs positions.
    let state = try await read { () throws(LedgerFault) in try ledger.asset(event.asset) }
    let isLookUp = continuesTrail && state?.leaf.sequence ?? 0 >= Limits.trailPageEvents
    try await work { () throws(Problem) -> Void in
      try reader.check(event.asset, named: name, isUnnamed: !isLookUp)
    }
  }

  // MARK: Steps

  private func checked(_ namespace: String, _ key: String) throws(Problem) -> AssetID {
    for (field, value) in [("namespace", namespace), ("key", key)]
    where !(1...AssetID.byteLimit ~= value.utf8.count) {
      throw Problem(
        "request.invalid", status: 400, field: field, value: value,
        remedy: "use 1 to \(AssetID.byteLimit) bytes")
    }
    return AssetID(namespace: namespace, key: key)
  }

  /// Waits until a finalised header commits to the state of `height`, and to some state at all.
  ///
  /// Only waits: who reads makes no blocks. What was recorded is committed to within milliseconds.
  func waitUntilProven(_ height: UInt64) async throws(Problem) {
    if ledger.tip != nil, proven.value >= height { return }
    let newest = ledger.tip?.header.height ?? 0
    guard height <= newest + 1 else {
      throw Problem(
        "request.height_not_reached", status: 404, field: "at_least", value: "\(height)",
        remedy: "the newest block is \(newest): ask for a height that a receipt names")
    }
    // Nobody makes a header any more.
    guard failure.error == nil else { throw .stopping }
    let isProven = await proven.wait(for: height, milliseconds: Self.proofWaitMs)
    guard isProven, ledger.tip != nil else {
      throw Problem(
        "node.not_proven_yet", status: 503, field: "at_least", value: "\(height)",
        remedy: "no finalized header commits to this height yet: ask again", retryAfter: 1)
    }
  }

  func anchor(withLinks: Bool = true) throws(LedgerFault) -> Ledger.Anchor {
    guard let anchor = try ledger.anchor(knownEpoch: withLinks ? 0 : .max) else {
      throw .notAvailable(what: "a finalized header")
    }
    return anchor
  }

  func read<Value: Sendable>(
    _ body: @escaping @Sendable () throws(LedgerFault) -> Value
  ) async throws(Problem) -> Value {
    try await work { () throws(Problem) in
      do throws(LedgerFault) {
        return try body()
      } catch {
        let problem = Problem(error)
        if problem.code == "node.storage" { mailbox.send(.readFailed(reason: "\(error)")) }
        throw problem
      }
    }
  }

  /// Runs blocking work on the workers.
  func work<Value: Sendable>(
    _ body: @escaping @Sendable () throws(Problem) -> Value
  ) async throws(Problem) -> Value {
    let result: Result<Value, Problem>
    do {
      result = try await workers.runIfActive { Result(catching: body) }
    } catch {
      throw .stopping
    }
    return try result.get()
  }
}

extension Ledger {
  /// A content that a record or packet on the ledger names.
  func content(_ digest: Digest) throws(LedgerFault) -> [UInt8] {
    if let content = try attachment(digest) { return content }
    // One from before a snapshot, or in an archive that was given up, is with other nodes.
    throw heldFrom > 1
      ? notHeld("content \(digest)") : .missing(what: "attachment", place: digest.hex)
  }
}

extension AssetEvent {
  /// The record that an event of a list names. A list's namespace begins with that of its records.
  fileprivate func listedRecord() throws(WireFault) -> AssetID {
    AssetID(
      namespace: String(asset.namespace.prefix { $0 != "." }),
      key: try RecordListed(strict: details, limit: Limits.valueBytes).record)
  }
}
