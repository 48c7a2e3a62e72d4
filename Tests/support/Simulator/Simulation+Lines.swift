internal import Cryptography
internal import LedgerModel
internal import NodeCore
internal import SlowLines

/// The large messages that honest nodes have sent to each node, and what had to come.
struct Traffic {
  var receivedBytes: [Int: Int] = [:]
  /// The size of each batch, by that size and its last bytes.
  var batchBytes: [[UInt8]: Int] = [:]
  /// The nodes that formed each large batch: a client may have turned to a second one.
  var authors: [[UInt8]: Set<Int>] = [:]

  var neededBytes: Int {
    batchBytes.reduce(0) { $0 + $1.value * max(1, authors[$1.key]?.count ?? 0) }
  }
}

// Links that have a speed.
extension Simulation {
  typealias Way = SlowLines<Passenger>.Way

  /// A message on a line.
  struct Passenger {
    let parcel: Parcel
    /// After each of these times a copy arrives; none if it is lost.
    let delaysMs: [UInt64]
    /// Set if its sender wants to know when it has left.
    let ticket: Digest?
  }

  func tellLeft(_ batch: Digest, _ node: SimulatedNode, for peer: PeerID) {
    after(0, at: node) { [self] node in tell(node, .left(batch, for: peer)) }
  }

  /// Lets a message wait for its link's line.
  func queue(_ passenger: Passenger, on way: Way) {
    let parcel = passenger.parcel
    let kind = PeerMessage.Kind(rawValue: parcel.kind)
    if kind == .batch {
      let end = UInt64(parcel.bytes.count).bigEndianBytes + parcel.bytes.suffix(256)
      traffic.batchBytes[end] = parcel.bytes.count
      if passenger.ticket != nil { traffic.authors[end, default: []].insert(way.from) }
    }
    let outcome = lines?.send(
      passenger, kind: parcel.kind, payload: parcel.bytes, isUrgent: kind?.isUrgent ?? false,
      on: way)
    if outcome != .leftOut, kind?.isReadLater == true, nodes[way.from].isHonest {
      traffic.receivedBytes[way.to, default: 0] += parcel.bytes.count
      note(way.to, "will get \(parcel.bytes.count) bytes from \(way.from)")
    }
    if outcome == .leftOut, let ticket = passenger.ticket {
      tellLeft(ticket, nodes[way.from], for: nodes[way.to].id)
    }
    if outcome == .first { sendFrame(on: way, connection: network.connection(way.from, way.to)) }
  }

  private func sendFrame(on way: Way, connection: Int) {
    guard network.connection(way.from, way.to) == connection,
      let frame = lines?.nextFrame(on: way, nowMs: nowMs)
    else { return }
    let parcel = frame.message.parcel
    at(frame.leftAtMs, .world { [self] in sendFrame(on: way, connection: connection) })
    guard frame.endsMessage else { return report(frame, on: way, connection: connection) }
    if let ticket = frame.message.ticket {
      after(frame.leftAtMs - nowMs, at: nodes[way.from]) { [self] node in
        tell(node, .left(ticket, for: nodes[way.to].id))
      }
    }
    for delayMs in frame.message.delaysMs {
      at(
        frame.leftAtMs + delayMs,
        .message(parcel, from: way.from, to: way.to, connection: connection))
    }
  }

  /// Tells the receiver of a frame that leaves its message unfinished.
  private func report(_ frame: SlowLines<Passenger>.Frame, on way: Way, connection: Int) {
    guard let kind = PeerMessage.Kind(rawValue: frame.message.parcel.kind),
      let delayMs = frame.message.delaysMs.first
    else { return }
    after(frame.leftAtMs + delayMs - nowMs, at: nodes[way.to]) { [self] node in
      guard network.connection(way.from, way.to) == connection else { return }
      tell(node, .arriving(kind, byteCount: frame.byteCount, from: nodes[way.from].id))
    }
  }

  /// K11.
  func checkTraffic() {
    guard options.isOnlySlow else { return }
    // A small answer may be asked of a second peer.
    let headerBytes = 2 * (500 + 70 * options.validators)
    let neededBytes = traffic.neededBytes + Int(checker.height) * headerBytes
    for node in nodes where node.isHonest {
      let receivedBytes = traffic.receivedBytes[node.number, default: 0]
      guard receivedBytes * 10 > neededBytes * 13 else { continue }
      checker.fault("K11: node \(node.number) got \(receivedBytes) bytes for \(neededBytes)")
    }
  }
}
