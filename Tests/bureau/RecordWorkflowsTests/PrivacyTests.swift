import BuiltinContracts
import Clocks
import Cryptography
import Foundation
import LedgerClient
import LedgerModel
import LightVerifier
import TestSupport
import Testing
import Wire
import Wording

@testable import BureauStories
@testable import ChainWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// The persons that an update names.
@Suite(.enabled(if: TestRules.reach(2)))
struct UpdatedPersonTests {
  private static let asset = Archives.asset("460000:A1")
  private static let (first, second) = (MemoryChain.patient, "460106201101199865")

  @Test(
    "An update that names another person is refused, and the others go on", arguments: TestRules.all
  )
  func other(rules: UInt64) async throws {
    let chain = try MemoryChain(rules: rules)
    #expect(try await update(chain, [("A1", Self.first), ("A2", Self.first)], years: 1) == [])
    let codes = try await update(chain, [("A1", Self.second), ("A2", Self.first)], years: 2)
    #expect(codes == ["460000:A1 record.other_person"])
    #expect(try await chain.ledger.existingRecord(Self.asset).record.head.version == 1)
    #expect(
      try await chain.ledger.existingRecord(Archives.asset("460000:A2")).record.head.version == 2)
  }

  @Test("A record without a person gets the one that its update names")
  func unlinked() async throws {
    let chain = try MemoryChain(rules: TestRules.atLeast(2))
    #expect(try await update(chain, [("A1", nil)], years: 1) == [])
    let forOther = try await update(chain, [("A1", Self.first)], years: 2, owner: "review-1")
    #expect(forOther == ["460000:A1 record.person_not_linked"])
    #expect(try await update(chain, [("A1", Self.first)], years: 2) == [])
    let tag = try await chain.ledger.blindIndex(for: chain["insurance"].identity).person(Self.first)
    let subjects = try await chain.ledger.value(of: Self.asset).fact?.subjects?.subjects
    #expect(subjects?.map { Array($0.tag) } == [tag.bytes])
  }

  @Test("A member without the index key makes no update that names a person")
  func uncompared() async throws {
    let chain = try MemoryChain(rules: TestRules.atLeast(2))
    #expect(try await update(chain, [("A1", Self.first)], years: 1) == [])
    let codes = try await update(chain, [("A1", Self.first)], years: 2, as: "bank")
    #expect(codes == ["460000:A1 record.person_not_compared"])
  }

  /// - Returns: Each refused record with its code.
  private func update(
    _ chain: MemoryChain, _ archives: [(number: String, person: String?)], years: Int,
    owner: String? = nil, as member: String = "insurance"
  ) async throws -> [String] {
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).jsonl")
    defer { try? FileManager.default.removeItem(at: file) }
    let lines = archives.map { number, person in
      """
      {"name": "460000:\(number)", \(person.map { "\"person\": \"\($0)\"," } ?? "") \
      "files": ["\(file.lastPathComponent)"], \
      "facts": {"date": 20250101, "institution": "insurance-bureau", "years": \(years)}}
      """
    }
    try Data(lines.joined(separator: "\n").utf8).write(to: file)
    var records = RecordImport(
      try await RecordSubmitter<Archives>(
        chain.ledger, as: chain[member].identity, owner: owner, person: "", updates: true))
    records.readsNamedFiles = true
    var refused: [String] = []
    records.judged = { _, name, verdict in
      if case .refused(let fault) = verdict { refused.append("\(name ?? "") \(fault.code)") }
    }
    _ = try await records.run(FileList([file.path]), reading: Archives.Reading())
    return refused
  }
}

/// What clients do for their callers under the safeguards of consent.
@Suite(.enabled(if: TestRules.reach(2)))
struct SafeguardedConsentTests {
  private static let number = String(repeating: "a", count: 32)
  private let person = AccountOwner.person(MemoryChain.patient)

  @Test("A request gets the custodian's levels unless the caller named others")
  func levels() async throws {
    let chain = try MemoryChain(rules: TestRules.atLeast(2))
    let bank = chain["bank"]
    func request(namesLevels: Bool) async throws -> String? {
      try await refusal {
        try await bank.submit(
          bank.requestConsent(
            Self.number, facts(chain, custodian: "insurance-bureau"), code: nil, namesOutlet: false,
            namesLevels: namesLevels))
      }
    }
    #expect(try await request(namesLevels: true) == "authorisation.few_levels")
    #expect(try await request(namesLevels: false) == nil)
    #expect(try await chain.ledger.authorisation(Self.number).state.facts.levels == 1)
  }

  @Test(
    "A custodian's earlier consent to all its records releases no keys after the upgrade",
    .enabled(if: TestRules.isNewest))
  func blanket() async throws {
    let chain = try MemoryChain(safeguards: [])
    let bank = chain["bank"]
    try await chain.recordInvoice()
    var blanket = facts(chain, custodian: "insurance-bureau")
    blanket.kinds = [InvoiceContract.name]
    try await bank.submit(
      bank.requestConsent(Self.number, blanket, code: nil, namesOutlet: false, namesLevels: false))
    let reviewer = chain["review-1"]
    try await reviewer.submit(
      reviewer.decideConsent(Self.number, AuthorisationMethods.approve, reason: ""))
    try await chain["review-2"].submit(AuthorisationMethods.accept { $0.name = Self.number })
    try chain.move()
    let (use, _) = try await bank.ask(
      for: ["\(MemoryChain.invoiceAsset)"], under: Self.number, purpose: "理赔", by: nil,
      named: String(repeating: "b", count: 32), waitSeconds: 0)

    let owner = chain["insurance"]
    #expect(try await !owner.answer(use, trusting: ["insurance-bureau"], deniesStale: false))
    let state = try await chain.ledger.message(AuthorisationUseState.self, of: use).message
    #expect(state?.status == .denied)
  }

  @Test(
    "An owner answers for another organisation's registrar only if it names it",
    .enabled(if: TestRules.isNewest), arguments: [false, true])
  func registrars(isNamed: Bool) async throws {
    let chain = try MemoryChain(
      "test-chain", of: MemoryChain.fund(), providers: [Provider.record()])
    let registrar = chain["insurance"]
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).jsonl")
    defer { try? FileManager.default.removeItem(at: file) }
    let line = """
      {"name": "460000:A1", "person": "\(MemoryChain.patient)", "files": \
      ["\(file.lastPathComponent)"], "facts": {"date": 20250101, "institution": "insurance-bureau"}}
      """
    try Data(line.utf8).write(to: file)
    var records = RecordImport(
      try await RecordSubmitter<Archives>(
        chain.ledger, as: registrar.identity, owner: "finance", person: "", updates: false))
    records.readsNamedFiles = true
    let outcome = try await records.run(FileList([file.path]), reading: Archives.Reading())
    try #require(outcome.recorded == 1, "\(outcome.refused)")
    let account = try await registrar.recordCheck(
      of: MemoryChain.patient, for: Self.number, to: "bank")
    try await registrar.submit(
      AuthorisationMethods.grant {
        $0.name = Self.number
        $0.account = account
        $0.facts = facts(chain)
        $0.facts.grantee = "bank"
      })
    let (use, _) = try await chain["bank"].ask(
      for: ["archive/460000:A1"], under: Self.number, purpose: "理赔", by: nil,
      named: String(repeating: "b", count: 32), waitSeconds: 0)

    let own = isNamed ? ["insurance-bureau"] : []
    #expect(try await chain["finance"].answer(use, trusting: own, deniesStale: false) == isNamed)
    let state = try await chain.ledger.message(AuthorisationUseState.self, of: use).message
    #expect(state?.status == (isNamed ? .answered : .denied))
  }

  @Test("A grant to the registrar's own organisation leaves nothing on the ledger")
  func ownOrganisation() async throws {
    let chain = try MemoryChain(rules: TestRules.atLeast(2), safeguards: [.registrars])
    let registrar = chain["insurance"]
    try await registrar.submit(
      registrar.change(accountOf: person, .open(region: "460000", insurance: "")))
    let height = chain.height
    let code = try await refusal { _ = try await grant(chain, to: "insurance-bureau") }
    #expect(code == "authorisation.own_organisation")
    #expect(chain.height == height)
  }

  private func facts(_ chain: MemoryChain, custodian: String = "") -> AuthorisationFacts {
    AuthorisationFacts(
      kinds: ["archive"], records: [], from: 20_250_101, until: 0, purpose: "理赔",
      expiresMs: chain.clock.timeMs(inSeconds: 86_400), uses: 0, outlet: .counter,
      custodian: custodian)
  }

  private func grant(_ chain: MemoryChain, to grantee: String) async throws -> Plan {
    try await chain["insurance"].grantConsent(
      Self.number, facts(chain), of: person, to: grantee, naming: .records([]), checkedBy: .face,
      provider: "公安")
  }
}
