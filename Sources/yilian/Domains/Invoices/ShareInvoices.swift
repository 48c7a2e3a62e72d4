internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import Wording
internal import Workflows

struct ShareInvoices: SessionCommand {
  static let configuration = CommandConfiguration(
    commandName: "share",
    abstract: "Shares invoices with a member of another chain.",
    discussion: """
      Give the code and number of one invoice, or with --from a position of the log (0 is the \
      first), to share all invoices recorded since. The original files travel sealed. --status \
      reports to a chain that has the invoices whether they were posted, locked or reversed here. \
      --again sends a new copy: to the owner there, whose file it replaces, or to one more member, \
      who can then read it as well.
      """, aliases: ["forward"])

  @Argument(help: "The invoice's code (票据代码) and number (票据号码).")
  var invoice: [String] = []
  @Option(help: "Share all invoices from this position of the chain's log on; 0 is the first.")
  var from: UInt64?
  @Flag(help: "Report the status of invoices that were shared before, without their files.")
  var status = false
  @Flag(help: "Share again, if the file does not open there or one more member needs it.")
  var again = false
  @OptionGroup var crossing: CrossingOptions
  @OptionGroup var person: OperatorOption
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: .json) var json = false

  mutating func validate() throws {
    if invoice.count == 1, let (code, number) = InvoiceName.parts(of: invoice[0]) {
      invoice = [code, number]
    }
    guard (from == nil) == (invoice.count == 2), invoice.isEmpty || invoice.count == 2 else {
      throw ValidationError("Give either CODE NUMBER of an invoice, or --from POSITION for all.")
    }
    guard !again || !status else {
      throw ValidationError(
        "Use either --again to send the file again, or --status to report the status.")
    }
    guard crossing.channel != nil else {
      throw ValidationError("--channel and --to must be given.")
    }
  }

  func run(in session: Session) async throws {
    var recorded: [AssetID] = []
    if let from {
      recorded = try await session.ledger.recordedInvoices(from: from).invoices
    } else if let code = invoice.first, let number = invoice.last {
      recorded = [InvoiceContract.asset(code: code, number: number)]
    }
    var refused = 0
    let sharing: InvoiceSharing = status ? .status : again ? .fileAgain : .file
    try await session.share(recorded, sharing, over: crossing.needed(), by: person.name) {
      invoice, plan in
      let name = invoice.key.replacing(":", with: " ")
      let done: Words = status ? "reported the status of \(name)" : "shared \(name)"
      do { try await perform(plan.get(), in: session, done: done, json: json) } catch {
        guard recorded.count > 1, !error.isOutage else { throw error }
        refused += 1
        Terminal.error("\(invoice.key): \(Failure(error).reason)")
      }
    }
    if from != nil, !json {
      Terminal.print("\(recorded.count - refused) shared, \(refused) refused")
    }
    if refused > 0 {
      throw Failure.refused("\(refused) invoices were not shared: see the reasons")
    }
  }
}
