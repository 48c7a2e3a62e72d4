internal import ArgumentParser
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

struct RegisterCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "register",
    abstract: "Shows which organisation records which invoices, and decides on hubs.",
    subcommands: [ListRegisters.self, BecomeHub.self, FollowThroughHub.self])
}

/// Lists every range of names with its holder.
struct ListRegisters: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "list",
    abstract:
      "Lists which organisation records which invoices, and the members that act for it, proven.",
    discussion: """
      If a name begins with two prefixes, the longer one decides. Governance proposals give ranges \
      to other organisations: 'yilian governance propose --give-invoices'.
      """)

  @OptionGroup var connection: ConnectionOptions

  @Flag(help: .json) var json = false

  struct View: Encodable {
    struct Entry: Encodable {
      var kind: String
      var prefix: String
      var organisation: String
      /// Chain id of the chain that records these invoices; empty for this one.
      var chain: String
      /// The place without a chain that must acknowledge postings, if any.
      var place: String?
      /// The channel to the hub that passes the records on, and the hub's chain id, if any.
      var through: String?
      var hub: String?

      /// A chain's id is cut as in other tables.
      var shortPrefix: String { prefix == chain ? String(prefix.prefix(8)) : prefix }
    }

    var registers: [Entry]
    var provenHeight: UInt64
    var headerHash: String
  }

  func run(on ledger: RemoteLedger) async throws {
    let (registers, answer) = try await ledger.registers()
    let view = View(
      registers: registers.records.map {
        View.Entry(
          kind: $0.kind, prefix: $0.prefix, organisation: $0.organisation,
          chain: $0.chain.octets.hex, place: $0.place.isEmpty ? nil : $0.place,
          through: $0.namesHub ? $0.through : nil, hub: $0.namesHub ? $0.hub.octets.hex : nil)
      }, provenHeight: answer.header.executed.height, headerHash: answer.header.hash.hex)
    if json { return try Terminal.json(view) }
    let hasPlaces = view.registers.contains { $0.place != nil }
    var rows: [[Words]] = [["KIND", "NAMES", "ORGANISATION", "RECORDED ON"]]
    let placeHeading: Words = "ALSO LOCKED AT"
    if hasPlaces { rows[0].append(placeHeading) }
    let hasHubs = view.registers.contains { $0.through != nil }
    let hubHeading: Words = "THROUGH"
    if hasHubs { rows[0].append(hubHeading) }
    let retired = registers.records.filter(\.marksRetiredChain)
    for (entry, record) in zip(view.registers, registers.records) where !record.marksRetiredChain {
      rows.append([
        "\(entry.kind)", entry.prefix.isEmpty ? "all others" : "\(entry.shortPrefix)…",
        entry.organisation.isEmpty ? "-" : "\(entry.organisation)",
        entry.chain.isEmpty ? "this chain" : "chain \(entry.chain.prefix(8))",
      ])
      if hasPlaces { rows[rows.count - 1].append("\(entry.place ?? "-")") }
      if hasHubs { rows[rows.count - 1].append("\(entry.through ?? "-")") }
    }
    Terminal.print(table: rows)
    for mark in retired { Terminal.print(mark.words) }
    Terminal.print(
      "proven", "state of height \(view.provenHeight), header \(view.headerHash)")
  }
}
