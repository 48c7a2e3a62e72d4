import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import TestSupport
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// A fact that the papers leave open, or state in an unusual place, gets no default.
@Suite(.judged, .enabled(if: TestRules.reach(4))) struct UnclearPaperTests {
  @Test("An invoice's 门诊 does not explain its settlement's unknown kind of care")
  func unknownCare() async throws {
    let province = try await Province([
      "统筹,310,门诊,,,,年度,100,,1500,50%", "统筹,310,慢特病,,,,年度,200,,,85%",
    ])
    let bill = try await province.bill(2_000_000) {
      ($0.care, $0.accountFen, $0.reply) = ("门诊", 10_000, ["med_type": "9902"])
    }
    let name = try await province.bureau.submit(bill)
    #expect(await province.stop(of: name) == "publication.unknown_code")
    try await province.nation.publish(
      .codes, "CODES", in: "hainan", "代码类别,代码,含义\n医疗类别,9902,慢特病")
    #expect(try await province.bureau.assess(name).assessment.grantedFen == 1_683_000)
  }

  @Test("The maternity fund's payment is not granted again", arguments: ["310", "510"])
  func maternityFund(insurance: String) async throws {
    let province = try await Province(["统筹,\(insurance),生育,,,,每次,0,,4000,100%"])
    let bill = try await province.bill(1_000_000) {
      ($0.insurance, $0.funds) = (insurance, ["510100": 300_000])
      $0.reply = ["med_type": "52"]
    }
    #expect(try await province.grant(bill).fen == 100_000)
  }

  @Test(
    "A stay without a discharge stops if its day decides the year or the rows",
    arguments: [(20_241_202, 20_250_106), (20_250_225, 20_250_306)] as [(UInt32, UInt32)])
  func noDischarge(admitted: UInt32, issued: UInt32) async throws {
    let province = try await Self.province(raisedOn: "2025-03-01")
    func claim(admitted: UInt32, issued: UInt32) async throws -> String {
      try await province.bureau.submit(
        province.bill(1_000_000) {
          ($0.admitted, $0.day, $0.edits) = (admitted, issued, ["OutHospitalDate": "LeftOn"])
        })
    }
    let name = try await claim(admitted: admitted, issued: issued)
    for day in [0, admitted - 1, issued + 1] {
      #expect(await province.stop(of: name) { $0.careDate = day } == "claim.no_day")
    }
    let result = try await province.bureau.assess(name) { $0.careDate = admitted + 3 }
    #expect(result.assessment.grantedFen == 600_000)
    let seen = try await province.bureau.chain["review-2"].explain(claim: name)?.notes
    #expect(seen?.compactMap(\.refusalCode) == ["claim.stated_fact"])
    try await province.approve(name)
    let later = try await claim(admitted: 20_250_901, issued: 20_250_910)
    #expect(try await province.bureau.assess(later).assessment.grantedFen == 800_000)
  }

  @Test("A discharge counts in every form of a date")
  func writtenDischarge() async throws {
    let province = try await Self.province(raisedOn: "2025-01-01")
    let bill = try await province.bill(1_000_000) {
      ($0.day, $0.issued, $0.edits) = (20_241_205, 20_250_106, ["20241205": "2024/12/5"])
      $0.admitted = 20_241_201
    }
    #expect(try await province.grant(bill).fen == 600_000)
  }

  @Test("An eligible amount below the pooled fund's payment only fills its field")
  func filler() async throws {
    let province = try await Province(["统筹,310,,,,,每次,0,,,80%", "大病,310,,,,,年度,12000,,,50%"])
    let settled = try await province.bill(7_000_000) {
      ($0.day, $0.funds) = (20_250_310, ["310100": 4_000_000])
      $0.reply = ["inscp_scp_amt": "0", "fulamt_ownpay_amt": "20000"]
    }
    #expect(try await province.grant(province.bill(5_000_000)).fen == 4_400_000)
    let name = try await province.bureau.submit(settled)
    #expect(await province.stop(of: name) == "claim.above_settlement")
  }

  @Test("The handler's grade decides only what the licences leave open")
  func grades() async throws {
    let province = try await Province([
      "统筹,310,,三级甲等,,,每次,0,,,50%", "统筹,310,,二级,,,每次,0,,,80%", "统筹,310,,三级,,,每次,0,,,60%",
    ])
    let (bureau, bill) = (province.bureau, try await province.bill(1_000_000))
    let name = try await bureau.submit(bill)
    func check(_ grade: String, gives fen: Int64, _ note: String) async throws {
      let result = try await bureau.assess(name) { $0.grade = grade }
      #expect(result.assessment.grantedFen == fen, "\(grade)")
      #expect(result.notes.compactMap(\.refusalCode).first == note, "\(grade)")
    }
    try await bureau.enter(.licence, "三级", for: .unit(bill.hospital))
    try await check("三级甲等", gives: 500_000, "claim.stated_fact")
    try await check("二级", gives: 600_000, "claim.unused_option")
    try await bureau.enter(.licence, "二级", for: .unit(bill.hospital))
    for grade in ["", "一级"] {
      #expect(await province.stop(of: name) { $0.grade = grade } == "claim.no_grade")
    }
    try await check("三级", gives: 600_000, "claim.stated_fact")
    try await province.approve(name)
  }

  @Test("An invoice shows a retirement that nobody entered")
  func retired() async throws {
    let province = try await Province(["统筹,310,,,退休,,每次,0,,,90%", "统筹,310,,,,,每次,0,,,80%"])
    let type = "<MedicalInsuranceType>职工医保(退休)</MedicalInsuranceType>"
    let bill = try await province.bill(5_000_000) { $0.edits = ["</MainExt>": type + "</MainExt>"] }
    let name = try await province.bureau.submit(bill)
    #expect(await province.stop(of: name) == "claim.other_group")
    try await province.bureau.enter(.benefit, "退休", for: .person(province.person))
    #expect(await province.stop(of: name) == nil)
    #expect(try province.state(name).grantedFen == 4_500_000)
  }

  @Test("A paper states its admission and its 自费 as an e-invoice does", arguments: [true, false])
  func paper(isEnrolledLate: Bool) async throws {
    let province = try await Province(enrolledIn: nil)
    let (bureau, bill) = (province.bureau, Bill(1, of: province.person, fen: 5_000_000))
    try await bureau.enter(
      .enrolment, "310", for: .person(bill.person), from: isEnrolledLate ? 20_250_801 : 20_240_101)
    let table =
      String(decoding: bill.paperTable, as: UTF8.self).replacing("基金支付", with: "基金支付,入院日期,个人自费")
      + ",2025-07-01,20000"
    let papers = try PaperInvoice.all(in: Array(table.utf8), today: province.handler.today)
    for member in ["insurance", "review-1"] {
      _ = try await bureau.chain[member].enter(papers, by: Bureau.staff(member)) { _ in nil }
    }
    let name = try await bureau.submit(bill)
    let stop = await province.stop(of: name) { $0.costs = .whole }
    #expect(stop == (isEnrolledLate ? "claim.part_of_stay" : nil))
    #expect(try province.state(name).grantedFen == (isEnrolledLate ? 0 : 2_400_000))
  }

  @Test("A month has a further fund within the funds' sum, and not the hospital's own share")
  func fundsOfMonth() async throws {
    let province = try await Province()
    for (day, code) in zip(20_250_901..., ["330100", "99999737", "999997", "999997"]) {
      try await province.bill(5_000_000) {
        ($0.day, $0.funds) = (UInt32(day), ["310100": 3_920_000, code: 300_000])
        if day == 20_250_904 { $0.reply = ["fund_pay_sumamt": "39200", "hosp_part_amt": "3000"] }
      }
    }
    _ = try await province.bureau.month(as: "insurance").claim(in: "460000", .of("insurance"))
    let claims = try province.bureau.chain.records(ClaimState.self, Claims.name)
    #expect(claims.map(\.1.facts.askedFen).reduce(0, +) == 16_580_000)
  }

  @Test("An employee's stay passes the row for 退休, and has three bands and 大病")
  func bands() async throws {
    let province = try await Province([
      "统筹,310,住院,三级,退休,本地,每次,1300,650,100000,91%,30000,94%,40000,97%",
      "统筹,310,住院,三级定点医疗机构,,本地,每次,1300,650,100000,85%,30000,90%,40000,95%",
      "统筹,310,住院,,,,每次,1300,650,100000,70%", "大病,310,住院,,,,年度,5000,,,60%,50000,70%",
    ])
    let bill = try await province.bill(5_000_000)
    try await province.bureau.enter(.licence, "三级甲等", for: .unit(bill.hospital))
    #expect(try await province.grant(bill).fen == 4_415_800)
  }

  /// Its policy pays 60%, and 80% from a day on.
  private static func province(raisedOn day: String) async throws -> Province {
    let province = try await Province(["统筹,310,,,,,每次,0,,,60%"])
    try await province.nation.importItems(
      "基金,险种,累计方式,起付线,支付比例,开始日期\n统筹,310,每次,0,80%,\(day)", into: "DY", in: "hainan")
    try await province.nation.approveChanges(of: "DY", in: "hainan")
    return province
  }
}
