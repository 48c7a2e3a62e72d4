internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import Wording
internal import Workflows

/// The month of a command, the institutions that it covers, and how its report is shown.
struct MonthOptions: ParsableArguments {
  @Argument(help: "The month as yyyymm, or a year as yyyy for its clearing (年度清算).")
  var period: MonthOrYear
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "Only this institution; repeat it for several.")
  var institution: [String] = []
  @Option(help: "Only this kind of insurance (险种), such as 310.")
  var insurance: String?
  @Option(help: "Only this fund: pooled, serious, account, civil, aid or other.")
  var fund: String?
  @Flag(help: .json) var json: Bool = false

  func month(in session: Session) throws -> WholeMonth {
    var month = WholeMonth(period, in: session)
    month.institutions = Set(institution)
    month.insurance = insurance
    month.fund = try fund.map(RecordFund.init(typed:))
    month.progress = Terminal.report(progress:)
    return month
  }

  /// Runs a workflow on the month, and prints its report.
  /// - Parameter listsAll: Also prints the rows with which nothing happened.
  /// - Throws: After the report, if a row was refused.
  @discardableResult
  func run(
    as member: String = Claims.recorder, listsAll: Bool = false,
    _ work: (WholeMonth) async throws -> MonthReport
  ) async throws -> MonthReport {
    var made: MonthReport?
    try await connection.act(as: member) { session in
      made = try await work(month(in: session))
    }
    Terminal.progress("")
    guard let report = made, !report.rows.isEmpty else {
      throw Failure.refused(
        period.isYear
          ? "the member's agency has no such clearing in \(period.number)"
          : "the member's agency pays no such settlement in \(period.number)")
    }
    try json ? Terminal.json(report) : show(report, listsAll: listsAll)
    guard report.refused == 0 else {
      throw Failure.refused("\(report.refused) were refused: see the reasons")
    }
    return report
  }

  private func show(_ report: MonthReport, listsAll: Bool) {
    let listed = report.rows.filter { listsAll || $0.isChanged }
    Terminal.print(
      table: listed.map { row in
        let yuan = Fen(rawValue: row.claimName == nil ? row.unclaimedFen : row.fen)
        return [
          "\(name(of: row))", "\(row.fundWords)", "\(row.claimName ?? "-")",
          row.status.map { "\(ClaimState.inWords($0))" } ?? "not claimed", "\(yuan)",
        ]
      })
    for row in report.rows {
      let party = "\(name(of: row)) \(row.fundWords)"
      if row.isBetween, listsAll { showSides(of: row, party) }
      if !row.isFurther, row.undividedFen != 0 {
        let yuan = Fen(rawValue: row.undividedFen)
        Terminal.print(
          "to do",
          "\(party): no fund is known for \(yuan) yuan: the settlements' owner claims the month, "
            + "or imports messages with the funds' shares"
        )
      }
      for finding in row.findings where !row.isFurther {
        let records = [party, finding.settlement, finding.invoice].filter { !$0.isEmpty }
        Terminal.print(
          finding.verdict.words, "\(records.joined(separator: " ")): \(finding.reason)")
      }
      if row.outsideAgreement > 1 {
        Terminal.print("no agreement", "\(party): \(row.outsideAgreement) settlements in all")
      }
      if !row.isFurther { showLeftOut(of: row, party) }
      for note in row.notes { Terminal.print("to do", "\(party): \(note)") }
      if row.setOffFen > 0 {
        Terminal.print("\(party): \(Fen(rawValue: row.setOffFen)) yuan are set off against debts")
      }
      if row.unlisted > 0, !row.isFurther {
        Terminal.print("more", "\(party): 'statement check --records' names \(row.unlisted) more")
      }
      if let refusal = row.refusal {
        Terminal.print("refused", "\(party): \(refusal)")
      } else if row.isStale, row.sort != nil {
        Terminal.print("differ", "\(party): its due has changed since the claim was made")
      } else if row.isStale {
        Terminal.print("differ", "\(party): its settlements have changed since the claim was made")
      } else if listsAll, row.isShort {
        Terminal.print("to do", "\(party): \(Fen(rawValue: row.unclaimedFen)) yuan are not claimed")
      }
    }
    if !period.isYear { Terminal.print("pairs", report.pairs.words) }
    guard !listsAll else {
      for (status, count, fen) in report.tallies {
        Terminal.print("\(ClaimState.inWords(status))", "\(count) for \(Fen(rawValue: fen)) yuan")
      }
      return
    }
    let others = report.rows.count { !$0.isChanged && $0.refusal == nil }
    Terminal.print(
      "\(report.changed) done for \(Fen(rawValue: report.changedFen)) yuan, \(others) unchanged, "
        + "\(report.refused) refused")
  }

  private func name(of row: MonthRow) -> String {
    row.period == period.number ? row.institution : "\(row.institution) \(row.period)"
  }

  private func showLeftOut(of row: MonthRow, _ party: String) {
    let shown = Set(row.findings.filter { $0.verdict != .notCompared }.map(\.settlement))
    for entry in row.leftOut where !shown.contains(entry.settlement) {
      let yuan = Fen(rawValue: entry.pooledFen)
      Terminal.print("left out", "\(party) \(entry.settlement), \(yuan) yuan: \(entry.reason)")
    }
    guard row.leftOutCount > row.leftOut.count else { return }
    Terminal.print("left out", "\(party): \(row.leftOutCount) settlements in all")
  }

  private func showSides(of row: MonthRow, _ party: String) {
    let own = Fen(rawValue: row.ownSideFen)
    let other: Words = row.otherSideFen.map { "\(Fen(rawValue: $0))" } ?? "nothing yet"
    Terminal.print(
      row.differsFromOtherSide ? "differ" : "sides",
      "\(party): this side asks \(own), the other \(other)")
    if !row.isFurther {
      Terminal.print("settlements", "\(party): \(row.listed.joined(separator: " "))")
    }
  }
}

extension MonthOrYear: ExpressibleByArgument {
  package init?(argument: String) { self.init(argument.replacing(/^(\d{4})-(?=.)/) { $0.1 }) }
}

extension MonthRow {
  fileprivate var fundWords: String { fund.map { "\(insurance) \($0) \(fundLabel)" } ?? insurance }
}

extension Terminal {
  /// Shows progress in one line to a person, and line by line in a log.
  @Sendable static func report(progress text: Words) { isWatched ? progress(text) : error(text) }
}

extension MonthRow.Finding.Verdict {
  fileprivate var words: Words {
    switch self {
    case .differs: "differ"
    case .notCompared: "not compared"
    case .unknownAtOrigin: "to do"
    case .outsideAgreement: "no agreement"
    }
  }
}
