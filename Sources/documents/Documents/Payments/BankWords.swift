/// A payment's status in a bank's words. A negated or hedged phrase leaves it unknown.
///
/// - Source: docs/guides/money.md.
struct BankWords {
  private enum Sense {
    case success
    case failure
    case doubt
    /// Sounds like a result, and is about an earlier step.
    case nothing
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
          "账户不存在", "卡号不存在", "无此账号", "无此账户", "账户状态异常", "fail", "failed", "failure", "unsuccessful",
          "rejected", "refused", "returned",
        ]
      ),
      (
        .doubt,
        [
          "处理中", "處理中", "未知", "超时", "可疑", "待处理", "待确认", "待查", "不确定", "不明", "可能", "疑似", "是否", "重复",
          "部分", "尚未", "暂未", "冲正", "撤销成功", "查询失败", "通讯失败", "通信失败", "通知失败", "短信发送失败", "撤销失败", "退票失败",
          "退汇失败", "退回失败", "pending", "processing", "unknown", "timeout", "duplicate",
        ]
      ),
      (.nothing, ["受理成功", "提交成功", "发送成功", "接收成功", "查询成功", "通讯成功"]),
    ]
    let all = lists.flatMap { sense, texts in
      texts.map { Phrase(Array($0.unicodeScalars), sense) }
    }
    let sorted = all.sorted { $0.scalars.count > $1.scalars.count }
    return Dictionary(grouping: sorted) { $0.scalars[0] }
  }()

  /// Most characters between the start of a negation and its phrase.
  private static let negationReach: Int = 4

  /// The first cell with words of success.
  private(set) var success: String?
  /// The first cell with words of failure.
  private(set) var failure: String?
  /// The first cell which says that the result is not known.
  private(set) var doubt: String?

  /// - Parameter names: Of the payee. Where the bank quotes one, such as 李成功, it says nothing.
  init(_ cells: [String], quoting names: [String]) {
    let names = names.map { Array($0.lowercased().unicodeScalars) }
    for cell in cells {
      for sense in Self.senses(of: Array(cell.lowercased().unicodeScalars), quoting: names) {
        switch sense {
        case .success: success = success ?? cell
        case .failure: failure = failure ?? cell
        case .doubt: doubt = doubt ?? cell
        case .nothing: break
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
        senses.append(isDenied ? .doubt : phrase.sense)
      }
      place = range.upperBound
      lastEnd = place
    }
    return senses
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
      || ["not ", "no ", "not_"].contains(where: text.hasSuffix)
  }
}
