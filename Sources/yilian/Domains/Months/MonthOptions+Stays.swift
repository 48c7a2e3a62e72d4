internal import Documents
internal import Wording
internal import Workflows

extension MonthOptions {
  /// Prints the stays of the named institutions, and the sums of their years.
  func showStays(by person: String?) async throws {
    try await connection.act(as: Claims.recorder) { session in
      let years = try await month(in: session).stays(by: person)
      try json ? Terminal.json(["years": years]) : years.forEach(Self.show)
    }
  }

  private static func show(_ year: YearView) {
    Terminal.print("\(year.institution) \(year.insurance) \(year.year): \(year.stayCount) stays")
    Terminal.print(
      table: year.stays.map { stay in
        [
          "\(stay.settlements.joined(separator: " "))", "\(stay.group ?? "-")",
          "\(Fen(rawValue: stay.dueFen))", stay.words,
        ]
      })
    for stay in year.stays {
      for line in stay.deductionWords {
        Terminal.print("finding", "\(stay.settlements[0]): \(line)")
      }
    }
    Terminal.print(table: year.lines.map { ["\($0.item)", "\(Fen(rawValue: $0.fen))"] })
    if !year.otherClaims.isEmpty {
      Terminal.print("other claims", "\(year.otherClaims.joined(separator: " "))")
    }
    Terminal.print("due for the year", "\(Fen(rawValue: year.dueFen))")
    if let fen = year.adjustmentFen { Terminal.print("left to adjust", "\(Fen(rawValue: fen))") }
    if let fen = year.clearingFen { Terminal.print("left to clear", "\(Fen(rawValue: fen))") }
    for note in year.notes { Terminal.print("to do", note) }
  }
}
