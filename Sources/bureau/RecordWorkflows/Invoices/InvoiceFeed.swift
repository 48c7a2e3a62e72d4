internal import BuiltinContracts
package import ChainWorkflows
internal import Clocks
internal import LedgerClient
internal import Wire
internal import Wording

/// The invoices that another chain shares over a channel, from now on.
package struct InvoiceFeed: Sendable {
  /// An invoice that another chain shared.
  package struct Arrived: Encodable, Sendable {
    package var code: String
    package var number: String
    /// Position in the other chain's log of the event that recorded it.
    package var cursor: UInt64
  }

  /// The number of packets that are read at once.
  private static let packetsAtOnce: UInt64 = 512
  /// The last share is sought among about so many of the newest packets.
  private static let searchedPackets: UInt64 = 10_000

  private let session: Session
  private let crossing: Crossing
  /// The number of packets that had come when the feed was made.
  private var receivedAtStart: UInt64 = 0
  private var ledger: RemoteLedger { session.ledger }
  private var channel: String { crossing.channel }

  package init(over crossing: Crossing, in session: Session) async throws {
    self.session = session
    self.crossing = crossing
    receivedAtStart = try await received()
  }

  /// Asks for invoices.
  /// - Parameter from: A position in the other chain's log; `nil` continues behind the last invoice
  ///   that came.
  package func request(
    number: UInt64, from: UInt64?, most: UInt32
  ) async throws -> (packet: PacketName, from: UInt64) {
    var request = InvoiceRequest()
    request.number = number
    request.cursor = if let from { from } else { try await behindLast(upTo: receivedAtStart) }
    request.most = most
    let sent = try await session.send(session.packet("invoice.request", request, over: crossing))
    return (sent.name, request.cursor)
  }

  /// Waits until so many invoices have arrived, or the time is over.
  /// - Returns: Also the position at which the next request begins, if any arrived.
  package func wait(
    for count: Int, seconds: UInt64, each show: (Arrived) -> Void
  ) async throws -> (arrived: [Arrived], next: UInt64?) {
    var arrived: [Arrived] = []
    var last = receivedAtStart
    let _: Void? = try await session.clock.poll(seconds: seconds, every: .milliseconds(500)) {
      let newest = try await received()
      if newest > last {
        let new = try await shares(last + 1...newest)
        new.forEach(show)
        arrived += new
        last = newest
      }
      return arrived.count < count ? nil : ()
    }
    return (arrived, try arrived.map(\.cursor).max().map(Self.position))
  }

  private func received() async throws -> UInt64 {
    try await ledger.message(RelayChannelState.self, of: RelayContract.channel(channel))
      .message?.received ?? 0
  }

  /// The position behind the last invoice that came over the channel.
  private func behindLast(
    upTo newest: UInt64
  ) async throws -> UInt64 {
    var last = newest
    while last > 0, newest - last < Self.searchedPackets {
      let first = last > Self.packetsAtOnce ? last - Self.packetsAtOnce + 1 : 1
      if let share = try await shares(first...last).last {
        return try Self.position(behind: share.cursor)
      }
      last = first - 1
    }
    return 0
  }

  /// The position behind an invoice's cursor. The sender may name any cursor, so it can overflow.
  private static func position(behind cursor: UInt64) throws -> UInt64 {
    let (next, overflow) = cursor.addingReportingOverflow(1)
    guard !overflow else {
      throw Objection(
        "an invoice arrived with the impossible position \(cursor): name the start with --from"
      )
    }
    return next
  }

  /// Shares that had effect among packets that were received.
  private func shares(
    _ sequences: ClosedRange<UInt64>
  ) async throws -> [Arrived] {
    let packets = try await ledger.messages(
      RelayReceivedPacket.self, of: sequences.map { RelayContract.received(channel, $0) })
    return packets.compactMap { received in
      guard let received, received.outcome.failure == .none,
        received.packet.messageType == "invoice.share",
        let share = try? InvoiceShare(
          strict: received.packet.body.octets, limit: RelayContract.Limit.bodyBytes)
      else { return nil }
      return Arrived(code: share.facts.code, number: share.facts.number, cursor: share.cursor)
    }
  }
}
