import Cryptography
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

@testable import BuiltinContracts

/// The publication contract's calls.
extension TestChain {
  static func publication(_ number: String) -> AssetID {
    AssetID(namespace: "public.publication", key: "460000:\(number)")
  }

  func publish(
    _ number: String, _ change: (inout PublicationPut) -> Void = { _ in }
  ) throws -> Request {
    let document = Array("the text of \(number)".utf8)
    var call = PublicationPut()
    call.draft.name = Self.publication(number).key
    call.draft.contents = [
      RecordContent.with { $0.attachment = suite.hash(.attachment, document).bytes.data }
    ]
    call.facts.sort = .catalogue
    call.facts.title = "医保目录"
    call.facts.fromDate = 20_260_101
    change(&call)
    return Request(
      contract: PublicationContract.name, method: call.draft.version == 0 ? "put" : "update",
      arguments: call.encoded, contents: [document])
  }

  /// Sets the price limit of a drug from a day on.
  func price(
    _ code: String, _ limit: Int64, from day: UInt32 = 20_260_101, until end: UInt32 = 0,
    of number: String = "1", _ change: (inout PublicationSetItems) -> Void = { _ in }
  ) -> Request {
    var item = PublicationItem()
    item.code = code
    item.term.fromDate = day
    item.term.untilDate = end
    item.term.charge.name = "药"
    item.term.charge.grade = .a
    item.term.charge.limit = limit
    var call = PublicationSetItems()
    call.record = Self.publication(number).key
    call.items = [item]
    change(&call)
    return Request(
      contract: PublicationContract.name, method: "setItems", arguments: call.encoded)
  }

  func item(_ code: String) throws -> PublicationItemState {
    let state = asset(PublicationContract.item(code, of: "460000:1"))
    return try PublicationItemState(strict: state?.value ?? [], limit: Limits.valueBytes)
      .approved(in: published())
  }
}

/// Publications: what holds on a day, and what the insurance takes into account by it.
struct PublicationTests {
  @Test("A code has one meaning on each day: a new price ends the one before it")
  func prices() throws {
    var chain = try TestChain()
    try chain.given("press", chain.publish("1"))
    try chain.given("press", chain.price("X1", 100))
    try chain.given("press", chain.price("X1", 200, from: 20_260_301))
    try chain.given("press", chain.price("X1", 50, from: 20_250_101, until: 20_251_231))

    let item = try chain.item("X1")

    for (day, limit) in [
      (20_241_231, nil), (20_250_101, 50), (20_260_101, 100), (20_260_228, 100), (20_260_301, 200),
      (20_991_231, 200),
    ] as [(UInt32, Int64?)] {
      #expect(item.term(on: day)?.charge.limit == limit, "\(day)")
    }
    let again = try chain.submit("press", chain.price("X1", 200, from: 20_260_301))
    #expect(again.map(\.refused?.code) == ["record.duplicate"])
  }

  @Test("A code that ended means nothing after that day")
  func ended() throws {
    var chain = try TestChain()
    try chain.given("press", chain.publish("1"))
    try chain.given("press", chain.price("X1", 100))
    try chain.given(
      "press",
      chain.price("X1", 0) {
        $0.items[0].clearTerm()
        $0.items[0].endedDate = 20_260_630
      })
    let item = try chain.item("X1")
    #expect(item.term(on: 20_260_630) != nil && item.term(on: 20_260_701) == nil)
  }

  @Test("A rule is approved by another member, and then stays as it is")
  func rules() throws {
    var chain = try TestChain()
    try chain.given("press", chain.publish("1") { $0.facts.sort = .rule })
    let own = try chain.submit("press", chain.step("publication", "approve", "460000:1"))
    #expect(own.map(\.refused?.code) == ["record.same_member"])

    try chain.given("press-2", chain.step("publication", "approve", "460000:1"))

    let changed = try chain.submit("press", chain.price("X1", 1))
    #expect(changed.map(\.refused?.code) == ["publication.fixed"])
  }

  @Test("Nobody approves codes of a rule that they set, or that were set since they looked")
  func ruleCodes() throws {
    var chain = try TestChain()
    try chain.given("press", chain.publish("1") { $0.facts.sort = .rule })
    try chain.given("press", chain.price("X1", 1))
    let late = try chain.submit("press-2", chain.step("publication", "approve", "460000:1"))
    #expect(late.map(\.refused?.code) == ["record.newer_version"])

    try chain.given("press-2", chain.price("X2", 1))
    let own = try chain.submit(
      "press-2", chain.step("publication", "approve", "460000:1", version: 3))
    #expect(own.map(\.refused?.code) == ["record.same_member"])
  }

  @Test("However a catalogue divides an amount, the parts make the whole")
  func deduction() {
    var random = SeededGenerator(seed: 5)
    for _ in 0..<10_000 {
      let fen = Int64.random(in: 0...1_000_000, using: &random)
      let charge = PublicationCharge.with {
        $0.grade = [.none, .a, .b].randomElement(using: &random) ?? .a
        $0.limit = .random(in: 0...100_000, using: &random)
        $0.firstSelfPaidBp = .random(in: 0...10_000, using: &random)
      }
      let quantity =
        Bool.random(using: &random) ? Int64.random(in: 0...90_000, using: &random) : nil
      let part = Deduction(of: fen, quantity: quantity, by: charge)
      let parts = [part.overLimitFen, part.firstSelfPaidFen, part.uncoveredFen, part.eligibleFen]
      #expect(parts.reduce(0, +) == fen && parts.allSatisfy { $0 >= 0 }, "\(charge) \(fen)")
    }
  }

  @Test("A drug above its price limit costs the person the rest, and of class B its first share")
  func classB() {
    let charge = PublicationCharge.with {
      ($0.grade, $0.limit, $0.firstSelfPaidBp) = (.b, 100_000, 1_000)
    }
    // Three boxes at 12.50 yuan, of which 10.00 are paid for.
    let part = Deduction(of: 3_750, quantity: 30_000, by: charge)
    #expect(part.overLimitFen == 750 && part.firstSelfPaidFen == 300 && part.eligibleFen == 2_700)
    #expect(Deduction(of: 100, quantity: nil, by: nil).uncoveredFen == 100)
  }

  @Test("A policy pays each part by its tier, above the deductible and up to the cap")
  func benefit() {
    let tier = { (fen: Int64, bp: UInt32) in
      PublicationTier.with { ($0.aboveFen, $0.ratioBp) = (fen, bp) }
    }
    let benefit = PublicationBenefit.with {
      $0.deductibleFen = 50_000
      $0.tiers = [tier(0, 8_000), tier(1_000_000, 9_000)]
      $0.capFen = 1_000_000
    }
    #expect(benefit.paid(of: 50_000) == 0)
    #expect(benefit.paid(of: 150_000) == 80_000)
    #expect(benefit.paid(of: 1_100_000) == 760_000 + 90_000)
    #expect(benefit.paid(of: 9_000_000) == 1_000_000)
  }
}

extension RefusalCase {
  /// Publications.
  static let publications: [RefusalCase] = [
    RefusalCase(
      "A publication ends after it begins", Records.period, field: "facts.until_date",
      value: "20251231", by: "press",
      when: { try $0.publish("1") { $0.facts.untilDate = 20_251_231 } }),
    RefusalCase(
      "A price does not reach into the next one", PublicationContract.overlaps,
      field: "items[0].term.until_date", value: "0, the next begins on 20260301", by: "press",
      given: {
        try $0.given("press", $0.publish("1"))
        try $0.given("press", $0.price("X1", 200, from: 20_260_301))
      }, when: { $0.price("X1", 100) }),
    RefusalCase(
      "An approved rule is not changed", PublicationContract.fixed, field: "sort", value: "rule",
      by: "press",
      given: {
        try $0.given("press", $0.publish("1") { $0.facts.sort = .rule })
        try $0.given("press-2", $0.step("publication", "approve", "460000:1"))
      }, when: { try $0.publish("1") { ($0.draft.version, $0.facts.sort) = (2, .rule) } }),
    RefusalCase(
      "What is in force does not become a rule without approval", PublicationContract.otherSort,
      field: "facts.sort", value: "catalogue", by: "press",
      given: { try $0.given("press", $0.publish("1")) },
      when: { try $0.publish("1") { ($0.draft.version, $0.facts.sort) = (1, .rule) } }),
    RefusalCase(
      "A new version does not say whom it concerns", Records.otherSubject, field: "draft.subjects",
      value: "1 subjects", by: "press", given: { try $0.given("press", $0.publish("1")) },
      when: {
        try $0.publish("1") {
          ($0.draft.version, $0.draft.subjects, $0.facts.title) = (1, TestChain.subjects, "other")
        }
      }),
    RefusalCase(
      "What is published is not sealed", Records.content, field: "draft.contents[0]",
      value: "", by: "press",
      when: { try $0.publish("1") { $0.draft.contents = [RecordContent()] } }),
    noProposal,
  ]
}
