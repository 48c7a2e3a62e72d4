import Testing

@testable import Documents

@Suite("Vouchers and reconciliations")
struct VoucherTests {
  private static let voucher = """
    {"BILL_CODE": "99060126", "BILL_NO": "0000000888", "BILL_CHKCODE": "Xy9", "BILL_AMT": "80.00",
    "BILL_DATE": "20260301", "SETL_ID": "9902S7", "MEDFEE_AMT": 80.0, "HIFP_PAY_AMT": 50.0,
    "OTH_PAY": 5.0, "PSN_ACCT_PAY": 20.0, "PSN_CASH_PAY": 5.0, "PSN_NAME": "示例人壬"}
    """

  private func voucher(_ text: String) throws -> SettlementVoucher? {
    guard case .voucher(let voucher) = try FileReader().read(ByteSource(Array(text.utf8))).content
    else { return nil }
    return voucher
  }

  @Test("A voucher joins an invoice to its settlement, as columns of a database or as a message")
  func joins() throws {
    for text in [
      Self.voucher, Self.voucher.lowercased(),
      "{\"infno\": \"4901\", \"input\": {\"data\": [\(Self.voucher)]}}",
    ] {
      let voucher = try #require(try voucher(text))
      #expect(voucher.invoice == InvoiceReference(code: "99060126", number: "0000000888"))
      #expect(voucher.amount == Fen(rawValue: 8_000))
      #expect(voucher.settlement.id?.uppercased() == "9902S7")
      #expect(voucher.settlement.shares.account == Fen(rawValue: 2_000))
      #expect(voucher.reversed == nil)
    }
  }

  @Test("A patient who pays all has no settlement; a settled one needs parts that make the total")
  func selfPaying() throws {
    let zero = Self.voucher.replacing("50.0", with: "0").replacing("20.0", with: "0")
      .replacing(" 5.0", with: " 0")
    let voucher = try #require(try voucher(zero.replacing("9902S7", with: "")))
    #expect(voucher.settlement.id == nil)
    #expect(voucher.settlement.shares.total == Fen(rawValue: 8_000))
    #expect(FileReader().fault(of: Array(zero.utf8))?.code == "document.amounts_differ")
  }

  @Test("A red voucher has negative amounts and names the one it reverses")
  func red() throws {
    let red = Self.voucher.replacing(/(\d+\.\d+)/) { "-\($0.output.1)" }
      .replacing("\"BILL_DATE\"", with: "\"rel_elec_setl_cert_code\": \"99060126\", "
        + "\"rel_elec_setl_cert_no\": \"0000000555\", \"BILL_DATE\"")
    let voucher = try #require(try voucher(red))
    #expect(voucher.reversed == InvoiceReference(code: "99060126", number: "0000000555"))
    #expect(voucher.amount == Fen(rawValue: -8_000))
  }

  private static let lines = """
    9902S1\t1\tnull\t100.00\t60.00\t30.00\t0\tnull
    9902S2\t2\t77\t50.00\t40.00\t10.00\t0\tnull
    9902S2\t2\t77\t-50.00\t-40.00\t-10.00\t1\tnull
    9902S3\t3\t78\t20.50\t20.50\t0.00\t0\tnull

    """

  private func table(_ text: String) throws -> SettlementTable? {
    guard case .settlements(let file) = try FileReader().read(ByteSource(Array(text.utf8))).content
    else { return nil }
    return file
  }

  @Test("Settlements to reconcile are read line by line, reversals included")
  func lines() throws {
    let file = try #require(try table(Self.lines))
    #expect(!file.isResult)
    var reader = try file.lines()
    var lines: [SettlementLine] = []
    while let line = try reader.next() { lines.append(line) }
    #expect(lines.map(\.settlement) == ["9902S1", "9902S2", "9902S2", "9902S3"])
    #expect(lines.map(\.person) == [nil, "77", "77", "78"])
    #expect(lines.map(\.isReversal) == [false, false, true, false])
    #expect(lines[2].total == Fen(rawValue: -5_000))
  }

  @Test("The result of a reconciliation says what differs")
  func result() throws {
    let file = try #require(
      try table("77\t2\t9902S2\tM1\t000103\t0\t金额不符\t50.00\t40.00\t10.00\tnull\n"))
    #expect(file.isResult)
    var reader = try file.lines()
    let line = try #require(try reader.next())
    #expect([line.settlement, line.result, line.remark] == ["9902S2", "000103", "金额不符"])
    #expect(line.total == Fen(rawValue: 5_000))
  }

  @Test("Stated sums are compared with the settlements of their insurance, and suspects are named")
  func reconciliation() throws {
    let file = try #require(try table(Self.lines))
    func stated(_ count: Int, _ total: Int64, _ fund: Int64, _ account: Int64) -> Reconciliation {
      var stated = Reconciliation()
      stated.insurance = "310"
      stated.count = count
      stated.total = Fen(rawValue: total)
      stated.fund = Fen(rawValue: fund)
      stated.account = Fen(rawValue: account)
      return stated
    }
    func check(
      _ stated: Reconciliation, _ insurances: [String: String]
    ) throws -> ReconciliationCheck {
      try ReconciliationCheck(("sums", stated), ("lines", file), insurances: insurances)
    }
    let all = try check(stated(4, 12_050, 8_050, 3_000), [:])
    #expect(all.differing.isEmpty)
    let others = try check(
      stated(3, 10_000, 6_000, 3_000), ["9902S3": "390", "9902S1": "310"])
    #expect(others.differing.isEmpty)
    #expect(others.leftOut == ["9902S3"])
    let differing = try check(stated(3, 10_000, 6_000, 3_000), [:])
    #expect(differing.differing.count == 3)
    #expect(differing.suspects == ["9902S3"])
  }

  @Test("Files that name the same settlement or invoice are compared, reversals apart")
  func comparison() throws {
    var comparison = FileComparison()
    let reply = """
      {"infcode": 0, "output": {"setlinfo": {"setl_id": "9902S7", "medfee_sumamt": 80,
      "fund_pay_sumamt": 55, "hifp_pay": 50, "acct_pay": 20, "psn_cash_pay": 5}}}
      """
    let other = reply.replacing("acct_pay\": 20", with: "acct_pay\": 19").replacing(
      "cash_pay\": 5", with: "cash_pay\": 6")
    let reversal = reply.replacing(/: (\d+)([,}])/) { ": -\($0.output.1)\($0.output.2)" }
      .replacing("-0, \"output", with: "0, \"output")
    for (name, text) in [
      ("voucher", Self.voucher), ("reply", reply), ("other", other), ("reversal", reversal),
    ] {
      comparison.add(name, try FileReader().read(ByteSource(Array(text.utf8))).content)
    }
    let findings = comparison.findings
    #expect(findings.map(\.subject) == [.settlement(id: "9902S7", isReversal: false)])
    let differing = try #require(findings.first).values.filter { !$0.agrees }
    #expect(differing.map(\.label) == ["个人账户支出", "个人现金支付"])
    #expect(differing[0].said.map(\.value) == ["20.00", "20.00", "19.00"])
  }
}
