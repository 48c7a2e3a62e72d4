/// A bank's statement of a failure in a cell, if every word of it is understood.
///
/// A failed payment is ordered again. So one unknown word, which may be 重试 or 系统繁忙, makes it wait.
/// - Source: docs/spec/24-other-files.md.
enum FinalWords: Comparable {
  /// A word is not understood.
  case unclear
  /// Only codes, or words such as 已处理.
  case nothing
  /// Causes of a failure, which a queued payment may have too: 余额不足.
  case cause
  /// The payment has failed, or the payee's data cannot be paid to.
  case final

  private enum Sense: Equatable {
    case result(FinalWords)
    /// It counts only beside a topic: 冻结 may be said of the money, and 错误 of a system.
    case aboutTopic(FinalWords)
    case topic
    /// It says nothing alone, but 已汇出 is made of two.
    case filler
  }

  private static let topics: String =
    "账户|帐户|账号|帐号|卡号|卡|卡片|信用卡|贷记卡|借记卡|存折|户名|户|姓名|名称|客户名|"
    + "客户信息|证件|身份证|身份|行号|行名|联行号|开户行|币种|收款人|account|card|name|"
    + "payee|beneficiary"
  private static let clauses: Vocabulary<Sense> = Vocabulary([
    (
      .result(.final),
      "失败|失敗|不成功|未成功|未能成功|拒绝|拒付|拒收|退票|退汇|退回|退票成功|退汇成功|"
        + "退回成功|销户|销卡|换卡|挂失|止付|死亡|f|fail|failed|failure|unsuccessful|rejected|"
        + "refused|returned"
    ),
    (
      .aboutTopic(.final),
      "不符|不一致|不匹配|不对|失配|不存在|无此|查无|未找到|找不到|注销|冻结|关闭|错|错误|"
        + "有误|不正确|不合法|不完整|不全|缺失|无效|非法|状态异常|不正常|非正常|非本行|非实名|"
        + "未实名|未激活|未启用|未开通|未开立|停用|中止|封存|睡眠|休眠|久悬|不动|过期|到期|失效|"
        + "作废|锁定|为空|不支持|closed|frozen|blocked|invalid|mismatch|incorrect|wrong|"
        + "notexist|notfound"
    ),
    (
      .result(.cause),
      "不能入账|无法入账|"
        + "余额不足|限额|额度|超限|金额错误|金额有误|二类户|三类户|黑名单|其他|其它|撤销|否决|"
        + "取消|insufficient|notenough|limit|exceeded"
    ),
    (.aboutTopic(.cause), "异常|不足|受限|限制|管控|不允许|不能|不可|无法|暂停|不收不付|只付不收|error|abnormal"),
    (.result(.nothing), "已处理|处理完成|处理完毕|已复核|已授权|审核通过|复核通过|正常|人民币|cny|rmb"),
    (.topic, topics),
    (
      .filler,
      BankWords.payments.joined(separator: "|") + "|"
        + "额|全部|状态|原因|已|已经|被|该|此|的|与|和|或|及|为|是|因|于|处于|转|收款|收方|对方|"
        + "转入|入金|方|人|行|银行|他行|客户|个人|对公|对私|社保|金融|功能|服务|业务|非柜面|"
        + "信息|号|号码|类型|性质|格式|长度|位|校验|验证|输入|司法|长期|一类|二类|三类|类|ⅱ|ⅲ|"
        + "超|超过|超出|单笔|单日|日|年|累计|可用|余额|金额|审批|元|ii|iii|payment|transaction|"
        + "transfer|bank|number|no|is|was|has|been|does|the|funds|balance"
    ),
  ])
  /// Requests to the payer about the payee's data. 请核实交易结果 is none.
  private static let advice: Vocabulary<Bool> = Vocabulary([
    (
      true,
      topics + "|" + "请|核实|核对|检查|确认|修改|更正|更换|联系|重新|再|提交|发起|发放|支付|输入|后|并|或|"
        + "及|和|信息|收款|客户"
    )
  ])
  /// Whether each word says that the payment was made.
  private static let successes: Vocabulary<Bool> = Vocabulary([
    (
      true,
      BankWords.payments.joined(separator: "|") + "|"
        + "人民币|cny|rmb|"
        + "成功|已|全部|全额|完成|完毕|结果|状态|银行|对方|收款|账户|受理|提交|处理完成|无异常|"
        + "正常|s|ok|success|successful|successfully|succeeded|paid|payment|transaction|"
        + "transfer"
    )
  ])
  /// Whether each word can say alone what a payment is for.
  private static let purposes: Vocabulary<Bool> = Vocabulary([
    (
      true,
      "医保|医疗|基金|报销|待遇|补助|补贴|补偿|津贴|救助|结算|垫付|工资|拨付|门诊|住院|生育|"
        + "大病|退费|费用"
    ),
    (
      false,
      "款|费|金|保险|个人|职工|居民|城乡|统筹|零星|异地|手工|慢特病|代发|年|月|份|度|季|第|"
        + "批|期|次|一|二|三|四|五|六|七|八|九|十"
    ),
  ])

  /// - Parameter names: Of the payee, which the bank may quote.
  init(_ cell: String, quoting names: [String]) {
    let text = cell.withoutWideLetters.lowercased().replacing(/not[ _](exist|found|enough)/) {
      "not\($0.1)"
    }
    guard !["否", "n"].contains(text) else {
      self = .nothing
      return
    }
    var most = FinalWords.nothing
    for clause in text.split(whereSeparator: ",;。!\n".contains) {
      let isAdvice = most > .nothing && clause.first == "请" && Self.advice.senses(of: clause) != nil
      let said = isAdvice ? .nothing : Self.said(in: clause, quoting: names)
      most = said == .unclear || most == .unclear ? .unclear : max(most, said)
    }
    self = most
  }

  /// Whether a cell with a word of success has no other, such as 预约 or `partial`.
  static func isWholeSuccess(_ cell: String, quoting names: [String]) -> Bool {
    successes.senses(of: cell, quoting: names) != nil
  }

  /// Whether a cell says what a payment is for, as 医保基金拨付 does, and nothing else.
  static func isPurpose(_ cell: String) -> Bool {
    purposes.senses(of: cell)?.contains(true) == true
  }

  private static func said(in clause: Substring, quoting names: [String]) -> FinalWords {
    guard let senses = clauses.senses(of: clause, quoting: names) else { return .unclear }
    let said: [FinalWords] = senses.compactMap { sense in
      switch sense {
      case .result(let words): words
      case .aboutTopic(let words): senses.contains(.topic) ? words : .unclear
      case .topic, .filler: nil
      }
    }
    guard !said.contains(.unclear) else { return .unclear }
    return said.max() ?? (senses.isEmpty ? .nothing : .unclear)
  }
}
