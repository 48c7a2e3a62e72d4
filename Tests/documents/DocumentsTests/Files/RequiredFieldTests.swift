import Testing

@testable import Documents

/// The required fields are those of Hunan's edition of the interface, V1.1.27. Fields that no
/// reader takes are left out too, and all values are invented.
@Suite("Each promised format, with only its required fields") struct RequiredFieldTests {
  private static let shares =
    "setl_id mdtrt_id medfee_sumamt=10 hifp_pay=6 fund_pay_sumamt=6 acct_pay=1 oth_pay=0"
  private static let row = "insu_admdvs=460000 begndate=2025-01-01 vali_flag rid"
  private static let sums =
    "medfee_sumamt fund_pay_sumamt stmt_begndate=2025-01-01 stmt_enddate=2025-01-31"
  private static let list = "psn_no mdtrt_id setl_id bill_code bill_no setl_end_date=2025-01-31"
  private static let messages: [[String]] = [
    ["2102 2207 2304", "setlinfo", "\(shares) psn_no med_type=21 psn_cash_pay=3", "settlement"],
    ["2103 2305", "setlinfo", "\(shares) psn_cash_pay=3", "settlement"],
    ["2208", "setlinfo", "\(shares) pdn_cash_pay=3", "settlement"],
    ["5203", "setlinfo", "\(shares) cash_payamt=3 refd_setl_flag=0", "settlement"],
    ["5204", "data", "setl_id feedetl_sn cnt pric det_item_fee_sumamt hilist_code", "feeDetails"],
    ["4101 4101A", "setlinfo", list, "settlementList"],
    ["4103", "setlinfo", "\(list) acct_pay psn_cashpay hi_type=310", "settlementList"],
    ["3201 3202", "data", "\(sums) fixmedins_setl_cnt", "reconciliation"],
    ["3201", "stmtinfo", "stmt_rslt", "reconciliation"],
    ["3203", "data", "setlym=202501 psntime medfee_sumamt fund_appy_sum", "reconciliation"],
    ["1304", "data", "med_list_codg vali_flag rid ver", "cataloguePage"],
    ["1312", "data", "\(row) hilist_code hilist_name chrgitm_lv=01", "cataloguePage"],
    ["1316", "data", "\(row) med_list_codg hilist_code", "cataloguePage"],
    ["1317", "data", "\(row) fixmedins_code medins_list_codg med_list_codg", "cataloguePage"],
    [
      "1318", "data", "\(row) hilist_code hilist_lmtpric_type hilist_pric_uplmt_amt",
      "cataloguePage",
    ],
    ["1319", "data", "\(row) hilist_code selfpay_prop_type=10 selfpay_prop=0.1", "cataloguePage"],
  ]

  private func read(_ text: String) throws(DocumentFault) -> FileContent {
    try FileReader().read(ByteSource(Array(text.utf8))).content
  }

  /// A field without a value has 1.
  private func object(_ fields: String) -> String {
    let pairs: [[Substring]] = fields.split(separator: " ").map { "\($0)=1".split(separator: "=") }
    return "{" + pairs.map { #""\#($0[0])": "\#($0[1])""# }.joined(separator: ", ") + "}"
  }

  @Test(arguments: messages)
  func message(_ parts: [String]) throws {
    for call in parts[0].split(separator: " ") {
      let text = #"{"infno": "\#(call)", "output": {"\#(parts[1])": \#(object(parts[2]))}}"#
      #expect(try read(text).kind.key == parts[3], "\(call)")
    }
  }

  @Test func chargesOf4103() throws {
    let item = object("item_sumamt=6 item_claa_sumfee=3 item_fulamt_ownpay_amt=2 item_ownpay_amt=1")
    guard
      case .settlementList(let list) = try read(
        #"{"setlinfo": \#(object(Self.list)), "iteminfo": [\#(item)]}"#)
    else { throw DocumentFault.unknownFile(places: []) }
    #expect(
      list.charges.flatMap { [$0.classA, $0.uncovered, $0.other] }.map({ $0?.rawValue }) == [
        300, 200, 100,
      ])
  }

  /// Each has its call, its code, its width, and the columns of code, flag, version and 生效时间.
  @Test(
    arguments: [
      ("1301", "X1", [97, 1, 79, 83, 96]), ("1302", "T1", [33, 1, 14, 18, 32]),
      ("1303", "J1", [83, 1, 65, 71]), ("1305", "001", [20, 1, 7, 15, 19]),
      ("1306", "C1", [71, 1, 68, 70]), ("1307", "J18", [24, 11, 19, 23]),
      ("1308", "47.01", [24, 11, 19, 23]), ("1309", "M1", [16, 1, 6, 10]),
      ("1310", "B1", [15, 2, 6, 10]), ("1311", "R1", [15, 2, 4, 8]),
      ("1313", "M8", [11, 2, 6, 10]),
      ("1314", "A01", [14, 6, 9, 13]), ("1315", "B01", [14, 6, 9, 13]),
    ] as [(String, String, [Int])])
  func catalogue(call: String, code: String, columns: [Int]) throws {
    var cells = Array(repeating: "null", count: columns[0])
    for (column, text) in zip(columns.dropFirst(), [code, "1", "V1", "2025-01-01 00:00:00"]) {
      cells[column - 1] = text
    }
    let hasPeriod = columns.count > 4
    if hasPeriod { cells[columns[4]] = "2025-06-30 23:59:59" }
    guard case .catalogue(let file) = try read(cells.joined(separator: "\t") + "\n")
    else { throw DocumentFault.unknownFile(places: []) }
    var entries = try file.entries()
    let entry = try entries.next()
    #expect([file.call, entry?.code] == [call, code])
    #expect(
      [entry?.from, entry?.until].compactMap({ $0?.number })
        == (hasPeriod ? [20_250_101, 20_250_630] : []))
  }

  @Test(arguments: [0, 1, 5], [1, 3])
  func resultOf3202(whole: Int, bare: Int) throws {
    let text =
      String(
        repeating: "46000000000000000001\t11\t21\tH01\t1\t0\t\t500.00\t300.00\t0.00\n", count: whole
      )
      + String(repeating: "46000000000000000002\t\t\tH02\t1\t0\t中心多条\t\t\t\n", count: bare)
    guard case .settlements(let table) = try read(text) else {
      throw DocumentFault.unknownFile(places: [])
    }
    var totals = SettlementTotals()
    var lines = try table.lines()
    while let line = try lines.next() { totals.add(line) }
    #expect(table.isResult && totals.count == whole + bare)
  }

  @Test func detailsOf3202() throws {
    #expect(try read("21\t11\tP1\t500\t300\t0\t0\t\t\t\n").kind.key == "settlements")
  }

  @Test("Headings go before the guess that a row counts the payments below it")
  func equalPayees() throws {
    let rows = (1...2).map {
      "JZ-\($0),C-\($0),\($0),990000000000020\($0),示例人甲,100.00,1,102100099996\n"
    }
    let text = "进账单号,受理单号,序号（必填）,账号（必填）,户名（必填）,金额（必填）,跨行标识,联行行号\n" + rows.joined()
    let fault = #expect(throws: DocumentFault.self) { try read(text) }
    #expect(fault?.isUnknownFile == true)
    #expect(try PayeeTable(Array(text.utf8), for: .batch).payees.count == 2)
  }
}
