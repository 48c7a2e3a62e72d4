import BuiltinContracts
import Clocks
import Documents
import LedgerClient
import LedgerModel
import TestSupport
import Testing
import Wording

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

@Suite(.enabled(if: TestRules.isNewest))
struct ApprovalTests {
  /// The other methods of a second person or a reviewer, with the reason why they need no version.
  private static let withoutVersion: [String: String] = [
    "archive.revoke": "it ends the record",
    "authorisation.accept": "nothing changes a request",
    "authorisation.approve": "nothing changes a request",
    "authorisation.refuse": "it ends the request",
    "claim.annulReview": "it ends the claim",
    "claim.checkYear": "the client calculates it",
    "claim.namePayee": "the second person types the payee",
    "claim.refuse": "it ends the claim",
    "claim.return": "it undoes the reviews",
    "claim.writeOff": "the second person types the amount",
    "fund.override": "the second person types the payments, whose amounts never change",
    "fund.release": "it frees the claims of an ended batch",
    "fund.return": "it ends the batch",
    "invoice.confirmPayer": "the second person types the payer",
    "invoice.putPaper": "the second person types the paper",
    "publication.discard": "it drops the changes",
    "settlement.confirmDecision": "the second person types the verdict",
  ]

  @Test("Each method of a second person has a story here, or a reason why it needs none")
  func everyStep() {
    let declared = BuiltinContracts.all.flatMap { contract in
      contract.methods.filter {
        $0.transition?.needsAnother == true || $0.roles.contains(AccountContract.reviewer)
      }.map { "\(contract.name).\($0.name)" }
    }
    let told = Set(ApprovalStory.all.map(\.testDescription))
    #expect(Set(declared).subtracting(told) == Set(Self.withoutVersion.keys))
    #expect(Approval.steps.isSubset(of: told))
  }

  @Test(
    "A script's step needs the version that is there, and a refusal changes nothing",
    arguments: ApprovalStory.all, ApprovalStory.Way.allCases)
  func script(story: ApprovalStory, way: ApprovalStory.Way) async throws {
    let chain = try await story.begin()
    var script = chain[story.member]
    script.ask = nil
    let seen = try await story.version(on: chain)
    try await story.change(on: chain)

    let height = chain.height
    let reason = try await objection { try await story.take(way, in: script, basedOn: nil) }
    #expect(reason.hasPrefix("approval.no_version"))
    #expect(reason.contains("yilian \(story.kind) show"))
    #expect(chain.height == height)

    let stale = try await refusal { try await story.take(way, in: script, basedOn: seen) }
    #expect(stale == "record.newer_version")
    #expect(try !story.isTaken(on: chain))
    try await story.take(way, in: script, basedOn: story.version(on: chain))
    #expect(try story.isTaken(on: chain))
  }

  @Test(
    "A person's yes covers the figures that were shown, and no later ones",
    arguments: ApprovalStory.all)
  func terminal(story: ApprovalStory) async throws {
    let chain = try await story.begin()
    let lines = Shared<[String]>([])
    var person = chain[story.member]
    person.notify = { line in lines.value.append("\(line)") }

    person.ask = { _ in
      #expect(lines.value.contains { $0.contains(story.figure) }, "\(lines.value)")
      return false
    }
    let reason = try await objection { try await story.take(.workflow, in: person, basedOn: nil) }
    #expect(reason.hasPrefix("approval.declined"))

    person.ask = { _ in
      try await story.change(on: chain)
      return true
    }
    let overtaken = try await refusal { try await story.take(.workflow, in: person, basedOn: nil) }
    #expect(overtaken == "record.newer_version")
    #expect(try !story.isTaken(on: chain))

    person.ask = { _ in true }
    try await story.take(.workflow, in: person, basedOn: nil)
    #expect(try story.isTaken(on: chain))
  }

  @Test("A script confirms an entry without a version only if it was set once")
  func entrySetOnce() async throws {
    let chain = try MemoryChain(safeguards: Safeguard.allCases)
    try await chain.openAccount()
    try await chain.setEnrolment("E1", from: 20_250_101)
    var script = chain["review-1"]
    script.ask = nil
    let confirmation = AccountChange.confirm((.enrolment, "E1"), reason: "")
    try await script.changeAccount(confirmation)

    try await chain.setEnrolment("E1", from: 20_200_101)
    let reason = try await objection {
      try await script.changeAccount(confirmation)
    }
    #expect(reason.hasPrefix("approval.no_version"))
  }

  @Test("A step with many claims needs their sum", arguments: ["review", "confirmBasis"])
  func manyClaims(step: String) async throws {
    let chain = try MemoryChain(safeguards: Safeguard.allCases)
    try await chain.assessAllowances(2)
    let names = ["460000:C1", "460000:C2"]
    var script = chain["review-1"]
    script.ask = nil
    func take(totalFen: Int64?) async throws {
      var decision = Decision.of("review-1")
      decision.totalFen = totalFen
      if step == "confirmBasis" {
        #expect(try await script.confirmBasis(ofClaims: names, decision).isEmpty)
      } else {
        #expect(try await script.step(step, withClaims: names, decision) { _, _ in } == 0)
      }
    }
    let height = chain.height
    #expect(try await objection { try await take(totalFen: nil) }.hasPrefix("approval.no_total"))
    #expect(
      try await objection { try await take(totalFen: 20_299) }.hasPrefix("approval.other_total"))
    #expect(chain.height == height)
    for _ in 1...2 { try await take(totalFen: 20_300) }
    let claim = try await chain.claim("C2")
    #expect(step == "review" ? claim.status == .reviewed : claim.basisConfirmedBy == "review-1")
  }

  @Test("A month needs its total, and the same command resumes and repeats it")
  func month() async throws {
    let chain = try MemoryChain(safeguards: Safeguard.allCases)
    try await chain.record(
      Settlements.self,
      (1...2).map { number in
        """
        {"name": "460000:S\(number)", "person": "X\(number)", "facts": {"carePlace": "460000", \
        "enrolmentPlace": "460100", "date": 20250901, "institution": "H\(number)", \
        "institutionName": "H", "insurance": "310", "totalFen": 30000, "pooledFen": 20000, \
        "cashFen": 10000}}
        """
      })
    let first = try #require(CalendarDate(number: 20_250_901))
    _ = try await WholeMonth(first, in: chain["insurance"]).claim(in: "460000", .of("insurance"))

    for (step, member) in [(WholeMonth.Step.review, "review-1"), (.approve, "review-2")] {
      var script = chain[member]
      script.ask = nil
      @discardableResult
      func decide(totalFen: Int64?, only institutions: Set<String> = []) async throws -> Int {
        var month = WholeMonth(first, in: script)
        month.institutions = institutions
        return try await month.decide(
          step, .of(member), despiteDifferences: false, totalFen: totalFen
        ).changed
      }
      let missing = try await objection { try await decide(totalFen: nil) }
      #expect(missing.hasPrefix("approval.no_total"))
      let other = try await objection { try await decide(totalFen: 20_000) }
      #expect(other.hasPrefix("approval.other_total"))
      #expect(try await decide(totalFen: 20_000, only: ["H1"]) == 1)
      #expect(try await decide(totalFen: 40_000) == 1)
      #expect(try await decide(totalFen: 40_000) == 0)
    }
  }
}
