/// A payment's status in a bank's words. A negated or hedged phrase leaves it unknown.
///
/// - Source: docs/spec/24-other-files.md.
struct BankWords {
  private enum Sense {
    case success
    case failure
    case doubt
    /// Sounds like a result, and is about an earlier step.
    case step
    /// Something went wrong, which need not have stopped the payment.
    case trouble
  }

  private typealias Phrase = (scalars: [Unicode.Scalar], sense: Sense)

  /// By their first character, longest first: 不成功 is found before 成功 could be.
  private static let phrases: [Unicode.Scalar: [Phrase]] = {
    let lists: [(Sense, [String])] = [
      (
        .success,
        ["成功", "已入账", "已到账", "已支付", "已付款", "已发放", "success", "successful", "succeeded", "paid"]
      ),
      (
        .failure,
        [
          "失败", "失敗", "不成功", "未成功", "未能成功", "拒绝", "拒付", "退票", "退汇", "退回", "退票成功", "退汇成功", "退回成功",
          "销户", "已注销", "冻结", "挂失", "止付", "余额不足", "户名不符", "名称不符", "姓名不符", "账号不符", "户名不一致", "户名不匹配",
          "户名错误", "户名有误", "账号错误", "账号有误", "卡号错误", "卡号有误", "账号无效", "卡号无效", "无效账号", "无效卡号", "账号不存在",
          "账户不存在", "卡号不存在", "无此账号", "无此账户", "账户状态异常", "账户已关闭", "fail", "failed", "failure",
          "unsuccessful",
          "rejected", "refused", "returned",
        ]
      ),
      (
        .doubt,
        [
          "处理中", "處理中", "未知", "超时", "可疑", "待处理", "待确认", "待查", "不确定", "不明", "可能", "疑似", "是否", "重复",
          "部分", "尚未", "暂未", "冲正", "撤销成功", "查询失败", "通讯失败", "通信失败", "通知失败", "短信发送失败", "撤销失败", "退票失败",
          "退汇失败", "退回失败", "pending", "processing", "unknown", "timeout", "duplicate", "等待", "待支付",
          "待付款", "待入账", "待发放", "待审", "待复核", "待授权", "支付中", "付款中", "在途", "挂账", "未处理", "已存在", "重发",
          "转人工", "排队", "正在", "重试",
        ]
      ),
      (
        .step,
        [
          "受理成功", "提交成功", "发送成功", "接收成功", "查询成功", "通讯成功", "已受理", "已提交", "已接收", "已发送", "accepted",
          "submitted",
        ]
      ),
      (
        .trouble,
        [
          "异常", "错误", "有误", "不符", "失配", "无效", "撤销", "撤消", "取消", "作废", "退款", "超过", "超限", "关闭", "未支付",
          "未付款", "未入账",
          "未到账", "未发放", "error", "cancelled", "canceled", "unpaid",
        ]
      ),
    ]
    let all = lists.flatMap { sense, texts in
      texts.map { Phrase(Array($0.unicodeScalars), sense) }
    }
    let sorted = all.sorted { $0.scalars.count > $1.scalars.count }
    return Dictionary(grouping: sorted) { $0.scalars[0] }
  }()

  /// The words for a payment before 成功 or 失败. 审核成功 and 连接失败 are about something else.
  static let payments: [String] = [
    "交易", "支付", "付款", "代发", "代付", "转账", "转帐", "入账", "入帐", "到账", "处理", "處理", "汇款", "汇出", "发放", "拨付",
    "划拨", "划款", "打款",
  ]
  private static let subjects: [[Unicode.Scalar]] = (payments + ["全部", "结果", "状态", "原因", "已"]).map {
    Array($0.unicodeScalars)
  }
  /// These say a result only if no other words stand next to them.
  private static let ambiguous: Set<[Unicode.Scalar]> = Set(
    ["成功", "失败", "失敗", "已支付", "已付款", "已发放", "退回", "退票", "退汇"].map { Array($0.unicodeScalars) })

  /// Most characters between the start of a negation and its phrase.
  private static let negationReach: Int = 4

  /// The first cell with words of success.
  private(set) var success: String?
  /// The first cell with words of failure.
  private(set) var failure: String?
  /// The first cell which says that the result is not known.
  private(set) var doubt: String?
  /// The first cell about an earlier step, such as 已受理.
  private(set) var step: String?
  /// The first cell which says that something went wrong.
  private(set) var trouble: String?

  /// Whether a cell says that a payment was made, failed, or is under way.
  var hasResult: Bool { (success ?? failure ?? doubt ?? step) != nil }

  /// - Parameter names: Of the payee. Where the bank quotes one, such as 李成功, it says nothing.
  init(_ cells: [String], quoting names: [String]) {
    let names = names.map { Array($0.lowercased().unicodeScalars) }
    for cell in cells {
      for sense in Self.senses(of: Array(cell.lowercased().unicodeScalars), quoting: names) {
        switch sense {
        case .success: success = success ?? cell
        case .failure: failure = failure ?? cell
        case .doubt: doubt = doubt ?? cell
        case .step: step = step ?? cell
        case .trouble: trouble = trouble ?? cell
        }
      }
    }
  }

  private static func senses(
    of text: [Unicode.Scalar], quoting names: [[Unicode.Scalar]]
  ) -> [Sense] {
    var senses: [Sense] = []
    var place = 0
    var lastEnd = 0
    while place < text.count {
      guard let phrase = phrase(in: text, at: place) else {
        place += 1
        continue
      }
      let range = place..<place + phrase.scalars.count
      if !names.contains(where: { isPart(range, of: text, name: $0) }) {
        let isDenied = isNegation(text[max(lastEnd, place - negationReach)..<place])
        let sense = sense(of: phrase, after: text[lastEnd..<place], in: text)
        // 无异常 says that all is well.
        if !isDenied || phrase.sense != .trouble { senses.append(isDenied ? .doubt : sense) }
      }
      place = range.upperBound
      lastEnd = place
    }
    return senses
  }

  /// - Parameter before: The text between the phrase before and this one.
  private static func sense(
    of phrase: Phrase, after before: ArraySlice<Unicode.Scalar>, in text: [Unicode.Scalar]
  ) -> Sense {
    guard ambiguous.contains(phrase.scalars) else { return phrase.sense }
    let end = before.endIndex + phrase.scalars.count
    let needsSubject = !["已", "退"].contains(phrase.scalars[0])
    let isOfPayment =
      !needsSubject || before.last?.properties.isIdeographic != true
      || subjects.contains { before.reversed().starts(with: $0.reversed()) }
    let isComplete =
      end == text.count || !text[end].properties.isIdeographic
      || subjects.contains { text[end...].starts(with: $0) }
      || self.phrase(in: text, at: end) != nil
    // In 成功：否 and 失败=0 the phrase names a flag or a count.
    let isLabel = 2...3 ~= text.count - end && ":：=".unicodeScalars.contains(text[end])
    if isOfPayment, isComplete, !isLabel { return phrase.sense }
    return phrase.sense == .success ? .step : .trouble
  }

  /// Latin phrases are whole words.
  private static func phrase(in text: [Unicode.Scalar], at place: Int) -> Phrase? {
    func isLatin(_ index: Int) -> Bool {
      text.indices.contains(index) && "a"..."z" ~= text[index]
    }
    return phrases[text[place]]?.first { phrase in
      text[place...].starts(with: phrase.scalars)
        && !(isLatin(place) && (isLatin(place - 1) || isLatin(place + phrase.scalars.count)))
    }
  }

  /// A name that is no more than the phrase must not silence the bank.
  private static func isPart(
    _ range: Range<Int>, of text: [Unicode.Scalar], name: [Unicode.Scalar]
  ) -> Bool {
    name.count > range.count
      && (max(0, range.upperBound - name.count)...range.lowerBound).contains {
        text[$0...].starts(with: name)
      }
  }

  private static func isNegation(_ before: ArraySlice<Unicode.Scalar>) -> Bool {
    let clause = before.reversed().prefix { !",.;:，。；：、".unicodeScalars.contains($0) }
    let text = String(String.UnicodeScalarView(clause.reversed()))
    return text.contains { "不未没无非否如若".contains($0) }
      || ["not ", "no ", "not_", "be "].contains(where: text.hasSuffix)
  }
}
