internal import ArgumentParser
internal import Documents
internal import LedgerClient
internal import Wording
internal import Workflows

/// What a code of a publication means on a day.
struct LookUpCode: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "lookup",
    abstract: "Shows the meaning of a code on a day: one answer, or proof that there is none.")

  @OptionGroup var name: RecordName<Publications>
  @Argument(help: "The code, as files write it.")
  var code: String
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The day, yyyymmdd. (default: today)")
  var date: UInt32?
  @Flag(help: .json) var json = false

  func run(on ledger: RemoteLedger) async throws {
    let day = try date.map(day) ?? today()
    let (terms, header) = try await ledger.publishedTerms(of: [code], in: name.record, on: day)
    guard let header else { return }
    guard let term = terms.first ?? nil else {
      throw Failure.refused(
        "\(name.record) has no code \(code) on \(day): its absence is proven at "
          + "\(header.stateInWords)")
    }
    let outline = try Outline(term, json ? .json : .people)
    if json { return try Terminal.json(outline) }
    for line in OutlineText.lines(outline, indent: 0) { Terminal.print("\(line)") }
    Terminal.print("proven", ProvenState(header).words)
  }

  private func day(_ number: UInt32) throws -> CalendarDate {
    guard let day = CalendarDate(number: number) else {
      throw Failure.usage("--date is \(number): write the day as yyyymmdd")
    }
    return day
  }
}

/// Divides an invoice by a catalogue: what is within the policy's scope, and what is not.
struct DivideInvoice: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "assess",
    abstract: "Divides the lines of an invoice's file by a catalogue on the ledger.",
    discussion: """
      First the price limit, then the first share of class B; the person pays for items that the \
      catalogue lacks. The catalogue can be another province's that was adopted here.
      """)

  @OptionGroup var name: RecordName<Publications>
  @Argument(help: "The invoice's file.")
  var file: String
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var dialects: DialectOptions
  @Option(help: "The published table that maps the institution's own item codes: REGION:NUMBER.")
  var codes: String?
  @Option(help: "The policy: REGION:NUMBER and the code of its benefit, separated by a slash.")
  var policy: String?
  @Option(help: "The kind of care (医疗类别). (default: the invoice's)")
  var care: String?
  @Option(help: "The institution's grade (医院等级).")
  var grade: String?
  @Option(help: "A group of the person (人员类别); repeat it for several.")
  var group: [String] = []
  @Option(help: """
    Where the care was given (就医地): local, filed (elsewhere, with a registration 备案) or unfiled \
    (elsewhere, without one).
    """)
  var place: String?
  @Option(help: "The eligible yuan of the year's earlier visits of this kind of care.")
  var earlier: Yuan?
  @Option(help: "The yuan that the pooled fund paid for them; repeat it for 大病, and then for 救助.")
  var paid: [Yuan] = []
  @Flag(help: .json) var json = false

  func run(on ledger: RemoteLedger) async throws {
    let bytes = try OriginalFiles().read(single())
    var question = policy.map(PolicyQuestion.init)
    try question?.state(care: care, grade: grade, groups: group, place: place)
    question?.earlierEligibleFen = earlier?.fen ?? 0
    question?.earlierPaid = paid.map(\.fen)
    let answer = try await ledger.assess(
      dialects.parser().parse(bytes), InvoiceVisit(of: bytes, readBy: dialects.parser()),
      by: name.record, codes: codes, policy: question)
    guard let answer else { return }
    if json { try Terminal.json(answer) } else { show(answer) }
  }

  private func single() throws -> OriginalFile {
    guard let file = try OriginalFiles.list(at: file).first else {
      throw Failure.usage("there is no file in \(file)")
    }
    return file
  }

  private func show(_ answer: DividedInvoice) {
    var rows: [[Words]] = [["CODE", "NAME", "YUAN", "CLASS", "ELIGIBLE"]]
    for line in answer.lines {
      rows.append([
        "\(line.code)", "\(line.name)", "\(line.yuan)",
        line.grade == "none" ? "-" : "\(line.grade.uppercased())", "\(line.eligibleYuan)",
      ])
    }
    Terminal.print(table: rows)
    var sums: [[Words]] = [
      ["above price limits", "\(answer.overLimitYuan) yuan"],
      ["first share of class B", "\(answer.firstSelfPaidYuan) yuan"],
      ["not in the catalogue", "\(answer.uncoveredYuan) yuan"],
      ["within the scope", "\(answer.eligibleYuan) yuan"],
    ]
    if let paid = answer.paidYuan { sums.append(["the policy pays", "\(paid) yuan"]) }
    Terminal.print(table: sums)
    Terminal.explain(answer.steps ?? [])
    Terminal.print("proven", answer.proven.words)
  }
}
