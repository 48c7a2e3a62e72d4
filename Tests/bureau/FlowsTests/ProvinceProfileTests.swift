import BuiltinContracts
import Clocks
import Cryptography
import Documents
import Foundation
import LedgerClient
import LedgerModel
import NetworkLayout
import SwiftProtobuf
import Testing
import Wire

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// The duties of a province towards the national and the government's chain, its hospitals and its
/// insured. Beijing has the profile `province`.
@Suite(.judged) struct ProvinceProfileTests {
  private static let passport = "E12345678"

  @Test("Each voucher is reported once, also after a timeout, and so is its settlement's end")
  func vouchers() async throws {
    let (nation, visit) = (try await Nation(reportsVouchers: true), Visit(1))
    let (settlement, hub) = (visit.settlement(in: "beijing"), nation["national"]["insurance"])
    func reported() async throws -> (version: UInt64, content: String) {
      let asset = PassedDocument.voucher.asset(settlement.key)
      let held = try #require(try nation["national"].value(RelayReceivedDocument.self, asset))
      let content = try await hub.ledger.document(
        in: PacketName(channel: held.channel, sequence: held.sequence), for: hub.identity,
        timeMs: hub.clock.nowMs()
      ).content
      return (held.version, String(decoding: content, as: UTF8.self))
    }
    let file = try visit.settlementFile(
      insuredIn: "beijing", namesInvoice: false, recordedIn: "beijing")
    nation.isolated = "beijing"
    try await nation.record(settlement: file, in: "beijing")
    try await nation.settle()
    nation.pass(seconds: 100 * 3_600)
    nation.isolated = nil
    try await Bureau(nation["beijing"]).step("confirm", settlement, as: "insurance")
    try await nation.settle()
    #expect(try await reported() == (1, file))

    try await Bureau(nation["beijing"]).step("revoke", settlement, as: "insurance")
    try await nation.settle()
    #expect(
      try await reported() == (2, #"{"settlement":"\#(settlement.key)","status":"revoked"}"#))
    let received = try nation["national"].records(RelayReceivedPacket.self, "relay.received")
      .filter { $1.packet.messageType == "voucher.report" && $1.outcome.failure == .none }
    #expect(received.count == 2)
    #expect(nation.desk("beijing/insurance").todos.isEmpty)
    #expect(try !nation.holds(PassedDocument.voucher.asset(settlement.key), on: "hainan"))
  }

  @Test("No voucher leaves without a sharing rule")
  func noRule() async throws {
    let nation = try await Nation()
    let refusal = await code {
      _ = try await VoucherReports(in: nation["hainan"]["insurance"], over: "hainan-national")
    }
    #expect(refusal?.hasPrefix("no sharing rule of hainan-national releases vouchers") == true)
  }

  @Test("Archives reach the government's chain, and standing payees stay at home")
  func government() async throws {
    let nation = try await Nation(changing: Self.addGovernment)
    let (province, government) = (nation["beijing"], nation["government"])
    try await admit(government, on: province)
    try await admit(province, on: government)
    try await record(archive: "A1", ["identityNumber": Visit(1).person], on: province)
    let payee = try StandingPayee(for: .medical, name: Visit.patientName, account: Bill.account)
    let typed = try await province["insurance"].typePayee(
      payee, of: .person(Visit(1).person), .of("insurance"))
    try await province["insurance"].submit(#require(typed.plan))
    try await nation.settle()
    let way = Way(channel: "beijing-government", source: province, destination: government)
    while let next = try way.undelivered() { try await way.deliver(next) }
    #expect(province.names(in: Archives.name).count == 2)
    #expect(government.names(in: Archives.name) == ["110100:A1"])
    let (reader, copy) = (government["data"], Archives.asset("110100:A1"))
    let file = try await reader.content(of: copy, under: reader.open([copy], for: "共享", by: nil))
    #expect(String(decoding: file, as: UTF8.self).contains(Visit(1).person))

    for other in ["hainan", "finance", "national"] {
      let refusal = await code { try await admit(nation[other], on: province) }
      #expect(refusal?.contains("no such pair") == true)
    }
  }

  @Test("A hospital without an organisation of its own gets statements")
  func institution() async throws {
    let nation = try await Nation()
    let handler = nation["beijing"]["insurance"]
    for (recipient, refusal) in [
      ("H11010000001", nil), ("H46010000012", "statement.unknown_recipient"),
    ] {
      var call = StatementIssue()
      (call.draft.name, call.facts.sort) = ("110000:F-\(recipient)", .finding)
      (call.facts.recipient, call.facts.insurance, call.facts.period) = (recipient, "310", 202_509)
      (call.facts.date, call.facts.dueMs) = (
        handler.today.number, handler.clock.nowMs() + 864_000_000
      )
      call.facts.lines = [.with { ($0.item, $0.fen) = ("deduction", 100) }]
      #expect(
        await code { try await handler.submit(Plan(Statements.name, "issue", call)) } == refusal)
    }
  }

  @Test("An enrolment archive's code attributes settlements, and stays with its first account")
  func insuredCode() async throws {
    let nation = try await Nation(lifting: [.patients])
    let (chain, visit) = (nation["beijing"], Visit(1))
    for (number, person) in [("A1", visit.person), ("A2", Visit(2).person)] {
      try await record(archive: number, ["identityNumber": person, "人员编号": "R77"], on: chain)
    }
    let file = try visit.settlementFile(
      insuredIn: "beijing", namesInvoice: false, recordedIn: "beijing"
    )
    .replacing(#/"certno": *"[^"]*"/#, with: #""psn_no": "R77""#)
    try await nation.record(settlement: file, in: "beijing")
    let value = try await chain["insurance"].ledger.value(of: visit.settlement(in: "beijing")).fact
    let account = try await chain["insurance"].account(of: .person(visit.person))
    #expect(!file.contains(visit.person) && value?.patient?.hex == account)
  }

  @Test(
    "An archive opens the account with the kind of its document",
    arguments: [
      (passport, "护照", AccountFacts.TypeEnum.passport), (passport, "08", .passport),
      (passport, nil, .other), (Visit(1).person, "07", .other), (Visit(1).person, "01", .idCard),
      (Visit(1).person, nil, .idCard),
    ] as [(String, String?, AccountFacts.TypeEnum)])
  func document(number: String, stated: String?, type: AccountFacts.TypeEnum) async throws {
    let chain = try await Nation()["beijing"]
    var person = ["identityNumber": number]
    person["证件类型"] = stated
    try await record(archive: "A1", person, on: chain)
    let (registrar, owner) = (chain["insurance"], AccountOwner.person(number))
    let account = Accounts.asset(try await registrar.account(of: owner))
    #expect(try chain.value(AccountState.self, account)?.facts.type == type)
    guard number == Self.passport else { return }
    try await registrar.submit(
      registrar.change(accountOf: owner, .open(region: "110100", insurance: "310")))
    #expect(try chain.value(AccountState.self, account)?.facts.type == type)
  }

  private func record(archive number: String, _ person: [String: String], on chain: MemoryChain)
    async throws
  {
    var form: [String: Any] = [
      "code": number, "place": "110100", "date": "2025-03-31", "institution": "北京市医疗保障局",
      "name": Visit.patientName, "enrolments": [["insurance": "310"]],
    ]
    form.merge(person) { $1 }
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).json")
    try JSONSerialization.data(withJSONObject: form).write(to: file)
    defer { try? FileManager.default.removeItem(at: file) }
    let archivist = chain["insurance"]
    var records = RecordImport(
      try await RecordSubmitter<Archives>(
        archivist.ledger, as: archivist.identity, owner: nil, person: "", updates: false))
    let outcome = try await records.run(FileList([file.path]), reading: Archives.Reading())
    try #require(outcome.recorded == 1, "\(outcome.refused)")
  }

  /// As `network admit --archives data` does.
  private func admit(_ other: MemoryChain, on chain: MemoryChain) async throws {
    let keys = try other.routerRecord()
    let router = """
      {"name": "\(keys.name)", "signing": "\(keys.signingKey.octets.hex)",
       "sealing": "\(keys.sealingKey.octets.hex)", "host": "192.0.2.1", "port": 8200}
      """
    let card = try await ChainCard.of(
      other.ledger, routers: [JSONDecoder().decode(ChainCard.Router.self, from: Data(router.utf8))])
    var clock = chain.clock
    clock.sleep = { _ in try chain.enactDecisions() }
    let links = try await CardLinks(
      sharingArchivesWith: card, to: "data", on: chain.ledger, nowMs: clock.nowMs())
    let governors = chain.governors.map { one in Governor(member: one) { chain[one.id].identity } }
    let open = try await links.decide(
      in: JointDecision(on: chain.ledger, clock: clock) { _ in }, by: { _ in governors },
      show: { _ in })
    #expect(open == nil)
  }

  private static func addGovernment(to manifest: inout ChainsManifest) throws {
    func read<Value: Decodable>(_ json: String) throws -> Value {
      try JSONDecoder().decode(Value.self, from: Data(json.utf8))
    }
    let members = [("data", ""), ("router", #""router""#), ("governor", #""governor""#)].map {
      #"{"id": "\#($0)", "organisation": "data", "roles": [\#($1)], "region": "", "indexKey": false}"#
    }
    manifest.chains.append(
      try read(
        """
        {"name": "government", "suite": "sm", "nodes": 1, "participants": {"trial": true,
         "organisations": [{"id": "data", "name": "大数据管理局", "region": ""}],
         "members": [\(members.joined(separator: ","))]}}
        """))
    let place = try #require(manifest.routers.firstIndex { $0.chain == "beijing" })
    manifest.routers[place].shares?.append(
      try read(#"{"channel": "beijing-government", "member": "insurance"}"#))
  }
}
