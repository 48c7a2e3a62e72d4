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
    /// For a pending line whose status is a failure: the words that are not known to be final.
    package let unknownReason: String?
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
    try file(format, from: payer, profile: nil)
  }

  /// The same with the bank's fixed elements, and with each payee's bank.
  package func file(_ format: Format, from payer: String, profile: BankProfile?)
    throws(DocumentFault) -> [UInt8]
  {
    let cells = try BankCells()
    if let profile {
      guard profile.format == format else {
        throw .profileValue("format", "\(profile.format)", allowed: "\(format)")
      }
      try checkRouting(format, cells)
    }
    try cells.check([number, payer], in: format, place: "批次号")
    for payee in payees {
      let reference = format == .icbc || profile != nil ? [payee.payment] : []
      try cells.check(
        [payee.name, payee.account] + reference, in: format, place: "payment \(payee.payment)")
    }
    let text =
      switch format {
      case .icbc: icbc(payer, profile)
      case .cmb: cmb(payer, profile)
      case .text: lines(payer)
      }
    return try cells.written(text, place: "批次号")
  }

  private func icbc(_ payer: String, _ profile: BankProfile?) -> String {
    let time = profile?["SignTime"]
    let common = Self.elements([
      "TransCode": "PAYPER", "CIS": profile?["CIS"], "BankCode": "102", "ID": profile?["ID"],
      "TranDate": time.map { String($0.prefix(8)) } ?? "\(date.number)",
      "TranTime": time.map { String($0.dropFirst(8)) }, "fSeqno": number,
    ])
    let sums = Self.elements([
      "OnlBatF": profile?["OnlBatF"], "SettleMode": profile?["SettleMode"],
      "TotalNum": "\(payees.count)", "TotalAmt": "\(total.rawValue)", "SignTime": time,
    ])
    let lines = payees.enumerated().map { index, payee in
      let isOther = profile.map { _ in !payee.banks(with: .icbc) }
      let other = isOther == true ? payee : nil
      let reference = profile == nil ? payee.payment : payee.reference
      return Self.elements(
        [
          "iSeqno": "\(index + 1)", "PayType": profile?["PayType"] ?? "1", "PayAccNo": payer,
          "PayAccNameCN": profile?["PayAccNameCN"], "RecAccNo": payee.account,
          "RecAccNameCN": payee.name, "SysIOFlg": isOther.map { $0 ? "2" : "1" },
          "RecCityName": other?.city, "RecBankName": other?.bank, "CurrType": "001",
          "PayAmt": "\(payee.amount.rawValue)", "UseCN": Self.purpose, "Ref": reference,
        ], in: "rd")
    }
    return Self.declaration
      + "<CMS><eb><pub>\(common)</pub><in>\(sums)\n\(lines.joined())</in></eb></CMS>\n"
  }

  private func cmb(_ payer: String, _ profile: BankProfile?) -> String {
    let info = Self.elements(
      ["FUNNAM": "AgentRequest", "DATTYP": "2", "LGNNAM": profile?["LGNNAM"]], in: "INFO")
    let sums = Self.elements(
      [
        "BUSCOD": profile?["BUSCOD"], "BUSMOD": profile?["BUSMOD"], "MODALS": profile?["MODALS"],
        "C_TRSTYP": profile?["C_TRSTYP"], "TRSTYP": profile?["TRSTYP"], "DBTACC": payer,
        "BBKNBR": profile?["BBKNBR"], "BANKAREA": profile?["BANKAREA"], "CCYNBR": "10",
        "SUM": "\(total)", "TOTAL": "\(payees.count)", "YURREF": number, "MEMO": Self.purpose,
        "GRTFLG": profile?["GRTFLG"],
      ], in: "SDKATSRQX")
    let lines = payees.map { payee in
      let isOther = profile.map { _ in !payee.banks(with: .cmb) }
      let other = isOther == true ? payee : nil
      // The details that this bank reports have no line numbers, but repeat the remark.
      let remark = profile.flatMap { _ in payee.reference } ?? Self.purpose
      return Self.elements(
        [
          "ACCNBR": payee.account, "CLTNAM": payee.name, "TRSAMT": "\(payee.amount)",
          "BNKFLG": isOther.map { $0 ? "N" : "Y" }, "EACBNK": other?.bank, "EACCTY": other?.city,
          "TRSDSP": remark,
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

  private static func elements(_ values: KeyValuePairs<String, String?>, in group: String) -> String
  {
    "<\(group)>\(elements(values))</\(group)>\n"
  }

  private static func elements(_ values: KeyValuePairs<String, String?>) -> String {
    var text = ""
    for case (let name, let value?) in values {
      text += "<\(name)>"
      for scalar in value.unicodeScalars { text += scalar.escapedForXML }
      text += "</\(name)>"
    }
    return text
  }

  // Reading the answer.

  /// What a bank's file says of this order's payments; it may leave some out.
  /// - Parameter needsNumber: Whether the file must name the batch, or each of its payments.
  ///   Without that, an old answer could pass for the one to a payment that was ordered again.
  /// - Throws: If any line is not about an ordered payment, with its account and amount.
  public func answers(
    in file: PaymentBatch, needsNumber: Bool = true
  ) throws(DocumentFault) -> [Answer] {
    guard file.isResult else { throw .noAnswer }
    let lines = OrderLines(payees, answer: file)
    let isUnnamed = file.number == nil || file.isNumberOfQuery
    guard file.number == number || isUnnamed && (!needsNumber || lines.areNamed) else {
      throw .otherBatch(file.number, number)
    }
    var (answers, seen) = ([Answer](), Set<Int>())
    for (place, var payment) in file.payments.enumerated() {
      let written = try lines.line(of: payment, place: place, taken: seen)
      guard let line = Int(written), line >= 1, line <= payees.count, seen.insert(line).inserted
      else { throw .notOrdered("line", "序号", line: written, written, "1…\(payees.count)") }
      if let label = payment.label, isUnnamed || lines.has(label),
        label != payees[line - 1].payment.withoutRegion
      {
        throw .notOrdered("line", "业务编号", line: written, label, payees[line - 1].payment)
      }
      try check(payment, is: payees[line - 1], line: written)
      try payment.judge(ordered: payees[line - 1].name)
      answers.append(
        Answer(
          index: line - 1, status: payment.status ?? .pending, code: payment.result,
          reason: payment.reason, unknownReason: payment.unknownReason))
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

extension [BankOrder.Answer] {
  /// The same lines, of which those with one of these unknown reasons have failed.
  package func failing(for reasons: [String]) throws(DocumentFault) -> Self {
    let (named, known) = (Set(reasons), Set(compactMap(\.unknownReason)))
    if let other = named.subtracting(known).min() {
      throw DocumentFault(
        code: "payment.other_reason", place: "--final", value: other,
        description: "No line states a failure and waits only for the reason "
          + "“\(DocumentFault.clipped(other))”.",
        remedy: "Give the whole reason as the report of this file shows it. Undecided lines wait "
          + "for a later answer.")
    }
    return map { line in
      guard line.unknownReason.map(named.contains) == true else { return line }
      return BankOrder.Answer(
        index: line.index, status: .refused, code: line.code, reason: line.reason,
        unknownReason: line.unknownReason)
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
