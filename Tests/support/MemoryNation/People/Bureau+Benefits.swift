import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import LedgerStore
import Wording

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import PaymentWorkflows
@testable import RecordWorkflows

extension Nation {
  static let policyHeadings = "基金,险种,医疗类别,医院等级,人员类别,就医地,累计方式,起付线,再次起付线,年度限额,支付比例,起点2,比例2,起点3,比例3"

  /// The catalogue ML and the policy DY, from 2024 on. L1 has a price limit, and B1 is of class B.
  func publish(rows: [String], in province: String = "hainan") async throws {
    let catalogue = "目录编码,名称,甲乙类,自付比例,限价\nA1,示例甲类,甲,,\nB1,示例乙类,乙,10%,\nL1,示例限价,甲,,60\n"
    try await publish(.catalogue, "ML", in: province, catalogue, from: 20_240_101)
    let filled = rows.map { $0 + String(repeating: ",", count: 14 - $0.count { $0 == "," }) + "\n" }
    let table = Self.policyHeadings + "\n" + filled.joined()
    try await publish(.policy, "DY", in: province, table, from: 20_240_101)
  }

  /// Finance records the invoice, and Hainan its settlement.
  func record(_ bill: Bill, settles: Bool = true) async throws {
    try await record(invoice: bill.file)
    try await settle()
    if bill.isSettled, settles { try await recordSettlement(of: bill) }
  }

  func recordSettlement(of bill: Bill) async throws {
    var reading = Settlements.Reading()
    (reading.carePlace, reading.enrolmentPlace) = ("460000", bill.home)
    (reading.institution, reading.institutionName) = (bill.hospital, "示例医院")
    try await record(settlement: bill.settlementFile(), reading: reading)
    try await settle()
  }
}

// Claims from a table, as a handler imports them, and whole months.
extension Bureau {
  /// Opens the account if it is new, and enters a standing with a second member.
  /// - Returns: The entry's number.
  @discardableResult
  func enter(
    _ kind: AccountStanding.Kind, _ scope: String, for owner: AccountOwner,
    from: UInt32 = 20_240_101, until: UInt32 = 0, region: String = "460100", confirms: Bool = true
  ) async throws -> String {
    let registrar = chain["insurance"]
    if try await chain.stored.asset(Accounts.asset(registrar.account(of: owner))) == nil {
      try await registrar.submit(
        registrar.change(accountOf: owner, .open(region: region, insurance: "")))
    }
    let entry = (kind, "E\(chain.height)")
    let change = AccountChange.set(
      entry, region: region, from: from, until: until, scope: scope, institution: "",
      isChosen: false)
    try await registrar.submit(
      registrar.naming(Self.staff("insurance"), in: registrar.change(accountOf: owner, change)))
    if confirms, kind.needsAnother || [.aid, .licence, .filing].contains(kind) {
      try await confirm(entry, of: owner)
    }
    return entry.1
  }

  func confirm(
    _ entry: (AccountStanding.Kind, String), of owner: AccountOwner,
    by person: String = staff("review-1")
  ) async throws {
    let reviewer = chain["review-1"]
    try await reviewer.submit(
      reviewer.naming(person, in: reviewer.change(accountOf: owner, .confirm(entry, reason: ""))))
  }

  /// Submits and accepts a claim.
  func submit(_ bills: Bill..., with more: [String: Any] = [:]) async throws -> String {
    let name = chain.recordName("C\(chain.names(in: Claims.name).count + 1)")
    let facts: [String: Any] = [
      "business": "SCATTERED", "agency": "bureau", "insurance": bills[0].insurance,
      "date": chain["insurance"].today.number, "totalFen": bills.map(\.totalFen).sum,
      "askedFen": bills.map(\.cashFen).sum, "invoices": bills.map(\.key),
      "settlements": bills.map(\.settlement).filter { !$0.isEmpty },
    ]
    try await importClaim(
      ["name": name, "person": bills[0].person, "facts": facts.merging(more) { $1 }], updates: false
    )
    try await step("accept", Claims.asset(name), as: "insurance")
    return name
  }

  /// By the catalogue ML and the policy DY.
  @discardableResult
  func assess(_ name: String, change: (inout AssessClaim) -> Void = { _ in }) async throws
    -> AssessedClaim
  {
    var work = AssessClaim(name)
    work.costs = .catalogues([chain.recordName("ML")], codes: [])
    work.policies = [chain.recordName("DY/\(try claim(name)?.facts.insurance ?? "")")]
    work.decision = .of("insurance")
    change(&work)
    // Such a story means the papers alone, as if no catalogue were in force.
    if case .whole = work.costs {
      work.choice = try await PublicationChoice(among: [], in: name.placeOfRecord, on: chain.ledger)
    }
    let (plan, result) = try await work.prepare(in: chain["insurance"])
    try await chain["insurance"].submit(plan)
    return result
  }

  /// Two members enter the patient's account.
  func namePayee(of name: String, account: String = Bill.account) async throws {
    let entry = try PayeeEntry(claim: name, name: Visit.patientName, account: account)
    for member in ["insurance", "review-1"] {
      try await chain[member].submit(
        chain[member].namePayee(entry, .of(member), replaces: false).plan)
    }
  }

  /// The same, and the second one's client checks the claim.
  func pass(_ name: String) async throws {
    try await namePayee(of: name)
    try await chain["review-1"].check(
      claim(name) ?? ClaimState(), named: name, before: "review", by: Self.staff("review-1"))
    try await step("review", Claims.asset(name), as: "review-1")
  }

  /// Takes approved claims to the bank's answer.
  func pay(_ claims: [String], in nation: Nation) async throws {
    let name = try await pick(claims)
    try await nation.settle()
    while let batch = try chain.value(FundState.self, Funds.asset(name)),
      let step = nextStep(with: name, batch)
    {
      try await step()
      try await nation.settle()
    }
  }

  /// A month of 2025 as a member works on it. A node in memory has no stream of events.
  func month(_ number: Int = 9, as member: String) throws -> WholeMonth {
    guard let first = CalendarDate(year: 2_025, month: number, day: 1) else {
      throw CancellationError()
    }
    var month = WholeMonth(first, in: chain[member])
    month.log = { [chain] namespaces in
      try namespaces.sorted().flatMap { namespace in
        try chain.names(in: namespace).flatMap {
          try chain.events(of: AssetID(namespace: namespace, key: $0))
        }
      }
    }
    return month
  }

  /// Takes a month's assessed claims through their payees and both reviews.
  @discardableResult
  func approveMonth(_ number: Int = 9, despiteDifferences: Bool = false) async throws -> MonthReport
  {
    let codes = Set(try await month(number, as: "insurance").report().rows.map(\.institution))
      .sorted()
    let rows = codes.map { "\($0),\(Visit.hospitalName),\(Visit.account(ofInstitution: $0))\n" }
    for member in ["insurance", "review-1"] {
      _ = try await month(number, as: member).namePayees(
        from: Array(("医疗机构,收款人,收款账号\n" + rows.joined()).utf8), .of(member), replaces: false)
    }
    _ = try await month(number, as: "review-1").decide(
      .review, .of("review-1"), despiteDifferences: false, totalFen: nil)
    let report = try await month(number, as: "review-2").decide(
      .approve, .of("review-2"), despiteDifferences: despiteDifferences, totalFen: nil)
    guard hasEarlierRelease, try await chain.ledger.settings().needsUpgrade else { return report }
    var approved = report.rows
    for (place, row) in report.rows.enumerated() {
      guard let name = row.claimName, row.refusal?.description.contains("chain upgrade") == true
      else { continue }
      try await step("approve", Claims.asset(name), as: "review-2")
      approved[place].refusal = nil
      approved[place].isChanged = true
    }
    return MonthReport(report.period, approved)
  }
}
