/// What a bank is told to pay (支付指令): it writes the bank's file, and checks the bank's answer.
///
/// Lines are numbered from 1 in their order. The same order always makes the same bytes.
public struct BankOrder: Sendable {
  /// The formats of order files.
  public enum Format: CaseIterable, Sendable {
    /// 工商银行: `CMS`, amounts in fen.
    case icbc
    /// 招商银行: `CMBSDKPGK`, amounts in yuan.
    case cmb
    /// A line with count and sum, then a line for each payment, with `|` between the cells.
    case text
  }

  /// What the bank says of one ordered payment.
  public struct Answer: Sendable {
    /// The payment's place among `payees`, from 0.
    public let index: Int
    /// What became of it.
    public let status: Payment.Status
    /// The bank's code of that.
    public let code: String?
    /// The bank's words, which may name the payee.
    public let reason: String?
  }

  private static let purpose = "医保基金拨付"

  /// The batch's number, which the bank repeats in its answer.
  public let number: String
  /// Each with an amount above zero.
  public let payees: [Payee]
  private let date: CalendarDate

  /// Takes the parts as they are.
  public init(number: String, date: CalendarDate, payees: [Payee]) {
    (self.number, self.date, self.payees) = (number, date, payees)
  }

  /// What all payments make. Those of one table cannot overflow.
  public var total: Fen { Fen(rawValue: payees.reduce(0) { $0 &+ $1.amount.rawValue }) }

  /// The digits of an account, which people write in groups; `nil` if the text is none.
  public static func account(_ text: String) -> String? {
    guard let code = CodeText.read(text.filter { $0 != " " }), PaymentText.isAccount(code) else {
      return nil
    }
    // A point or comma shows that a spreadsheet took it for a number, of which it keeps 15 digits.
    return code.utf8.count > 15 && text.contains { ".,．，".contains($0) } ? nil : code
  }

  // Writing.

  /// The order file, in GB18030: GBK lacks characters of rare names.
  /// - Parameter payer: The digits of the account that pays.
  /// - Throws: If the format cannot hold a value, or the host cannot write GB18030.
  public func file(_ format: Format, from payer: String) throws(DocumentFault) -> [UInt8] {
    let cells = try BankCells()
    try cells.check([number, payer], in: format, place: "批次号")
    for payee in payees {
      let reference = format == .icbc ? [payee.payment] : []
      try cells.check(
        [payee.name, payee.account] + reference, in: format, place: "payment \(payee.payment)")
    }
    let text =
      switch format {
      case .icbc: icbc(payer)
      case .cmb: cmb(payer)
      case .text: lines(payer)
      }
    return try cells.written(text, place: "批次号")
  }

  private func icbc(_ payer: String) -> String {
    let common = Self.elements([
      "TransCode": "PAYPER", "BankCode": "102", "TranDate": "\(date.number)", "fSeqno": number,
    ])
    let sums = Self.elements(["TotalNum": "\(payees.count)", "TotalAmt": "\(total.rawValue)"])
    let lines = payees.enumerated().map { index, payee in
      Self.elements(
        [
          "iSeqno": "\(index + 1)", "PayType": "1", "PayAccNo": payer, "RecAccNo": payee.account,
          "RecAccNameCN": payee.name, "CurrType": "001", "PayAmt": "\(payee.amount.rawValue)",
          "UseCN": Self.purpose, "Ref": payee.payment,
        ], in: "rd")
    }
    return Self.declaration
      + "<CMS><eb><pub>\(common)</pub><in>\(sums)\n\(lines.joined())</in></eb></CMS>\n"
  }

  private func cmb(_ payer: String) -> String {
    let info = Self.elements(["FUNNAM": "AgentRequest", "DATTYP": "2"], in: "INFO")
    let sums = Self.elements(
      [
        "DBTACC": payer, "CCYNBR": "10", "SUM": "\(total)", "TOTAL": "\(payees.count)",
        "YURREF": number, "MEMO": Self.purpose,
      ], in: "SDKATSRQX")
    let lines = payees.map { payee in
      Self.elements(
        [
          "ACCNBR": payee.account, "CLTNAM": payee.name, "TRSAMT": "\(payee.amount)",
          "TRSDSP": Self.purpose,
        ], in: "SDKATDRQX")
    }
    return Self.declaration + "<CMBSDKPGK>\(info)\(sums)\(lines.joined())</CMBSDKPGK>\n"
  }

  private func lines(_ payer: String) -> String {
    let head = [number, "\(date.number)", payer, "\(payees.count)", "\(total)"]
    let lines = payees.enumerated().map { index, payee in
      let digits = "\(index + 1)"
      let line = String(repeating: "0", count: max(0, 6 - digits.count)) + digits
      return [line, payee.account, payee.name, "\(payee.amount)", Self.purpose]
    }
    return ([head] + lines).map { $0.joined(separator: "|") + "\r\n" }.joined()
  }

  private static let declaration = "<?xml version=\"1.0\" encoding=\"GB18030\"?>\n"

  private static func elements(_ values: KeyValuePairs<String, String>, in group: String) -> String
  {
    "<\(group)>\(elements(values))</\(group)>\n"
  }

  private static func elements(_ values: KeyValuePairs<String, String>) -> String {
    var text = ""
    for (name, value) in values {
      text += "<\(name)>"
      // By scalars: a mark with an accent is another character, and the same to a parser.
      for scalar in value.unicodeScalars {
        text += ["&": "&amp;", "<": "&lt;", ">": "&gt;"][scalar] ?? String(scalar)
      }
      text += "</\(name)>"
    }
    return text
  }

  // Reading the answer.

  /// What a bank's file says of this order's payments; it may leave some out.
  /// - Parameter needsNumber: Whether the file must name the batch. Without that, an old answer
  ///   could pass for the one to a payment that was ordered again.
  /// - Throws: If any line is not about an ordered payment, with its account and amount.
  public func answers(
    in file: PaymentBatch, needsNumber: Bool = true
  ) throws(DocumentFault) -> [Answer] {
    guard file.isResult else { throw .noAnswer }
    guard file.number == number || file.number == nil && !needsNumber else {
      throw .otherBatch(file.number, number)
    }
    var (answers, seen) = ([Answer](), Set<Int>())
    for (place, var payment) in file.payments.enumerated() {
      let written = payment.number ?? "\(place + 1)"
      guard let line = Int(written), line >= 1, line <= payees.count, seen.insert(line).inserted
      else { throw .notOrdered("line", "序号", line: written, written, "1…\(payees.count)") }
      try check(payment, is: payees[line - 1], line: written)
      try payment.judge(ordered: payees[line - 1].name)
      answers.append(
        Answer(
          index: line - 1, status: payment.status ?? .pending, code: payment.result,
          reason: payment.reason))
    }
    return answers
  }

  private func check(_ payment: Payment, is payee: Payee, line: String) throws(DocumentFault) {
    if let currency = payment.currency, !Payment.isYuan(currency) {
      throw .otherUnit(place: "payment \(line)", value: currency)
    }
    guard payment.account == payee.account else {
      throw .notOrdered("account", "收款账号", line: line, payment.account, payee.account)
    }
    guard payment.amount == payee.amount else {
      throw .notOrdered("amount", "金额", line: line, payment.amount?.description, "\(payee.amount)")
    }
  }
}

extension DocumentFault {
  fileprivate static let noAnswer = DocumentFault(
    code: "payment.no_answer", place: "状态", value: "nothing",
    description: "The file has no result of any payment: it is an order.",
    remedy: "Fetch the bank's answer (回盘) to this order.")

  fileprivate static func otherBatch(_ found: String?, _ number: String) -> DocumentFault {
    DocumentFault(
      code: "payment.other_batch", place: "批次号", value: found ?? "nothing",
      description: "The file answers batch “\(clipped(found ?? ""))”, not “\(number)”.",
      remedy: "Fetch this batch's answer; for a file that names no batch, use --without-number.")
  }

  fileprivate static func notOrdered(
    _ code: String, _ label: String, line: String, _ found: String?, _ ordered: String
  ) -> DocumentFault {
    DocumentFault(
      code: "payment.other_\(code)", place: "payment \(line)", value: found ?? "nothing",
      description: "Payment \(clipped(line)) has \(label) “\(clipped(found ?? ""))”; the order "
        + "has “\(ordered)”.",
      remedy: "Ask the bank what it paid; nothing of this file was taken.")
  }
}
