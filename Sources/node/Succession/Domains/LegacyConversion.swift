internal import BuiltinContracts
internal import LedgerModel
internal import LedgerStore
internal import SwiftProtobuf
internal import Wire

/// The facts that a legacy chain lacked, and that people must add on its successor.
package struct LegacyGaps {
  /// How many invoices wait for each owner to supply the fund's share.
  package var invoicesByOwner: [String: Int] = [:]
  /// Codes of recorded invoices that no register covers.
  package var openCodes: [String] = []
  /// Whether the chain has issuers, and no register for codes that it has not seen.
  package var lacksRegisterForNewCodes: Bool = false
  /// Whether it shared invoices with other chains, which now needs sharing rules.
  package var lacksSharingRules: Bool = false
}

/// Turns the events and values of commit 4ac7929 into today's (SC6, SC7).
struct LegacyConversion {
  /// The invoice contract's operations that have another name today.
  static let renamed: [String: String] = [
    "authorise": "addReader", "revoke": "removeReader", "redFlush": "reverse",
  ]

  private let ledger: StoppedLedger
  private let trails: Trails
  private var registry: LegacyRegistry
  private var ranges: LegacyRanges = LegacyRanges()
  private var gaps: LegacyGaps = LegacyGaps()

  init(of ledger: StoppedLedger, into trails: Trails) {
    (self.ledger, self.trails, registry) = (ledger, trails, LegacyRegistry(trails))
  }

  mutating func convert(_ step: inout Step) throws {
    switch step.event.namespace {
    case InvoiceContract.name:
      try convertDetails(of: &step.event)
      try convertInvoice(&step)
    case "invoice.payer": try convertList(&step)
    case "message.sent": try completeMessage(&step)
    default: try registry.convert(&step)
    }
  }

  /// Adds the assets that today's rules need.
  mutating func finish() throws -> LegacyGaps {
    try registry.finish()
    let issuers = registry.members.filter { $0.roles.contains(InvoiceContract.issuer) }
    ranges.issuers = Set(issuers.map(\.organisation))
    var all = WireRegisters()
    (all.registers, gaps.openCodes) = ranges.registers(isLinked: !registry.chains.isEmpty)
    if !all.registers.isEmpty { try trails.found(Registers.asset, with: all) }
    gaps.lacksRegisterForNewCodes = !issuers.isEmpty && all.registers.first?.prefix != ""
    gaps.lacksSharingRules = !ranges.sharedCodes.isEmpty
    return gaps
  }

  private func convertDetails(of event: inout WireAssetEvent) throws {
    let details = event.details.octets
    switch event.operation {
    case "putBlue", "putRed", "redFlush":
      event.details = try WireReader.read(details) { LegacyFacts(&$0) }.facts.encoded.data
    case "authorise", "revoke":
      // `RemoveReader` is `AddReader` without keys.
      event.details = try WireReader.read(details) { reader in
        var call = RecordAddReader()
        (call.record, call.member) = (reader.invoiceName(), reader.string(3) ?? "")
        call.keys = reader.messages(4)
        return call.encoded.data
      }
    default: break
    }
    event.operation = Self.renamed[event.operation] ?? event.operation
  }

  private mutating func convertInvoice(_ step: inout Step) throws {
    guard let value = step.value else { return }
    let invoice = try WireReader.read(value) { LegacyInvoice(&$0) }
    var state = invoice.state
    if state.hasHold, state.hold.chain.isEmpty {
      state.hold.unit = try organisation(of: state.hold.holder)
    }
    (step.value, step.closed) = (state.encoded, invoice.subjects.encoded)
    gaps.invoicesByOwner[state.head.owner, default: 0] += 1
    let recorder =
      state.head.hasOrigin
      ? LegacyRanges.Recorder(chain: state.head.origin.chain.octets)
      : LegacyRanges.Recorder(organisation: try organisation(of: invoice.submitter))
    ranges.recorders[state.facts.code, default: []].insert(recorder)
  }

  /// A payer had one list, and now has one for each year, with the sum of the invoices in force.
  private func convertList(_ step: inout Step) throws {
    let name = try WireReader.read(step.event.details.octets) { $0.invoiceName() }
    let stored = try ledger.asset(AssetID(namespace: InvoiceContract.name, key: name))
    let invoice = try WireReader.read(stored.value) { LegacyInvoice(&$0) }
    let state = invoice.state
    let list = Records.list(
      of: InvoiceContract.name, tag: invoice.facts.payerTag, year: state.facts.issueDate / 10_000)
    var totals = try trails.value(of: list, as: RecordTotals.self) ?? RecordTotals()
    if state.status == .recorded, !state.isRed, !state.head.hasOrigin {
      totals.records += 1
      totals.fen = [Int64(clamping: Int128(totals.fen.first ?? 0) + Int128(state.facts.amountFen))]
    }
    (step.event.namespace, step.event.key) = (list.namespace, list.key)
    step.event.details = RecordListed.with { $0.record = name }.encoded.data
    step.value = totals.encoded
  }

  /// Routers find the member that follows a shared invoice in this value.
  private mutating func completeMessage(_ step: inout Step) throws {
    try step.change(RelaySentMessage.self) { message in
      let stored = try ledger.asset(RelayContract.sent(message.channel, message.sequence))
      let packet = try RelaySentPacket(stored: stored.value).packet
      (message.recipient, message.sentMs) = (packet.recipient, packet.sentMs)
      if packet.messageType == "invoice.share", message.status == .delivered {
        ranges.sharedCodes.insert(String(packet.businessKey.prefix { $0 != ":" }))
      }
    }
  }

  private func organisation(of member: String) throws -> String {
    try WireMemberRecord(stored: try ledger.asset(Member.asset(member)).value).organisation
  }
}
