/// One settlement in the file that 3202 compares, or in the file of its result.
///
/// A reversal has negative amounts, and a number of its own or that of its settlement.
public struct SettlementLine: Hashable, Sendable {
  /// The number of the settlement (结算ID).
  public internal(set) var settlement: String?
  /// The number of the settlement that it reverses (原结算ID), if the file has that column.
  public internal(set) var reversed: String?
  /// The number of the treatment (就诊ID).
  public internal(set) var visit: String?
  /// The number of the person in the insurance (人员编号).
  public internal(set) var person: String?
  /// All that the treatment cost (医疗费总额).
  public internal(set) var total: Fen?
  /// What all funds paid (基金支付总额).
  public internal(set) var fund: Fen?
  /// What the personal account paid (个人账户支出).
  public internal(set) var account: Fen?
  /// The flag of a reversal (退费结算标志). The settlement that was reversed may have it too.
  public internal(set) var isReversal: Bool?
  /// What the comparison found (对账结果); only in a result.
  public internal(set) var result: String?
  /// What the result says of it (备注).
  public internal(set) var remark: String?

  init() {}

  /// The line under the names of its fields.
  public var outline: Outline { Self.fields.outline(of: self) }
}

extension SettlementLine: Tabular {
  static let fields = FieldTable<SettlementLine>([
    .code(\.settlement, "settlement", "结算ID", "setl_id"),
    .code(\.reversed, "reversed", "原结算ID", "init_setl_id"),
    .code(\.visit, "visit", "就诊ID", "mdtrt_id"),
    .code(\.person, "person", "人员编号", "psn_no"),
    Field(\.total, "total", "医疗费总额", "medfee_sumamt").required,
    Field(\.fund, "fund", "基金支付总额", "fund_pay_sumamt"),
    Field(\.account, "account", "个人账户支出", "acct_pay"),
    Field(\.isReversal, "reversal", "退费结算", "refd_setl_flag"),
    .code(\.result, "result", "对账结果", "stmt_rslt", meanings: .reconciliations),
    Field(\.remark, "remark", "备注", "memo"),
  ])

  /// A result needs no amounts. In a line to be compared, the remark's place has a flag.
  var mayBePartial: Bool {
    result != nil && person != nil && isReversal != nil
      && remark.flatMap(Bool.init(written:)) == nil
  }
}

/// A file of settlements in the form of 3202, which can have millions of lines.
public struct SettlementTable: Sendable {
  /// Whether it is the result of a comparison, and lists what differs.
  public let isResult: Bool
  let form: TableForm
  let names: [String]

  /// The columns of what is compared. Newer versions may add more at the end.
  static let columns = [
    "setl_id", "mdtrt_id", "psn_no", "medfee_sumamt", "fund_pay_sumamt", "acct_pay",
    "refd_setl_flag",
  ]
  /// The columns of the result.
  static let resultColumns = [
    "psn_no", "mdtrt_id", "setl_id", "msgid", "stmt_rslt", "refd_setl_flag", "memo",
    "medfee_sumamt", "fund_pay_sumamt", "acct_pay",
  ]

  /// Looks at the first rows.
  /// - Returns: `nil` for a text that is no such file.
  init?(_ head: TableHead) {
    form = head.form
    for (isResult, columns) in [(true, Self.resultColumns), (false, Self.columns)]
    where head.header != nil || columns.count...(columns.count * 4) ~= head.columns {
      let more = (columns.count..<max(columns.count, head.columns)).map { "column \($0 + 1)" }
      let names = head.header ?? columns + more
      let isLine = { (line: SettlementLine) in
        line.fund != nil && (!isResult || line.result != nil)
          || line.mayBePartial && !head.form.hasBars && line.result?.contains(".") == false
      }
      guard head.fits(names, isLine) else { continue }
      (self.isResult, self.names) = (isResult, names)
      return
    }
    return nil
  }

  /// Begins at the first line.
  public func lines() throws(DocumentFault) -> SettlementTableReader {
    try SettlementTableReader(self)
  }
}

/// Reads settlements line by line, in bounded memory.
public struct SettlementTableReader: ~Copyable {
  private var rows: ContentRows<SettlementLine>

  init(_ file: SettlementTable) throws(DocumentFault) {
    rows = try ContentRows(file.form, names: file.names)
  }

  /// What is written unusually, once for each column, up to the last line that was read.
  public var notes: [Note] { rows.notes.list }

  /// The next line, or `nil` at the end.
  public mutating func next() throws(DocumentFault) -> SettlementLine? { try rows.next() }
}

extension SoughtTable {
  package static var settlements: SoughtTable {
    SoughtTable(SettlementLine.fields.columnNames.columns)
  }
}
