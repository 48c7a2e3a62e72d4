/// What a bank's cell says of a failure, if every word of it is understood.
///
/// A failed payment is ordered again. So one unknown word, which may be 重试 or 系统繁忙, makes it wait.
/// - Source: docs/spec/24-other-files.md.
enum FinalWords: Comparable {
  /// A word is not understood.
  case unclear
  /// Only codes, or words such as 交易.
  case nothing
  /// What a failure may have for its cause, and a queued payment too: 余额不足.
  case cause
  /// The payment has failed, or the payee's data cannot be paid to.
  case final

  private enum Sense {
    case result(FinalWords)
    /// It counts only beside a topic: 冻结 may be said of the money, and 错误 of a system.
    case aboutTopic(FinalWords)
    case topic
    /// It counts only beside a topic: 请核实 may be asked of the result.
    case advice
    case filler
  }

  private static let wordLength: Int = 12
  private static let senses: [String: Sense] = {
    let lists: [(Sense, String)] = [
      (
        .result(.final),
        "失败|失敗|不成功|未成功|未能成功|拒绝|拒付|拒收|退票|退汇|退回|退票成功|退汇成功|"
          + "退回成功|销户|销卡|挂失|止付|f|fail|failed|failure|unsuccessful|rejected|refused|"
          + "returned"
      ),
      (
        .aboutTopic(.final),
        "不符|不一致|不匹配|失配|不存在|无此|查无|未找到|注销|冻结|关闭|错误|有误|不正确|无效|"
          + "非法|状态异常|不正常|非正常|未激活|未启用|停用|睡眠|休眠|久悬|不动|过期|失效|作废|"
          + "锁定|为空|不支持|closed|frozen|blocked|invalid|mismatch|incorrect|wrong|notexist|"
          + "notfound"
      ),
      (
        .result(.cause),
        "余额不足|限额|超限|金额超限|金额错误|金额有误|其他|其它|撤销|否决|取消|insufficient|"
          + "notenough|limit|exceeded"
      ),
      (.aboutTopic(.cause), "异常|不足|受限|限制|管控|不允许|不能|不可|无法|暂停|不收不付|只付不收|error|abnormal"),
      (
        .topic,
        "账户|帐户|账号|帐号|卡号|卡|户名|户|姓名|名称|客户名|证件|身份证|身份|行号|开户行|"
          + "币种|收款人|account|card|name|payee|beneficiary"
      ),
      (.advice, "请|核实|核对|检查|确认|修改|更正|更换|联系|重新|提交|发起|后"),
      (
        .filler,
        "交易|支付|付款|代发|代付|转账|转帐|入账|入帐|到账|处理|處理|汇款|汇出|发放|拨付|划拨|"
          + "划款|打款|全部|状态|原因|已|已经|被|该|此|的|与|和|或|及|为|是|因|于|处于|收款|收方|"
          + "对方|转入|方|人|行|银行|他行|客户|个人|社保|金融|功能|信息|号|号码|类型|校验|验证|"
          + "输入|司法|一类|二类|三类|类|ⅱ|ⅲ|超过|超出|单笔|单日|日|年|累计|可用|余额|审批|完成|"
          + "人民币|元|否|n|ii|iii|cny|rmb|payment|transaction|transfer|bank|number|no|is|was|has|"
          + "been|does|the|funds|balance"
      ),
    ]
    let pairs = lists.flatMap { sense, words in
      words.split(separator: "|").map { (String($0), sense) }
    }
    return Dictionary(pairs) { first, _ in first }
  }()

  /// - Parameter names: Of the payee, which the bank may quote.
  init(_ cell: String, quoting names: [String]) {
    guard let senses = Self.senses(of: cell, quoting: names) else {
      self = .unclear
      return
    }
    let hasTopic = senses.contains { if case .topic = $0 { true } else { false } }
    let said: [FinalWords] = senses.map { sense in
      switch sense {
      case .result(let words): words
      case .aboutTopic(let words): hasTopic ? words : .unclear
      case .advice: hasTopic ? .nothing : .unclear
      case .topic, .filler: .nothing
      }
    }
    let most = said.max() ?? .nothing
    // 请联系开户行 names no defect.
    self = said.contains(.unclear) || hasTopic && most == .nothing ? .unclear : most
  }

  /// - Returns: `nil` if a word is unknown.
  private static func senses(of cell: String, quoting names: [String]) -> [Sense]? {
    let names = names.filter { !$0.isEmpty }.map { $0.withoutWideLetters.lowercased() }
    var text = cell.withoutWideLetters.lowercased()
    for word in ["exist", "found", "enough"] {
      text = text.replacing("not \(word)", with: "not\(word)").replacing(
        "not_\(word)", with: "not\(word)")
    }
    var rest = text[...]
    var found: [Sense] = []
    while let first = rest.first {
      var word: Substring
      if let name = names.first(where: { $0.count > 1 && senses[$0] == nil && rest.hasPrefix($0) })
      {
        word = rest.prefix(name.count)
      } else if first.isASCII && (first.isLetter || first.isNumber) {
        word = rest.prefix { $0.isASCII && ($0.isLetter || $0.isNumber) }
        guard let sense = senses[String(word)] ?? (isCode(rest) ? .filler : nil) else { return nil }
        found.append(sense)
      } else if first.isLetter {
        word = rest.prefix(wordLength)
        while !word.isEmpty, senses[String(word)] == nil { word = word.dropLast() }
        guard let sense = senses[String(word)] else { return nil }
        found.append(sense)
      } else {
        word = rest.prefix(1)
      }
      rest = rest.dropFirst(word.count)
    }
    return found
  }

  /// Whether a text begins with a number or a code such as `E001` or `JZ-1`, and no word.
  private static func isCode(_ text: Substring) -> Bool {
    let code = text.prefix { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
    let words = code.split { !$0.isLetter }
    return code.contains(where: \.isNumber) && words.allSatisfy { $0.count <= 4 && $0 != "sys" }
  }
}
