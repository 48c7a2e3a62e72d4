internal import ArgumentParser
internal import BuiltinContracts
internal import Wording
internal import Workflows

struct ArchiveCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "archive", abstract: "Files, checks, shows and reads archives (电子档案).",
    subcommands: Archives.commands + [
      CheckArchive.self, TransferArchive.self, WriteLayout<Archives>.self,
    ],
    defaultSubcommand: StepRecord<Archives>.self)
}

/// Records what came of checking an archive (四性检测).
struct CheckArchive: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "check",
    abstract: "Checks whether an archive is authentic, complete, usable and secure (四性检测).",
    discussion: """
      It opens the archive, compares commitments and checksums, looks for each named document, and \
      parses PDF, OFD, XML and JSON. That it is secure is the caller's word. The outcome is \
      recorded. Exit code 1: its files have a fault.
      """)

  @OptionGroup var name: RecordName<Archives>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The stage: filing, transfer or preservation.")
  var stage = "filing"
  @Option(help: "Codes of problems, such as 1-3.")
  var problem: [String] = []
  @Option(help: "The check that failed: authentic, complete, usable or secure.")
  var not: [String] = []
  @OptionGroup var staff: StaffOption
  @OptionGroup var options: CallOptions

  func run() async throws {
    let stage = try choice(stage, "--stage", of: ArchiveCheck.Stage.allCases)
    let lacking = try not.map { try choice($0, "--not", of: Archives.qualities) }
    let stated = ArchiveCheck(at: stage, lacking: lacking, problems: problem)
    try await connection.act(as: Archives.recorder) { acting in
      let session = options.rehearse ? acting.rehearsing(.recordsReadings) : acting
      let plan = try await session.check(archive: name.record, stated, by: staff.person)
      try await options.run(plan, in: session, done: "checked \(name.record)")
      for fault in plan.warnings { Terminal.error(fault.text) }
      guard plan.warnings.isEmpty else { throw Failure.refused("\(name.record) failed the check") }
    }
  }
}

/// Gives an archive a new owner (移交).
struct TransferArchive: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "transfer", abstract: "Hands an archive over to a member of another organisation.",
    discussion: """
      That organisation first confirms a HAND_OVER statement that counts the archives. An archive \
      that failed its newest check is refused.
      """)

  @OptionGroup var name: RecordName<Archives>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The member who owns it from now on.")
  var to: String
  @Option(help: "The confirmed statement, as REGION:NUMBER.")
  var statement: String
  @OptionGroup var decision: StepOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await options.run(connection, as: Archives.recorder, done: "\(to) owns \(name.record)") {
      try await $0.transfer(archive: name.record, to: to, statement: statement, decision.value)
    }
  }
}

extension Archives: ImportedDomain {
  /// The value of `--channel`, which knows whether it was given.
  struct Channel: ExpressibleByArgument {
    let name: String?

    init() { name = nil }

    init?(argument: String) { name = argument }

    var defaultValueDescription: String { name ?? defaultChannel }
  }

  struct Options: ImportOptions {
    @Option(help: "The region code of the authority that gave the number (档号): six digits.")
    var place = ""
    @Option(help: "The category: insured, contribution, transfer, change or matter.")
    var category = "matter"
    @Option(help: "By which channel the matter was handled (办理渠道).")
    var channel: Channel = Channel()
    @Option(help: "The person that the files are about: an identity number.")
    var about: String?
    @Flag(help: "Check them for filing (四性检测), and record the outcome.")
    var checked = false

    var reading: Reading {
      var reading = Reading()
      reading.place = place
      reading.category = category
      reading.channel = channel.name
      reading.about = about
      reading.checked = checked
      return reading
    }
  }
}
