import Cryptography
import Execution
import Foundation
import LedgerClient
import LedgerModel
import LedgerStore
import Storage
import SwiftProtobuf
import TestLedger
import Wire

@testable import Audit
@testable import BuiltinContracts

/// A ledger with invoices and reads, which answers an exporter as a node would.
///
/// The block of height h has the time `time(of: h)`.
final class AuditedChain: AuditSource {
  var chain: TestLedger
  /// Runs before each answer, so that a test can let the chain advance meanwhile.
  var meanwhile: (AuditedChain) throws -> Void = { _ in }
  /// Records before this position are refused, as by a node that began with a snapshot.
  var heldFrom: UInt64 = 0
  var portionRecords = 8_192
  /// The round trips for records of the log and for headers.
  var logRequests = 0
  private var uses = 0

  var genesis: Genesis { chain.world.genesis }
  private var ledger: Ledger { chain.ledger }

  init(_ suite: SuiteID = .intl) throws { chain = try TestLedger(TestWorld(suite)) }

  func time(of height: UInt64) -> UInt64 { genesis.timeMs + 1_000 * height }

  // MARK: What happens

  static func tag(_ person: UInt8) -> Data { Data(repeating: person, count: 32) }

  /// Records an invoice of a person, with the real lists but without roles and contents.
  private static let record = Method(
    "put", arguments: RecordAttribute.self,
    touches: { call in
      [InvoiceContract.invoices.asset(call.record)]
        + InvoiceContract.invoices.lists(of: call.subjects, invoice)
    },
    perform: { (call, scope) throws(Refusal) in
      let kind = InvoiceContract.invoices
      try scope.write(
        invoice, of: kind, at: kind.asset(call.record), "put", details: RecordListed(),
        subjects: call.subjects)
    })

  private static let invoice = InvoiceState.with {
    $0.facts.issueDate = 20_230_301
    $0.head.owner = TestWorld.member
    $0.head.contents = [.with { $0.attachment = Data(repeating: 7, count: 32) }]
  }

  /// - Parameter persons: Whom it concerns; nobody yet if there is none.
  func put(_ name: String, of persons: UInt8...) -> Transaction.Call {
    let call = RecordAttribute.with {
      $0.record = name
      $0.subjects.subjects = persons.map { person in .with { $0.tag = Self.tag(person) } }
    }
    return Transaction.Call(contract: "test", method: "put", arguments: call.encoded)
  }

  func read(_ names: [String], for purpose: String = "check") -> Transaction.Call {
    uses += 1
    let use = AuthorisationUse.with {
      $0.name = String(format: "%032x", uses)
      $0.records = names.map { "invoice/\($0)" }
      $0.reason = AuthorisationReason(purpose, by: "desk 1")
    }
    return Transaction.Call(contract: "authorisation", method: "use", arguments: use.encoded)
  }

  /// Executes the calls as one block.
  func run(_ calls: [Transaction.Call]) throws {
    let suite = genesis.suite
    let transaction = try chain.world.transaction(calls, key: Array("\(chain.height)".utf8))
    let block = try chain.block([Batch([transaction], suite: suite).digest])
    let contracts = [Contract("test", methods: [Self.record]), AuthorisationContract.contract]
    let result = try BlockExecutor(suite: suite, contracts: contracts).execute(
      [transaction], height: block.header.height, timeMs: block.header.timeMs,
      logSize: ledger.executed.logSize, state: ledger)
    try chain.commit(result, of: block)
  }

  /// Adds an empty block, whose header commits to all that happened.
  func settle() throws { try chain.put([]) }

  /// Two invoices of person 1 and one of person 2, and what became of them up to height 6.
  static func story(_ suite: SuiteID = .intl) throws -> AuditedChain {
    let story = try AuditedChain(suite)
    try story.run([story.put("a", of: 1), story.put("x", of: 2), story.put("n")])
    try story.run([story.read(["a", "x"], for: "first")])
    // A block of nothing but a refusal has no event that tells its time.
    try story.run([story.read(["missing"])])
    try story.run([story.put("b", of: 1, 3), story.read(["b", "n"], for: "second")])
    try story.chain.endEpoch(electing: [1, 2])
    try story.run([story.read(["a"], for: "third")])
    try story.settle()
    return story
  }

  // MARK: Exports

  static func person(_ person: UInt8) -> AuditScope {
    .with {
      $0.tags = [tag(person)]
      $0.kinds = AuditScope.listedKinds
      ($0.fromYear, $0.untilYear) = (2_020, 2_025)
    }
  }

  func period(_ heights: Range<UInt64>) -> AuditScope {
    .with { ($0.fromMs, $0.untilMs) = (time(of: heights.lowerBound), time(of: heights.upperBound)) }
  }

  func export(_ scope: AuditScope, incident: AuditIncident? = nil) async throws -> [UInt8] {
    var question = AuditBody()
    (question.signer, question.purpose, question.scope) = (TestWorld.member, "test", scope)
    if let incident { question.incident = incident }
    var end: [UInt8] = []
    let beginning = try await AuditExporter.export(
      question, from: self, genesis: genesis, portionRecords: portionRecords,
      spill: { end += $0 }, sign: { try sign($0) })
    return beginning + end
  }

  func verify(_ file: [UInt8]) throws -> Verified { try Verified(file, genesis: genesis) }

  /// The file as a dishonest signer would make it: changed, and signed again.
  /// - Parameter key: The byte that the secret repeats; the member's is 100.
  func forge(
    _ file: [UInt8], key: UInt8 = 100, _ change: (inout AuditBody) throws -> Void
  ) throws -> [UInt8] {
    var export = try AuditExport(part: file)
    var body = try AuditBody(part: export.body.octets)
    try change(&body)
    export.body = body.encoded.data
    export.signature = try sign(genesis.suite.hash(.auditExport, body.encoded), key).bytes.data
    return export.encoded
  }

  private func sign(_ digest: Digest, _ key: UInt8 = 100) throws -> Signature {
    let secret = SecretBytes(copying: [UInt8](repeating: key, count: 32))
    return try genesis.suite.sign(
      digest.bytes.span, with: genesis.suite.privateKey(secret, use: .signing))
  }

  // MARK: As a node

  private func bundle(_ items: (Ledger.Anchor) throws -> [WireProofItem]) throws -> WireProofBundle
  {
    try meanwhile(self)
    guard let anchor = try ledger.anchor() else { throw CancellationError() }
    return anchor.bundle(try items(anchor))
  }

  func proveValues(of assets: [AssetID]) throws -> WireProofBundle {
    try bundle { anchor in try assets.map { try ledger.prove($0, at: anchor, showsClosed: true) } }
  }

  func proveTrail(of asset: AssetID) throws -> WireProofBundle {
    try bundle { [try ledger.proveTrail(asset, at: $0, showsClosed: true)] }
  }

  func proveTrails(of assets: [AssetID]) throws -> [WireProofBundle] { try assets.map(proveTrail) }

  func proveLogRecord(at position: UInt64) throws -> WireProofBundle {
    logRequests += 1
    guard position >= heldFrom else {
      let report = ProblemReport(
        code: "ledger.not_held", status: 503, field: "request", value: "", remedy: "",
        retryAfter: nil)
      throw LedgerClientFault.node(.refused(report))
    }
    return try bundle { [try ledger.proveRecord(at: position, at: $0)] }
  }

  func proveHeldLogRecords(at positions: [UInt64]) throws -> [WireProofBundle] {
    let before = logRequests
    defer { logRequests = before + 1 }
    return try positions.filter { $0 >= heldFrom }.map(proveLogRecord)
  }

  func proveHeaders(at heights: [UInt64]) throws -> [WireHeaderProof] {
    if !heights.isEmpty { logRequests += 1 }
    return try heights.map { height in
      try .with { $0.headers = try ledger.headers(from: height, limit: 1).map(\.wire) }
    }
  }

  func readLog(_ positions: Range<UInt64>, take: (LogRecord) async throws -> Void) async throws {
    for record in try ledger.records(positions) { try await take(record) }
  }
}

/// The findings of an export, with all its entries.
@dynamicMemberLookup struct Verified {
  let findings: AuditFindings
  let entries: [AuditEntry]

  init(_ file: [UInt8], genesis: Genesis) throws {
    var rest = file[...]
    var entries: [AuditEntry] = []
    func next() -> [UInt8] {
      defer { rest = rest.dropFirst(700) }
      return Array(rest.prefix(700))
    }
    findings = try AuditFindings(reading: next, genesis: genesis) { entries += $0 }
    self.entries = entries
  }

  subscript<Value>(dynamicMember path: KeyPath<AuditFindings, Value>) -> Value {
    findings[keyPath: path]
  }

  /// Each entry as `HEIGHT OPERATION KEY`; of a use only its records' events.
  var lines: [String] {
    entries.compactMap { entry in
      switch entry.fact {
      case .event(let event) where event.asset.namespace == "authorisation.use": nil
      case .event(let event): "\(event.height) \(event.operation) \(event.asset.key)"
      case .receipt(let receipt): "\(receipt.height) refused"
      }
    }
  }
}

extension AuditBody {
  /// Changes the items of every bundle.
  mutating func changeItems(_ change: (inout [WireProofItem]) -> Void) throws {
    bundles = try bundles.map { bytes in
      var bundle = try WireProofBundle(part: bytes.octets)
      change(&bundle.items)
      return bundle.encoded.data
    }
  }
}
