internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

struct ShareInvoices: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "share",
    abstract: "Shares invoices with a member of another chain.",
    discussion: """
      Give the code and number of one invoice, or with --from a position of the log (0 is the \
      first), to share all invoices recorded since. The original files travel sealed. --status \
      reports to a chain that has the invoices whether they were posted, locked or reversed here. \
      --again sends a new copy: to the owner there, whose file it replaces, or to one more member, \
      who can then read it as well.
      """)

  @Argument(help: "The invoice's code (票据代码) and number (票据号码).")
  var invoice: [String] = []
  @Option(help: "Share all invoices recorded from this position of the log on.")
  var from: UInt64?
  @Flag(help: "Report the status of invoices that were shared before, without their files.")
  var status = false
  @Flag(help: "Share again, if the file does not open there or one more member needs it.")
  var again = false
  @OptionGroup var crossing: CrossingOptions
  @OptionGroup var person: OperatorOption
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func validate() throws {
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

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity()
      var recorded: [AssetID] = []
      if let from {
        recorded = try await ledger.recordedInvoices(from: from).invoices
      } else if let code = invoice.first, let number = invoice.last {
        recorded = [InvoiceContract.asset(code: code, number: number)]
      }
      var refused = 0
      let most = AuthorisationContract.Limit.records
      for start in stride(from: 0, to: recorded.count, by: most) {
        let invoices = Array(recorded[start...].prefix(most))
        let use = status ? nil : await open(invoices, by: identity, on: ledger)
        for invoice in invoices {
          do {
            if let use {
              try await share(invoice, under: use.get(), by: identity, on: ledger)
            } else {
              try await tell(invoice, by: identity, on: ledger)
            }
          } catch {
            guard recorded.count > 1 else { throw error }
            refused += 1
            Terminal.error("\(invoice.key): \(Failure(error).message)")
          }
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

  /// Opens the files that are shared: one use for many.
  private func open(
    _ invoices: [AssetID], by identity: Identity, on ledger: RemoteLedger
  ) async -> Result<AssetID, LedgerClientFault> {
    do throws(LedgerClientFault) {
      let reason = person.reason(crossing.why, by: identity)
      return .success(try await ledger.open(invoices, because: reason, by: identity))
    } catch {
      return .failure(error)
    }
  }

  private func share(
    _ invoice: AssetID, under use: AssetID, by identity: Identity, on ledger: RemoteLedger
  ) async throws {
    var (share, file) = try await ledger.share(
      of: invoice, under: use, by: identity, timeMs: nowMs())
    if again, let channel = crossing.channel {
      share.again = try await ledger.shares(share, over: channel)
    }
    guard let packet = crossing.addressed(RemoteLedger.packet(share)) else { return }
    try await cross(
      packet, content: file, by: identity, on: ledger,
      done: "shared \(share.facts.code) \(share.facts.number)", json: json)
  }

  private func tell(
    _ invoice: AssetID, by identity: Identity, on ledger: RemoteLedger
  ) async throws {
    let status = try await ledger.status(of: invoice)
    guard let packet = crossing.packet("invoice.status", status) else { return }
    try await cross(
      packet, content: nil, by: identity, on: ledger,
      done: "reported the status of \(status.code) \(status.number)", json: json)
  }
}
