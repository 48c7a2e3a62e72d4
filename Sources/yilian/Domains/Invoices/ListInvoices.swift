internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LightVerifier
internal import Wording
internal import Workflows

/// Lists the invoices of a person or unit, for members who have the chain's index key.
struct ListInvoices: SessionCommand {
  static let configuration = CommandConfiguration(
    commandName: "list",
    abstract: "Lists the invoices of a person or unit, proven to be complete.",
    discussion: """
      The acting member has the chain's index key. Lists of former years are found as well if the \
      key was replaced since. Invoices not yet linked to a person are in no list: 'yilian keeper \
      serve' links those that others record.
      """)

  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The person's identity number, or a phone number or code that their account has.")
  var person: String?
  @Option(help: "The code of the employer or other organisation (单位编号).")
  var unit: String?
  @Option(help: "The year in which they were issued.")
  var year: UInt32
  @Option(help: "Only those whose comparison with a settlement is: agrees, differs or notCompared.")
  var comparison: String?
  @Flag(help: .json) var json = false

  struct Answer: Encodable {
    var inForce: UInt64
    var yuan: String
    var invoices: [InvoiceView]
    /// The blue invoices that other chains recorded and have not reversed.
    var copies: Int
    var copiesYuan: String
    var pairs: ComparisonCounts
    /// Invoices that are matched by phone, and count for nothing yet.
    var unconfirmed: [InvoiceView]
    var proven: ProvenState?
  }

  func validate() throws {
    guard (person == nil) != (unit == nil) else {
      throw ValidationError("Name either the person with --person or the unit with --unit.")
    }
  }

  func run(in session: Session) async throws {
    let wanted = try comparison.map { try choice($0, "--comparison", of: InvoiceVerdict.allCases) }
    let tags = try await session.tags(of: person.map(AccountOwner.person) ?? .unit(unit ?? ""))
    let listed = try await session.ledger.records(
      of: InvoiceContract.name, in: year, concerning: tags)
    guard let header = listed.header else { return }
    let all = try listed.records.map { try session.ledger.invoiceState($0.value) }
    let shown = all.filter { wanted == nil || InvoiceVerdict($0) == wanted }
    let copies = all.filter { $0.head.hasOrigin && $0.status == .recorded && !$0.isRed }
    let answer = Answer(
      inForce: listed.totals.records, yuan: "\(Fen(rawValue: listed.totals.fen.first ?? 0))",
      invoices: shown.map { InvoiceView($0, at: header) }, copies: copies.count,
      copiesYuan: "\(Fen(rawValue: copies.reduce(0) { $0 + $1.facts.amountFen }))",
      pairs: ComparisonCounts(all.compactMap(InvoiceVerdict.init)),
      unconfirmed: try await session.unconfirmedInvoices(of: tags, in: year).map {
        InvoiceView($0, at: header)
      }, proven: ProvenState(header))
    if json { return try Terminal.json(answer) }
    var rows: [[Words]] = [["CODE", "NUMBER", "DATE", "YUAN", "POSTED", "REVERSED", "SETTLEMENT"]]
    for (invoice, state) in zip(answer.invoices, shown) {
      rows.append([
        "\(invoice.code)", "\(invoice.number)", "\(invoice.issueDate)", "\(invoice.amountYuan)",
        "\(invoice.postedYuan)", invoice.redFlushed ? "yes" : "no",
        Self.words(InvoiceVerdict(state)),
      ])
    }
    Terminal.print(table: rows)
    showNotes(answer)
    Terminal.print(
      "\(answer.inForce) in force with \(answer.yuan) yuan: complete, proven at "
        + "\(header.stateInWords)")
  }

  private func showNotes(_ answer: Answer) {
    for invoice in answer.unconfirmed {
      Terminal.print(
        """
        \(invoice.code) \(invoice.number) with \(invoice.amountYuan) yuan is matched by phone: it \
        counts once another member runs 'yilian invoice confirm-payer'
        """)
    }
    if answer.pairs != ComparisonCounts() {
      Terminal.print("with their settlements: \(answer.pairs.words)")
    }
    guard answer.copies > 0 else { return }
    Terminal.print(
      """
      \(answer.copies) with \(answer.copiesYuan) yuan are in force on the chain that recorded \
      them; the next line counts only this chain's own
      """)
  }

  private static func words(_ verdict: InvoiceVerdict?) -> Words {
    switch verdict {
    case .agrees: "agrees"
    case .differs: "differs"
    case .notCompared: "not compared"
    case nil: "-"
    }
  }
}
