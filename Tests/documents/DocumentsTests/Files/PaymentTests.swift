import Testing

@testable import Documents

@Suite("Payments of banks")
struct PaymentTests {
  /// What one payment says, whatever form it is written in.
  private struct Facts {
    let account: String
    let name: String
    let amount: Fen
    let status: Payment.Status?
  }

  @Test("An order or result has the same payments in every bank's form")
  func everyForm() throws {
    for seed in 0..<400 as Range<UInt64> {
      var habits = Habits(seed: seed)
      let isResult = habits.isSo()
      let facts = (0..<habits.number(1...9)).map { place in
        Facts(
          account: "99000000000000001\(10 + place)",
          name: habits.pick(["示例人辛", "示例人䶮", "示例虚构药房有限公司"]),
          amount: Fen(rawValue: Int64(habits.number(1...90_000_000))),
          status: isResult ? habits.pick([.paid, .paid, .refused]) : nil)
      }
      let form = habits.pick([Self.icbc, Self.cmb, Self.text])
      let bytes = try habits.encoded(form(facts, &habits))
      let reading = try FileReader().read(ByteSource(bytes))
      guard case .payments(let batch) = reading.content else {
        Issue.record("seed \(seed): another kind")
        continue
      }
      #expect(batch.payments.map(\.account) == facts.map(\.account), "seed \(seed)")
      #expect(batch.payments.map(\.name) == facts.map(\.name), "seed \(seed)")
      #expect(batch.payments.map(\.amount) == facts.map(\.amount), "seed \(seed)")
      #expect(batch.payments.map(\.status) == facts.map(\.status), "seed \(seed)")
      #expect(batch.isResult == isResult)
    }
  }

  /// 工商银行: fen, and declarations that are not well-formed. Results repeat a payment.
  private static func icbc(_ facts: [Facts], _ habits: inout Habits) -> String {
    let isResult = facts[0].status != nil
    let total = facts.reduce(0) { $0 + $1.amount.rawValue }
    var lines = facts.enumerated().map { place, payment in
      let result = payment.status.map { "<Result>\($0 == .paid ? 7 : 6)</Result>" } ?? ""
      return "<rd><iSeqno>\(place + 1)</iSeqno><PayAccNo>9900000000000000009</PayAccNo><RecAccNo>"
        + "\(payment.account)</RecAccNo><RecAccNameCN>\(payment.name)</RecAccNameCN><PayAmt>"
        + "\(payment.amount.rawValue)</PayAmt>\(result)<instrRetMsg/></rd>"
    }
    if isResult, habits.isSo() {
      let pending = lines[0].replacing("<Result>7", with: "<Result>9").replacing(
        "<Result>6", with: "<Result>9")
      lines.insert(pending, at: 0)
    }
    let sums =
      isResult
      ? "" : "<TotalNum>\(facts.count)</TotalNum><TotalAmt>\(total)</TotalAmt>"
    let group = isResult ? "out" : "in"
    return habits.pick([
      "<?xml version=\"1.0\"encoding=\"GBK\"?>", "<?xml  version=\"1.0\" encoding = \"GB2312\" ?>\n",
    ]) + "<CMS><eb><pub><TransCode>PAYPER</TransCode><TranDate>20260301</TranDate><fSeqno>992</fSeqno>"
      + "</pub><\(group)>\(sums)\(lines.joined())</\(group)></eb></CMS>"
  }

  /// 招商银行: yuan, and a part for each payment beside the summary.
  private static func cmb(_ facts: [Facts], _ habits: inout Habits) -> String {
    let sum = facts.reduce(Fen.zero) { $0 + $1.amount }
    let isResult = facts[0].status != nil
    let lines = facts.enumerated().map { place, payment in
      isResult
        ? "<NTAGCDTLY1><TRXSEQ>0000000\(place + 1)</TRXSEQ><ACCNBR>\(payment.account)</ACCNBR><ACCNAM>"
          + "\(payment.name)</ACCNAM><TRSAMT>\(payment.amount)</TRSAMT><STSCOD>"
          + "\(payment.status == .paid ? "S" : "F")</STSCOD></NTAGCDTLY1>"
        : "<SDKATDRQX><ACCNBR>\(payment.account)</ACCNBR><CLTNAM>\(payment.name)</CLTNAM><TRSAMT>"
          + "\(habits.amount(payment.amount))</TRSAMT></SDKATDRQX>"
    }
    let head =
      isResult
      ? "" : "<SDKATSRQX><YURREF>BX1</YURREF><SUM>\(sum)</SUM><TOTAL>\(facts.count)</TOTAL></SDKATSRQX>"
    return "<?xml version=\"1.0\" encoding = \"UTF-8\"?><CMBSDKPGK><INFO><FUNNAM>AgentRequest</FUNNAM>"
      + "</INFO>\(head)\(lines.joined())</CMBSDKPGK>"
  }

  /// Text: each bank has its own order of the cells.
  private static func text(_ facts: [Facts], _ habits: inout Habits) -> String {
    let separator = habits.pick(["|", "^", "\t"])
    let sum = facts.reduce(Fen.zero) { $0 + $1.amount }
    let isNameFirst = habits.isSo()
    let head = ["992026030", "\(facts.count)", "\(sum)", "20260301"]
    let lines = facts.enumerated().map { place, payment in
      let payee = [payment.account, payment.name]
      let result = payment.status.map { $0 == .paid ? ["0000", ""] : ["0099", "账号户名不符"] } ?? []
      return ["00\(place + 1)"] + (isNameFirst ? payee.reversed() : payee) + ["\(payment.amount)"]
        + result
    }
    return ([head] + lines).map { $0.joined(separator: separator) }.joined(separator: "\r\n")
  }

  private static let order = """
    <CMS><eb><in><TotalNum>2</TotalNum><TotalAmt>300</TotalAmt>
    <rd><iSeqno>1</iSeqno><RecAccNo>9911</RecAccNo><PayAmt>100</PayAmt></rd>
    <rd><iSeqno>2</iSeqno><RecAccNo>9912</RecAccNo><PayAmt>200</PayAmt></rd></in></eb></CMS>
    """

  @Test(
    "An order whose count, sum or numbers contradict its payments is refused",
    arguments: [
      ("<TotalNum>2", "<TotalNum>3", "总笔数"), ("<TotalAmt>300", "<TotalAmt>301", "总金额"),
      ("<iSeqno>2", "<iSeqno>1", "payment 1"), ("<PayAmt>200", "<PayAmt>2.5", "PayAmt"),
    ])
  func contradictions(_ find: String, _ replace: String, _ word: String) {
    #expect(fault(of: Self.order) == nil)
    let fault = fault(of: Self.order.replacing(find, with: replace))
    #expect(fault?.description.contains(word) == true, "\(fault?.description ?? "none")")
  }

  @Test("A payment is not paid and refused at once, and an unknown status is not taken as paid")
  func statuses() {
    func result(_ first: String, _ second: String) -> String {
      let lines = [first, second].map {
        "<rd><iSeqno>1</iSeqno><RecAccNo>9911</RecAccNo><PayAmt>100</PayAmt><Result>\($0)</Result></rd>"
      }
      return "<CMS><eb><out>\(lines.joined())</out></eb></CMS>"
    }
    #expect(fault(of: result("9", "7")) == nil)
    #expect(fault(of: result("7", "7")) == nil)
    #expect(fault(of: result("7", "6"))?.code == "document.contradictory")
    #expect(fault(of: result("7", "77"))?.code == "payment.status_unknown")
  }

  @Test("Text whose amounts may be fen or yuan is no batch")
  func unclearUnit() {
    #expect(fault(of: "B1|2|300\n1|9900000000011|示例|100\n2|9900000000012|示例|200")?.code
      == "file.unknown_kind")
  }

  private func fault(of text: String) -> DocumentFault? { FileReader().fault(of: Array(text.utf8)) }
}
