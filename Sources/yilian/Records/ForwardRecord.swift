internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

/// Sends one record to another chain, as routers do with all that a channel's terms release.
struct ForwardRecord<Kind: RecordDomain>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "forward", abstract: "Sends a record to another chain, as it is now.",
      discussion: """
        Routers forward by themselves what a channel's terms release. An owner uses this command \
        to answer a query, or to replace contents that did not open there.
        """)
  }

  @OptionGroup var name: RecordName<Kind>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Kind.recorder)
      // The other chain must learn of an annulled record too.
      let (value, _) = try await ledger.existingValue(name.asset)
      guard let record = BuiltinContracts.record(value, in: name.asset.namespace),
        let route = RecordRoute(record, named: name.record)
      else { return }
      var body = RecordForwarded.with {
        ($0.record, $0.version) = (name.record, record.head.version)
      }
      var packet = try crossing.neededPacket(route.messageType, body)
      var content: [UInt8]?
      if route.isInForce, !record.head.contents.isEmpty {
        repeat {
          body.copy += 1
          packet.body = body.encoded.data
        } while try await ledger.isSent(packet)
        let use = try await ledger.openUnlessPublic(
          [name.asset], for: packet.purpose, at: packet.channel, by: identity)
        content = try await ledger.pack(
          name.asset, into: &packet, under: use, by: identity, timeMs: nowMs())
      }
      try await cross(
        packet, content: content, by: identity, on: ledger, done: "forwarded \(name.record)",
        json: json)
    }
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

  @Argument(help: "The packet as CHANNEL:SEQUENCE, or the record as PLACE:NUMBER.")
  var name: String
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var opening: OpeningOptions
  @Option(help: "The member who owns it here. (default: the one who adopts)")
  var owner: String?
  @Option(help: "The person's identity number.")
  var person: String?
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Kind.recorder)
      let asset = Kind.asset(try await recordName(on: ledger))
      let (record, header) = try await ledger.existingRecord(asset)
      guard !record.head.origin.adopted else {
        if person != nil { Terminal.error("'yilian \(Kind.name) attribute' names the person now") }
        guard !json else { return try Terminal.json(RecordView(asset.key, record, at: header)) }
        return Terminal.print("\(asset.key) is adopted already")
      }
      guard record.head.packet != nil else {
        throw Failure.refused("no contents of \(asset.key) came from another chain")
      }
      var draft = RecordDraft.with { $0.owner = owner ?? "" }
      if let person {
        let tag = try await ledger.blindIndex(for: identity).person(person)
        draft.subjects.subjects = [RecordSubject.with { $0.tag = tag.bytes.data }]
      }
      let reason = opening.reason("\(Kind.name) adopt", by: identity)
      let use = try await ledger.openUnlessPublic(
        [asset], for: reason.purpose, at: reason.operator, by: identity)
      try await perform(
        ledger.prepareAdoption(
          of: asset, record.head, as: draft, under: use, by: identity, timeMs: nowMs()),
        by: identity, on: ledger, done: "adopted \(asset.key)", json: json)
    }
  }

  private func recordName(on ledger: RemoteLedger) async throws -> String {
    guard let packet = PacketName(argument: name),
      try await ledger.terms(packet.channel).terms != nil
    else { return name }
    let received = try await ledger.message(
      RelayReceivedPacket.self, of: RelayContract.received(packet.channel, packet.sequence))
    guard let body = received.message?.packet.body.octets,
      let forwarded = try? RecordForwarded(strict: body, limit: Limits.valueBytes)
    else { throw Failure.refused("packet \(packet) brought no record: see 'yilian packet list'") }
    return forwarded.record
  }
}
