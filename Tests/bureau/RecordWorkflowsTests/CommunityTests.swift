import BuiltinContracts
import Cryptography
import Documents
import Foundation
import LedgerClient
import LedgerModel
import NetworkLayout
import SwiftProtobuf
import TestSupport
import Testing
import Wording

@testable import BureauStories
@testable import ChainWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Three communities of one city, whose clerks handle only their own people.
private struct City {
  static let rights = """
    角色,渠道,事项,范围
    经办,社区端,findPerson moveEnrolments confirmEntries/参保 accountSetStanding/参保,本单位
    经办,社区端,accountEndStanding/ENROLMENT,本单位
    经办,社区端,claimPayer archiveImport,本单位
    经办,镇街端,findPerson,本区划
    """

  let chain: MemoryChain

  init() async throws {
    let members = try Participants(file: Checkout.root.appending(path: "genesis/systems.json"))
    chain = try MemoryChain("city", of: members, rules: TestRules.version, safeguards: [])
    for unit in ["A", "B", "C"] {
      try await change(.unit(unit), .open(region: "460105", insurance: ""))
      try await set(.station, "S", of: .unit(unit), scope: "社区端")
      try await confirmStation(of: unit)
      try await set(.right, "R", of: .unit(unit), scope: "经办")
    }
    try await publish("460100:RIGHTS-1", Self.rights)
  }

  static func person(_ number: Int) -> String {
    let digits = "11010119700307\(100 + number)"
    return digits + IdentityNumber.checkDigit(of: digits.compactMap(\.wholeNumberValue))
  }

  static func table(_ heading: String, _ rows: [String]) -> ByteSource {
    ByteSource(Array(([heading] + rows).joined(separator: "\n").utf8))
  }

  static func enrolments(_ numbers: [Int], in unit: String, from day: String = "2025-01-01")
    -> [String]
  {
    ["身份证号,统筹区,险种,开始日期,社区编码"] + numbers.map { "\(person($0)),460105,390,\(day),\(unit)" }
  }

  func confirmStation(_ number: String = "S", of unit: String, as member: String = "review-1")
    async throws
  {
    let session = chain[member]
    let account = try await Accounts.asset(session.account(of: .unit(unit)))
    let value = try #require(try await session.visible([account]).values.first)
    try await session.submit(
      session.change(
        accountOf: .unit(unit), .confirm((.station, number), reason: ""),
        basedOn: UInt32(Accounts.version(of: value))))
  }

  func change(_ owner: AccountOwner, _ change: AccountChange) async throws {
    try await chain["insurance"].submit(chain["insurance"].change(accountOf: owner, change))
  }

  func set(
    _ kind: AccountStanding.Kind, _ number: String, of owner: AccountOwner, scope: String = "",
    from: UInt32 = 20_200_101, until: UInt32 = 0, in region: String = "460105", at unit: String = ""
  ) async throws {
    try await change(
      owner,
      .set(
        (kind, number), region: region, from: from, until: until, scope: scope, institution: unit,
        isChosen: false))
  }

  func publish(
    _ name: String, _ table: String, from: UInt32 = 20_200_101, approves: Bool = true
  ) async throws {
    let facts = PublicationFacts(.rule, title: "权限", document: "", from: from, until: 0)
    try await chain["insurance"].submit(
      chain["insurance"].publish(name, facts, documents: [Array(table.utf8)]))
    if approves { try await chain.step("approve", Publications.asset(name), as: "review-1") }
  }

  func propose(_ numbers: [Int], in unit: String) async throws {
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).csv")
    defer { try? FileManager.default.removeItem(at: file) }
    try Data(Self.enrolments(numbers, in: unit).joined(separator: "\n").utf8).write(to: file)
    try await chain.record(Accounts.self, in: file, count: numbers.count)
  }

  func enrol(_ numbers: [Int], in unit: String) async throws {
    try await propose(numbers, in: unit)
    let outcomes = try await confirm(Self.enrolments(numbers, in: unit))
    try #require(outcomes == numbers.map { _ in "confirmed" })
  }

  func permit(_ operation: String, at unit: String, as member: String = "insurance") async throws
    -> Permit
  {
    try await Permit(for: operation, at: unit, in: chain[member])
  }

  func tables(_ operation: String, at unit: String?, as member: String) async throws -> EntryTables
  {
    var tables = EntryTables(in: chain[member], by: "staff:\(member)")
    if let unit { tables.permit = try await permit(operation, at: unit, as: member) }
    return tables
  }

  func confirm(_ lines: [String], at unit: String? = nil, as member: String = "review-1")
    async throws -> [String]
  {
    try await tables("confirmEntries", at: unit, as: member)
      .confirm(Self.table(lines[0], Array(lines[1...])), region: nil, reason: "").words
  }

  func move(_ rows: [(Int, String)], at unit: String? = nil, as member: String) async throws
    -> [String]
  {
    try await tables("moveEnrolments", at: unit, as: member)
      .move(Self.table("身份证号,转出单位,转入单位", rows.map { "\(Self.person($0)),\($1)" })).words
  }

  func account(_ number: Int) async throws -> AccountState {
    try #require(try await chain["insurance"].accounts(of: .person(Self.person(number))).first)
  }

  func units(of number: Int) async throws -> [String] {
    try await account(number).standings.filter { $0.status == .inForce }.map(\.institution)
  }

  func find(_ number: Int, at unit: String) async throws -> String? {
    try await fault { try await permit("findPerson", at: unit).check(.person(Self.person(number))) }
  }
}

private func fault(of work: () async throws -> Void) async throws -> String? {
  do { try await work() } catch let fault as FileFault { return fault.code }
  return nil
}

extension EntryTables.Report {
  fileprivate var words: [String] { rows.map { $0.fault?.code ?? $0.outcome.rawValue } }
}

@Suite struct CommunityTests {
  private let outside = "station.out_of_scope"
  private let city: City

  init() async throws { city = try await City() }

  @Test("A table confirms only the entries that wait as its rows have them")
  func confirming() async throws {
    try await city.propose([1, 2], in: "A")
    let rows = City.enrolments([1, 3], in: "A") + City.enrolments([2], in: "B")[1...]
    #expect(try await city.confirm(rows, as: "review-2").last == "account.other_entry")
    #expect(
      try await city.confirm(rows) == ["known", "account.other_entry", "account.other_entry"])
    #expect(try await [city.units(of: 1), city.units(of: 2)] == [["A"], []])
    let second = City.enrolments([2], in: "A")
    let longer = [second[0] + ",结束日期", second[1] + ",2099-12-31"]
    #expect(try await city.confirm(longer) == ["account.other_entry"])
    #expect(try await city.confirm(second, at: "B") == [outside])
    #expect(try await city.confirm(second, at: "A") == ["confirmed"])
  }

  @Test("The sender proposes a table's moves, and each receiver completes its own")
  func moving() async throws {
    try await city.enrol([1, 2, 3], in: "A")
    try await city.enrol([4], in: "C")
    let rows = [(1, "A,B"), (2, "a,C"), (4, "A,B"), (3, "A,Z")]
    #expect(try await city.move(rows, at: "B", as: "review-1") == rows.map { _ in outside })
    #expect(
      try await city.move(rows, at: "A", as: "insurance")
        == ["proposed", "proposed", outside, "account.unknown_unit"])
    #expect(try await city.move([rows[0]], at: "A", as: "review-1") == ["waiting"])
    #expect(try await city.move([rows[0]], at: "B", as: "insurance") == ["waiting"])
    #expect(try await [city.find(1, at: "A"), city.find(1, at: "B")] == [nil, outside])

    #expect(
      try await city.move(rows, at: "B", as: "review-1") == ["moved", outside, outside, outside])
    #expect(try await [city.find(1, at: "A"), city.find(1, at: "B")] == [outside, nil])
    #expect(try await [city.units(of: 1), city.units(of: 2)] == [["B"], ["A"]])
    #expect(
      try await city.move(Array(rows[..<3]), as: "review-1")
        == ["known", "moved", "account.not_in_unit"])
  }

  @Test("A new proposal replaces the former one, and a withdrawn one can be made again")
  func changedMinds() async throws {
    try await city.enrol([1], in: "A")
    for row in ["A,B", "A,C"] {
      #expect(try await city.move([(1, row)], at: "A", as: "insurance") == ["proposed"])
    }
    #expect(try await city.move([(1, "A,B")], at: "B", as: "review-1") == [outside])
    let account = try await city.account(1)
    let entry = (AccountStanding.Kind.enrolment, try #require(account.standings.last).number)
    for (unit, code) in [("A", nil), ("B", outside), ("C", nil)] {
      let permit = try await city.permit("accountEndStanding", at: unit)
      #expect(try await fault { try permit.check(.end(entry), in: account) } == code)
    }
    try await city.change(.person(City.person(1)), .end(entry, reason: ""))
    #expect(try await city.move([(1, "A,C")], at: "C", as: "review-1") == [outside])
    #expect(try await city.move([(1, "A,C")], at: "A", as: "insurance") == ["proposed"])
    #expect(try await city.move([(1, "A,C")], at: "C", as: "review-1") == ["moved"])
  }

  @Test("No unit takes a person by a proposal of its own")
  func taking() async throws {
    // B proposes while nobody has the person, and A is quicker.
    try await city.propose([1], in: "B")
    #expect(try await city.find(1, at: "B") == outside)
    let free = try await city.account(1)
    try await city.enrol([1], in: "A")
    #expect(try await city.move([(1, "A,B")], at: "B", as: "review-1") == [outside])
    #expect(try await city.confirm(City.enrolments([1], in: "B"), at: "B") == [outside])

    let (permit, taken) = try await (city.permit("accountSetStanding", at: "B"), city.account(1))
    func setting(_ number: String, at unit: String, in account: AccountState) async throws
      -> String?
    {
      let entry = AccountStanding.with {
        ($0.number, $0.institution, $0.place) = (number, unit, "460105")
      }
      return try await fault { try permit.check(.set(entry), in: account) }
    }
    #expect(try await setting("E", at: "B", in: free) == nil)
    #expect(try await setting("E", at: "C", in: free) == outside)
    #expect(try await setting("ZY-1", at: "B", in: free) == outside)
    #expect(try await setting("E", at: "B", in: taken) == outside)
  }

  @Test("A further tag brings no stranger's number into a unit's scope")
  func strangersNumber() async throws {
    try await city.enrol([1], in: "A")
    let (session, passport) = (city.chain["insurance"], "EA1234567")
    let own = try await session.account(of: .person(City.person(1)))
    func filing() async throws -> String? {
      let file = """
        {"code": "DA1", "place": "460105", "date": "2025-09-01", "institution": "镇中心", \
        "identityNumber": "\(City.person(1))", "insuredCode": "\(passport)", \
        "enrolments": [{"insurance": "390"}]}
        """
      var record = NewRecord(call: ArchivePut.with { $0.draft.name = "460105:DA1" })
      record.persons = [NewRecord.Person(part: .person, identifier: City.person(1))]
      record.contents = [PlainContent(schema: 0, Array(file.utf8))]
      let screened = try await city.permit("archiveImport", at: "A").screen([record])
      return try await fault { _ = try screened[0].get() }
    }
    #expect(try await filing() == "station.new_code")

    var call = AccountChangeTag()
    (call.record, call.tag.kind) = (own, .insuredCode)
    call.tag.tag = try await session.ledger.blindIndexes(for: session.identity)[0]
      .insuredPerson(passport).hex
    try await session.submit(Plan(Accounts.name, "addTag", call))
    #expect(try await filing() == nil)
    for (operation, code) in [("findPerson", nil), ("claimPayer", outside)] {
      let permit = try await city.permit(operation, at: "A")
      #expect(try await fault { try await permit.check(.person(passport)) } == code)
    }

    try await city.chain.record(
      Accounts.self,
      [#"{"person": "\#(passport)", "facts": {"type": "PASSPORT", "place": "460106"}}"#])
    #expect(try await session.account(of: .person(passport)) != own)
  }

  @Test("All persons of a unit move, and a further person costs no request")
  func wholeUnit() async throws {
    try await city.enrol([1, 2], in: "A")
    try await city.enrol([3, 4, 5, 6, 7], in: "B")
    let client = WatchedClient(of: city.chain)
    _ = try await client.ledger.standing()
    var requests: [Int] = []
    for (unit, count) in [("A", 2), ("A", 2), ("B", 5), ("B", 5)] {
      let (member, word) =
        requests.count % 2 == 0 ? ("insurance", "proposed") : ("review-1", "moved")
      _ = try await client[member].tags(of: .unit(unit))
      let cost = try await client.cost {
        let report = try await EntryTables(in: client[member], by: nil)
          .move(allOf: unit, to: "C", from: CalendarDate(number: 20_250_701))
        #expect(report.words == Array(repeating: word, count: count))
      }
      requests.append(cost.requests)
    }
    #expect(requests[2] <= requests[0] && requests[3] <= requests[1])
    let days = try await city.account(7).standings.map { [$0.fromDate, $0.untilDate] }
    #expect(days == [[20_250_101, 20_250_630], [20_250_701, 0]])
    let stranger = try await city.tables("moveEnrolments", at: "A", as: "insurance")
    #expect(try await stranger.move(allOf: "C", to: "A", from: nil).rows.isEmpty)
  }

  @Test("A station waits until a second person has confirmed its region")
  func region() async throws {
    try await city.enrol([1], in: "A")
    let handler = city.chain["insurance"]
    let account = try await Accounts.asset(handler.account(of: .unit("A")))
    let wider = AccountChange.set(
      (.station, "S"), region: "460100", from: 20_250_101, until: 0, scope: "社区端", institution: "",
      isChosen: false)
    try await city.change(.unit("A"), wider)
    #expect(try await city.find(1, at: "A") == "station.unconfirmed")
    #expect(try await handler.unconfirmedStation(in: account)?.refusalCode == "station.unconfirmed")
    await #expect(throws: LedgerClientFault.self) {
      try await city.confirmStation(of: "A", as: "insurance")
    }
    try await city.confirmStation(of: "A")
    _ = try await city.permit("findPerson", at: "A")
    #expect(try await handler.unconfirmedStation(in: account) == nil)
    try await city.set(.station, "S", of: .unit("A"), scope: "社区端", until: 20_250_102, in: "460100")
    try await city.change(.unit("A"), wider)
    #expect(try await city.find(1, at: "A") == "station.unconfirmed")
  }

  @Test(
    "A table confirms no station for its first person, and refuses only that row",
    .enabled(if: TestRules.reach(4)))
  func samePerson() async throws {
    let handler = city.chain["insurance"]
    for (unit, person) in [("C001", "staff:H1"), ("C002", "staff:H2")] {
      try await city.change(.unit(unit), .open(region: "460105", insurance: ""))
      let station = AccountChange.set(
        (.station, "S"), region: "460100", from: 20_250_101, until: 0, scope: "社区端",
        institution: "", isChosen: false)
      try await handler.submit(
        handler.naming(person, in: handler.change(accountOf: .unit(unit), station)))
    }
    let rows = ["C001", "C002"].map { "\($0),统一社会信用代码,460100,基层站点,S,社区端,2025-01-01" }
    let table = City.table("身份证号,证件类型,统筹区,登记类别,登记编号,范围,开始日期", rows)
    func confirm(by person: String) async throws -> [String] {
      try await EntryTables(in: city.chain["review-1"], by: person)
        .confirm(table, region: nil, reason: "").words
    }
    let first = try await confirm(by: "staff:H1")
    #expect(first == ["record.same_staff", "confirmed"])
    let second = try await confirm(by: "staff:R1")
    #expect(second == ["confirmed", "known"])
  }

  @Test("A unit works while it is one station, and has an agreement if it ever had one")
  func admission() async throws {
    try await city.enrol([1], in: "A")
    #expect(try await city.find(1, at: "Z") == "station.not_admitted")
    try await city.set(.agreement, "X1", of: .unit("A"), until: 20_201_231)
    #expect(try await city.find(1, at: "A") == "station.no_agreement")
    // The account's value forgets this one.
    try await city.change(.unit("A"), .end((.agreement, "X1"), reason: ""))
    try await city.set(.right, "R2", of: .unit("A"), scope: "其他")
    #expect(try await city.find(1, at: "A") == "station.no_agreement")
    try await city.set(.agreement, "X2", of: .unit("A"), in: "460200")
    #expect(try await city.find(1, at: "A") == "station.no_agreement")
    try await city.set(.agreement, "X3", of: .unit("A"))
    #expect(try await city.find(1, at: "A") == nil)

    try await city.set(.station, "S2", of: .unit("B"), scope: "镇街端")
    try await city.confirmStation("S2", of: "B")
    #expect(try await city.find(1, at: "B") == "station.not_admitted")
    try await city.change(.unit("B"), .end((.station, "S"), reason: ""))
    #expect(try await city.find(1, at: "B") == nil)
    #expect(
      try await fault { _ = try await city.permit("moveEnrolments", at: "B") } == "station.no_right"
    )
    try await city.change(.unit("B"), .end((.right, "R"), reason: ""))
    #expect(try await city.find(1, at: "B") == "station.no_right")
  }

  @Test("The last approved table counts, and its withdrawal revives no other")
  func tables() async throws {
    try await city.enrol([1], in: "A")
    let wide = "角色,渠道,事项,范围\n经办,社区端,findPerson,全部"
    try await city.publish("460000:RIGHTS-1", wide)
    try await city.publish("460100:RIGHTS-2", wide, approves: false)
    try await city.publish("460100:RIGHTS-3", wide, from: 20_990_101)
    #expect(try await city.find(1, at: "B") == outside)
    try await city.chain.step("withdraw", Publications.asset("460100:RIGHTS-2"), as: "insurance")
    #expect(try await [city.find(1, at: "A"), city.find(1, at: "B")] == [nil, outside])
    for number in 4...9 {
      try await city.publish("460100:RIGHTS-\(number)", wide, approves: number == 9)
    }
    #expect(try await city.find(1, at: "B") == nil)
    try await city.chain.step("withdraw", Publications.asset("460100:RIGHTS-9"), as: "insurance")
    #expect(try await city.find(1, at: "A") == "station.no_rule")
  }

  @Test(
    "A table of rights that no desk could use is not published",
    arguments: [
      ("2", "events,全部", "events"), ("2", "accountSetStanding,全部", "accountSetStanding/参保"),
      ("2", "claimSearch,本区划", "全部"), ("2", "findPerson/参保,全部", "findPerson"),
      ("2", "findPerson,本人", "本单位"), ("3", "findPerson,全部", "no 460100:RIGHTS-2"),
      ("02", "findPerson,全部", "a number from 1"),
    ])
  func badTables(number: String, row: String, words: String) async throws {
    let error = await #expect(throws: (any Error).self) {
      try await city.publish("460100:RIGHTS-\(number)", "角色,渠道,事项,范围\n经办,社区端,\(row)")
    }
    let said = (error as? DocumentFault).map { "\(FileFault($0).reason)" } ?? "\(error as Any)"
    #expect(said.contains(words), "\(said)")
  }

  @Test("A month marks the settlements outside their institution's known agreements")
  func agreements() async throws {
    let settled = [("P1", 10), ("P1", 11), ("P1", 20), ("P2", 11)]
    try await city.chain.record(
      Settlements.self,
      settled.map { unit, day in
        """
        {"name": "460000:\(unit)-\(day)", "person": "\(City.person(day))", "facts": \
        {"carePlace": "460000", "enrolmentPlace": "460100", "date": 202509\(day), \
        "institution": "\(unit)", "institutionName": "药店", "insurance": "310", \
        "totalFen": 30000, "pooledFen": 20000, "cashFen": 10000}}
        """
      })
    try await city.change(.unit("P1"), .open(region: "460105", insurance: ""))
    try await city.set(.agreement, "X1", of: .unit("P1"), until: 20_250_910)
    try await city.set(.agreement, "X2", of: .unit("P1"), from: 20_250_920)
    let first = try #require(CalendarDate(number: 20_250_901))
    let session = WatchedClient(of: city.chain)["insurance"]
    let rows = try await WholeMonth(first, in: session).claim(in: "460000", Decision()).rows
    #expect(rows.map(\.outsideAgreement) == [1, 0] && rows.map(\.unlisted) == [0, 0])
    let marked = rows.flatMap(\.findings).filter { $0.verdict == .outsideAgreement }
    #expect(marked.map(\.settlement) == ["460000:P1-11"])
  }
}
