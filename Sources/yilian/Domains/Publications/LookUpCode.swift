internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import Wording
internal import Workflows

/// What a code of a publication means on a day.
struct LookUpCode: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "lookup",
    abstract: "Shows what a code means on a day: one answer, or proof that there is none.")

  @OptionGroup var name: RecordName<Publications>
  @Argument(help: "The code, as files write it.")
  var code: String
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The day, yyyymmdd. (default: today)")
  var date: UInt32?
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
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
  }

  private func day(_ number: UInt32) throws -> CalendarDate {
    guard let day = CalendarDate(number: number) else {
      throw Failure.usage("--date is \(number): write the day as yyyymmdd")
    }
    return day
  }
}

/// Divides an invoice by a catalogue: what is within the policy's scope, and what is not.
struct DivideInvoice: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "assess",
    abstract: "Divides the lines of an invoice's file by a catalogue on the ledger.",
    discussion: """
      First the price limit, then the first share of class B; what the catalogue does not have the \
      person pays. The catalogue can be another province's that was adopted here.
      """)

  @OptionGroup var name: RecordName<Publications>
  @Argument(help: "The invoice's file.")
  var file: String
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var dialects: DialectOptions
  @Option(help: "The publication with the meanings of the institution's own codes: PLACE:NUMBER.")
  var codes: String?
  @Option(help: "The policy: PLACE:NUMBER and the code of its benefit, separated by a slash.")
  var policy: String?
  @Flag(help: "One JSON document on standard output.")
  var json = false

  struct Line: Encodable {
    var code: String
    var name: String
    var yuan: String
    var grade: String
    var eligibleYuan: String
  }

  struct Answer: Encodable {
    var lines: [Line]
    var overLimitYuan: String
    var firstSelfPaidYuan: String
    var uncoveredYuan: String
    var eligibleYuan: String
    var paidYuan: String?
    var proven: ProvenState
  }

  func run() async throws {
    try await withLedger(connection) { ledger in
      let invoice = try dialects.parser().parse(try OriginalFiles().read(single()))
      let (lines, sum, header) = try await ledger.divide(invoice, by: name.record, codes: codes)
      guard let header else { return }
      var paid: Fen?
      if let policy {
        let benefit = try await ledger.benefit(policy, on: invoice.issueDate)
        paid = Fen(rawValue: benefit.paid(of: sum.eligibleFen))
      }
      let answer = Answer(
        lines: lines, overLimitYuan: "\(Fen(rawValue: sum.overLimitFen))",
        firstSelfPaidYuan: "\(Fen(rawValue: sum.firstSelfPaidFen))",
        uncoveredYuan: "\(Fen(rawValue: sum.uncoveredFen))",
        eligibleYuan: "\(Fen(rawValue: sum.eligibleFen))",
        paidYuan: paid?.description,
        proven: ProvenState(header))
      if json { try Terminal.json(answer) } else { show(answer) }
    }
  }

  private func single() throws -> OriginalFile {
    guard let file = try OriginalFiles.list(at: file).first else {
      throw Failure.usage("there is no file in \(file)")
    }
    return file
  }

  private func show(_ answer: Answer) {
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
    Terminal.print("proven", answer.proven.words)
  }
}

extension RemoteLedger {
  /// Divides the lines of an invoice by a catalogue, as it was on the invoice's day.
  /// - Parameter codes: The publication that says what the institution's own codes mean.
  func divide(
    _ invoice: Invoice, by catalogue: String, codes: String?
  ) async throws -> (lines: [DivideInvoice.Line], sum: Deduction, header: BlockHeader?) {
    let items = invoice.auxiliaryItems
    guard !items.isEmpty else {
      throw Failure.refused("the invoice has no breakdown (收费明细)")
    }
    var itemCodes = items.map { $0.code ?? $0.name }
    if let codes {
      let meanings = try await publishedTerms(
        of: itemCodes, in: codes, on: invoice.issueDate
      ).terms
      itemCodes = zip(itemCodes, meanings).map { code, term in
        (term?.mapping.code).flatMap { $0.isEmpty ? nil : $0 } ?? code
      }
    }
    let (terms, header) = try await publishedTerms(
      of: itemCodes, in: catalogue, on: invoice.issueDate)
    var (sum, lines) = (Deduction(), [DivideInvoice.Line]())
    for (index, (item, term)) in zip(items, terms).enumerated() {
      let charge = term.flatMap { $0.what == nil ? nil : $0.charge }
      let part = Deduction(
        of: (item.amount.nearestFen ?? .zero).rawValue,
        quantity: item.quantity.map { Int64(clamping: $0.millionths / 100) }, by: charge)
      sum = sum + part
      lines.append(
        DivideInvoice.Line(
          code: itemCodes[index], name: item.name, yuan: item.amount.yuan,
          grade: charge.map { "\($0.grade)" } ?? "none",
          eligibleYuan: "\(Fen(rawValue: part.eligibleFen))"))
    }
    return (lines, sum, header)
  }

  /// - Parameter policy: PLACE:NUMBER/CODE
  func benefit(_ policy: String, on day: CalendarDate) async throws -> PublicationBenefit {
    let parts = policy.split(separator: "/").map(String.init)
    guard parts.count == 2,
      let term = try await publishedTerms(of: [parts[1]], in: parts[0], on: day).terms.first ?? nil,
      case .benefit(let benefit) = term.what
    else { throw Failure.refused("there is no benefit \(policy) on \(day)") }
    return benefit
  }

  /// What codes mean, of a publication that must be there: a misspelt one would have no codes.
  fileprivate func publishedTerms(
    of codes: [String], in publication: String, on day: CalendarDate
  ) async throws -> (terms: [PublicationTerm?], header: BlockHeader?) {
    let record = try await existingRecord(Publications.asset(publication)).record
    guard let state = record as? PublicationState, state.status == .inForce else {
      throw Failure.refused("\(publication) is not in force: it is \(record.statusName)")
    }
    let facts = state.facts
    guard facts.untilDate == 0 || day.number <= facts.untilDate else {
      throw Failure.refused("\(publication) ended on \(facts.untilDate), before \(day)")
    }
    return try await terms(of: codes, in: publication, on: day)
  }
}
