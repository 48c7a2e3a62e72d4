internal import Wording
internal import Workflows

extension AuditView {
  /// Entries that a report lists, and characters of each reason: they fit the pages of a PDF file.
  private static let (entriesMax, reasonMax) = (1_000, 200)
  /// Entries that a workbook lists: with the longest reasons they fit its limit.
  private static let workbookEntriesMax: Int = 40_000

  /// The entries that a report needs.
  static func entriesListed(inWorkbook: Bool) -> Int {
    inWorkbook ? workbookEntriesMax : entriesMax
  }

  var report: Report { report(listing: Self.entriesMax) }

  /// The report with the longer time line that a workbook holds.
  var longReport: Report { report(listing: Self.workbookEntriesMax) }

  private func report(listing most: Int) -> Report {
    var sections = [
      Report.Section(heading: "Export", rows: facts),
      Report.Section(heading: "Scope", rows: question),
    ]
    if let incident {
      sections += [
        Report.Section(
          heading: "Incident, as the signer declares it",
          rows: [
            ["description", "\(incident.summary)"], ["discovered", "\(incident.discovered)"],
            ["measures taken", "\(incident.measures)"],
          ]),
        Report.Section(
          heading: "Affected by the time line",
          rows: [
            ["persons and units", "\(incident.persons)"],
            ["records not yet linked to a person or unit", "\(incident.unattributed)"],
          ]),
      ]
    }
    sections += [
      table(
        heading: "Entries by member", of: members, firstHead: "MEMBER", AuditLine.Action.allCases),
      table(
        heading: "Records by kind", of: kinds, firstHead: "KIND",
        [.read, .export, .access, .change]),
      timeLine(listing: most), Report.Section(heading: "Limits of this proof", sentences: caveats),
    ]
    return Report(
      heading: incident == nil ? "Audit report" : "Incident report",
      footnote:
        "This report proves nothing by itself. 'yilian audit verify' checks export \(export)",
      sections: sections)
  }

  private var facts: [[Words]] {
    [
      ["PROVEN", "\(entryCount) entries; within the scope none is missing, added or altered"],
      ["up to", state.words], ["chain", "\(chainName), \(chain)"],
      ["signed by", "\(signer) (\(organisation))"], ["purpose", "\(purpose)"],
      ["digest", "\(export)"],
    ]
  }

  private var question: [[Words]] {
    var rows: [[Words]] = []
    for record in scope.records {
      rows.append(["record", absent.contains(record) ? "\(record) does not exist" : "\(record)"])
    }
    for tag in scope.tags { rows.append(["tag", "\(tag)"]) }
    if let first = scope.years.first, let last = scope.years.last {
      rows.append(["lists", "\(scope.kinds.joined(separator: ", ")); \(first)–\(last)"])
    }
    if rows.isEmpty { rows.append(["source", "the operation log"]) }
    if let member = scope.member { rows.append(["only member", "\(member)"]) }
    if let from = scope.from { rows.append(["only from", "\(from)"]) }
    if let until = scope.until { rows.append(["only before", "\(until)"]) }
    return rows
  }

  private func table(
    heading: Words, of tallies: [Tally], firstHead: Words, _ actions: [AuditLine.Action]
  ) -> Report.Section {
    let rows = tallies.map { tally -> [Words] in
      ["\(tally.name)"] + actions.map { "\(tally.counts[$0.rawValue] ?? 0)" }
    }
    return Report.Section(
      heading: heading, heads: [firstHead] + actions.map(\.words), rows: rows,
      figures: 1..<actions.count + 1)
  }

  private func timeLine(listing most: Int) -> Report.Section {
    let rows = (entries ?? []).prefix(most).map { line -> [Words] in
      let who = line.operator.map { "\(line.member) (\($0))" } ?? line.member
      let stated = line.reason ?? ""
      let cut = stated.unicodeScalars.count > Self.reasonMax
      let reason = String(stated.unicodeScalars.prefix(Self.reasonMax)) + (cut ? "…" : "")
      return [
        "\(line.time)", "\(who)", line.action.words, "\(line.asset ?? "")",
        // Not beside the reason, whose author could write the same words.
        line.authorisation.map { "\(line.operation), authorisation \($0)" } ?? "\(line.operation)",
        "\(reason)",
      ]
    }
    return Report.Section(
      heading: rows.count == entryCount
        ? "Time line" : "Time line: the first \(rows.count) entries; --json shows all",
      heads: ["TIME", "MEMBER", "ACTION", "ASSET", "OPERATION", "WHY"], rows: rows)
  }
}
