internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

struct SettlementCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "settlement", abstract: "Records, shows, compares and ends settlements (结算).",
    subcommands: Settlements.commands + [LinkSettlement.self, ReconcileSettlements.self],
    defaultSubcommand: StepRecord<Settlements>.self)
}

/// Settlements as the national interface tells them: 2207, 2304, 4101, 4101A, 4103 and vouchers.
enum Settlements: RecordCommands {
  static let contract = SettlementContract.contract
  static let recorder = "insurance"
  /// Schema 10: the settlement's message.
  static let contentSchema: UInt32? = 10

  /// What files of some calls leave out.
  struct Reading: RecordReading {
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

    func records(in content: FileContent, beside folder: FileFolder) throws -> [NewRecord]? {
      switch content {
      case .settlement(let settlement): [try record(settlement)]
      case .settlementList(let list): [try record(list.settlement)]
      case .voucher(let voucher): [try record(voucher.settlement, voucher)]
      default: nil
      }
    }

    private func record(
      _ settlement: Settlement, _ voucher: SettlementVoucher? = nil
    ) throws(RecordFault) -> NewRecord {
      var known = SettlementFacts()
      known.carePlace = carePlace
      known.enrolmentPlace = enrolmentPlace
      known.institution = institution
      known.institutionName = institutionName
      known.insurance = insurance
      // A voucher is issued with its settlement.
      known.date = voucher?.date?.number ?? 0
      var put = SettlementPut()
      do {
        put.facts = try SettlementFacts(settlement, known: known)
      } catch {
        throw RecordFault(
          reason: error.option.isEmpty
            ? "the file does not say \(error.label)"
            : "the file does not say \(error.label): name it with \(error.option)")
      }
      if let invoice = voucher?.invoice {
        put.facts.voucher = invoice.number
        put.facts.invoice = "\(invoice.code):\(invoice.number)"
      }
      guard let number = settlement.id ?? voucher?.number.map({ "V-\($0)" }) else {
        throw RecordFault(reason: "the file does not say 结算ID")
      }
      let name = "\(put.facts.carePlace):\(RecordNumber.of(number))"
      guard !(settlement.isReversal ?? false), put.facts.totalFen >= 0 else {
        throw RecordFault(
          reason: "it reverses a settlement: use 'yilian settlement refund \(name)'")
      }
      put.draft.name = name
      var record = NewRecord(call: put)
      if let identifier = settlement.person.documentNumber {
        record.persons = [NewRecord.Person(part: .person, identifier: identifier)]
      }
      if !put.facts.invoice.isEmpty {
        let link = SettlementLink.with { ($0.record, $0.invoice) = (name, put.facts.invoice) }
        record.further = [
          Transaction.Call(contract: Settlements.name, method: "link", arguments: link.encoded)
        ]
      }
      return record
    }
  }

  /// The list (4101), the answer (2207, 2304) and the voucher of one settlement each leave out
  /// something else.
  static func agrees(_ call: any Recording, with record: any Recorded) -> Bool {
    guard var new = (call as? SettlementPut)?.facts, let known = (record as? SettlementState)?.facts
    else { return false }
    if new.selfPaidFen == 0 || known.selfPaidFen == 0 { new.selfPaidFen = known.selfPaidFen }
    if new.invoice.isEmpty || known.invoice.isEmpty { new.invoice = known.invoice }
    if new.voucher.isEmpty || known.voucher.isEmpty { new.voucher = known.voucher }
    return new == known
  }

  static func findings(of records: [NewRecord], on ledger: RemoteLedger) async throws -> [Words] {
    let names = records.compactMap { ($0.call as? SettlementPut)?.facts.invoice }
      .filter { !$0.isEmpty }
    guard !names.isEmpty else { return [] }
    let assets = names.map { AssetID(namespace: InvoiceContract.name, key: $0) }
    return try await ledger.values(of: assets).values.compactMap(\.self).compactMap { value in
      try ledger.invoiceState(value.value).link.words(value.asset.key)
    }
  }
}

extension InvoiceLink {
  /// Where the invoice of this name and its settlement differ; `nil` if they agree.
  func words(_ invoice: String) -> Words? {
    differing.isEmpty
      ? nil : "invoice \(invoice) and settlement \(settlement): \(labels.joined(separator: ", "))"
  }

  /// What forms call the fields that differ.
  var labels: [String] {
    let fields = Schema.fields(of: SettlementFacts.protoMessageName)
    return differing.map { name in fields.first { $0.name == name }?.label ?? name }
  }
}

/// Compares an invoice with its settlement (票据关联).
struct LinkSettlement: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "link",
    abstract: "Compares a settlement with its invoice, and joins them on the ledger.",
    discussion: "What differs is kept with the invoice. 'import' links by itself.")

  @OptionGroup var name: RecordName<Settlements>
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Settlements.recorder)
      let link = SettlementLink.with {
        ($0.record, $0.invoice) = (name.record, invoice.asset.key)
      }
      try await perform(
        ledger.prepare(Settlements.name, "link", link), by: identity, on: ledger,
        done: "compared \(name.record) with \(invoice.text)", json: json)
      let state = try await ledger.invoice(code: invoice.code, number: invoice.number).state
      if let difference = state?.link.words(invoice.asset.key) {
        throw Failure.refused("they differ: \(difference)")
      }
    }
  }
}
