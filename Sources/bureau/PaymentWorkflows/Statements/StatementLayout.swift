internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import RecordWorkflows
internal import SwiftProtobuf

/// The values of a statement's layout file, which is its only original (Y1).
private struct PrintedStatement: Encodable {
  struct Line: Encodable {
    let item: String
    let label: String
    let count: String
    let amount: String
  }

  let title: String
  let recipient: String
  let insurance: String
  let period: String
  let date: String
  let source: String
  let lines: [Line]
  /// The sum of each heading that has several lines.
  let sums: [Line]
}

extension PrintedStatement.Line {
  private static let labels: [String: String] = [
    "revenue": "收入", "expenditure": "支出", "returned": "退票", "total": "合计", "paid": "成功",
    "failed": "失败", "bounced": "退票", "advanced": "异地垫付", "premium": "保费", "interest": "利息",
    "subsidy": "财政补贴", "gap": "缺口", "over": "超预警线",
  ]

  fileprivate init(_ item: String, _ lines: [StatementLine]) {
    let enumerations = ["\(ClaimFacts.protoMessageName).Business", "yilian.records.v1.Fund"]
    let words = item.split(separator: ".").map(String.init).map { word in
      Self.labels[word]
        ?? enumerations.map { Schema.label(of: Schema.name(ofStatus: word), in: $0) }
        .first { !$0.isEmpty } ?? word
    }
    self.init(
      item: item, label: words.joined(separator: "："), count: "\(lines.counted)",
      amount: "\(Fen(rawValue: lines.fen))")
  }
}

extension Session {
  /// A statement's facts for a layout file. Nothing sealed is opened.
  package func layoutSource(ofStatement name: String) async throws -> LayoutSource {
    let state = try await ledger.existing(StatementState.self, Statements.asset(name))
    let facts = state.facts
    let heading = { (line: StatementLine) in String(line.item.prefix { $0 != "." }) }
    var seen: Set<String> = []
    let sums = facts.lines.map(heading).filter { seen.insert($0).inserted }.compactMap { name in
      let lines = facts.lines.filter { heading($0) == name }
      return lines.count > 1 ? PrintedStatement.Line(name, lines) : nil
    }
    let printed = PrintedStatement(
      title: Schema.label(
        of: Schema.name(ofStatus: "\(facts.sort)"), in: "\(StatementFacts.protoMessageName).Sort"),
      recipient: facts.recipient, insurance: facts.insurance, period: "\(facts.period)",
      date: "\(facts.date)", source: state.isCalculated(named: name) ? "账本计算" : "手工填报",
      lines: facts.lines.map { PrintedStatement.Line($0.item, [$0]) }, sums: sums)
    return LayoutSource(
      files: [try printed.sortedJSON()],
      status: Schema.label(ofStatus: state.statusName, of: StatementState.protoMessageName),
      style: try await style(of: Statements.name, in: name.placeOfRecord))
  }
}
