internal import BuiltinContracts
package import Documents
internal import LedgerClient
internal import LedgerModel
package import RecordWorkflows
internal import SwiftProtobuf
internal import Wording

/// Claims as clerks list them.
package enum ClaimTable {
  package static let number: TableColumn = TableColumn("受理单号", "claims", "claim")
  package static let region: TableColumn = TableColumn("统筹区", "region")
  private static let person: TableColumn = TableColumn("身份证号", "person")
  private static let business: TableColumn = TableColumn("业务类别", "business")
  private static let insurance: TableColumn = TableColumn("险种", "insurance")
  private static let date: TableColumn = TableColumn("申请日期", "date")
  private static let total: TableColumn = TableColumn("费用总额", "total")
  private static let asked: TableColumn = TableColumn("申请金额", "asked")
  private static let invoices: TableColumn = TableColumn("票据", "invoices")
  private static let settlements: TableColumn = TableColumn("结算", "结算ID", "settlements")
  private static let basis: TableColumn = TableColumn("依据", "basis")
  private static let corrects: TableColumn = TableColumn("原申报", "原受理单号", "corrects")
  private static let period: TableColumn = TableColumn("所属期", "period")
  private static let institution: TableColumn = TableColumn("医疗机构", "institution")
  private static let agency: TableColumn = TableColumn("经办机构", "agency")
  private static let application: TableColumn = TableColumn("异地申请", "application")
  private static let unit: TableColumn = TableColumn("单位编号", "统一社会信用代码", "unit")
  private static let applicant: TableColumn = TableColumn("代办人身份证号", "applicant")
  private static let payee: TableColumn = TableColumn("收款人身份证号", "payee")
  private static let fund: TableColumn = TableColumn("所属基金", "fundKind")
  private static let currency: TableColumn = TableColumn("币种", "currency")
  private static let businesses: String = "\(ClaimFacts.protoMessageName).Business"

  package static let form: RecordTable = RecordTable(
    title: "申报",
    columns: [
      .init(column: number, isNeeded: true, guidance: "编号，或“区划代码:编号”"),
      .init(column: region, guidance: "六位区划代码；受理单号已含区划代码时可不填"),
      .init(column: person, guidance: "参保人的证件号码；医疗机构申报时不填"),
      .init(column: business, isNeeded: true, guidance: Schema.labels(of: businesses)),
      .init(column: insurance, isNeeded: true, guidance: "国家代码，如 310、390"),
      .init(column: date, content: .date, isNeeded: true, guidance: "如 2025-10-09"),
      .init(column: total, content: .yuan, guidance: "元；有票据时必填"),
      .init(column: asked, content: .yuan, isNeeded: true, guidance: "元；追回为负数"),
      .init(column: invoices, guidance: "“票据代码:票据号码”，多张用空格分开；零星、异地、生育报销必填"),
      .init(column: settlements, guidance: "“区划代码:结算ID”，多笔用空格分开"),
      .init(
        column: basis,
        guidance: "没有票据和原申报时必填（月结除外），如“filing/460000:F1”；种类有：statement、filing、task、payment"),
      .init(column: corrects, guidance: "二次补差或追回所更正的受理单号"),
      .init(column: period, guidance: "如 202510；医疗机构申报时必填"),
      .init(column: institution, guidance: "定点医药机构编号；仅医疗机构申报时填写"),
      .init(column: agency, guidance: "链上的机构标识；不填则为记录保管方所属的机构"),
      .init(column: application, guidance: "从其他链收到的申请的键"),
      .init(column: unit, guidance: "参保单位的代码"),
      .init(column: applicant, guidance: "由他人代办时填写"),
      .init(column: payee, guidance: "收款人不是参保人时填写"),
      .init(column: fund, guidance: "医疗机构的补差或追回所属的基金，如 大病；不填则为统筹"),
    ], checks: [currency], marks: [[number], [business, asked]],
    assumptions: { table, defaults in
      let assumption: Words = "the table has no column 经办机构: the agency is \(defaults.organisation)"
      return table.has(agency) ? [] : [assumption]
    }, record: record)

  /// A claim's name, with the region code of the row if it has none of its own.
  static func name(in row: HeadedRow, region given: String?) throws(DocumentFault) -> String {
    let written = try row.need(number, row.name(number)).replacing("：", with: ":")
    if written.contains(":") {
      guard let own = try row.text(region), !written.hasPrefix("\(own):") else { return written }
      throw row.unknown(own, in: region, accepted: "the region code of \(written), or nothing")
    }
    guard let given else {
      throw row.unknown(
        written, in: number, accepted: "REGION:NUMBER, or the region code in a column 统筹区")
    }
    return "\(given):\(written)"
  }

  @Sendable private static func record(
    in row: HeadedRow, _ defaults: RecordTable.Defaults
  ) throws(DocumentFault) -> NewRecord {
    try row.checkCurrency(currency)
    var call = ClaimSubmit()
    call.draft.name = try name(in: row, region: row.region(region, defaults))
    call.facts = try facts(in: row, of: call.draft.name)
    call.facts.agency = try row.text(agency) ?? defaults.organisation
    var record = NewRecord(call: call)
    record.notes = row.note(onInsurance: insurance).map { [Words(note: $0)] } ?? []
    let parts: [(RecordSubject.Part, TableColumn)] = [
      (.person, person), (.unit, unit), (.applicant, applicant), (.payee, payee),
    ]
    for (part, column) in parts {
      guard let identifier = try row.code(column) else { continue }
      record.persons.append(NewRecord.Person(part: part, identifier: identifier))
    }
    // The black list and suspended benefits are found by the person or unit.
    if call.facts.institution.isEmpty { _ = try row.need(person, record.persons.first) }
    return record
  }

  private static func facts(in row: HeadedRow, of name: String) throws(DocumentFault) -> ClaimFacts
  {
    func names(_ column: TableColumn) throws(DocumentFault) -> [String] {
      _ = try row.name(column)
      return try row.list(column).map { $0.replacing("：", with: ":") }
    }
    var facts = ClaimFacts()
    let kind = try row.choice(business, in: businesses)
    facts.business = try row.need(business, kind.flatMap(ClaimFacts.Business.init))
    facts.insurance = try row.need(insurance, row.insurance(insurance))
    facts.date = try row.need(date, row.date(date)).number
    facts.askedFen = try row.need(asked, row.amount(asked)).rawValue
    facts.invoices = try names(invoices)
    let stated = try row.amount(total)
    if !facts.invoices.isEmpty { _ = try row.need(total, stated) }
    facts.totalFen = stated?.rawValue ?? 0
    facts.settlements = try names(settlements)
    facts.basis = try row.text(basis)?.replacing("：", with: ":") ?? ""
    facts.corrects = try row.name(corrects)?.inPlace(of: name) ?? ""
    facts.period = try row.month(period) ?? 0
    facts.institution = try row.code(institution) ?? ""
    if !facts.institution.isEmpty {
      facts.fund =
        try row.choice(fund, in: "yilian.records.v1.Fund").flatMap(RecordFund.init) ?? .pooled
    }
    facts.application = try row.text(application) ?? ""
    return facts
  }
}

extension Claims {
  /// The claims that a file lists: in a table's column 受理单号, or as all its values.
  /// - Parameter noted: Receives notes on which columns are read as what, and what is left out.
  package static func names(
    in file: [UInt8], choices: TableChoices = TableChoices(), noted: (Note) -> Void = { _ in }
  ) throws(DocumentFault) -> [String] {
    let number = ClaimTable.number
    let region = ClaimTable.region
    let source = ByteSource(file, choices: choices)
    guard let table = try HeadedTable.one(in: source, with: number, beside: [region]) else {
      return try WordList.words(in: source, below: number)
    }
    var names: [String] = []
    var rows = try table.rows()
    while let row = try rows.next() {
      names.append(try ClaimTable.name(in: row, region: row.code(region)))
    }
    for note in table.notes + rows.notes { noted(note) }
    return names
  }
}
