import BuiltinContracts
import Cryptography
import Foundation
import HTTPServer
import LedgerClient
import LedgerModel
import LedgerStore
import SwiftProtobuf
import Synchronization
import TestLedger
import Wire
import Wording
import Workflows

@testable import NodeAssembly

// The node's side of a chain in memory.
extension MemoryChain {
  /// Sealed content that a member got.
  struct Handout {
    let member: String
    /// A record or a packet.
    let asset: AssetID
  }

  final class Node: Sendable {
    let state: Mutex<State>
    let backup = Mutex<State?>(nil)
    let isAway = Atomic(false)

    init(_ state: State) { self.state = Mutex(state) }

    /// - Parameter member: `nil` for the test itself, which is shown every value.
    func answer(
      _ target: String, _ body: [UInt8], for member: String?, knowing known: KnownEpoch? = nil
    )
      throws(ClientFault) -> [UInt8]
    {
      guard !isAway.load(ordering: .relaxed) else { throw .away }
      do {
        return try state.withLock { try $0.answer(target, body, for: member, known) }
      } catch let problem as Problem {
        throw ClientFault(problem)
      } catch let fault as ClientFault {
        throw fault
      } catch {
        throw .protocolViolation(reason: "\(target): \(error)")
      }
    }
  }

  struct Query: Hashable {
    let target: String
    let body: Data
    let member: String?
    let epoch: KnownEpoch?
  }

  struct State {
    var chain: TestLedger
    var store: Store
    let time: SharedTime?
    var calls: [PreparedCall] = []
    var names: [String: [String]] = [:]
    var handouts: [Handout] = []
    var outcomes: [String] = []
    var bankWords: [String: [FundPaymentState.Status]] = [:]
    var revision = 0
    /// The log as far as it was asked for; `nil` for a receipt.
    var log: [AssetEvent?] = []
    /// It is made again for each epoch.
    var admission: Admission?
    var gaps = LogGaps()
    /// The proofs that were asked for at one height, by query. Programs repeat theirs often.
    var proofs: (height: UInt64, answers: [Query: [UInt8]]) = (0, [:])

    var nowMs: UInt64 { time?.nowMs ?? chain.ledger.timeMs }
  }
}

extension MemoryChain.State {
  /// The same state on a store of its own.
  func reopened(rules: RuleBook? = nil) throws -> Self {
    var state = self
    state.store = store.copy()
    state.chain = try chain.reopened(on: state.store, bounds: IndexBounds(), rules: rules)
    (state.admission, state.gaps) = (nil, LogGaps())
    return state
  }

  /// Runs a block with the transaction, and one more, whose header commits to it.
  mutating func execute(_ transaction: Transaction) throws -> [Receipt] {
    if !transaction.attachments.isEmpty {
      let batch = Batch([transaction], suite: chain.world.suite)
      try chain.ledger.prepare(nil, batches: [batch], journal: [], sync: false)
    }
    try chain.run([transaction])
    let result = chain.results[chain.results.count - 1]
    try chain.run([])
    if !result.updates.isEmpty { revision += 1 }
    for update in result.updates where update.before == nil {
      names[update.asset.namespace, default: []].append(update.asset.key)
    }
    let receipts = result.transactions.flatMap(\.receipts)
    let records = result.updates.compactMap { label(of: $0.asset) }.sorted()
    let actor = ([transaction.member] + records).joined(separator: " ")
    var attachments = transaction.attachments[...]
    for (call, receipt) in zip(transaction.calls, receipts) {
      let own = Array(attachments.prefix(call.attachments.count))
      attachments = attachments.dropFirst(own.count)
      let outcome = [receipt].refusal?.code ?? (receipt.isDone ? "done" : "rolled back")
      outcomes.append("\(actor) \(call.contract).\(call.method) \(outcome)")
      guard receipt.isDone else { continue }
      calls.append(PreparedCall(call: call, attachments: own))
      for word in try words(in: call, of: transaction.member) {
        bankWords[word.payment, default: []].append(word.status)
      }
    }
    return receipts
  }

  /// A treasurer hands in the bank's report, but only proposes a correction.
  private func words(in call: Transaction.Call, of member: String) throws -> [FundResult] {
    switch (call.contract, call.method, member) {
    case ("fund", "report", _): try FundReport(serializedBytes: call.arguments).results
    case ("fund", "correct", "bank"): [try FundCorrect(serializedBytes: call.arguments).result]
    default: []
    }
  }

  /// A record as histories name it. A claim gets a number, because its key differs from run to run.
  private func label(of asset: AssetID) -> String? {
    switch asset.namespace {
    case "invoice", "settlement", "fund": "[\(asset)]"
    case "claim": names["claim"]?.firstIndex(of: asset.key).map { "[claim \($0 + 1)]" }
    default: nil
    }
  }

  fileprivate mutating func answer(
    _ target: String, _ body: [UInt8], for member: String?, _ epoch: KnownEpoch?
  ) throws
    -> [UInt8]
  {
    // The heartbeat of an idle chain.
    if nowMs > chain.ledger.timeMs + 60_000 { try chain.run([]) }
    if proofs.height != chain.height { proofs = (chain.height, [:]) }
    let query = MemoryChain.Query(target: target, body: Data(body), member: member, epoch: epoch)
    if let known = proofs.answers[query] { return known }
    let url = URLComponents(string: target) ?? URLComponents()
    let path = url.percentEncodedPath.split(separator: "/").dropFirst()
      .compactMap(\.removingPercentEncoding)
    if path.count == 5, path[3] == "contents", let digest = Digest(hex: path[4]),
      AssetID(namespace: path[1], key: path[2]).isPublic
    {
      return try chain.ledger.content(digest)
    }
    let from =
      url.queryItems?.first { ["from", "before"].contains($0.name) }?.value.flatMap { UInt64($0) }
      ?? 0
    let reader = try member.map { try self.reader($0) }
    let bytes = try answer(path, from: from, body, for: reader).shortened(knowing: epoch).encoded
    if ["assets", "headers", "status", "log"].contains(path.first) {
      proofs.answers[query] = bytes
    }
    return bytes
  }

  private mutating func answer(_ path: [String], from: UInt64, _ body: [UInt8], for reader: Reader?)
    throws -> any Message
  {
    let showsClosed = reader?.seesClosedParts ?? true
    func asset(_ namespace: String, _ key: String) throws -> AssetID {
      let asset = AssetID(namespace: namespace, key: key)
      try reader?.check(asset)
      return asset
    }
    let ledger = chain.ledger
    switch (path.first, path.count) {
    case ("status", 1):
      return WireStatusResponse.with {
        $0.height = chain.height
        $0.logSize = ledger.executed.logSize
        $0.rulesKnown = BuiltinContracts.rules.newest
      }
    case ("headers", _):
      let height = path.last == "latest" ? chain.height : from
      return try WireHeadersResponse.with {
        $0.headers = try ledger.headers(from: height, limit: 1).map(\.wire)
      }
    case ("epochs", 1):
      return try WireEpochsResponse.with { $0.links = try ledger.epochLinks(from: from) }
    case ("transactions", 1):
      let transaction = try Transaction(decoding: body, suite: ledger.suite)
      var response = WireSubmitResponse()
      response.transactionID = transaction.id.bytes.data
      let earlier = try ledger.receipts(of: transaction.id)
      response.height = earlier?.height ?? chain.height + 1
      if earlier == nil { _ = try execute(transaction) }
      return response
    case ("transactions", 2):
      guard let place = try Digest(hex: path[1]).flatMap(ledger.receipts) else { break }
      let positions = place.position..<place.position + UInt64(place.count)
      return try WireReceiptsResponse.with {
        let anchor = try ledger.existingAnchor()
        $0.bundle = anchor.bundle(try ledger.proveRecords(positions, at: anchor))
      }
    case ("assets", 1):
      let assets = try WireAssetsRequest(serializedBytes: body).assets
      return try prove(assets.map { try asset($0.namespace, $0.key) }, showsClosed: showsClosed)
    case ("assets", 3): return try prove([asset(path[1], path[2])], showsClosed: showsClosed)
    case ("assets", 4):
      let (asset, anchor) = (try asset(path[1], path[2]), try ledger.existingAnchor())
      return anchor.bundle([try ledger.proveTrail(asset, at: anchor, showsClosed: showsClosed)])
    case ("trails", 1):
      let anchor = try ledger.existingAnchor()
      return anchor.bundle(
        try WireAssetsRequest(serializedBytes: body).assets.map {
          try ledger.proveTrail(asset($0.namespace, $0.key), at: anchor, showsClosed: showsClosed)
        })
    case ("trails", 2): return try ledger.trailPage(endingAt: UInt64(path[1]) ?? .max)
    case ("log", 2) where path[1] == "search":
      var search = try LogSearch(
        WireLogPageRequest(serializedBytes: body), before: from, in: ledger,
        at: ledger.existingAnchor())
      while !search.isDone {
        try search.step(in: ledger, for: reader ?? Reader(stranger: ledger), gaps)
      }
      return search.page
    case ("sealed", 1): return try sealed(body)
    case ("contents", 1): return try contents(body)
    case ("log", 2) where path[1] == "pages":
      return try ledger.page(
        WireLogPageRequest(serializedBytes: body), for: reader ?? Reader(stranger: ledger),
        at: ledger.existingAnchor())
    case ("packets", 1): return try packets(body)
    default: break
    }
    throw Objection("a chain in memory does not answer this")
  }

  func prove(_ assets: [AssetID], showsClosed: Bool) throws -> WireProofBundle {
    let anchor = try chain.ledger.existingAnchor()
    return anchor.bundle(
      try assets.map { try chain.ledger.prove($0, at: anchor, showsClosed: showsClosed) })
  }
}

extension Message {
  fileprivate func shortened(knowing epoch: KnownEpoch?) -> any Message {
    func short<Answer>(_ proof: WritableKeyPath<Answer, WireProofBundle>) -> Answer? {
      guard var answer = self as? Answer else { return nil }
      answer[keyPath: proof] = answer[keyPath: proof].shortened(for: epoch)
      return answer
    }
    guard epoch != nil else { return self }
    let answers: [(any Message)?] = [
      short(\WireProofBundle.self), short(\WireReceiptsResponse.bundle),
      short(\WireSealedResponse.bundle), short(\WireContentsResponse.bundle),
    ]
    return answers.compactMap(\.self).first ?? self
  }
}
