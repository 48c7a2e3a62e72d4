/// The names that provinces, hospitals and banks give a column beside its own.
struct ColumnUsage: Sendable {
  /// The role of a column's values in their row.
  enum Role: Sendable {
    /// A number that names the row.
    case key
    /// The identity number of the insured person, or of somebody else.
    case person, furtherPerson
    case personName
    /// The amount of one line. The rows of a record's lines repeat its other amounts.
    case lineAmount
    /// The payee's account; the name or bank of that account.
    case account, holder
    /// A last day or a limit, of which there may be none.
    case bound
    /// A policy's deductible, or the start of a band. It is never the sum of several rows.
    case threshold
    /// A policy's limit, of which there may be none.
    case cap
    /// The fund's share in a band of a policy.
    case ratio
    /// A word in it is never taken for an empty cell.
    case status
    case quantity
    /// A bank's status of the payment, and not of a review or a message.
    case result
  }

  private static let insured: [String] = ["参保", "患者", "病人", "本人", "就诊", "交款"]
  private static let paid: [String] = [
    "收款", "收方", "对方", "入账", "转入", "贷方", "领款", "持卡", "开户", "payee",
  ]

  /// Further names, the likeliest first. A column with one of its own names goes before them.
  let names: [String]
  /// Parts of a heading that look like this column, without being sure to mean it.
  let hints: [String]
  let measure: TableColumn.Measure?
  let role: Role?

  /// Takes names and hints with `|` between them.
  init(
    _ names: String, hints: String = "", _ measure: TableColumn.Measure? = nil, role: Role? = nil
  ) {
    self.names = names.split(separator: "|").map(String.init)
    self.hints = hints.split(separator: "|").map(String.init)
    self.measure = measure
    self.role = role
  }

  var isIdentity: Bool { role == .person || role == .furtherPerson }

  /// Whether a row that has it is a row of values.
  var isKey: Bool { role == .key || role == .person || role == .account }

  /// Whether all columns that could be this one must agree.
  var isCompared: Bool { isIdentity || role == .account || measure == .yuan }

  /// Whether `HeadedRow.figures` reads it.
  var isFigure: Bool { role == .threshold || role == .cap }

  /// Whether a table may have the same value for several parties.
  var hasOwner: Bool { !owners.isEmpty }

  /// The beginnings of words for the party whose value it is.
  private var owners: [String] {
    switch role {
    case .person, .personName: Self.insured
    case .account, .holder: Self.paid
    case .result: BankWords.payments + ["银行", "回盘", "返回"]
    default: []
    }
  }

  func isOwner(_ word: String) -> Bool { owners.contains(where: word.hasPrefix) }

  /// Whether a group above a fund's ratio or limit makes it the patient's, or a limit on costs.
  func isReversed(by group: String) -> Bool {
    let isPatients = (Self.insured + ["个人", "自"]).contains(where: group.hasPrefix)
    return role == .ratio && isPatients || role == .cap && (isPatients || group.contains("费用"))
  }

  func isNoValue(_ text: String) -> Bool {
    switch role {
    case .status: text.isMarkOfNothing && !text.contains(where: \.isLetter)
    case .bound:
      text.isMarkOfNothing || ["长期", "长期有效", "永久", "至今", "不限", "不限价", "无限制"].contains(text)
    case .cap:
      text.isMarkOfNothing || text.wholeMatch(of: /不设|上?(不设?|无|没有)(封顶线?|上?限[额制价]?)/) != nil
    default: text.isMarkOfNothing
    }
  }

  /// Whether two cells have one value, however each writes it.
  func isSame(_ text: String?, _ other: String?) -> Bool {
    guard let text, let other, text != other else { return text == other }
    guard measure == .yuan else { return Heading.folded(text) == Heading.folded(other) }
    return DecimalNumber(text).map { $0 == DecimalNumber(other) } ?? false
  }

  /// By the usual name of each column.
  static let all: [String: ColumnUsage] = ofRecords.merging(ofPolicies) { first, _ in first }

  private static var ofPolicies: [String: ColumnUsage] {
    var all = [
      "起付线": ColumnUsage("起付标准|起付金额|首次起付线", .yuan, role: .threshold),
      "年度限额": ColumnUsage("年度最高支付限额|最高支付限额|年度支付限额|年度封顶线", .yuan, role: .cap),
      "起付线上限": ColumnUsage("", .yuan, role: .cap), "周期限额": ColumnUsage("", .yuan, role: .cap),
      "支付比例": ColumnUsage("报销比例|基金支付比例|补偿比例|比例1", role: .ratio),
      "医院等级": ColumnUsage("医疗机构等级|医院级别|医疗机构级别"),
    ]
    for name in ["再次起付线"] + (2...16).map({ "起点\($0)" }) {
      all[name] = ColumnUsage("", .yuan, role: .threshold)
    }
    for band in 2...16 { all["比例\(band)"] = ColumnUsage("", role: .ratio) }
    return all
  }

  private static let ofRecords: [String: ColumnUsage] = [
    // Catalogues.
    "目录编码": ColumnUsage(
      "医疗目录编码|医保编码|医保代码|国家医保编码|国家医保代码|国家编码|国家码|医保药品代码|医保药品编码|"
        + "国家医保药品代码|国家医保药品编码|国家药品代码|药品代码|药品编码|医用耗材代码|医保耗材代码|耗材代码|耗材编码|医疗服务项目代码|"
        + "医疗服务项目编码|国家项目代码|项目代码|项目编码|目录代码|code", hints: "编码|代码", role: .key),
    "医保目录编码": ColumnUsage("", role: .key), "定点医药机构目录编号": ColumnUsage("", role: .key),
    "名称": ColumnUsage(
      "目录名称|医保目录名称|医疗目录名称|药品名称|医保药品名称|医疗服务项目名称|项目名称|耗材名称|"
        + "医保名称|单件产品名称|产品名称|name"),
    "通用名": ColumnUsage("通用名称|药品通用名|药品通用名称|医保通用名"),
    "剂型": ColumnUsage("注册剂型|医保剂型|药品剂型"),
    "规格": ColumnUsage("注册规格|药品规格|规格型号"),
    "计价单位": ColumnUsage("最小计价单位"),
    "生产企业": ColumnUsage("生产企业名称|生产厂家|药品企业|耗材企业"),
    "收费项目等级": ColumnUsage(
      "甲乙类|甲乙丙类|甲乙丙|甲乙类别|甲乙分类|甲乙类标识|甲乙类标志|医保甲乙类|医保类别|医保分类|"
        + "医保等级|医保属性|医保支付类别|支付类别|报销类别|目录等级|项目等级|费用等级|收费等级|grade|class",
      hints: "甲乙|等级|类别|分类|grade|class", .grade),
    "自付比例": ColumnUsage(
      "先自付比例|先行自付比例|首先自付比例|首自付比例|首付比例|个人自付比例|个人先自付比例|"
        + "个人先行自付比例|个人首先自付比例|乙类自付比例|乙类先自付比例|乙类先行自付比例|自负比例|"
        + "先行自负比例|个人自负比例|自理比例|个人自理比例|selfpaidshare",
      hints: "比例|比率|自付|自负|自理|先付|负担|selfpa|share", .share),
    "定价上限金额": ColumnUsage(
      "限价|最高限价|医保限价|定价上限|支付限价|最高支付限价|pricelimit",
      hints: "限价|限额|上限|支付标准|支付价|类价|级价|最高价|limit", .yuan, role: .bound),
    "开始日期": ColumnUsage(
      "开始时间|起始日期|生效日期|生效时间|启用日期|执行日期|执行时间|参保日期|参保时间",
      hints: "开始|生效|起始", .period),
    "结束日期": ColumnUsage(
      "结束时间|截止日期|截止时间|终止日期|终止时间|失效日期|失效时间|停用日期|停保日期|作废日期|废止日期|有效期至",
      hints: "结束|失效|截止|终止|有效期|作废|废止", .period, role: .bound),
    "有效标志": ColumnUsage("是否有效|有效标识|状态|启用状态|是否启用", hints: "停用|启用", .period, role: .status),
    // Settlements.
    "结算ID": ColumnUsage("结算编号|结算流水号|医保结算ID|结算号", role: .key),
    "就诊ID": ColumnUsage("就诊编号|就诊流水号|医保就诊ID", role: .key),
    "人员编号": ColumnUsage("个人编号|医保人员编号", role: .key),
    "医疗费总额": ColumnUsage("医疗费用总额|医疗总费用|费用总额|总费用", .yuan),
    "基金支付总额": ColumnUsage("基金支付|基金支付合计|医保基金支付总额|医保基金支付", hints: "基金", .yuan),
    "个人账户支出": ColumnUsage("个人账户支付|个人帐户支出|个账支付|个账支出|账户支付", hints: "账户|个账", .yuan),
    "退费结算": ColumnUsage("退费结算标志|退费标志|是否退费", hints: "退费|撤销|状态"),
    // Plans and case tables.
    "预算": ColumnUsage("全年预算|年度预算", .yuan, role: .threshold), "调整金额": ColumnUsage("", .yuan),
    "次均费用": ColumnUsage("", .yuan), "应付金额": ColumnUsage("", .yuan),
    "扣款金额": ColumnUsage("扣减金额|拒付金额", .yuan), "病例系数": ColumnUsage("", hints: "系数", .grade),
    "核定点数": ColumnUsage("", hints: "核定|特病", .grade),
    // Payments.
    "进账单号": ColumnUsage("进帐单号|拨付单号|支付单号|付款单号", role: .key),
    "受理单号": ColumnUsage("受理编号|受理号|申报单号|申报编号|报销单号", role: .key),
    "收款人": ColumnUsage(
      "收款户名|收款人户名|收款人姓名|收款人名称|收款账户名称|收款方名称|账户名称|开户名|开户名称|开户人|持卡人|收款单位|姓名", role: .holder),
    "开户行": ColumnUsage("", role: .holder), "开户地": ColumnUsage("", role: .holder),
    "收款账号": ColumnUsage(
      "收款人账号|收款帐号|收款方账号|收款账户|收款卡号|银行账号|对方账号|银行卡号|卡号|帐号", hints: "账号|卡号", role: .account),
    "金额": ColumnUsage("支付金额|付款金额|交易金额|转账金额|实付金额|实发金额|代发金额|报销金额", hints: "金额", .yuan),
    "实付金额": ColumnUsage("", .yuan),
    "处理结果": ColumnUsage("", role: .result), "是否成功": ColumnUsage("", role: .result),
    "返回码": ColumnUsage("", role: .result),
    "原进账单号": ColumnUsage("原进帐单号|原拨付单号"),
    "币种": ColumnUsage("币别|货币"),
    // Paper invoices.
    "基金支付": ColumnUsage("", .yuan), "其中大病保险": ColumnUsage("", .yuan),
    "其中医疗救助": ColumnUsage("", .yuan), "项目金额": ColumnUsage("", .yuan, role: .lineAmount),
    "项目税额": ColumnUsage("", .yuan, role: .lineAmount), "个人自费": ColumnUsage("", .yuan),
    "入院日期": ColumnUsage("入院时间"),
    // Claims and enrolments.
    "身份证号": ColumnUsage("身份证号码|公民身份号码|证件号码|证件号|身份证|社会保障号码", hints: "证件|身份", role: .person),
    "代办人身份证号": ColumnUsage("", role: .furtherPerson),
    "收款人身份证号": ColumnUsage("", role: .furtherPerson),
    "姓名": ColumnUsage("", role: .personName), "参保状态": ColumnUsage("", role: .status),
    "票据号码": ColumnUsage("", role: .key), "数量": ColumnUsage("", role: .quantity),
    "登记类别": ColumnUsage("名单类别|名单类型|类别", hints: "名单"),
    "业务类别": ColumnUsage("业务类型|报销类型|申报类型"),
    "险种": ColumnUsage("险种类型|参保险种"),
    "统筹区": ColumnUsage("统筹区划|统筹区代码|统筹区编码|医保区划|参保地|参保地区划|区划代码"),
    "申请日期": ColumnUsage("申报日期|受理日期|日期"),
    "所属期": ColumnUsage("费款所属期|所属月份|结算月份"),
    "医疗机构": ColumnUsage("医疗机构代码|医疗机构编码|定点医药机构编号"),
    "费用总额": ColumnUsage("医疗费总额|医疗费用总额|总费用", hints: "总额|总费", .yuan),
    "申请金额": ColumnUsage("申报金额|申请报销金额", hints: "金额", .yuan),
    "票据": ColumnUsage("电子票据", hints: "票据|发票"),
  ]
}

extension String {
  /// Whether people write it for no value, as `--`, `/` or `无`.
  var isMarkOfNothing: Bool {
    guard utf8.count <= 18, utf8.first?.isDigit != true else { return false }
    return allSatisfy { "-/\\—－–／─".contains($0) } || ["无", "暂无", "N/A", "n/a"].contains(self)
  }
}
