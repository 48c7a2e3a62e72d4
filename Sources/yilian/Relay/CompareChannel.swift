internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

struct CompareChannel: LedgerCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "compare",
    abstract: "Compares the packets sent on a day with those that arrived, proven, both ways.",
    discussion: """
      It needs no key of the other chain. A packet that failed is no difference if its record has \
      arrived in another packet. With --other, it also counts the packets that the other chain has \
      sent and this one has not received yet. Exit code 1 if there is a difference.
      """)

  @Argument(help: "The channel's id.")
  var id: String

  @Option(help: "The day of sending in UTC+8, such as 2026-03-01.")
  var day: Moment

  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var otherChain: OtherChainOptions

  @Flag(help: .json) var json: Bool = false

  private struct View: Encodable {
    var sent: ComparedDirection
    var received: ComparedDirection
    /// Packets of any day that the other chain has sent; absent if it was not asked.
    var notReceivedYet: UInt64?
  }

  func validate() throws {
    guard day.startMs < day.endMs else {
      throw ValidationError("--day is a time: name a day, such as 2026-03-01.")
    }
  }

  func run(on ledger: RemoteLedger) async throws {
    let terms = try await ledger.existingTerms(id)
    let times = day.startMs..<day.endMs
    let sent = try await ledger.compare(id, received: false, during: times)
    let received = try await ledger.compare(id, received: true, during: times)
    let view = View(
      sent: ComparedDirection(sent, id), received: ComparedDirection(received, id),
      notReceivedYet: try await notReceivedYet(over: terms, on: ledger))
    if json { try Terminal.json(view) } else { show(view) }
    let mayBeOfDay = received.isComplete ? 0 : Int(clamping: view.notReceivedYet ?? 0)
    let count =
      sent.differences.count + received.differences.count + min(mayBeOfDay, Int(Int32.max))
    guard count == 0 else { throw Failure.refused("differences on channel \(id): \(count)") }
  }

  private func notReceivedYet(over terms: WireChannelRecord, on ledger: RemoteLedger) async throws
    -> UInt64?
  {
    guard !terms.leadsToPlace else { return nil }
    let asset = RelayContract.channel(id)
    let here = try await ledger.message(RelayChannelState.self, of: asset).message?.received ?? 0
    return try await withOther(otherChain, of: terms.remoteChain.octets, beside: connection.dir) {
      guard let other = $0 else { return nil }
      let (answers, there) = try await ChannelView.state(of: id, ifAnswering: other)
      let sent = there?.sent ?? 0
      return answers ? sent - min(sent, here) : nil
    }
  }

  private func show(_ view: View) {
    Terminal.print("sent from here: \(view.sent.packets) packets, \(view.sent.arrived) arrived")
    view.sent.show()
    Terminal.print(
      "sent to this chain: \(view.received.packets) packets, \(view.received.arrived) arrived")
    view.received.show()
    if let count = view.notReceivedYet {
      Terminal.print("sent to this chain on any day, and not received yet: \(count)")
    } else {
      Terminal.print("the other chain was not asked for packets that are still on their way here")
    }
  }
}

private struct ComparedDirection: Encodable {
  struct Difference: Encodable {
    var packet: String
    var messageType: String?
    var businessKey: String?
    var sent: String?
    var cause: Words
  }

  var packets: Int
  var arrived: Int
  var differences: [Difference]

  init(_ comparison: PacketComparison, _ channel: String) {
    packets = comparison.count
    arrived = comparison.arrived
    differences = comparison.differences.map {
      Difference(
        packet: "\(channel):\($0.sequence)", messageType: $0.packet?.messageType,
        businessKey: $0.packet?.businessKey, sent: $0.packet.map { isoTime($0.sentMs) },
        cause: $0.cause)
    }
  }

  func show() {
    guard !differences.isEmpty else { return }
    let rows = differences.map { one -> [Words] in
      [
        "\(one.packet)", "\(one.messageType ?? "")", "\(one.businessKey ?? "")",
        "\(one.sent ?? "")", one.cause,
      ]
    }
    Terminal.print(table: [["PACKET", "MESSAGE", "BUSINESS KEY", "SENT AT", "DIFFERENCE"]] + rows)
  }
}

extension PacketComparison.Difference {
  var cause: Words {
    guard packet != nil else { return "skipped: only its source knows what it was, and its day" }
    return outcome?.words ?? "under way"
  }
}
