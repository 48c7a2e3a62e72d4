import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

@testable import BuiltinContracts

extension TestChain {
  func published() throws -> PublicationState { try value(Self.publication("1")) }

  /// A step with the newest version of publication 1.
  func publicationStep(_ method: String, by person: String = "") throws -> Request {
    step("publication", method, "460000:1", version: try published().head.version) {
      $0.operator = person
    }
  }

  /// The second publisher approves what waits under the safeguard `authors`.
  mutating func givenApprovedPublication() throws {
    if try published().hasProposal { try given("press-2", publicationStep("approve")) }
  }

  fileprivate func limit(_ code: String) throws -> Int64? {
    try item(code).term(on: 20_260_105)?.charge.limit
  }

  fileprivate func updating(_ change: (inout PublicationFacts) -> Void) throws -> Request {
    let known = try published()
    return try publish("1") {
      ($0.draft.version, $0.facts) = (known.head.version, known.facts)
      change(&$0.facts)
    }
  }
}

/// P8. Changes to publications under the safeguard `authors`.
struct PublicationProposalTests {
  private static func chain(_ sort: PublicationFacts.Sort = .catalogue) throws -> TestChain {
    var chain = try TestChain.money(rules: TestRules.atLeast(4), safeguards: [.authors])
    try chain.given("press", chain.publish("1") { $0.facts.sort = sort })
    try chain.given("press", chain.price("X1", 100))
    return chain
  }

  @Test(
    "No code counts before its approval, whatever the sort",
    arguments: PublicationFacts.Sort.allCases)
  func new(sort: PublicationFacts.Sort) throws {
    var chain = try Self.chain(sort)
    #expect(try chain.published().status == (sort == .style ? .inForce : .proposed))
    #expect(try chain.limit("X1") == nil)
    let approval = try chain.publicationStep("approve")
    try chain.given("first", approval)
    #expect(try chain.published().status == .inForce && chain.limit("X1") == 100)
    #expect(try chain.refusal("first", approval) == "record.duplicate")
  }

  @Test("No author approves, under either key, and nobody approves what came after their look")
  func authors() throws {
    var chain = try Self.chain()
    try chain.givenApprovedPublication()
    try chain.given("press", chain.price("X1", 200) { $0.operator = "staff:A" })
    let early = try chain.publicationStep("approve")
    try chain.given("press-2", chain.updating { $0.untilDate = 20_261_231 })
    #expect(try chain.refusal("first", early) == "record.newer_version")
    for member in ["press", "press-2"] {
      #expect(try chain.refusal(member, chain.publicationStep("approve")) == "record.same_member")
    }
    let own = try chain.publicationStep("approve", by: "staff:a")
    #expect(try chain.refusal("first", own) == "record.same_staff")
    #expect(try chain.limit("X1") == 100 && chain.published().facts.untilDate == 0)

    try chain.given("first", chain.publicationStep("approve", by: "staff:B"))
    #expect(try chain.limit("X1") == 200 && chain.published().facts.untilDate == 20_261_231)
    #expect(try chain.operations(PublicationContract.item("X1", of: "460000:1")).count == 2)
    // The authors of one version may approve the next.
    try chain.given("press-2", chain.price("X1", 300))
    #expect(try chain.limit("X1") == 200)
    try chain.given("press", chain.publicationStep("approve", by: "staff:A"))
    #expect(try chain.limit("X1") == 300 && chain.item("X1").version == 3)
  }

  @Test("A later approval revives nothing of a discarded proposal")
  func discarded() throws {
    var chain = try Self.chain()
    try chain.givenApprovedPublication()
    for code in ["X1", "X2"] { try chain.given("press", chain.price(code, 900)) }
    try chain.given("press", chain.updating { $0.untilDate = 20_260_102 })
    try chain.given("press", chain.publicationStep("withdraw"))
    try chain.given("press-2", chain.publicationStep("discard"))
    try chain.given("press", chain.price("X1", 50, from: 20_270_101))
    try chain.givenApprovedPublication()
    #expect(try chain.item("X1").terms.map(\.charge.limit) == [100, 50])
    #expect(try chain.limit("X2") == nil)
    #expect(try chain.published().status == .inForce && chain.published().facts.untilDate == 0)
  }

  @Test("A withdrawal waits", arguments: [PublicationFacts.Sort.policy, .catalogue, .codes, .plan])
  func withdrawal(sort: PublicationFacts.Sort) throws {
    var chain = try Self.chain(sort)
    try chain.givenApprovedPublication()
    try chain.given("press", chain.publicationStep("withdraw"))
    #expect(try chain.refusal("press", chain.publicationStep("withdraw")) == "record.duplicate")
    #expect(try chain.published().status == .inForce)
    try chain.givenApprovedPublication()
    #expect(try chain.published().status == .withdrawn)
  }

  @Test("A new publication that was withdrawn cannot be approved")
  func abandoned() throws {
    var chain = try Self.chain()
    try chain.given("press", chain.publicationStep("withdraw"))
    #expect(try chain.refusal("first", chain.publicationStep("approve")) == "record.wrong_status")
  }

  @Test("Without the safeguard a change counts at once, and the publication's trail has it")
  func unguarded() throws {
    var chain = try TestChain.money(rules: TestRules.atLeast(4), safeguards: [])
    try chain.given("press", chain.publish("1"))
    try chain.given("press", chain.price("X1", 100))
    #expect(try chain.limit("X1") == 100 && chain.published().head.version == 1)
    #expect(try chain.operations(TestChain.publication("1")) == ["put", "setItems"])
    try chain.given("press", chain.publish("2") { $0.facts.sort = .rule })
    let approval = chain.step("publication", "approve", "460000:2")
    #expect(try chain.refusal("first", approval) == Refusal.Code.notPermitted.name)
  }
}

extension RefusalCase {
  static let noProposal: RefusalCase = RefusalCase(
    "Only an open proposal is discarded", PublicationContract.noProposal, field: "record",
    value: "460000:1", by: "press",
    given: {
      $0 = try TestChain(rules: TestRules.atLeast(4), safeguards: [])
      try $0.given("press", $0.publish("1"))
    }, when: { try $0.publicationStep("discard") })
}
