import BuiltinContracts
import Clocks
import Documents
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

@Suite(.judged) struct MonthFundTests {
  let province: Province
  var bills: [Bill] = []

  /// Patients of two cities, and a visitor.
  init() async throws {
    province = try await Province()
    let all: [(home: String, funds: [String: Int64], account: Int64)] = [
      ("460100", ["310100": 1_400_000, "330100": 100_000, "320100": 200_000], 250_000),
      ("460200", ["310100": 800_001, "610100": 120_000], 0),
      ("110100", ["310100": 1_200_000, "330100": 300_000], 100_000),
    ]
    for (number, (home, funds, account)) in all.enumerated() {
      bills.append(
        try await province.bill(2_000_000) {
          ($0.person, $0.home, $0.funds, $0.accountFen) = (
            Visit(number + 1).person, home, funds, account
          )
        })
    }
  }

  @Test("A hospital's claims and its patients' cash make its bills, also after a refund")
  func bill() async throws {
    #expect(try await claimMonth() == [nil, "serious", "account", "civil", "aid"])
    try await province.bureau.pay(claims().map(\.name), in: province.nation)
    #expect(province.paidFen + bills.map(\.cashFen).sum == bills.map(\.totalFen).sum)
    #expect(try await claimMonth() == [])

    try await refund(bills[0])
    #expect(
      try await province.handler.debts().map(\.fen).sum == bills[0].totalFen - bills[0].cashFen)
    #expect(try await claimMonth() == [nil, "serious", "account", "civil"])
    let rest = bills.dropFirst()
    #expect(
      try claims().map(\.state.grantedFen).sum + rest.map(\.cashFen).sum == rest.map(\.totalFen).sum
    )
    #expect(try await differences() == [])
  }

  @Test("Claims for which a batch has no room go into the next")
  func fullBatch() async throws {
    try await claimMonth()
    let terms = BatchTerms(
      bank: "bank", payer: Bureau.fundAccount, person: Bureau.staff("treasurer"))
    var left: [Int] = []
    for batch in ["460000:B1", "460000:B1", "460000:B2"] {
      let month = try province.bureau.month(as: "treasurer")
      left.append(try await month.pay(batch: batch, terms, atMost: 3).refused)
    }
    #expect(left == [2, 2, 0])
    #expect(try Set(claims().map(\.state.payment)).count == 5)
  }

  @Test("A batch does not take the claims of another batch whose name begins with its own")
  func similarBatchNames() async throws {
    try await claimMonth()
    let terms = BatchTerms(
      bank: "bank", payer: Bureau.fundAccount, person: Bureau.staff("treasurer"))
    let month = try province.bureau.month(as: "treasurer")
    _ = try await month.pay(batch: "460000:B-2", terms, atMost: 3)
    #expect(try await month.pay(batch: "460000:B", terms, atMost: 3).refused == 0)
    let payments = try claims().map(\.state.payment.withoutRegion).sorted()
    #expect(payments == ["B-1", "B-2", "B-2-1", "B-2-2", "B-2-3"])
  }

  @Test("A repeated step that changes the batch's paying account is reported as a change")
  func otherPayer() async throws {
    try await claimMonth()
    let month = try province.bureau.month(as: "treasurer")
    func changedRows(payingFrom account: String) async throws -> Int {
      let terms = BatchTerms(bank: "bank", payer: account, person: Bureau.staff("treasurer"))
      return try await month.pay(batch: "460000:B1", terms).rows.count(where: \.isChanged)
    }
    #expect(try await changedRows(payingFrom: Bureau.fundAccount) == 5)
    #expect(try await changedRows(payingFrom: Bureau.fundAccount) == 0)
    #expect(try await changedRows(payingFrom: Visit(9).account) == 5)
    let batch = try province.bureau.chain.value(FundState.self, Funds.asset("460000:B1"))
    #expect(batch?.account == Visit(9).account)
  }

  @Test("The regions make the province, also when a later month sets a debt off")
  func regions() async throws {
    try await claimMonth()
    try await province.bureau.pay(claims().map(\.name), in: province.nation)
    #expect(try sums() == ["460100": 1_950_000, "460200": 920_001, "110000": 1_600_000])
    try await refund(bills[1])
    try await province.bill(3_000_000) {
      ($0.day, $0.funds) = (20_251_002, ["310100": 2_000_000, "610100": 500_000])
    }
    try await claimMonth(10)
    #expect(try sums() == ["460100": 4_450_000, "460200": 0, "110000": 1_600_000])
    #expect(try sums().values.reduce(0, +) == claims().map(\.state.grantedFen).sum)
    #expect(try await differences() == [])
  }

  @Test("Both sides of a clearing add up to zero, also after a refund")
  func clearing() async throws {
    let sides = [(Bureau(province.nation["beijing"]), "110000"), (province.bureau, "460000")]
    func clear() async throws -> [Int64] {
      var changed: [Int64] = []
      for (bureau, region) in sides {
        changed.append(
          try await bureau.month(as: "insurance").claimBetweenProvinces(
            in: region, .of("insurance")
          ).changedFen)
        try await province.nation.settle()
      }
      for (bureau, _) in sides {
        let rows = try await bureau.approveMonth().rows.filter(\.isBetween)
        #expect(
          rows.map(\.status) == ["approved", "approved", "approved"], "\(rows.map(\.refusal))")
        #expect(rows.allSatisfy { $0.otherSideFen == -$0.ownSideFen })
      }
      return changed
    }
    #expect(try await clear() == [1_600_000, -1_600_000])
    #expect(try await clear() == [0, 0])
    let own = try sides[0].0.chain.records(ClaimState.self, Claims.name).filter {
      !$0.state.head.hasOrigin
    }
    #expect(own.map(\.state.facts.restsOnName) == [false, false, false])
    #expect(own.flatMap(\.state.regions).map(\.code) == ["110100", "110100", "110100"])
    try await refund(bills[2])
    #expect(try await clear() == [-1_600_000, 1_600_000])
  }

  @Test("Home orders no payment for a settlement that it knows is refunded")
  func refundBeforeOrder() async throws {
    let beijing = Bureau(province.nation["beijing"])
    _ = try await beijing.month(as: "insurance").claimBetweenProvinces(
      in: "110000", .of("insurance"))
    let names = try await beijing.approveMonth().rows.compactMap(\.claimName)
    try await refund(bills[2])
    #expect(await code { try await beijing.pay(names, in: province.nation) } == "fund.not_approved")
    #expect(beijing.lines.isEmpty)
  }

  @Test("A side whose sum differs from the other's is approved only despite differences")
  func differingSides() async throws {
    let beijing = Bureau(province.nation["beijing"])
    _ = try await province.bureau.month(as: "insurance").claimBetweenProvinces(
      in: "460000", .of("insurance"))
    try await province.bill(100_000) {
      ($0.person, $0.home, $0.funds) = (Visit(9).person, "110100", ["310100": 50_000])
    }
    _ = try await beijing.month(as: "insurance").claimBetweenProvinces(
      in: "110000", .of("insurance"))
    #expect(
      try await beijing.approveMonth().rows.map { $0.refusal != nil } == [true, false, false])
    #expect(try await beijing.approveMonth(despiteDifferences: true).changedFen == 1_250_000)
  }

  /// - Returns: The funds whose claims were approved.
  @discardableResult
  func claimMonth(_ number: Int = 9) async throws -> [String?] {
    let made = try await province.bureau.month(number, as: "insurance").claim(
      in: "460000", .of("insurance"))
    let approved = try await province.bureau.approveMonth(number)
    #expect((made.rows + approved.rows).compactMap(\.refusal).map { "\($0)" } == [])
    return approved.rows.filter(\.isChanged).map(\.fund)
  }

  private func differences() async throws -> [String] {
    var check = MoneyCheck(
      province.handler.ledger, insurance: "310",
      month: try province.bureau.month(as: "insurance").first, readsRecords: true)
    try await check.check(institution: bills[0].hospital, today: province.handler.today)
    return check.differences.map(\.record)
  }

  func refund(_ bill: Bill) async throws {
    try await province.bureau.step("refund", Settlements.asset(bill.settlement), as: "insurance")
    try await province.nation.settle()
  }

  func claims() throws -> [(name: String, state: ClaimState)] {
    try province.nation["hainan"].records(ClaimState.self, Claims.name)
  }

  func sums() throws -> [String: Int64] {
    Dictionary(try claims().flatMap(\.state.regions).map { ($0.code, $0.fen) }, uniquingKeysWith: +)
  }
}
