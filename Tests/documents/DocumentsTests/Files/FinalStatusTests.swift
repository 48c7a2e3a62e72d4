import Testing

@testable import Documents

@Suite("Only a final status that is wholly understood fails a payment")
struct FinalStatusTests {
  private func status(_ text: String) throws -> Payment.Status? {
    guard case .payments(let batch) = try FileReader().read(ByteSource(Array(text.utf8))).content
    else { return nil }
    return batch.payments.first?.status
  }

  private func status(_ headings: String, _ cells: String) throws -> Payment.Status? {
    try status("收款账号,收款人,金额,\(headings)\n9900000000000201,示例人甲,100.00,\(cells)\n")
  }

  @Test(
    "Only a stated failure with nothing against it has a reason that can be called final",
    arguments: [
      ("失败,已清户,,", "已清户"), ("失败,非通兑户,,", "非通兑户"), ("失败：账户已关户,,,", "失败：账户已关户"),
      ("失败,RJ01对方返回：账号不存在,,", "RJ01对方返回：账号不存在"), ("F,示例人甲;已清户,,", "* 已清户"),
      ("成功,已清户,,", ""), ("处理中,已清户,,", ""), (",已清户,,", ""), ("银行在办,账号不存在,,", ""),
      ("失败,已清户,60.00,", ""), ("失败,已清户,,2025-10-10", ""), ("失败,交易超时,,", ""),
      ("失败,补发成功,,", ""), ("失败,已受理,,", ""), ("失败,账户已销户,,", ""), ("连接失败,已清户,,", ""),
    ])
  func unknownReasons(cells: String, reason: String) throws {
    let text = "收款账号,收款人,金额,处理结果,失败原因,实付金额,补发日期\n9900000000000201,示例人甲,100.00,\(cells)\n"
    guard case .payments(let batch) = try FileReader().read(ByteSource(Array(text.utf8))).content
    else { throw DocumentFault.unknownFile(places: []) }
    #expect(batch.payments.map { $0.unknownReason ?? "" } == [reason])
    #expect(reason.isEmpty || batch.payments.map(\.status) == [.pending])
  }

  /// In a table, a text and XML.
  private func statuses(failingFor reason: String) throws -> [Payment.Status?] {
    try [
      status("处理结果,失败原因", "失败,\(reason)"),
      status("B7|1|100.00\n1|9900000000000201|示例人甲|100.00|医保基金拨付|F|\(reason)"),
      status(
        "<CMS><rd><PayAmt>10000</PayAmt><RecAccNameCN>示例人甲</RecAccNameCN><Result>6</Result><instrRetMsg>\(reason)</instrRetMsg></rd></CMS>"
      ),
    ]
  }

  @Test(arguments: [
    "", "账户已销户", "收款账户已冻结", "账号与户名不匹配", "[E1032]卡已过期", "超过二类户单日限额", "余额不足", "收款人示例人甲户名有误，请核对后重新提交",
    "社保卡金融功能未激活", "Account closed", "NAME_MISMATCH", "II类户日累计入金超限", "卡号校验位错", "非本行账户", "长期不动户",
    "客户信息不完整，账户中止服务",
  ])
  func finalReasons(_ reason: String) throws {
    #expect(try statuses(failingFor: reason) == [.refused, .refused, .refused])
  }

  @Test(arguments: [
    "系统繁忙，请用原单号查询", "银行无应答，请以查询结果为准", "SYSTEMERROR", "前置机连接中断", "系统错误", "交易异常", "已受理", "资金已冻结",
    "户名不符，人工核实中", "请核实", "请联系开户行", "主机未返回", "internal error", "无法确认收款人到账状态，请核实", "交易状态异常，请联系开户行确认",
    "已汇出", "户名不符，已更正后重新发起", "HTTP504",
  ])
  func openReasons(_ reason: String) throws {
    #expect(try statuses(failingFor: reason) == [.pending, .pending, .pending])
  }

  @Test(arguments: [
    ("交易状态,返回信息", "已受理,资金已冻结"), ("交易状态,返回信息", "排队中,余额不足"), ("交易状态,返回信息", "银行已收妥,账户已销户"),
    ("交易状态,返回信息", "已提交,首次转账失败，系统自动重试"), ("状态,原因", "3,交易失败"), ("状态,原因", ",账户已销户"),
    ("返回码,原因", "0099,余额不足"), ("处理结果,错误码", "FAIL,SYSTEMERROR"), ("处理结果,银行反馈", "失败,主机未返回"),
    ("处理结果,其他", "失败,系统异常"), ("处理结果,入账状态", "失败,清算途中"), ("处理结果,实付金额", "失败,60.00"),
    ("处理结果,实付金额", "成功,60.00"), ("处理结果,实际到账（元）", "成功,60"), ("处理结果,净额", "成功,99.00"),
    ("处理结果,实付总额", "成功,60.00"), ("处理结果,备注", "成功,实付60.00元"),
    ("处理结果", "预约支付成功"), ("处理结果", "PARTIAL_SUCCESS"), ("处理结果", "失败？"), ("处理结果", "退票(否)"),
    ("处理结果,返回内容", "失败,核心返回报文为空"), ("处理结果,附言", "失败,医保系统繁忙"), ("处理结果,是否补发", "失败,是"),
    ("处理结果,补发日期", "失败,2025-10-12"), ("处理结果,是否终态", "失败,否"), ("状态,银行状态", "失败,已汇出"),
    ("处理结果", "失败\n注：第1笔已于10月12日补发成功。,,,"),
  ])
  func waiting(_ headings: String, _ cells: String) throws {
    #expect(try status(headings, cells) == .pending)
  }

  @Test(arguments: [
    ("处理结果,实付金额,手续费", "成功,100,2.00", Payment.Status.paid),
    ("处理结果,到账日期,账户余额", "成功,20251010,5.00", .paid),
    ("处理结果,实发金额,备注", "失败,0.00,十月医保报销", .refused), ("处理状态,处理结果,开户行", "已处理,失败,示例银行", .refused),
    ("是否成功,原因", "否,账户已销户", .refused), ("处理结果,经办人,是否跨行", "失败,王成功,是", .refused),
  ])
  func decided(_ headings: String, _ cells: String, _ expected: Payment.Status) throws {
    #expect(try status(headings, cells) == expected)
  }

  @Test(
    "The status of a review or a message is not the payment's", arguments: ["状态（审核）", "短信 › 状态"])
  func otherStatus(_ heading: String) {
    #expect(
      #expect(throws: DocumentFault.self) { try status(heading, "失败") }?.code == "file.unknown_kind"
    )
  }

  @Test func textsWithoutACode() throws {
    let line = "B7|1|100.00\n1|9900000000000201|示例人甲|100.00|"
    #expect(try status(line + "银行已收妥|0099|户名不符") == .pending)
    for cells in ["系统繁忙|F", "60.00|S", "S|待清算"] { #expect(try status(line + cells) == .pending) }
    #expect(try status(line + "医保待遇|示例银行海口支行|F|户名不符") == .refused)
  }
}
