import BuiltinContracts
import Clocks
import Cryptography
import Foundation
import LedgerClient
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

@testable import BureauStories
@testable import ChainWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// The parts of a provider's outcome that clients verify, because no contract can.
@Suite(.enabled(if: TestRules.reach(2)))
struct SignedCheckTests {
  private static let consent = String(repeating: "a", count: 32)
  private static let other = "460106201101199865"
  private let key: PrivateKey
  private let chain: MemoryChain

  init() throws {
    key = try SMSuite().generateSigningKey()
    var provider = WireProvider()
    provider.name = "police"
    provider.suite = "sm"
    provider.signingKey = key.publicKey.encoded.data
    chain = try MemoryChain(
      "test-chain", of: MemoryChain.fund(), rules: TestRules.atLeast(2),
      providers: [provider])
  }

  @Test(
    "An owner denies a consent whose check was of another person than the account's",
    .enabled(if: TestRules.isNewest), arguments: [MemoryChain.patient, other])
  func holder(checked: String) async throws {
    #expect(try await isReleased(to: "bank", checking: checked) == (checked == MemoryChain.patient))
  }

  @Test(
    "A registrar reads only if the patient's SMS showed that", .enabled(if: TestRules.isNewest),
    arguments: [true, false])
  func shown(isShown: Bool) async throws {
    let isReleased = try await isReleased(to: "insurance", checking: MemoryChain.patient) {
      if isShown { $0.markConsentShown() }
    }
    #expect(isReleased == isShown)
  }

  private func isReleased(
    to reader: String, checking checked: String,
    _ change: (inout AccountSignedCheck) -> Void = { _ in }
  ) async throws -> Bool {
    let grantee = try await chain[reader].member().organisation
    let registrar = chain["insurance"]
    try await recordArchive()
    let account = try await registrar.account(of: .person(MemoryChain.patient))
    let terms = CheckTerms(
      id: Self.consent, chain: chain.ledger.genesis.chainID.hex, account: account, grantee: grantee,
      purpose: "理赔", authorisation: Self.consent)
    let index = try await chain.ledger.blindIndex(for: registrar.identity)
    try await registrar.submit(
      AccountMethods.recordCheck {
        $0.check = try signed(terms, of: checked, change)
        $0.sealed = try index.sealed(checked, "salt", of: $0.check).data
      })
    try await registrar.submit(
      AuthorisationMethods.grant {
        $0.name = Self.consent
        $0.account = account
        $0.facts = AuthorisationFacts(
          kinds: ["archive"], records: [], from: 20_250_101, until: 0, purpose: "理赔",
          expiresMs: chain.clock.timeMs(inSeconds: 86_400), uses: 0, outlet: .counter)
        $0.facts.grantee = grantee
      })
    let (use, _) = try await chain[reader].ask(
      for: ["archive/460000:A1"], under: Self.consent, purpose: "理赔", by: nil,
      named: String(repeating: "b", count: 32), waitSeconds: 0)

    return try await chain["finance"].answer(
      use, trusting: ["insurance-bureau"], deniesStale: false)
  }

  @Test("The check of an applicant from another chain counts for its application and person only")
  func application() async throws {
    let (digest, origin) = (IntlSuite().hash(.document, [1]), [UInt8](repeating: 7, count: 32))
    let terms = CheckTerms(id: Self.consent, chain: origin.hex, application: digest.hex)
    func refusal(
      of application: Digest? = nil, by number: String = MemoryChain.patient,
      madeOn: [UInt8]? = nil, laterMs: UInt64 = 0,
      _ change: (inout AccountSignedCheck) -> Void = { _ in }
    ) async throws -> String? {
      let made = try signed(terms, of: MemoryChain.patient, change)
      let sent = try JSONEncoder().encode(ApplicationCheck(outcome: .init(made), salt: "salt"))
      let check = try JSONDecoder().decode(ApplicationCheck.self, from: sent)
      do throws(LedgerClientFault) {
        try await chain.ledger.verify(
          check, of: application ?? digest, by: number, madeOn: madeOn ?? origin,
          atMs: made.timeMs + laterMs)
        return nil
      } catch {
        guard case .refused(let code, let field, _, _) = error else { throw error }
        return "\(code) \(field)"
      }
    }

    #expect(try await refusal() == nil)
    #expect(try await refusal(by: Self.other) == "account.other_check check.person")
    #expect(
      try await refusal(of: IntlSuite().hash(.document, [2]))
        == "account.other_check check.application")
    #expect(try await refusal(madeOn: digest.bytes) == "account.other_check check.chain")
    #expect(try await refusal(laterMs: 600_001) == "account.check_expired check.time_ms")
    #expect(try await refusal { $0.outcome = .failed } == "account.check_failed check.outcome")
    #expect(try await refusal { $0.standIn = true } == "account.stand_in check.provider")
    #expect(try await refusal { $0.provider = "x" } == "account.unknown_provider check.provider")
  }

  private func signed(
    _ terms: CheckTerms, of number: String, _ change: (inout AccountSignedCheck) -> Void = { _ in }
  ) throws -> AccountSignedCheck {
    let evidence = CheckEvidence(means: "sms", number: number, name: "周伟")
    var check = CheckRequest(terms: terms, salt: "salt", evidence: evidence)
      .outcome(.verified, by: "police", standIn: false, atMs: chain.clock.nowMs())
    change(&check)
    let text = check.signedText
    check.signature = try SMSuite().sign(text.span, with: key).bytes.data
    return check
  }

  /// The patient gets an account, and an archive that `finance` owns.
  private func recordArchive() async throws {
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).jsonl")
    defer { try? FileManager.default.removeItem(at: file) }
    let line = """
      {"name": "460000:A1", "person": "\(MemoryChain.patient)", "files": \
      ["\(file.lastPathComponent)"], "facts": {"date": 20250101, "institution": "insurance-bureau"}}
      """
    try Data(line.utf8).write(to: file)
    var records = RecordImport(
      try await RecordSubmitter<Archives>(
        chain.ledger, as: chain["insurance"].identity, owner: "finance", person: "", updates: false)
    )
    records.readsNamedFiles = true
    let outcome = try await records.run(FileList([file.path]), reading: Archives.Reading())
    try #require(outcome.recorded == 1, "\(outcome.refused)")
  }
}
