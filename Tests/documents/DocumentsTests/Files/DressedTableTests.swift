import Testing

@testable import Documents

/// A plain table in a random mix of the habits of offices and exports.
struct DressedTable {
  struct Column {
    /// Ways to head it, each as its group and its name.
    let headings: [[String]]
    let values: [String]
    var isAmount = false
  }

  private var habits: Habits
  private var rows: [[String]] = []
  /// From 0. Only sheets have them.
  private var hidden: Set<Int> = []
  private let isSheet: Bool

  /// - Parameter decoy: Columns of another party, or of no interest.
  init(_ plain: [Column], decoy: [Column], hiddenRow: [String], seed: UInt64) {
    habits = Habits(seed: seed)
    isSheet = habits.isSo()
    let count = plain[0].values.count
    var columns = plain + (habits.isSo() ? decoy : [])
    var hiddenRow = hiddenRow + columns.dropFirst(plain.count).map { $0.values[0] }
    let page = habits.number(2...count)
    if habits.isSo() {
      let isPaged = habits.isSo()
      let numbers = (0..<count).map { "\(isPaged ? $0 % page + 1 : $0 + 1)" }
      columns.insert(Column(headings: [["序号"]], values: numbers), at: 0)
      hiddenRow.insert("99", at: 0)
    }
    let amount = columns.firstIndex(where: \.isAmount)
    addTitles()
    let headings = headingRows(of: columns)
    rows += headings
    func sum(_ label: String, _ range: Range<Int>) -> [[String]] {
      guard let amount else { return [] }
      let fen = columns[amount].values[range].compactMap { Fen(yuan: $0)?.rawValue }.reduce(0, +)
      return [columns.indices.map { $0 == 0 ? label : $0 == amount ? "\(Fen(rawValue: fen))" : "" }]
    }
    let (total, subtotal) = (habits.number(0...3), habits.pick([nil, "小计", "本页小计", "甲县 汇总"]))
    let (repeats, mark) = (habits.isSo(), isSheet ? "" : habits.pick(["", "`"]))
    if total == 0 { rows += sum("合计", 0..<count) }
    for start in stride(from: 0, to: count, by: page) {
      let range = start..<min(count, start + page)
      if start > 0, repeats { rows += headings }
      for row in range {
        rows.append(columns.map { mark + dressed($0.values[row], isAmount: $0.isAmount) })
      }
      if let subtotal { rows += sum(subtotal, range) }
    }
    if isSheet, habits.isSo() {
      hidden = [rows.count]
      rows.append(hiddenRow)
    }
    if total == 1 { rows += sum(habits.pick(["合  计：", "人民币合计", "总计", "以上", ""]), 0..<count) }
    if total == 2, let amount, let all = sum("", 0..<count).first {
      rows.append(["共\(count)笔，合计\(all[amount])元"])
    }
    rows += habits.pick([
      [], [["以下空白"]], [["制表人：", "示例员一", "", "审核人：", "示例员二"]],
      [["制表人", "示例员一", "2025-10-10"]], [["说明："], ["1.本表一式两份。"], ["2.单笔累计超过5000元的另附说明。"]],
      [["单位负责人", "", "财务负责人", "", "经办人"]], [["制表人", "示例员一", "联系电话", "13800000000"]],
      [["#-----明细结束-----"], ["#导出时间：2025-10-10"]],
    ])
  }

  private mutating func addTitles() {
    rows += habits.pick([[], [["零星报销拨付表（单笔1万元以下）"], ["单位：元"]], [["#代发结果"]]])
    rows += (0..<habits.pick([0, 0, 14])).map { ["提示\($0)：示例文字"] }
  }

  private mutating func headingRows(of columns: [Column]) -> [[String]] {
    let chosen = columns.map { habits.pick($0.headings) }
    let note = habits.pick(["", "", "（必填）", "*"])
    var rows = [chosen.map { $0[0] + ($0.count == 1 ? note : "") }]
    if chosen.contains(where: { $0.count > 1 }) {
      // A group is written once, above its first column.
      for place in chosen.indices.dropFirst()
      where chosen[place].count > 1 && chosen[place - 1] != chosen[place] {
        if chosen[place - 1].count > 1, chosen[place - 1][0] == chosen[place][0] {
          rows[0][place] = ""
        }
      }
      rows.append(chosen.map { $0.count > 1 ? $0[1] : "" })
    }
    switch habits.number(0...3) {
    case 0 where columns.contains(where: \.isAmount):
      rows.append(columns.map { $0.isAmount ? "（元）" : "" })
    case 1: rows.append(columns.indices.map { $0 == 0 ? "栏次" : "\($0)" })
    default: break
    }
    return rows
  }

  private mutating func dressed(_ value: String, isAmount: Bool) -> String {
    if isAmount, let fen = Fen(yuan: value) {
      return habits.pick(["", "", "￥"]) + habits.amount(fen).withoutSpaceAround
    }
    return value.isEmpty ? habits.pick(["", "--", "/"]) : value
  }

  /// The file, in one of the forms that programs save.
  mutating func file() throws -> [UInt8] {
    guard isSheet else {
      let width = rows.map(\.count).max() ?? 0
      let (separator, isShort) = (habits.pick([",", ";"]), habits.isSo())
      let lines = rows.map { row in
        var cells = row + Array(repeating: "", count: width - row.count)
        while isShort, cells.count == width, cells.last == "" { cells.removeLast() }
        return cells.map { $0.contains(separator) ? "\"\($0)\"" : $0 }.joined(separator: separator)
          + "\r\n"
      }
      return try habits.encoded(lines.joined())
    }
    func markup(_ row: String, hidden mark: String, _ cell: (String) -> String) -> String {
      rows.enumerated().map {
        "<\(row)\(hidden.contains($0) ? mark : "")>\($1.map(cell).joined())</\(row)>\n"
      }.joined()
    }
    switch habits.number(0...2) {
    case 0:
      return try WorkbookTests.xlsx(
        markup("row", hidden: #" hidden="1""#) { #"<c t="inlineStr"><is><t>\#($0)</t></is></c>"# })
    case 1:
      let body = markup("tr", hidden: #" style="display: none""#) {
        "<td>\($0.isEmpty ? "&nbsp;" : $0)"
      }
      return try habits.encoded(
        habits.pick(["", "<!DOCTYPE html><html><body>"]) + "<table>\(body)</table>")
    default:
      let body = markup("Row", hidden: #" Hidden="1""#) {
        #"<Cell><Data Type="String">\#($0)</Data></Cell>"#
      }
      return Array(
        #"<?mso-application progid="Excel.Sheet"?><Workbook><Worksheet Name="表"><Table>\#(body)</Table></Worksheet></Workbook>"#
          .utf8)
    }
  }

  var hasHiddenRow: Bool { !hidden.isEmpty }

  var description: String { rows.map { $0.joined(separator: "|") }.joined(separator: "\n") }
}

@Suite("Plain tables in the habits of offices")
struct DressedTableTests {
  private typealias Column = DressedTable.Column

  private static let seeds: Range<UInt64> = 0..<120
  private static let names = ["示例人甲", "示例人乙", "示例人丙", "示例人丁", "示例人戊"]
  private static let accounts = (1...5).map { "990000000000020\($0)" }
  private static let amounts = ["100.00", "200.50", "1300.00", "40.25", "40.25"]
  private static let payee = [
    Column(headings: [["收款人"], ["收款方", "户名"], ["收款人", "名称"], ["收方户名"]], values: names),
    Column(headings: [["收款账号"], ["收款方", "账号"], ["收款信息", "银行卡号"], ["账号（收款方）"]], values: accounts),
    Column(headings: [["金额"], ["金额（小写）"], ["交易金额(元)"]], values: amounts, isAmount: true),
  ]
  private static let payer = [
    Column(headings: [["付款方", "户名"]], values: names.map { _ in "示例医保中心" }),
    Column(headings: [["付款方", "账号"], ["账号（付款人）"]], values: names.map { _ in "9900000000000009" }),
  ]

  /// Reads each dress with the visible cells. One that hides a row is refused without that choice.
  private func check(
    _ plain: [Column], decoy: [Column], hiddenRow: [String], expecting rows: [[String]],
    read: (ByteSource) throws -> [[String]]
  ) throws {
    for seed in Self.seeds {
      var table = DressedTable(plain, decoy: decoy, hiddenRow: hiddenRow, seed: seed)
      let file = try table.file()
      let found = Result { try read(ByteSource(file, choices: TableChoices(cells: .visible))) }
      #expect((try? found.get()) == rows, "seed \(seed): \(found)\n\(table.description)")
      guard table.hasHiddenRow else { continue }
      let fault = #expect(throws: DocumentFault.self) {
        try read(ByteSource(file, choices: TableChoices()))
      }
      #expect(fault?.code == "table.hidden_cells", "seed \(seed)")
    }
  }

  @Test func payees() throws {
    let plain =
      [
        Column(headings: [["进账单号"], ["拨付单号"]], values: (1...5).map { "JZ-\($0)" }),
        Column(headings: [["受理单号"]], values: (1...5).map { "C-\($0)" }),
      ] + Self.payee
    try check(
      plain, decoy: Self.payer, hiddenRow: ["JZ-9", "C-9", "示例人己", "9900000000000777", "7.00"],
      expecting: (0..<5).map { row in plain.map { $0.values[row] } }
    ) { source in
      try PayeeTable(source.bytes(most: .max), for: .batch, choices: source.choices).payees.map {
        [$0.payment, $0.claims[0], $0.name, $0.account, "\($0.amount)"]
      }
    }
  }

  @Test func bankAnswers() throws {
    let plain =
      Self.payee + [
        Column(headings: [["处理结果"], ["入账状态"]], values: ["成功", "失败", "排队中", "成功", "失败"]),
        Column(headings: [["退票日期"]], values: Self.names.map { _ in "" }),
        Column(headings: [["失败原因"]], values: ["", "户名不符", "余额不足", "", "前置机连接中断"]),
      ]
    let statuses = ["paid", "refused", "pending", "paid", "pending"]
    try check(
      plain, decoy: Self.payer, hiddenRow: ["示例人己", "9900000000000777", "7.00", "失败", "", ""],
      expecting: (0..<5).map { [Self.accounts[$0], Self.amounts[$0], statuses[$0]] }
    ) { source in
      guard case .payments(let batch) = try FileReader().read(source).content else { return [] }
      return batch.payments.map {
        [$0.account ?? "", "\($0.amount ?? .zero)", $0.status?.rawValue ?? ""]
      }
    }
  }

  @Test func catalogues() throws {
    let plain = [
      Column(headings: [["药品代码"], ["药品信息", "药品代码"]], values: (1...5).map { "XZ99ZZA00\($0)" }),
      Column(headings: [["药品名称"], ["药品信息", "药品名称"]], values: (1...5).map { "示例药\($0)片" }),
      Column(headings: [["甲乙类"], ["2025版甲乙类"]], values: ["甲", "乙", "乙", "甲", "乙"]),
      Column(headings: [["自付比例"], ["支付", "自付比例"]], values: ["", "20%", "5%", "", "20%"]),
    ]
    let packing = ["材质", "数量"].map {
      Column(headings: [["包装", $0]], values: Self.names.map { _ in "铝塑" })
    }
    let shares = ["", "0.2", "0.05", "", "0.2"]
    try check(
      plain, decoy: packing, hiddenRow: ["XZ99ZZA009", "示例药9片", "甲", ""],
      expecting: (0..<5).map { [plain[0].values[$0], plain[2].values[$0], shares[$0]] }
    ) { source in
      guard case .catalogue(let file) = try FileReader().read(source).content else { return [] }
      var entries = try file.entries()
      var rows: [[String]] = []
      while let entry = try entries.next() {
        rows.append([entry.code ?? "", entry.grade ?? "", entry.selfPaidShare?.description ?? ""])
      }
      return rows
    }
  }
}
