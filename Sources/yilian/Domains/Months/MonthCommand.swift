internal import ArgumentParser
internal import Documents
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

struct MonthCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "month",
    abstract:
      "Claims, reviews and pays a month of all institutions, insurances and funds (统一审核结算).",
    discussion: """
      In this order: claim, payees (by two members), review, approve, pay. A refused claim holds \
      up no other, and repeating a command resumes it.
      """,
    subcommands: [
      ClaimWholeMonth.self, ShowWholeMonth.self, NameMonthPayees.self, DecideWholeMonth.self,
      PayWholeMonth.self, ClearWholeMonth.self,
    ], defaultSubcommand: DecideWholeMonth.self)
}

/// The handler's answer to a month's doubts.
struct DistinctOption: ParsableArguments {
  @Option(
    help: """
      A table with 结算ID and 理由: why each is another treatment than the settlement that nothing \
      tells it apart from. Both reviewers see the reasons, which are kept for ever: name no person.
      """)
  var distinct: String?

  func added(to month: WholeMonth) throws -> WholeMonth {
    var month = month
    if let distinct {
      month.distinct = try DistinctTable(
        ByteSource(
          Files.read(URL(filePath: distinct), atMost: Files.dataBytesMax), choices: TableChoices()))
    }
    return month
  }
}

struct ClaimWholeMonth: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "claim", abstract: "Makes the monthly claims of all institutions (一键月结).",
    discussion: """
      Each claim asks what 'claim month' would, is granted that, and waits for its reviewers. \
      Settlements that differ from their invoices, or have none here, are listed. Repeating it \
      claims only the changes since the last approved claim. An institution with case tables also \
      gets an adjustment. For a year, it issues each institution's statement; once that is final, \
      the same command makes the clearing.
      """)

  @OptionGroup var month: MonthOptions
  @Option(help: "The region code of the claims' names: six digits.")
  var place: String
  @Option(
    help: "The last day for an answer to a year's statements, yyyymmdd. (default: in ten days)")
  var due: String?
  @OptionGroup var distinct: DistinctOption
  @OptionGroup var why: ReasonOptions

  func run() async throws {
    try await month.run { whole in
      var whole = try distinct.added(to: whole)
      whole.due = due
      return try await whole.claim(in: place, why.value)
    }
  }
}

struct ClearWholeMonth: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "clear", abstract: "Makes the month's claims with other provinces (跨省清算).",
    discussion: """
      A claim is positive for this province's insured who were treated elsewhere, and negative for \
      visitors. The other steps of the month take these claims too: their institution is the other \
      province's region code.
      """)

  @OptionGroup var month: MonthOptions
  @Option(help: "This province's region code: six digits.")
  var place: String
  @OptionGroup var distinct: DistinctOption
  @OptionGroup var why: ReasonOptions

  func run() async throws {
    try await month.run {
      try await distinct.added(to: $0).claimBetweenProvinces(in: place, why.value)
    }
  }
}

struct ShowWholeMonth: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "show", abstract: "Lists a month's claims, and the settlements that differ.",
    discussion: "Exit code 1: a settlement differs, or a claim is out of date.")

  @OptionGroup var month: MonthOptions
  @Flag(
    help: """
      Explain the points and deductions of each stay of --institution, which can run this too. It \
      opens the case tables.
      """)
  var stays: Bool = false
  @OptionGroup var staff: StaffOption

  func run() async throws {
    guard !stays else { return try await month.showStays(by: staff.person) }
    let report = try await month.run(listsAll: true) { try await $0.report() }
    guard report.pairs.differ == 0,
      !report.rows.contains(where: { $0.isStale || $0.differsFromOtherSide })
    else {
      throw Failure.refused("the sums do not agree")
    }
  }
}

struct DecideWholeMonth: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "step",
    abstract: "Reviews, approves, returns or refuses the claims: the word 'step' can be left out.",
    discussion: """
      'approve' leaves a claim whose month has a settlement that differs, or a fund's share that \
      the invoice's own chain does not know. Without --institution, 'return' takes the claims \
      whose settlements have changed. 'refuse' needs --institution.
      """)

  @Argument(help: "The step: review, approve, return or refuse.")
  var step: String
  @OptionGroup var month: MonthOptions
  @Flag(
    help:
      """
      Approve also the claims of institutions with settlements that differ, and of provinces with \
      another sum. Some objections also need --institution and --reason.
      """
  )
  var despiteDifferences: Bool = false
  @Option(parsing: .unconditional, help: .total) var total: Yuan?
  @OptionGroup var why: ReasonOptions

  func run() async throws {
    let step = try choice(step, "STEP", of: WholeMonth.Step.allCases)
    try await month.run {
      try await $0.decide(
        step, why.value, despiteDifferences: despiteDifferences, totalFen: total?.fen)
    }
  }
}

struct NameMonthPayees: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "payees", abstract: "Enters or confirms the payees of a month's claims.",
    discussion: """
      Two members each run it. Without a table, claims get their institutions' standing payees \
      ('account payee'). Otherwise each member gives a table of their own.
      """)

  @OptionGroup var month: MonthOptions
  @Argument(help: "A table with 医疗机构, 收款人 and 收款账号, or institution, name and account.")
  var file: String?
  @OptionGroup var reading: TableOptions
  @Flag(help: "Replace another payee that the claim has.")
  var replace: Bool = false
  @OptionGroup var why: ReasonOptions

  func run() async throws {
    let table = try file.map { try Files.read(URL(filePath: $0), atMost: Files.dataBytesMax) }
    try await month.run {
      try await $0.namePayees(from: table, why.value, replaces: replace, choices: reading.choices())
    }
  }
}

struct PayWholeMonth: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "pay",
    abstract: "Makes a batch of a month's approved claims, as 'fund pick' does.",
    discussion: "A batch has one insurance: with several, give --insurance.")

  @OptionGroup var month: MonthOptions
  @OptionGroup var batch: RecordName<Funds>
  @Option(help: "The bank's organisation.")
  var bank: String
  @Option(help: "The fund's account, which pays (付款账号). The reviewers see it.")
  var account: String
  @Option(help: "The batch's day, yyyymmdd; its year is the budget's. (default: today)")
  var date: UInt32?

  func run() async throws {
    let terms = BatchTerms(bank: bank, date: date, payer: try payingAccount(account))
    try await month.run(as: Funds.recorder) { try await $0.pay(batch: batch.record, terms) }
  }
}

extension DecideWholeMonth: StepCommand {
  static var stepNames: [String] { WholeMonth.Step.allCases.map(\.rawValue) }
}
