internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import Wording
internal import Workflows

/// Sends one record to another chain, as routers do with all that a channel's terms release.
struct ForwardRecord<Kind: RecordDomain>: RecordCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "forward", abstract: "Sends a record to another chain, as it is now.",
      discussion: """
        Routers automatically forward the records that a channel's sharing rules cover. An owner \
        uses this command to send another one, or to replace contents that did not open there. A \
        hub sends its copies, on a sharing rule only and never back to their origin.
        """)
  }

  @OptionGroup var name: RecordName<Kind>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions
  @Flag(help: .json) var json = false

  func run(in session: Session) async throws {
    guard let plan = try await session.forward(name.asset, over: crossing.needed()) else {
      return
    }
    try await perform(plan, in: session, done: "forwarded \(name.record)", json: json)
  }
}

/// Adds to a record of another chain what differs from chain to chain.
struct AdoptRecord<Kind: RecordDomain>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "adopt", abstract: "Takes over the contents of a record from another chain.",
      discussion: """
        Facts and status follow the origin by themselves. The packet's recipient adopts the \
        contents: they get this chain's keys and an owner, and the record joins a person's lists.
        """)
  }

  @Argument(help: """
    The message from the other chain as CHANNEL:SEQUENCE, or the record as REGION:NUMBER.
    """)
  var name: String
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var opening: OpeningOptions
  @Option(help: "The member who owns it here. (default: the adopting member)")
  var owner: String?
  @Option(help: "The person's identity number.")
  var person: String?
  @Flag(help: .json) var json = false

  func run() async throws {
    try await connection.act(as: Kind.recorder) { session in
      let named = Kind.asset(try await session.recordName(Kind.key(printedAs: name)))
      let asset = try await session.ledger.filed(named)
      let (record, header) = try await session.ledger.existingRecord(asset)
      guard !record.head.origin.adopted else {
        if person != nil { Terminal.error("'yilian \(Kind.name) attribute' names the person now") }
        guard !json else { return try Terminal.json(RecordView(asset.key, record, at: header)) }
        return Terminal.print("\(asset.key) is adopted already")
      }
      let plan = try await session.adopt(
        asset, record.head, owner: owner, person: person,
        for: opening.purpose ?? "\(Kind.name) adopt",
        at: opening.person.name ?? session.identity.member)
      try await perform(plan, in: session, done: "adopted \(asset.key)", json: json)
    }
  }
}
