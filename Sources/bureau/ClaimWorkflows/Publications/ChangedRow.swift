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
  /// One value before and after the change.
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
      let oldText = old.first { $0.column == column }?.text ?? ""
      let newText = new.first { $0.column == column }?.text ?? ""
      return oldText == newText ? nil : Cell(column: column, old: oldText, new: newText)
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
      let before = old.term(on: from)
      let after = new.term(on: from)
      let plain = ChangedRow(
        OwnCode.cells(ofKey: new.code, before) ?? cells(ofTerm: before),
        OwnCode.cells(ofKey: new.code, after) ?? cells(ofTerm: after),
        title: (after ?? before)?.charge.name ?? "")
      let ofTable = rows(before.flatMap(BenefitTable.init), after.flatMap(BenefitTable.init))
      return ([plain].compactMap(\.self) + ofTable).map { changed in
        var row = changed
        row.code = new.code
        row.fromDate = from
        row.untilDate = until
        return row
      }
    }
  }

  /// Pairs rows by their conditions. Their order is a cell too, as the first matching row counts.
  private static func rows(_ old: BenefitTable?, _ new: BenefitTable?) -> [ChangedRow] {
    let before = old?.rows.map(\.conditions) ?? []
    let after = new?.rows.map(\.conditions) ?? []
    let oldOrder = before.filter(after.contains)
    let newOrder = after.filter(before.contains)
    let oldVisits = old.map(RowVisits.init)
    let newVisits = new.map(RowVisits.init)
    var seen: Set<PublicationRow> = []
    return (after + before).filter { seen.insert($0).inserted }.compactMap { conditions in
      let oldRank = oldOrder.firstIndex(of: conditions)
      let hasMoved = oldRank == nil || oldRank != newOrder.firstIndex(of: conditions)
      func side(_ table: BenefitTable?, _ all: [PublicationRow]) -> Cells {
        guard let table, let index = all.firstIndex(of: conditions) else { return [] }
        return [("序号", hasMoved ? "\(index + 1)" : "")] + cells(of: table.rows[index], in: table)
      }
      var row = ChangedRow(side(old, before), side(new, after), title: conditions.conditionWords)
      row?.example = RowExample(for: conditions, old: oldVisits, new: newVisits)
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
      // A limit has four decimals. The last two are shown only if they are not 00.
      let unitsPerFen: Int64 = 100
      let (limitFen, fraction) = charge.limit.quotientAndRemainder(dividingBy: unitsPerFen)
      let lastDecimals = fraction == 0 ? "" : String("\(unitsPerFen + fraction)".suffix(2))
      return [
        ("名称", charge.name), ("报销类别", grade.isEmpty ? "\(charge.grade.rawValue)" : grade),
        ("先自付比例", charge.firstSelfPaidBp.percent),
        ("限价", charge.limit > 0 ? yuan(limitFen) + lastDecimals : ""),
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
    row.layer = layer
    row.care = care
    row.grade = grade
    row.groups = groups
    row.place = place
    row.reach = reach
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
      let days = example.daysBefore
      let care = example.earlierCare
      words.append("\(days) days after \(example.earlier) × \(care) of that amount")
    }
    return [line, Words(finished: "    \(words.listed)")]
  }
}
