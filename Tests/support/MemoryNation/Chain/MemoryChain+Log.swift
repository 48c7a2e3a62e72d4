import BuiltinContracts
import LedgerClient
import LedgerModel
import LedgerStore
import Synchronization
import TestLedger

@testable import ChainWorkflows
@testable import NodeAssembly

extension MemoryChain: Books {
  func bytes(of assets: [AssetID]) throws -> [[UInt8]?] {
    try assets.map { try stored.asset($0)?.value }
  }

  func events(of asset: AssetID, since height: UInt64 = 0) throws -> [AssetEvent] {
    var events: [AssetEvent] = []
    var position = try stored.asset(asset)?.leaf.position
    while let at = position, let record = try stored.records(at..<at + 1).first {
      let event = try AssetEvent(decoding: record.bytes)
      events.append(event)
      position = event.sequence > 0 ? event.previousPosition : nil
    }
    return events.reversed().filter { $0.height >= height }
  }
}

extension MemoryChain {
  /// The events from a position on that the node would show a member.
  func log(from position: UInt64, for member: String, where concerns: (AssetEvent) -> Bool) throws
    -> (events: LogEvents, next: UInt64)
  {
    try node.state.withLock { state in
      try state.readLog()
      var known: Reader?
      var events: LogEvents = []
      for case (let position, let event?) in zip(position..., state.log.dropFirst(Int(position)))
      where concerns(event) {
        let reader = try known ?? state.reader(member)
        known = reader
        if try reader.maySee(event.asset, isUnnamed: true) {
          events.append((position, event.withoutDetails))
        }
      }
      return (events, max(position, UInt64(state.log.count)))
    }
  }

  /// Whether the ledger records that a member got this content.
  func hasEvent(for handout: Handout) throws -> Bool {
    switch handout.asset.namespace {
    // Its record of the re-encryption is a carrier's event.
    case "relay.sent": handout.member == router
    case "relay.received":
      try events(of: AssetID(namespace: "relay.received.use", key: handout.asset.key))
        .contains { $0.actor == handout.member }
    default:
      try events(of: handout.asset).contains { $0.actor == handout.member && $0.operation == "use" }
    }
  }
}

extension MemoryChain.State {
  fileprivate mutating func readLog() throws {
    let unread = UInt64(log.count)..<chain.ledger.executed.logSize
    guard !unread.isEmpty else { return }
    log += try chain.ledger.records(unread).map { record in
      if case .event(let bytes) = record { try AssetEvent(decoding: bytes) } else { nil }
    }
  }
}
