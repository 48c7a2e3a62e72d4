/// A column of a bank's answer that is not read. Its cells decide nothing, but make a line wait.
struct FurtherColumn {
  let place: Int
  private let heading: String
  /// Its value speaks against a success, as that of 退票日期 does.
  private let isOfFailure: Bool
  /// Its zero or no speaks against a success.
  private let isOfSuccess: Bool
  /// The bank has sent the payment again, or will, or it has arrived.
  private let isOfRepetition: Bool
  /// It names somebody or something, and is no word of the bank.
  private let isName: Bool
  private let isOfPaidAmount: Bool
  private let isOfAmount: Bool

  init(_ text: String, at place: Int) {
    let (parts, heading) = (Heading(text), text.lowercased())
    func has(_ words: String) -> Bool {
      words.split(separator: "|").contains { heading.contains($0) }
    }
    self.place = place
    self.heading = text
    isOfFailure = has("退|冲|撤|失败|未")
    isOfSuccess = has("成功|到账|入账|实付") && !has("未")
    isOfRepetition = has("补发|重发|重试|再次|后续|到账时间|到账日期|retry")
    let endings = "行|名|名称|人|员|号|地|地址|省|市|区|县|镇|类型|类别|方式|渠道|机构|单位|网点|电话|标志|name|bank"
    isName =
      endings.split(separator: "|").contains { parts.key.hasSuffix($0) } && !has("状态|结果|错误|是否终")
      || has("跨行|本行|行内|同城|加急|对私|短信")
    let isOtherNumber = isOfFailure || has("手续费|余额|限额|日期|时间|号|码|笔|率|是否|标|状态|fee|balance")
    isOfPaidAmount = !isOtherNumber && (isOfSuccess || has("实|已"))
    isOfAmount = !isOtherNumber && !has("费|总|计") && has("额|元|amount")
  }

  /// Takes a line's cell.
  func add(_ text: String, to payment: inout Payment) {
    let flag = Bool(written: text)
    let isNo = flag == false || text.isMarkOfNothing
    let cell = "\(heading) \(text)"
    if let other = Fen(yuan: text), isOfPaidAmount {
      payment.compare(paid: other, under: heading)
    } else if let other = Fen(yuan: text), isOfAmount, other != payment.amount, !isNo {
      payment.objection = payment.objection ?? cell
    }
    if isNo ? isOfSuccess : isOfFailure { payment.objection = payment.objection ?? cell }
    if isNo ? flag != nil && heading.contains(where: "终完".contains) : isOfRepetition {
      payment.againstFailure = cell
    }
    guard !isName else { return }
    payment.asides.append(text)
    if !isNo, !(isOfFailure && flag != nil) { payment.add(message: text) }
  }
}

extension Payment {
  /// A payment in part is neither paid nor failed.
  mutating func compare(paid: Fen, under heading: String) {
    if paid != amount { objection = objection ?? "\(heading) \(paid)" }
    if paid != .zero { againstFailure = "\(heading) \(paid)" }
  }

  /// Takes a cell that may be the bank's word, unless it is a purpose.
  mutating func add(message: String) {
    guard message.contains(where: \.isLetter), !FinalWords.isPurpose(message) else { return }
    messages.append(message)
    compare(paidIn: message)
  }

  /// Takes the amount of a text such as 实付60元.
  mutating func compare(paidIn message: String) {
    guard message.contains("实"), let found = message.firstMatch(of: /实[付发]\D{0,3}([0-9.,]+)/),
      let paid = Fen(yuan: String(found.1))
    else { return }
    compare(paid: paid, under: "实付")
  }
}
