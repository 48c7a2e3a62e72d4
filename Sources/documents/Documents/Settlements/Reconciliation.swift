/// The sums that an institution and the platform compare (对账): what 3201, 3202 and 3203 ask, or
/// what the platform answers.
public struct Reconciliation: Hashable, Sendable {
  /// The kind of insurance (险种).
  public internal(set) var insurance: String?
  /// How the settlements are cleared (清算类别).
  public internal(set) var clearing: String?
  /// Who settles (结算经办机构).
  public internal(set) var office: String?
  /// The first day (对账开始日期).
  public internal(set) var from: CalendarDate?
  /// The last day (对账结束日期).
  public internal(set) var until: CalendarDate?
  /// How many settlements (定点医药机构结算笔数).
  public internal(set) var count: Int?
  /// What they cost (医疗费总额).
  public internal(set) var total: Fen?
  /// What the funds paid (基金支付总额).
  public internal(set) var fund: Fen?
  /// What the personal accounts paid (个人账户支付).
  public internal(set) var account: Fen?
  /// What was paid in cash (现金支付).
  public internal(set) var cash: Fen?
  /// Whether these are reversals (退费结算标志).
  public internal(set) var isReversal: Bool?
  /// The number of the file with the details (文件查询号).
  public internal(set) var file: String?
  /// The name of that file (文件名称).
  public internal(set) var fileName: String?
  /// The outcome (对账结果).
  public internal(set) var result: String?
  /// The outcome in words (对账结果说明).
  public internal(set) var resultText: String?

  init() {}
}

extension Reconciliation: Tabular {
  static let fields = FieldTable<Reconciliation>([
    .code(\.insurance, "insurance", "险种", "insutype", meanings: .insurances),
    .code(\.clearing, "clearing", "清算类别", "clr_type"),
    .code(\.office, "office", "结算经办机构", "setl_optins"),
    Field(\.from, "from", "开始日期", "stmt_begndate", "begndate", "clr_begin_ymd"),
    Field(\.until, "until", "结束日期", "stmt_enddate", "enddate", "clr_end_ymd")
      .lyingAhead,
    Field(\.count, "count", "结算笔数", "fixmedins_setl_cnt", "psntime"),
    Field(\.total, "total", "医疗费总额", "medfee_sumamt"),
    Field(\.fund, "fund", "基金支付总额", "fund_pay_sumamt", "fund_appy_sum"),
    Field(\.account, "account", "个人账户支付", "acct_pay"),
    Field(\.cash, "cash", "现金支付", "cash_payamt"),
    Field(\.isReversal, "reversal", "退费结算", "refd_setl_flag"),
    .code(\.file, "file", "文件查询号", "file_qury_no"),
    Field(\.fileName, "fileName", "文件名称", "filename", "upload_file_name"),
    .code(\.result, "result", "对账结果", "stmt_rslt", meanings: .reconciliations),
    Field(\.resultText, "resultText", "对账结果说明", "stmt_rslt_dscr"),
  ])

  static var spans: [DaySpan<Reconciliation>] { [DaySpan(\.from, \.until)] }
}
