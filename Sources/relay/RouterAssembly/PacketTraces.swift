internal import Cryptography
internal import LedgerModel
internal import Telemetry
internal import Wire

/// Adds a packet's way to the traces of the transactions that moved it on the router's own chain.
struct PacketTraces {
  /// More than the windows of a few channels; further packets get no span for their round trip.
  private static let packetsMax = 16_384

  private let tracer: Tracer
  /// The transaction that sent each unsettled packet, and its block's time.
  private var sent: [String: (transaction: Digest, timeNs: UInt64)] = [:]

  init(_ tracer: Tracer) { self.tracer = tracer }

  mutating func note(_ event: AssetEvent) {
    let (namespace, transaction) = (event.asset.namespace, event.transactionID)
    guard ["relay.sent", "relay.received"].contains(namespace), event.operation != "giveUp" else {
      return
    }
    let (packet, timeNs) = (event.asset.key, tracer.pastNs(event.timeMs))
    tracer.record(
      TraceSpan(
        "packet \(event.operation)", of: transaction, startNs: timeNs,
        attributes: ["yilian.packet": packet]))
    guard namespace == "relay.sent" else { return }
    if event.operation == "send" {
      guard tracer.traces(transaction), sent.count < Self.packetsMax else { return }
      sent[packet] = (transaction, timeNs)
    } else if let sending = sent.removeValue(forKey: packet) {
      tracer.record(
        TraceSpan(
          "packet round trip", of: sending.transaction, startNs: sending.timeNs,
          attributes: ["yilian.packet": packet, "yilian.outcome": event.operation]))
    }
  }
}

extension Tracer {
  /// A block's time in nanoseconds, and no later than now: it is only the node's word.
  func pastNs(_ timeMs: UInt64) -> UInt64 { min(timeMs, nowNs() / 1_000_000) * 1_000_000 }
}
