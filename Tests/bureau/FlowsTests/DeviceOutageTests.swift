import BuiltinContracts
import Cryptography
import Flows
import LedgerModel
import NetworkLayout
import RouterCore
import TestSupport
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import LedgerClient
@testable import MemoryNation
@testable import RecordWorkflows

/// Each call to a member's key device fails in turn.
@Suite(.judged) struct DeviceOutageTests {
  private let device: MemoryDevice = MemoryDevice()

  /// Repeats a step until no call of it is left to fail. Each failure must be thrown as an outage.
  private func failingEachCall<Value>(of step: () async throws -> Value) async throws -> Value {
    defer { device.fail { _ in false } }
    var call = 0
    while true {
      device.fail { [call] in $0 == call }
      do {
        let value = try await step()
        #expect(device.faults == 0, "the fault of call \(call) was dropped")
        #expect(call > 0)
        return value
      } catch let fault as LedgerClientFault where fault.deviceFailure == MemoryDevice.cause {
        let obstacle = Obstacle(fault: fault)
        #expect(obstacle.status == 503 && obstacle.code == "desk.no_key_device")
        #expect(!fault.isOfOneRecord && !fault.isOfOneJob)
      }
      call += 1
    }
  }

  @Test("A keeper's verdict depends only on the check code")
  func checkCode() async throws {
    let nation = try await Nation {
      $0.chains[2].participants?.members[0].roles.append(InvoiceContract.reimburser)
    }
    let visit = Visit(1)
    let (chain, file) = (nation["finance"], try visit.invoiceFile())
    chain.device.value = device
    try await failingEachCall { try await nation.record(invoice: file) }
    let keeper = chain["finance"]
    let right = try #require(file.element("RandomNumber"))
    for (code, verdict) in [(right, InvoiceQuestion.Verdict.agrees), ("wrong", .differs)] {
      let question = try await keeper.ledger.ask(
        "finance", about: code, of: visit.invoice, by: keeper.identity)
      _ = try await failingEachCall {
        try await keeper.ledger.reply(to: question, by: keeper.identity)
      }
      #expect(try chain.value(InvoiceQuestion.self, question)?.verdict == verdict)
    }
  }

  @Test("A governor's check of a new index key finds no fault in it")
  func indexKey() async throws {
    let chain = try await Nation()["finance"]
    let change = try await chain["finance"].ledger.newIndexKey(
      after: [], by: chain["finance"].identity)
    chain.device.value = device
    let keeper = chain["finance"]
    try await failingEachCall {
      try await keeper.ledger.checkIndexKey(of: [change], for: keeper.identity)
    }
  }

  @Test("A program that cannot reach the device of its new key has no key that counts")
  func nextKey() async throws {
    let chain = try await Nation()["finance"]
    let (member, former) = (chain["finance"], chain["governor"].identity)
    var identity = Identity(member: "finance", signing: former.signing, sealing: former.sealing)
    identity.keys = KeyRing(identity.keys.signer) { [key = member.identity.sealing] in
      KeyRing.Found(absent: [(key, .device(reason: MemoryDevice.cause))])
    }
    let session = Session(member.ledger, as: identity, clock: member.clock)
    let (condition, _) = try await session.keyCondition()
    #expect(!condition.isMet && condition.isOfKey)
    #expect("\(condition.words)".contains(MemoryDevice.cause))
  }

  @Test(
    "Assessments and reviews leave no file out", arguments: [2, UInt64(TestRules.newest)],
    [false, true])
  func claim(rules: UInt64, hasSettlement: Bool) async throws {
    let nation = try await Nation(rules: Nation.everywhere(rules))
    let (chain, visit) = (
      nation["hainan"], Visit(1, isSettled: !hasSettlement, otherFundsFen: 30_000)
    )
    try await nation.publish(in: ["hainan"])
    try await nation.record(
      invoice: visit.invoiceFile().replacing("<SettlementID>S1</SettlementID>", with: ""))
    if hasSettlement {
      try await nation.record(settlement: visit.settlementFile(insuredIn: "hainan"))
    }
    try await nation.settle()
    let name = try await nation.apply(visit, in: "hainan")
    let claim = try nation.claim(name, on: "hainan")
    chain.device.value = device
    let handler = chain["insurance"]
    _ = try await failingEachCall {
      try await chain["review-1"].check(claim, named: name, before: "review", by: nil)
    }
    try await Bureau(chain).step("return", Claims.asset(name), as: "review-1")
    try await Bureau(chain).step("accept", Claims.asset(name), as: "insurance")
    var assessing = AssessClaim(name)
    (assessing.typedFen, assessing.decision) = (claim.grantedFen, .of("insurance"))
    _ = try await failingEachCall { try await handler.submit(assessing.prepare(in: handler).plan) }
    #expect(try nation.claim(name, on: "hainan").grantedFen == claim.grantedFen)
  }

  @Test("Flows and lanes wait for their device, and leave no to-do")
  func flows() async throws {
    let nation = try await Nation(needsEnrolments: true)
    let matter = Matter(Visit(1))
    let play = try await Play([matter], in: nation)
    // Only the programs get the device: the story's people do not try again.
    for chain in nation.chains { chain.device.value = device }
    for program in nation.programs { await program.restart() }
    for chain in nation.chains { chain.device.value = nil }
    var (working, faults) = (0, 0)
    // After each change of a ledger, the next work fails at its first call, then at its second.
    for _ in 0..<2_000 where play.paidLines(of: matter).isEmpty {
      let revision = nation.revision
      device.fail { [working] in $0 == working }
      nation.pass(seconds: 5)
      try await nation.round()
      faults += device.faults
      working = nation.revision == revision ? working + device.faults : 0
      #expect(!"\(nation.desks.flatMap(\.todos))".contains(MemoryDevice.cause))
    }
    device.fail { _ in false }
    try await nation.settle()
    try await play.judgeEnd()
    #expect(faults > 10)
    #expect(play.findings.isEmpty, "\(play.story)")
    #expect(play.paidLines(of: matter).map(\.fen) == [35_400])
    #expect(nation.desks.flatMap(\.todos).isEmpty)
  }

  @Test("A router neither withholds a content nor blames the other router")
  func carrying() async throws {
    let nation = try await Nation()
    nation.isolated = "finance"
    try await nation.record(invoice: Visit(1).invoiceFile())
    try await nation.settle()
    let way = try #require(try nation.ways.first { try $0.undelivered() != nil })
    let sequence = try #require(try way.undelivered())
    for chain in nation.chains { chain.device.value = device }
    try await failingEachCall {
      do { try await way.deliver(sequence) } catch RouterFault.cryptography(let fault) {
        throw LedgerClientFault(ofKey: fault)
      } catch let fault as CryptographyFault {
        throw LedgerClientFault(ofKey: fault)
      }
    }
    #expect(try way.received(sequence)?.outcome.failure == RelayFailure.none)
  }
}
