import BuiltinContracts
import ChainWorkflows
import Clocks
import LedgerClient
import LedgerModel
import RecordWorkflows
import TestSupport
import Testing
import Wording

@testable import BureauStories
@testable import MemoryNation

@Suite(.enabled(if: TestRules.isNewest)) struct ConsentTests {
  private static let number = String(repeating: "a", count: 32)
  private let person = AccountOwner.person(MemoryChain.patient)
  private let chain: MemoryChain
  private var registrar: Session { chain["insurance"] }

  init() async throws {
    chain = try MemoryChain("test-chain", of: MemoryChain.fund(), providers: [Provider.record()])
    try await chain.recordInvoice()
    try await registrar.submit(
      registrar.change(accountOf: person, .open(region: "460000", insurance: "")))
  }

  @Test("A consent names the person's records, and its use is listed for the person")
  func use() async throws {
    try await request()
    try await checkIdentity()
    #expect(try await accept() == ["\(MemoryChain.invoiceAsset)"])
    let (use, status) = try await ask()
    #expect(status == .asked)
    #expect(try await registrar.answer(use, trusting: [], deniesStale: false))
    let accesses = try await registrar.accesses(of: person, in: nil)
    #expect(accesses.map(\.member) == ["bank"])
  }

  @Test("Records are looked up before the identity check only if the caller allows it")
  func lookUp() async throws {
    try await request(from: 20_251_001)
    await #expect(throws: UnfitRecordCount.self) {
      _ = try await accept(checksIdentityFirst: false)
    }
    let fault = await #expect(throws: LedgerClientFault.self) { _ = try await accept() }
    guard case .refused(_, _, let value, _) = fault else { throw Objection("no refusal") }
    #expect(value.isEmpty, "the refusal does not name the account")
  }

  @Test("A use of an expired consent is denied on the ledger only if the caller asks for that")
  func expired() async throws {
    try await request(seconds: 20)
    try await checkIdentity()
    _ = try await accept()
    let use = try await ask().use
    for _ in 1...20 { try await chain.clock.sleep(.seconds(1)) }
    let code = try await refusal {
      try await registrar.answer(use, trusting: [], deniesStale: false)
    }
    #expect(code == "authorisation.expired")
    try await registrar.answer(use, trusting: [], deniesStale: true)
    #expect(
      try await chain.ledger.message(AuthorisationUseState.self, of: use).message?.status == .denied
    )
  }

  private func request(from: UInt32 = 20_250_101, seconds: UInt64 = 86_400) async throws {
    let facts = AuthorisationFacts(
      kinds: ["invoice"], records: [], from: from, until: 0, purpose: "理赔",
      expiresMs: chain.clock.timeMs(inSeconds: seconds), uses: 0, outlet: .counter)
    try await chain["bank"].submit(
      chain["bank"].requestConsent(Self.number, facts, code: nil, namesOutlet: false))
  }

  private func checkIdentity() async throws {
    try await registrar.recordCheck(of: MemoryChain.patient, for: Self.number, to: "bank")
  }

  private func accept(checksIdentityFirst: Bool = true) async throws -> [String] {
    let facts = try await chain.ledger.authorisation(Self.number).state.facts
    let (plan, records) = try await registrar.acceptConsent(
      Self.number, facts, naming: .covered, checksIdentityFirst: checksIdentityFirst
    ) { person }
    try await registrar.submit(plan)
    return records
  }

  private func ask() async throws -> (use: AssetID, status: AuthorisationUseState.Status) {
    try await chain["bank"].ask(
      for: ["\(MemoryChain.invoiceAsset)"], under: Self.number, purpose: "理赔", by: nil,
      named: String(repeating: "b", count: 32), waitSeconds: 0)
  }
}
