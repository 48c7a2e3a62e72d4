import Cryptography
import LedgerModel
import SwiftProtobuf
import Testing
import Wire

@testable import BuiltinContracts

/// The archive contract's calls.
extension TestChain {
  static func archive(_ number: String) -> AssetID {
    AssetID(namespace: ArchiveContract.name, key: "460100:A\(number)")
  }

  func file(
    _ number: String, version: UInt32 = 0, _ change: (inout ArchivePut) throws -> Void = { _ in }
  ) throws -> Request {
    var (draft, content) = try draft(Self.archive(number).key, owner: "desk")
    draft.version = version
    if version > 0 { draft.clearSubjects() }
    var call = ArchivePut()
    call.draft = draft
    call.facts.category = .change
    call.facts.date = 20_260_105
    call.facts.institution = "医保中心"
    call.facts.years = 30
    try change(&call)
    return Request(
      contract: ArchiveContract.name, method: version == 0 ? "put" : "update",
      arguments: call.encoded, contents: [content])
  }
}

/// Archives: versions and checks.
struct ArchiveTests {
  @Test("A changed enrolment is a new version, and who could read the former asks again")
  func versions() throws {
    var chain = try TestChain()
    try chain.given("desk", chain.file("1"))
    var reader = RecordAddReader()
    reader.record = TestChain.archive("1").key
    reader.member = "fund"
    reader.keys = [try chain.wrappedKey("fund")]
    try chain.given(
      "desk", Request(contract: "archive", method: "addReader", arguments: reader.encoded))

    try chain.given("desk", chain.file("1", version: 1) { $0.facts.date = 20_270_101 })

    let state = try ArchiveState(
      strict: chain.asset(TestChain.archive("1"))?.value ?? [], limit: Limits.valueBytes)
    #expect(state.head.version == 2 && state.head.readers.isEmpty)
    let tag = [UInt8](repeating: 0x11, count: 32)
    #expect(try chain.totals(Records.list(of: "archive", tag: tag, year: 2_026)).records == 0)
    #expect(try chain.totals(Records.list(of: "archive", tag: tag, year: 2_027)).records == 1)
  }

  @Test("The value has the latest check of each stage, with the version that was checked")
  func checks() throws {
    var chain = try TestChain()
    try chain.given("desk", chain.file("1"))
    for complete in [false, true] {
      let call = ArchiveCheckCall.with {
        $0.record = TestChain.archive("1").key
        $0.check.complete = complete
      }
      try chain.given(
        "desk", Request(contract: "archive", method: "check", arguments: call.encoded))
    }
    let state = try ArchiveState(
      strict: chain.asset(TestChain.archive("1"))?.value ?? [], limit: Limits.valueBytes)
    #expect(state.checks.map(\.complete) == [true] && state.checks[0].version == 1)
  }
}

extension ArchiveTests {
  @Test(
    "From version 5 on, a hand-over takes only the archives that its list names", arguments: [4, 5])
  func listed(rules: UInt64) throws {
    var chain = try TestChain.money(rules: rules)
    for number in ["1", "2", "3"] { try chain.given("desk", chain.file(number)) }
    try chain.givenConfirmed(
      "H", .handOver, ["460100.A1": 0, "460200.A2": 0, "A3": 0], counts: [1, 1, 1])
    let refusals = try ["1", "2", "3"].map {
      try chain.refusal("desk", chain.transfer($0, to: "hospital", under: "H"))
    }
    #expect(refusals == [nil, rules < 5 ? nil : "archive.not_accepted", nil])
  }

  @Test(
    "From version 5 on, the keys of earlier versions go to the new owner alone", arguments: [4, 5])
  func earlierKeys(rules: UInt64) throws {
    var chain = try TestChain.money(rules: rules)
    try chain.given("desk", chain.file("1"))
    try chain.givenConfirmed("H", .handOver, ["A1": 0], counts: [1])
    let refusals = try ["fund", "hospital"].map { recipient in
      var call = try ArchiveHandOver(
        serializedBytes: chain.transfer("1", to: "hospital", under: "H").arguments)
      call.earlier = [try .with { $0.key = try chain.wrappedKey(recipient) }]
      return try chain.refusal("desk", chain.call("archive", "transfer", call))
    }
    let malformed = Refusal.Code.malformedArguments.name
    #expect(refusals == (rules < 5 ? [malformed, malformed] : [Records.wrappedKey.name, nil]))
  }

  @Test("From version 5 on, who has handed an archive over checks it no longer", arguments: [4, 5])
  func formerKeeper(rules: UInt64) throws {
    var chain = try TestChain.money(rules: rules)
    try chain.given("desk", chain.file("1"))
    try chain.givenConfirmed("H", .handOver, ["A1": 0], counts: [1])
    try chain.given("desk", chain.transfer("1", to: "hospital", under: "H"))
    let check = chain.call("archive", "check", ArchiveCheckCall.with { $0.record = "460100:A1" })
    #expect(try chain.refusal("desk", check) == (rules < 5 ? nil : "record.not_owner"))
  }
}

extension RefusalCase {
  /// Archives.
  static let archives: [RefusalCase] = [
    RefusalCase(
      "How a matter was handled is said of business archives", ArchiveContract.category,
      field: "facts.matter", value: "change", by: "desk",
      when: { try $0.file("1") { $0.facts.matter.channel = "窗口" } })
  ]
}
