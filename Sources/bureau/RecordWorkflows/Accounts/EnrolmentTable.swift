internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import Foundation
internal import LedgerClient
internal import SwiftProtobuf
internal import Wording

/// Enrolments, and entries of the black and other lists, as registrars list them. A row opens the
/// account if it is missing, and sets the entry.
package enum EnrolmentTable {
  private static let name: TableColumn = TableColumn("姓名", "name")
  private static let person: TableColumn = TableColumn("身份证号", "person")
  private static let type: TableColumn = TableColumn("证件类型", "type")
  private static let region: TableColumn = TableColumn("统筹区", "region")
  private static let insurance: TableColumn = TableColumn("险种", "insurance")
  private static let from: TableColumn = TableColumn("开始日期", "from")
  private static let until: TableColumn = TableColumn("结束日期", "until")
  private static let kind: TableColumn = TableColumn("登记类别", "kind")
  private static let number: TableColumn = TableColumn("登记编号", "参保编号", "number")
  private static let scope: TableColumn = TableColumn("范围", "scope")
  private static let institution: TableColumn = TableColumn("医疗机构", "社区编码", "institution")
  private static let status: TableColumn = TableColumn("参保状态", "状态", "status")
  private static let inForce: [String] = ["正常", "正常参保", "参保", "参保缴费", "在保", "有效"]
  private static let types: String = "\(AccountFacts.protoMessageName).Type"
  private static let kinds: String = "\(AccountStanding.protoMessageName).Kind"

  package static let form: RecordTable = RecordTable(
    title: "参保登记",
    columns: [
      .init(column: name, guidance: "开户时加密存入档案"),
      .init(column: person, isNeeded: true, guidance: "证件号码，或单位的统一社会信用代码"),
      .init(column: region, guidance: "六位区划代码"),
      .init(column: insurance, guidance: "国家代码，如 310、390；参保时必填"),
      .init(column: from, content: .date, isNeeded: true, guidance: "如 2025-01-01"),
      .init(column: until, content: .date, guidance: "不填表示没有截止日期"),
      .init(column: kind, guidance: "不填为参保。可填：" + Schema.labels(of: kinds)),
      .init(column: type, guidance: "不填为居民身份证。可填：" + Schema.labels(of: types)),
      .init(column: number, guidance: "不填则由区划代码、险种或范围、开始日期组成"),
      .init(column: scope, guidance: "参保以外的登记所针对的险种、权限或名单"),
      .init(column: institution, guidance: "登记所涉及的定点医药机构编号；参保时填所属社区或单位的编码"),
    ], checks: [status], marks: [[person], [from, region]],
    assumptions: { table, _ in
      let allEnrol: Words = "the table has no column 登记类别: each row is an enrolment"
      let waiting: Words =
        "enrolments and list entries count once another member runs 'account confirm'"
      return table.has(kind) ? [waiting] : [allEnrol, waiting]
    }, record: record)

  @Sendable private static func record(
    in row: HeadedRow, _ defaults: RecordTable.Defaults
  ) throws(DocumentFault) -> NewRecord {
    var open = AccountOpen()
    open.facts.type = try row.choice(type, in: types).flatMap { .init(rawValue: $0) } ?? .idCard
    open.facts.place = try row.need(region, row.region(region, defaults))
    open.facts.insurance = try row.insurance(insurance) ?? ""
    let standing = try standing(in: row, open.facts)
    var record = NewRecord(call: open)
    let identifier = try row.need(person, row.code(person))
    record.persons = [
      NewRecord.Person(part: open.facts.type == .unitCode ? .unit : .person, identifier: identifier)
    ]
    let holder = try row.properName(name)
    record.persons[0].name = holder
    record.contents = [AccountProfile(of: record.persons[0].owner, name: holder).content]
    record.notes = row.note(onInsurance: insurance).map { [Words(note: $0)] } ?? []
    record.entry = NewRecord.Entry(
      name: "\(standing.kind) \(standing.number)",
      calls: { account in
        AccountMethods.setStanding {
          $0.record = account
          $0.standing = standing
        }.calls
      }, isIn: { ($0 as? AccountState)?.standings.contains(where: standing.isSet) ?? false },
      value: standing)
    return record
  }

  private static func standing(
    in row: HeadedRow, _ account: AccountFacts
  ) throws(DocumentFault) -> AccountStanding {
    var standing = AccountStanding()
    standing.kind = try row.choice(kind, in: kinds).flatMap { .init(rawValue: $0) } ?? .enrolment
    standing.place = account.place
    standing.fromDate = try row.need(from, row.date(from)).number
    standing.untilDate = try row.date(until)?.number ?? 0
    if let text = try row.text(status), !inForce.contains(text), standing.untilDate == 0 {
      throw row.unknown(text, in: status, accepted: "正常, or the last day in a column 结束日期")
    }
    standing.institution = try row.code(institution) ?? ""
    if standing.kind == .enrolment {
      standing.scope = try row.need(insurance, row.insurance(insurance))
    } else {
      standing.scope = try row.text(scope) ?? account.insurance
    }
    // The same row gives the same number, so that it can be imported again.
    let parts = [standing.place, standing.scope, standing.institution, "\(standing.fromDate)"]
    let derivedNumber = RecordNumber.of(parts.filter { !$0.isEmpty }.joined(separator: "-"))
    standing.number = try row.name(number) ?? derivedNumber
    return standing
  }
}

extension AccountStanding {
  /// Whether the ledger's entry is this one, proposed or in force.
  func isSet(as known: AccountStanding) -> Bool {
    var expected = self
    expected.status = known.status
    expected.by = known.by
    return expected == known && known.status != .ended
  }
}
