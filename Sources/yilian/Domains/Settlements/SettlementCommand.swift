internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import Wording
internal import Workflows

struct SettlementCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "settlement", abstract: "Records, shows, compares and ends settlements (结算).",
    subcommands: Settlements.commands + [
      LinkSettlement.self, ReserveSettlement.self, DecidePair.self, ConfirmPair.self,
      UploadSettlement.self, ReconcileSettlements.self, WriteLayout<Settlements>.self,
    ],
    defaultSubcommand: StepRecord<Settlements>.self)
}

/// Compares an invoice with its settlement (票据关联).
struct LinkSettlement: RecordCommand {
  static let configuration = CommandConfiguration(
    commandName: "link",
    abstract: "Compares a settlement with its invoice, and joins them on the ledger.",
    discussion: "Differences are kept with the invoice. 'import' links by itself.")

  @OptionGroup var name: RecordName<Settlements>
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: .json) var json = false

  func run(in session: Session) async throws {
    let known = try await session.ledger.invoice(code: invoice.code, number: invoice.number).state
    let done: Words =
      known == nil
      ? "\(name.record) has made its reservation" : "compared \(name.record) with \(invoice.text)"
    try await perform(
      session.link(settlement: name.record, to: invoice.asset.key), in: session,
      done: done, json: json)
    let state = try await session.ledger.invoice(code: invoice.code, number: invoice.number).state
    if state == nil, !json {
      Terminal.print("not compared", "the invoice is reserved until it comes")
    }
    if let difference = state?.link.words(invoice.asset.key) {
      throw Failure.refused("they differ: \(difference)")
    }
  }
}

extension Settlements: ImportedDomain {
  struct Options: ImportOptions {
    @Option(help: "The area of care (就医地), if the files do not say.")
    var carePlace = ""
    @Option(help: "The area of the insurance (参保地), if the files do not say.")
    var enrolmentPlace = ""
    @Option(help: "The institution's code (定点医药机构编号), if the files do not say.")
    var institution = ""
    @Option(help: "The institution's name (定点医药机构名称), if the files do not say.")
    var institutionName = ""
    @Option(help: "The kind of insurance (险种), if the files do not say.")
    var insurance = ""
    @Flag(help: "Revoke the settlements that reversals (2103, 2208, 2305) name.")
    var revoke: Bool = false

    var reading: Reading {
      var reading = Reading()
      reading.carePlace = carePlace
      reading.enrolmentPlace = enrolmentPlace
      reading.institution = institution
      reading.institutionName = institutionName
      reading.insurance = insurance
      reading.revokes = revoke
      return reading
    }
  }
}
