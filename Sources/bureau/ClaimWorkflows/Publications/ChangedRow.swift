internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
internal import Documents
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// A row of a policy's table, a code, or a publication's own facts, with the cells that differ.
package struct ChangedRow: Encodable, Sendable {
  package struct Cell: Encodable, Sendable {
    /// Its heading in the tables that are imported.
    package let column: String
    package let old: String
    package let new: String
  }

  private typealias Cells = [(column: String, text: String)]

  /// Empty for the publication's own facts, which have no period either.
  package private(set) var code: String = ""
  package private(set) var fromDate: UInt32 = 0
  package private(set) var untilDate: UInt32 = 0
  /// The conditions of a policy's row, or the name of a charge.
  package private(set) var title: String = ""
  package let cells: [Cell]
  package private(set) var example: RowExample?

  /// - Returns: `nil` if no cell differs.
  private init?(_ old: Cells, _ new: Cells, title: String = "") {
    var seen: Set<String> = []
    self.title = title
    cells = (new + old).map(\.column).filter { seen.insert($0).inserted }.compactMap { column in
      let texts = [old, new].map { cells in cells.first { $0.column == column }?.text ?? "" }
      return texts[0] == texts[1] ? nil : Cell(column: column, old: texts[0], new: texts[1])
    }
    if cells.isEmpty { return nil }
  }

  /// The changes to a publication's facts, documents and status.
  static func rows(from old: PublicationState?, to new: PublicationState) -> [ChangedRow] {
    [ChangedRow(old.map(cells(ofPublication:)) ?? [], cells(ofPublication: new))].compactMap(\.self)
  }

  /// The changes to a code, for each period in which its meaning differs.
  static func rows(from old: PublicationItemState, to new: PublicationItemState) -> [ChangedRow] {
    new.periods(differingFrom: old).flatMap { from, until in
      let (before, after) = (old.term(on: from), new.term(on: from))
      let plain = ChangedRow(
        OwnCode.cells(ofKey: new.code, before) ?? cells(ofTerm: before),
        OwnCode.cells(ofKey: new.code, after) ?? cells(ofTerm: after),
        title: (after ?? before)?.charge.name ?? "")
      let ofTable = rows(before.flatMap(BenefitTable.init), after.flatMap(BenefitTable.init))
      return ([plain].compactMap(\.self) + ofTable).map { found in
        var row = found
        (row.code, row.fromDate, row.untilDate) = (new.code, from, until)
        return row
      }
    }
  }

  /// Pairs rows by their conditions. Their order is a cell too, as the first matching row counts.
  private static func rows(_ old: BenefitTable?, _ new: BenefitTable?) -> [ChangedRow] {
    let (before, after) = (old?.rows.map(\.conditions) ?? [], new?.rows.map(\.conditions) ?? [])
    let orders = [before.filter(after.contains), after.filter(before.contains)]
    let visits = [old, new].map { $0.map(RowVisits.init) }
    var seen: Set<PublicationRow> = []
    return (after + before).filter { seen.insert($0).inserted }.compactMap { conditions in
      let ranks = orders.map { $0.firstIndex(of: conditions) }
      let sides = [(old, before), (new, after)].map { table, all -> Cells in
        guard let table, let index = all.firstIndex(of: conditions) else { return [] }
        let hasMoved = ranks[0] == nil || ranks[0] != ranks[1]
        return [("序号", hasMoved ? "\(index + 1)" : "")] + cells(of: table.rows[index], in: table)
      }
      var row = ChangedRow(sides[0], sides[1], title: conditions.conditionWords)
      row?.example = RowExample(for: conditions, old: visits[0], new: visits[1])
      return row
    }
  }

  private static func cells(of row: PublicationRow, in table: BenefitTable) -> Cells {
    var cells: Cells = row.figureCells.map { ($0.column.label, $0.text) }
    if table.isSingle { cells[0].text = "每张报销单" }
    if let fen = row.benefit.tiers.first?.aboveFen, fen > 0 { cells.append(("起点1", yuan(fen))) }
    return cells
  }

  private static func cells(ofTerm term: PublicationTerm?) -> Cells {
    switch term?.what {
    case .charge(let charge):
      let grade = Schema.label(
        of: "\(charge.grade)".uppercased(), in: "\(PublicationCharge.protoMessageName).Grade")
      // A limit has four decimals.
      let rest = charge.limit % 100 == 0 ? "" : String("\(100 + charge.limit % 100)".suffix(2))
      return [
        ("名称", charge.name), ("报销类别", grade.isEmpty ? "\(charge.grade.rawValue)" : grade),
        ("先自付比例", charge.firstSelfPaidBp.percent),
        ("限价", charge.limit > 0 ? yuan(charge.limit / 100) + rest : ""),
      ]
    case .mapping(let mapping): return [("目录编码", mapping.code)]
    case .threshold(let limits): return [("下限", yuan(limits.least)), ("上限", yuan(limits.most))]
    case .benefit, .scheme, nil: return []
    }
  }

  private static func cells(ofPublication state: PublicationState) -> Cells {
    func day(_ number: UInt32) -> String { number == 0 ? "" : number.dayWords }
    let facts = state.facts
    let documents = state.head.contents.map { $0.attachment.octets.prefix(8).hex }
    return [
      ("标题", facts.title), ("文号", facts.document), ("发布时间", day(facts.published)),
      ("生效日期", day(facts.fromDate)), ("失效日期", day(facts.untilDate)),
      ("文件", documents.joined(separator: " ")), ("状态", state.proposal.withdraws ? "废止" : ""),
    ]
  }

  private static func yuan(_ fen: Int64) -> String { "\(Fen(rawValue: fen))" }
}

extension PublicationRow {
  /// The row without its figures.
  var conditions: PublicationRow {
    var row = PublicationRow()
    (row.layer, row.care, row.grade, row.groups) = (layer, care, grade, groups)
    (row.place, row.reach) = (place, reach)
    return row
  }
}

extension ChangedRow {
  /// The row as the command line shows it.
  var lines: [Words] {
    let end = untilDate == 0 ? "" : untilDate.dayWords
    let subject = code.isEmpty ? "" : "\(code) \(title) (\(fromDate.dayWords) – \(end)): "
    let changes = cells.map { cell in
      "\(cell.column) "
        + [cell.old, cell.new].map { $0.isEmpty ? "-" : $0 }.joined(separator: " → ")
    }
    let line = Words(finished: "  " + subject + changes.joined(separator: "; "))
    guard let example else { return [line] }
    let eligible = Self.yuan(example.eligibleFen)
    let paid = "\(Self.yuan(example.oldFen)) → \(Self.yuan(example.newFen))"
    var words: [Words] = ["example: of \(eligible) eligible yuan, this fund pays \(paid)"]
    if example.classBFen > 0 { words.append("with \(Self.yuan(example.classBFen)) of 先行自付") }
    if example.earlier > 0 {
      let (days, care) = (example.daysBefore, example.earlierCare)
      words.append("\(days) days after \(example.earlier) × \(care) of that amount")
    }
    return [line, Words(finished: "    \(words.listed)")]
  }
}
