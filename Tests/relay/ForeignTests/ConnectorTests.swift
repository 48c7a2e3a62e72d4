import Clocks
import Connector
import Cryptography
import Foundation
import GatewayConformance
import GatewayKit
import RESTGateway
import Storage
import Synchronization
import TestSupport
import Testing
import Wire

/// A mailbox with a system that answers each document at once, unless it is told otherwise.
private final class MailboxRig: GatewayRig, Gateway {
  private struct State {
    var nowMs: UInt64 = 1_800_000_000_000
    var decisions: [String: GatewayOutcome] = [:]
    var taken: [UInt64: GatewayDocument] = [:]
    var offered: [DocumentID] = []
    var mailbox: Mailbox?
  }

  let name = "place"
  let contentBytesMax = GatewayLimits.contentBytes
  private let store = MemoryStore()
  private let state = Mutex(State())

  init() { restart() }

  var gateway: any Gateway { self }
  private var mailbox: Mailbox {
    state.withLock { $0.mailbox } ?? Mailbox(name, store: store, clock: .system)
  }

  func restart() {
    var clock = ProgramClock.system
    clock.nowMs = { [unowned self] in nowMs() }
    let mailbox = Mailbox(name, store: store, clock: clock)
    state.withLock { $0.mailbox = mailbox }
  }

  private func answerAll() async throws {
    for (number, document) in try await mailbox.waiting() {
      let outcome = state.withLock { $0.decisions[document.heading.businessKey] } ?? .done
      if outcome == .done { state.withLock { $0.taken[number] = document } }
      if outcome.isFinal { try await mailbox.answer(number, outcome) }
    }
  }

  func deliver(_ document: GatewayDocument) async throws(GatewayFault) -> GatewayOutcome {
    _ = try await mailbox.deliver(document)
    try? await answerAll()
    return try await mailbox.deliver(document)
  }

  func outcome(of id: DocumentID) async throws(GatewayFault) -> GatewayOutcome? {
    try await mailbox.outcome(of: id)
  }

  func documents(after cursor: GatewayCursor?, limit: Int) async throws(GatewayFault) -> GatewayPage
  {
    try await mailbox.documents(after: cursor, limit: limit)
  }

  func settle(_ id: DocumentID, as outcome: GatewayOutcome) async throws(GatewayFault) {
    try await mailbox.settle(id, as: outcome)
  }

  func nowMs() -> UInt64 { state.withLock { $0.nowMs } }
  func pass(_ time: Duration) {
    state.withLock { $0.nowMs += UInt64(time.components.seconds) * 1_000 }
  }
  func taken() -> [GatewayDocument] {
    state.withLock { $0.taken }.sorted { $0.key < $1.key }.map(\.value)
  }
  func disturb(_ disturbance: Disturbance?) {}

  func decide(_ businessKey: String, _ outcome: GatewayOutcome) async throws {
    state.withLock { $0.decisions[businessKey] = outcome }
    try await answerAll()
  }

  func offer(_ documents: [GatewayDocument]) async throws -> [GatewayDocument] {
    for document in documents { _ = try await mailbox.put(document, digest: document.body) }
    state.withLock { $0.offered += documents.map(\.id) }
    return documents
  }

  func settled() async throws -> [Told] {
    var told: [Told] = []
    for id in state.withLock({ $0.offered }) {
      if let outcome = try await mailbox.outcome(ofOutgoing: id.key), outcome.isFinal {
        told.append(Told(id, outcome))
      }
    }
    return told
  }
}

@Suite("The connector, and what a system without a chain needs")
struct ConnectorTests {
  /// The other three are about the link, which the REST gateway's tests disturb.
  private static let checks = ConformanceCheck.allCases.filter {
    ![.survivesOutage, .survivesLostAnswer, .tellsBusy].contains($0)
  }

  @Test("Its mailbox keeps the promises of a gateway", arguments: checks)
  func conforms(_ check: ConformanceCheck) async throws {
    try await Conformance(check, on: MailboxRig()).run()
  }

  @Test(
    "The checks from outside find a broken promise, and only that",
    arguments: [
      nil, .refusesOther, .refusesLate, .refusesCursor, .repeatsCursor, .settlesOwn, .tellsOutcome,
    ] as [ConformanceCheck?])
  func probe(_ flaw: ConformanceCheck?) async throws {
    let system = MemoryGateway(flaw: flaw)
    let now = await system.nowMs()
    await system.offer(try (1...3).map { try system.document(.numbered($0, timeoutMs: now)) })
    let findings = try await GatewayProbe(system, recipient: "r", nowMs: now).run()
    #expect(findings.count { $0.broken != nil } == (flaw == nil ? 0 : 1), "\(findings)")
    #expect(findings.allSatisfy { $0.untried == nil })
  }

  private func keys(_ id: SuiteID, _ name: String, _ byte: UInt8) throws -> (
    PrivateKey, PrivateKey, PublicIdentity
  ) {
    let secrets = [byte, byte + 1].map { SecretBytes(copying: [UInt8](repeating: $0, count: 32)) }
    let (signing, sealing) = (
      try id.suite.privateKey(secrets[0], use: .signing),
      try id.suite.privateKey(secrets[1], use: .sealing)
    )
    return (
      signing, sealing,
      try PublicIdentity(name: name, signing: signing.publicKey, sealing: sealing.publicKey)
    )
  }

  @Test(
    "Public keys are read as they are written in PEM, and private ones are refused",
    arguments: SuiteID.allCases)
  func pem(_ id: SuiteID) throws {
    let identity = try keys(id, "财政 bureau", 0x21).2
    #expect(try PublicIdentity(text: identity.pem.replacing("\n", with: "\r\n")) == identity)
    let halves = identity.pem.components(separatedBy: "sealing key:")
    #expect(
      try PublicIdentity(name: identity.name, signingPEM: halves[0], sealingPEM: halves[1])
        == identity)
    for wrong in [
      halves[0], identity.pem.replacing("PUBLIC", with: "PRIVATE"),
      identity.pem.replacing("name:", with: ""),
    ] {
      #expect(throws: CryptographyFault.self) { try PublicIdentity(text: wrong) }
    }
    #expect(throws: CryptographyFault.self) {
      try PublicIdentity(name: "n", signingPEM: halves[0], sealingPEM: halves[0])
    }
  }

  struct Vector: Codable {
    struct End: Codable { let signingSecret, sealingSecret, publicKeys: String }
    struct Sealed: Codable { let payload, digest, envelope: String }
    let suite: String
    let router, bureau: End
    let request, answer: Sealed
  }

  @Test("The vectors of envelopes open, each to its payload and digest")
  func vectors() throws {
    func ends(_ id: SuiteID) throws -> (router: EnvelopeKeys, bureau: EnvelopeKeys) {
      let (router, bureau) = (try keys(id, "router", 0x11), try keys(id, "bureau", 0x21))
      return (
        try EnvelopeKeys(name: "router", signing: router.0, sealing: router.1, peer: bureau.2),
        try EnvelopeKeys(name: "bureau", signing: bureau.0, sealing: bureau.1, peer: router.2)
      )
    }
    let file = Checkout.root.appending(path: "docs/vectors/envelopes.json")
    if ProcessInfo.processInfo.environment["YILIAN_WRITE_FIXTURES"] != nil,
      !FileManager.default.fileExists(atPath: file.path)
    {
      let encoder = JSONEncoder()
      encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
      try encoder.encode(SuiteID.allCases.map { try vector($0, ends($0)) }).write(to: file)
    }
    let vectors = try JSONDecoder().decode([Vector].self, from: Data(contentsOf: file))
    #expect(vectors.map(\.suite) == SuiteID.allCases.map(\.name))
    for (vector, id) in zip(vectors, SuiteID.allCases) {
      let (router, bureau) = try ends(id)
      let request = try SealedEnvelope(opening: Array(vector.request.envelope.utf8), with: bureau)
      let answer = try SealedEnvelope(
        opening: Array(vector.answer.envelope.utf8), answering: request.digest, with: router)
      #expect(
        [request, answer].map(\.digest.hex) == [vector.request.digest, vector.answer.digest])
      #expect(
        [request, answer].map(\.payload)
          == [vector.request, vector.answer].map { Array($0.payload.utf8) })
    }
  }

  private func vector(_ id: SuiteID, _ ends: (router: EnvelopeKeys, bureau: EnvelopeKeys)) throws
    -> Vector
  {
    func end(_ keys: EnvelopeKeys, _ signing: String, _ sealing: String) -> Vector.End {
      .init(
        signingSecret: String(repeating: signing, count: 32),
        sealingSecret: String(repeating: sealing, count: 32), publicKeys: keys.identity.pem)
    }
    func shown(_ sealed: SealedEnvelope) -> Vector.Sealed {
      .init(
        payload: String(decoding: sealed.payload, as: UTF8.self), digest: sealed.digest.hex,
        envelope: String(decoding: sealed.bytes, as: UTF8.self))
    }
    let request = try SealedEnvelope(
      sealing: Array(#"{"outcome":{"origin":"province","key":"finance:1"}}"#.utf8),
      with: ends.router)
    let answer = try SealedEnvelope(
      sealing: Array(#"{"outcome":{"status":"DONE"}}"#.utf8), answering: request.digest,
      with: ends.bureau)
    return Vector(
      suite: id.name, router: end(ends.router, "11", "12"), bureau: end(ends.bureau, "21", "22"),
      request: shown(request), answer: shown(answer))
  }
}
