import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// The accounts' entries decide whether a claim is due, and by which row.
@Suite(.judged) struct EntryTests {
  @Test(
    "Entitlement counts as of the day of care, also for a typed amount",
    arguments: [
      (nil, nil, "claim.no_enrolment"), ("390", nil, "claim.not_enrolled"),
      ("310", 20_250_630, "claim.not_enrolled"),
      ("310", 20_250_930, nil),
    ] as [(String?, UInt32?, String?)])
  func entitlement(insurance: String?, until: UInt32?, cause: String?) async throws {
    let province = try await Province(enrolledIn: nil)
    if let insurance {
      try await province.bureau.enter(
        .enrolment, insurance, for: .person(province.person), until: until ?? 0)
    }
    let name = try await province.bureau.submit(province.bill(1_000_000) { $0.admitted = $0.day })
    #expect(
      await code {
        try await province.bureau.assess(name) { ($0.policies, $0.typedFen) = ([], 100) }
      } == cause)
  }

  @Test("A suspension that is entered after the assessment stops the approval")
  func lateSuspension() async throws {
    let province = try await Province()
    let name = try await province.bureau.submit(province.bill(1_000_000) { $0.admitted = $0.day })
    try await province.bureau.assess(name)
    try await province.bureau.pass(name)
    try await province.bureau.enter(
      .suspension, "", for: .person(province.person), from: 20_250_901, until: 20_250_930)
    #expect(await code { try await province.bureau.decide(name) } == "claim.suspended")
  }

  @Test(
    "A right that ends after the approval stops the batch's last review, or its order",
    arguments: [2, 3], [20_250_901, 20_250_905] as [UInt32])
  func lossAfterApproval(reviews: Int, from day: UInt32) async throws {
    let province = try await Province()
    let bill = try await province.bill(1_000_000) { $0.admitted = 20_250_901 }
    try await province.bureau.pick([province.grant(bill).name])
    try await province.nation.settle()
    for _ in 1...reviews { try #require(try await province.bureau.carryOn()) }
    try await province.bureau.enter(
      .suspension, "", for: .person(province.person), from: day, until: 20_250_930)
    #expect(await code { _ = try await province.bureau.carryOn() } == "fund.due_less")
    #expect(province.bureau.lines.isEmpty)
  }

  @Test("A missing grade is named, and the handler may state it")
  func missingGrade() async throws {
    let province = try await Province(WorkedCaseTests.employees)
    let name = try await province.bureau.submit(province.bill(1_000_000))
    #expect(await code { try await province.bureau.assess(name) } == "claim.no_grade")
    let result = try await province.bureau.assess(name) { $0.grade = "三级" }
    #expect(result.assessment.grantedFen == 739_500)
    #expect(result.notes.compactMap(\.refusalCode) == ["claim.stated_fact"])
    try await province.approve(name)
  }

  @Test(
    "Reviewers are told of an entry that chooses a row, until a second person confirms it",
    arguments: [.aid, .licence, .filing] as [AccountStanding.Kind])
  func unconfirmedEntry(kind: AccountStanding.Kind) async throws {
    let (row, scope) = try #require(
      [.aid: (",低保,", "低保"), .licence: ("一级,,", "一级"), .filing: (",,异地备案", "110100")][kind])
    let province = try await Province(["统筹,310,,\(row),每次,0,,,90%", "统筹,310,,,,,每次,0,,,60%"])
    let bill = try await province.bill(1_000_000) { $0.hospital = "H11010000001" }
    let owner: AccountOwner = kind == .licence ? .unit(bill.hospital) : .person(province.person)
    let number = try await province.bureau.enter(kind, scope, for: owner, confirms: false)
    let name = try await province.bureau.submit(bill)
    let assessed = try await province.bureau.assess(name)
    #expect(assessed.assessment.grantedFen == 900_000)
    func notes() async throws -> [String]? {
      try await province.nation["hainan"]["review-2"].explain(claim: name)?.notes
        .compactMap(\.refusalCode)
    }
    #expect(try await notes() == ["claim.unconfirmed_entry"])
    try await province.bureau.confirm((kind, number), of: owner, by: Bureau.staff("insurance"))
    #expect(try await notes() == ["claim.unconfirmed_entry"])
    try await province.bureau.confirm((kind, number), of: owner)
    #expect(try await notes() == [])
  }

  @Test("Two people end an enrolment on a day that is past", arguments: [false, true])
  func pastEnd(hasEnded: Bool) async throws {
    let province = try await Province(enrolledIn: nil)
    let (bureau, handler, owner) = (
      province.bureau, province.handler, AccountOwner.person(province.person)
    )
    let entry = (
      AccountStanding.Kind.enrolment, try await bureau.enter(.enrolment, "310", for: owner)
    )
    func take(_ change: AccountChange) async throws {
      try await handler.submit(
        handler.naming(Bureau.staff("insurance"), in: handler.change(accountOf: owner, change)))
    }
    func set(until: UInt32) async throws {
      try await take(
        .set(
          entry, region: "460100", from: 20_240_101, until: until, scope: "310", institution: "",
          isChosen: false))
    }
    if hasEnded { try await take(.end(entry, reason: "")) }
    #expect(await code { try await set(until: 0) } == "record.conflict")
    try await set(until: 20_250_630)
    let name = try await bureau.submit(province.bill(1_000_000) { $0.admitted = $0.day })
    #expect(try await bureau.assess(name).assessment.grantedFen == 800_000)
    try await bureau.confirm(entry, of: owner)
    #expect(await code { try await bureau.pass(name) } == "claim.not_enrolled")
    #expect(try await province.grant(province.bill(100_000) { $0.day = 20_250_630 }).fen == 80_000)
  }

  @Test("A filing that names no region is a to-do if a row asks for the place of care")
  func filingWithoutRegion() async throws {
    let province = try await Province(["统筹,310,,,,异地备案,每次,0,,,90%", "统筹,310,,,,,每次,0,,,60%"])
    try await province.bureau.enter(.filing, "异地长期居住", for: .person(province.person))
    let bill = try await province.bill(1_000_000) { $0.hospital = "H11010000001" }
    #expect(await code { try await province.grant(bill) } == "claim.no_place")
  }

  @Test(
    "A row finds its entry in another spelling, and a word that it may mean is a warning",
    arguments: [
      (.licence, "三级", "三甲", true, false), (.licence, "1级医院", "一级甲等", true, false),
      (.licence, "一级及以下", "未定级", true, false), (.licence, "二级及以上", "三级", true, false),
      (.licence, "一级及以下", "二级", false, false), (.licence, "三级", "二级", false, false),
      (.licence, "社区", "社区卫生服务中心", false, true), (.licence, "基层", "一级", false, true),
      (.licence, "三级甲等", "三甲综合医院", true, false), (.licence, "三级甲等", "三级", false, true),
      (.benefit, "退休人员", "退休", true, false), (.benefit, "退休", "高血压", false, false),
      (.benefit, "退休", "提前退休", false, true), (.aid, "低保", "低保对象", true, false),
      (.aid, "低保", "低保边缘", false, true), (.aid, "低保", "最低生活保障", false, true),
    ] as [(AccountStanding.Kind, String, String, Bool, Bool)])
  func words(kind: AccountStanding.Kind, word: String, scope: String, fits: Bool, warns: Bool)
    throws
  {
    var (term, row, entry) = (PublicationTerm(), PublicationRow(), AccountStanding())
    if kind == .licence { row.grade = word } else { row.group = word }
    (term.scheme.rows, entry.kind, entry.scope) = ([row, PublicationRow()], kind, scope)
    let table = try #require(BenefitTable(term))
    var visit = VisitConditions()
    (visit.grades, visit.groups) = ([scope], [scope])
    #expect(try table.row(of: .pooled, for: table.spell(visit)) == (fits ? 0 : 1))
    #expect(table.misses(entry) == warns)
  }
}
