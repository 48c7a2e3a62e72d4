internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LightVerifier
internal import Wording
internal import Workflows

/// Lists the invoices of a person or unit, for members who have the chain's index key.
struct ListInvoices: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "list",
    abstract: "Lists the invoices of a person or unit, proven to be complete.",
    discussion: """
      The acting member has the chain's index key. Lists of former years are found as well if the \
      key was replaced since. Invoices not yet linked to a person are in no list: 'yilian keeper \
      serve' links those that others record.
      """)

  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The person's identity number.")
  var person: String?
  @Option(help: "The unit's code.")
  var unit: String?
  @Option(help: "The year in which they were issued.")
  var year: UInt32
  @Flag(help: .json) var json = false

  struct Answer: Encodable {
    var inForce: UInt64
    var yuan: String
    var invoices: [InvoiceView]
    var proven: ProvenState?
  }

  func validate() throws {
    guard (person == nil) != (unit == nil) else {
      throw ValidationError("Name either the person with --person or the unit with --unit.")
    }
  }

  func run(on ledger: RemoteLedger) async throws {
    let tags = try await ledger.blindIndexes(for: connection.identity()).map { index in
      person.map(index.person) ?? index.unit(unit ?? "")
    }
    let listed = try await ledger.records(of: InvoiceContract.name, in: year, concerning: tags)
    guard let header = listed.header else { return }
    let fen = listed.totals.fen.first ?? 0
    let answer = Answer(
      inForce: listed.totals.records, yuan: "\(Fen(rawValue: fen))",
      invoices: try listed.records.map {
        InvoiceView(try ledger.invoiceState($0.value), at: header)
      },
      proven: ProvenState(header))
    if json { return try Terminal.json(answer) }
    var rows: [[Words]] = [["CODE", "NUMBER", "DATE", "YUAN", "POSTED", "REVERSED"]]
    for invoice in answer.invoices {
      rows.append([
        "\(invoice.code)", "\(invoice.number)", "\(invoice.issueDate)", "\(invoice.amountYuan)",
        "\(invoice.postedYuan)", invoice.redFlushed ? "yes" : "no",
      ])
    }
    Terminal.print(table: rows)
    Terminal.print(
      "\(answer.inForce) in force with \(answer.yuan) yuan: complete, proven at "
        + "\(header.stateInWords)")
  }
}
