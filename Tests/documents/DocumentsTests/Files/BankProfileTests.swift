import Testing

@testable import Documents

@Suite("Orders with and without a bank profile")
struct BankProfileTests {
  private static let payer = "9900000000000009"
  private static let cmb = """
    {"format": "cmb", "BUSCOD": "N03020", "BUSMOD": "00001", "TRSTYP": "BYTF", "BBKNBR": "75"}
    """
  private static let icbc = """
    {"format": "icbc", "CIS": "990290001", "ID": "fund.y.9902", "OnlBatF": "1", "SettleMode": "0",
    "PayAccNameCN": "示例\\"医保\\"局 & <中心>"}
    """
  private static let table = """
    进账单号,受理单号,收款人,收款账号,金额,开户行,开户地
    P1,C1,甲,9900000000000201,1.00,招商银行海口分行,海口
    P2,C2,乙,9900000000000202,2.00,中国工商银行三亚分行,三亚
    """

  private func order(_ table: String = table) throws -> BankOrder {
    BankOrder(
      number: "B7", date: try #require(CalendarDate(number: 20_260_306)),
      payees: try PayeeTable(Array(table.utf8)).payees)
  }

  /// Written on 10 October 2025 at 10:01:02.003 in Beijing.
  private func file(_ profile: String, table: String = table) throws -> [UInt8] {
    let profile = try BankProfile(Array(profile.utf8)).stamped(atMs: 1_760_061_662_003)
    return try order(table).file(profile.format, from: Self.payer, profile: profile)
  }

  private func body(_ file: [UInt8]) -> String {
    TextDecoder.chinese(file).split(separator: "\n").dropFirst().joined()
  }

  @Test("Without a profile the files have no bank of a payee, and none of the fixed elements")
  func plain() throws {
    let order = try order(Self.table.split(separator: "\n").prefix(2).joined(separator: "\n"))
    #expect(
      try body(order.file(.cmb, from: Self.payer)) == """
        <CMBSDKPGK><INFO><FUNNAM>AgentRequest</FUNNAM><DATTYP>2</DATTYP></INFO><SDKATSRQX>\
        <DBTACC>9900000000000009</DBTACC><CCYNBR>10</CCYNBR><SUM>1.00</SUM><TOTAL>1</TOTAL>\
        <YURREF>B7</YURREF><MEMO>医保基金拨付</MEMO></SDKATSRQX><SDKATDRQX>\
        <ACCNBR>9900000000000201</ACCNBR><CLTNAM>甲</CLTNAM><TRSAMT>1.00</TRSAMT>\
        <TRSDSP>医保基金拨付</TRSDSP></SDKATDRQX></CMBSDKPGK>
        """)
    #expect(
      try body(order.file(.icbc, from: Self.payer)) == """
        <CMS><eb><pub><TransCode>PAYPER</TransCode><BankCode>102</BankCode>\
        <TranDate>20260306</TranDate><fSeqno>B7</fSeqno></pub><in><TotalNum>1</TotalNum>\
        <TotalAmt>100</TotalAmt><rd><iSeqno>1</iSeqno><PayType>1</PayType>\
        <PayAccNo>9900000000000009</PayAccNo><RecAccNo>9900000000000201</RecAccNo>\
        <RecAccNameCN>甲</RecAccNameCN><CurrType>001</CurrType><PayAmt>100</PayAmt>\
        <UseCN>医保基金拨付</UseCN><Ref>P1</Ref></rd></in></eb></CMS>
        """)
  }

  @Test(
    "With a profile they have both",
    arguments: [
      (cmb, "<BUSCOD>N03020</BUSCOD><BUSMOD>00001</BUSMOD><TRSTYP>BYTF</TRSTYP>"),
      (cmb, "<BBKNBR>75</BBKNBR>"),
      (cmb, "<TRSAMT>1.00</TRSAMT><BNKFLG>Y</BNKFLG><TRSDSP>P1</TRSDSP>"),
      (cmb, "<BNKFLG>N</BNKFLG><EACBNK>中国工商银行三亚分行</EACBNK><EACCTY>三亚</EACCTY>"),
      (icbc, "<CIS>990290001</CIS><BankCode>102</BankCode><ID>fund.y.9902</ID>"),
      (icbc, "<TranDate>20251010</TranDate><TranTime>100102003</TranTime>"),
      (icbc, "<OnlBatF>1</OnlBatF><SettleMode>0</SettleMode>"),
      (icbc, "<SignTime>20251010100102003</SignTime>"),
      (icbc, "<PayAccNameCN>示例\"医保\"局 &amp; &lt;中心&gt;</PayAccNameCN>"),
      (icbc, "<SysIOFlg>2</SysIOFlg><RecCityName>海口</RecCityName><RecBankName>招商银行海口分行<"),
      (icbc, "<RecAccNameCN>乙</RecAccNameCN><SysIOFlg>1</SysIOFlg><CurrType>"),
    ])
  func elements(profile: String, part: String) throws {
    #expect(try body(file(profile)).contains(part))
  }

  @Test("The profile comes back from its order and from its text", arguments: [cmb, icbc])
  func again(text: String) throws {
    let file = try file(text)
    let profile = try #require(BankProfile(inOrder: file))
    #expect(try order().file(profile.format, from: Self.payer, profile: profile) == file)
    #expect(try BankProfile(Array(profile.text.utf8)) == profile)
    #expect(try BankProfile(inOrder: order().file(profile.format, from: Self.payer)) == nil)
    #expect(FileReader().fault(of: file) == nil)
  }

  @Test(
    "A profile that is incomplete, or could send money elsewhere, is refused",
    arguments: [
      (#", "BBKNBR": "75""#, "", "incomplete", "BBKNBR/BANKAREA"),
      (#""00001""#, #""""#, "incomplete", "BUSMOD/MODALS"),
      ("N03020", "N03030", "value", "BUSCOD"), ("BYTF", "AYBK", "value", "TRSTYP"),
      (#""75""#, #""</""#, "value", "BBKNBR"), (#""cmb""#, #""text""#, "value", "format"),
      ("}", #", "ACCNBR": "9900000000000666"}"#, "element", "ACCNBR"),
      ("}", #", "DBTACC": "9900000000000666"}"#, "element", "DBTACC"),
      ("}", #", "EACBNK": "某银行"}"#, "element", "EACBNK"),
      ("}", #", "CIS": "1"}"#, "element", "CIS"),
      ("}", #", "BUSMOD": "00002"}"#, "element", "BUSMOD"),
      ("}", #", "MODALS": {"ACCNBR": "1"}}"#, "element", "MODALS"),
    ])
  func refused(find: String, replace: String, code: String, place: String) {
    let fault = #expect(throws: DocumentFault.self) {
      try BankProfile(Array(Self.cmb.replacing(find, with: replace).utf8))
    }
    #expect(fault?.code == "payment.profile_\(code)")
    #expect(fault?.place == place)
  }

  @Test(
    "No payee's bank is assumed, and nothing is written that the bank would cut",
    arguments: [
      ("招商银行海口分行", "", "payment.no_bank"), (",三亚", ",", "payment.no_bank"),
      ("招商银行海口分行,海口", "CMBC,", "payment.no_bank"),
      ("甲", String(repeating: "甲", count: 32), "payment.too_long"),
    ])
  func routing(find: String, replace: String, code: String) {
    let fault = #expect(throws: DocumentFault.self) {
      try file(Self.cmb, table: Self.table.replacing(find, with: replace))
    }
    #expect(fault?.code == code)
  }

  @Test("招商银行 takes 9,999 payments")
  func most() throws {
    let rows = (1...10_000).map { "P\($0),C\($0),甲,9900000000000201,1.00,招行" }
    let table = ["payment,claims,name,account,amount,bank"] + rows
    #expect(try !file(Self.cmb, table: table.dropLast().joined(separator: "\n")).isEmpty)
    let fault = #expect(throws: DocumentFault.self) {
      try file(Self.cmb, table: table.joined(separator: "\n"))
    }
    #expect(fault?.code == "payment.too_many")
  }

  @Test("The sealed table keeps bank and city")
  func sealed() throws {
    let payees = try order().payees
    #expect(payees.map(\.city) == ["海口", "三亚"])
    #expect(try PayeeTable(PayeeTable.file(of: payees)).payees == payees)
  }

  @Test("Every private code point of the basic plane is written, the rare names' in two bytes")
  func rare() throws {
    let cells = try BankCells()
    for scalar in (0xE000...0xF8FF as ClosedRange<UInt32>).compactMap(Unicode.Scalar.init) {
      let count = try cells.written(String(scalar), place: "").count
      #expect(count == 2 || count == 4)
    }
    let name = try cells.written("王\u{E831}A\u{E78D}", place: "")
    #expect(name == [0xCD, 0xF5, 0xFE, 0x6C, 0x41, 0xA6, 0xD9])
  }
}
