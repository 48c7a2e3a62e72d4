internal import ArgumentParser
internal import Documents
internal import Wording
internal import Workflows

struct CheckAid: RegistrarCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "aid",
    abstract: "Lists the persons whose own share of a year is over their line (医疗救助预警).",
    discussion: """
      A person's identity is the --scope of their entry of the kind aid. 'publication threshold' \
      sets each identity's line; that of 全体 is for persons without one. A person is named by \
      the region and number of that entry, or else by their tag.
      """)

  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The year, yyyy.")
  var year: Int
  @Option(help: "The publication with the aid thresholds, as REGION:NUMBER.")
  var thresholds: String
  @Option(help: "Only this person, by identity number; repeat it for several.")
  var person: [String] = []
  @Option(
    help: """
      The own share: eligible (that amount less all funds), selfPaid (个人自付), or paid (from the \
      account and in cash).
      """)
  var measure: String = "selfPaid"
  @Option(
    help: """
      Record the result as a list of this name, REGION:NUMBER, with the persons' names encrypted \
      (with --to).
      """)
  var list: String?
  @Option(help: "The organisation that may read the list.")
  var to: String?
  @Option(help: "The last day for its answer, yyyymmdd.")
  var due: String?
  @OptionGroup var staff: StaffOption
  @Flag(help: .json) var json: Bool = false

  func validate() throws {
    guard (list == nil) == (to == nil), (list == nil) == (due == nil) else {
      throw ValidationError("Give --list, --to and --due together.")
    }
  }

  func run(in session: Session) async throws {
    var check = try AidCheck(year: year, thresholds: thresholds, in: session)
    check.persons = person
    check.measure = try choice(measure, "--measure", of: AidCheck.Measure.allCases)
    check.progress = Terminal.report(progress:)
    let report: AidCheck.Report
    if let list, let to {
      report = try await check.issue(list, to: to, due: StatementOptions.day(due), by: staff.person)
    } else {
      report = try await check.run()
    }
    Terminal.progress("")
    guard !json else { return try Terminal.json(report) }
    for person in report.persons {
      let name = person.number.isEmpty ? person.account : "\(person.place) \(person.number)"
      let own = Fen(rawValue: person.ownFen)
      let line = Fen(rawValue: person.lineFen ?? 0)
      switch person.verdict {
      case .over:
        let over = Fen(rawValue: person.overFen)
        Terminal.print("over", "\(name) \(person.identity): \(own) yuan, \(over) over \(line)")
      case .within: Terminal.print("within", "\(name) \(person.identity): \(own) yuan of \(line)")
      case .notCompared: Terminal.print("not compared", "\(name): \(person.reason ?? "")")
      }
    }
    Terminal.print(
      "\(report.over) over the line, \(report.within) within it, \(report.notCompared) not compared"
    )
    guard let list, let to, let stage = report.list else { return }
    switch stage {
    case .issued:
      Terminal.print("issued \(list): a reviewer releases it to \(to) with the same command")
    case .released:
      Terminal.print("released \(list): its issuer repeats the command, and \(to) can then read it")
    case .shared: Terminal.print("issued \(list) to \(to)")
    }
  }
}
