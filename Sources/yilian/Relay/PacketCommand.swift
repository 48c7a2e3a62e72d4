internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import Wording
internal import Workflows

struct PacketCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "packet",
    abstract: "Sends packets to other chains, and shows how they were delivered, proven.",
    subcommands: [
      SendPacket.self, CallMethod.self, ListPackets.self, ShowPacket.self, TracePacket.self,
      VerifyPacket.self, SendDocument.self, AskForRecord.self, OpenPacket.self, BenchPackets.self,
    ])
}

/// Which way packets pass: each direction of a channel counts its own.
struct DirectionOptions: ParsableArguments {
  @Flag(help: "The packet received by this chain, not the one sent from it.")
  var received = false

  func asset(_ packet: PacketName) -> AssetID {
    received
      ? RelayContract.received(packet.channel, packet.sequence)
      : RelayContract.sent(packet.channel, packet.sequence)
  }
}

/// Lists the newest packets of a channel, both ways.
struct ListPackets: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "Lists a channel's newest packets, sent and received, proven.")

  @Argument(help: "The channel's id.")
  var channel: String

  @OptionGroup var connection: ConnectionOptions

  @Option(help: "Maximum number of packets in each direction, 1 to 1000.")
  var limit: UInt64 = 20

  @Flag(help: .json) var json = false

  struct View: Encodable {
    var sent: [PacketView]
    var received: [PacketView]
    var proven: ProvenState
  }

  func validate() throws {
    guard 1...1_000 ~= limit else { throw ValidationError("--limit is \(limit): use 1 to 1000.") }
  }

  func run(on ledger: RemoteLedger) async throws {
    _ = try await ledger.existingTerms(channel)
    let (state, last) = try await ledger.message(
      RelayChannelState.self, of: RelayContract.channel(channel))
    var view = View(sent: [], received: [], proven: ProvenState(last.header))
    let sent = (state?.sent ?? 0).newest(limit)
    view.sent = try await ledger.messages(
      RelaySentPacket.self, of: sent.map { RelayContract.sent(channel, $0) }
    ).compactMap { $0.map { PacketView($0) } }
    let received = (state?.received ?? 0).newest(limit)
    let packets = try await ledger.messages(
      RelayReceivedPacket.self, of: received.map { RelayContract.received(channel, $0) })
    view.received = zip(received, packets).map { sequence, packet in
      packet.map { PacketView($0) } ?? PacketView(skipped: "\(channel):\(sequence)")
    }
    if json { try Terminal.json(view) } else { show(view) }
  }

  private func show(_ view: View) {
    Terminal.print("sent from here: \(view.sent.count)")
    show(view.sent)
    Terminal.print("received here: \(view.received.count)")
    show(view.received)
    Terminal.print("proven", view.proven.words)
  }

  private func show(_ packets: [PacketView]) {
    guard !packets.isEmpty else { return }
    var rows: [[Words]] = [
      ["PACKET", "STATE", "MESSAGE", "BUSINESS KEY", "FROM", "TO", "TIMES OUT"]
    ]
    for packet in packets {
      rows.append([
        "\(packet.packet)", packet.state, "\(packet.messageType)", "\(packet.businessKey)",
        "\(packet.sender)", "\(packet.recipient)", "\(packet.timeout)",
      ])
    }
    Terminal.print(table: rows)
  }
}

/// Shows a packet as this chain has it.
struct ShowPacket: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "show", abstract: "Shows a packet as this chain has it, proven.")

  @Argument(help: "The message between chains, as CHANNEL:SEQUENCE; 'packet list' shows them.")
  var packet: PacketName

  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var direction: DirectionOptions

  @Flag(help: .json) var json = false

  func run(on ledger: RemoteLedger) async throws {
    let asset = direction.asset(packet)
    var view: PacketView?
    let header: BlockHeader
    if direction.received {
      let (message, answer) = try await ledger.message(RelayReceivedPacket.self, of: asset)
      (view, header) = (message.map { PacketView($0) }, answer.header)
    } else {
      let (message, answer) = try await ledger.message(RelaySentPacket.self, of: asset)
      (view, header) = (message.map { PacketView($0) }, answer.header)
    }
    guard var view else {
      throw Failure.refused(
        direction.received
          ? "packet \(packet) was not received here: its absence is proven at "
            + "\(header.stateInWords)"
          : "packet \(packet) was not sent from here: its absence is proven at "
            + "\(header.stateInWords)")
    }
    view.proven = ProvenState(header)
    if json { try Terminal.json(view) } else { view.show() }
  }
}

extension UInt64 {
  /// The newest sequences up to this one, the newest first.
  fileprivate func newest(_ limit: UInt64) -> [UInt64] {
    (0..<Swift.min(self, limit)).map { self - $0 }
  }
}
