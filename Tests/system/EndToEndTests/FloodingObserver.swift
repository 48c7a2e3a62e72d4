import Cryptography
import Foundation
import LedgerModel
import Logging
import NetworkLayout
import NodeCore
import Synchronization
import Transport
import Wire

/// A process with a registered observer's key that sends old transactions again and again, each
/// time in batches that nobody has seen.
final class FloodingObserver: Sendable {
  /// What the validators told it.
  private final class Memory: Sendable {
    struct State {
      var old: Set<[UInt8]> = []
      var linked: Set<PeerKey> = []
    }

    let state = Mutex(State())

    func take(_ event: LinkEvent) {
      switch event {
      case .up(let peer): state.withLock { _ = $0.linked.insert(peer) }
      case .down(let peer, _): state.withLock { _ = $0.linked.remove(peer) }
      case .arriving, .left: break
      case .message(_, let message):
        guard message.kind == PeerMessage.Kind.catchUp.rawValue,
          let answer = try? WireCatchUpResponse(strict: message.payload, limit: .max)
        else { return }
        let transactions = answer.blocks.flatMap(\.batches).flatMap(\.transactions).map(\.octets)
        state.withLock { $0.old.formUnion(transactions) }
      }
    }
  }

  private let memory = Memory()
  private let links: PeerLinks

  /// - Parameter home: Of an observer that does not run.
  init(_ network: ValidatorNetwork, home: URL) throws {
    let peers = try NodeConfiguration(home: home).peers.map {
      PeerAddress(name: $0.name, host: $0.host, port: $0.port)
    }
    links = try PeerLinks(
      LinkConfiguration(
        chain: network.genesis.chainID, suite: network.genesis.suite.id, host: "127.0.0.1",
        port: 0, peers: peers,
        rule: { kind in
          let kind = PeerMessage.Kind(rawValue: kind)
          return MessageRule(
            kind?.isUrgent ?? false ? .urgent : .bulk, byteCountMax: kind?.byteLimit ?? 0)
        }),
      identity: network.nodeKey(in: home), isAllowed: { _ in true },
      deliver: { [memory] in memory.take($0) },
      logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
  }

  /// Links the validators and asks for all blocks; then floods while `body` runs.
  /// - Returns: Batches sent.
  func flood(while body: () async throws -> Void) async throws -> Int {
    let running = Task { [links] in try await links.run() }
    defer { running.cancel() }
    while memory.state.withLock({ $0.linked.count < ValidatorNetwork.count }) {
      try await Task.sleep(for: .milliseconds(20))
    }
    send(.catchUpRequest(from: 1))
    while memory.state.withLock({ $0.old.isEmpty }) {
      try await Task.sleep(for: .milliseconds(20))
    }
    let flood = Task {
      var sent = 0
      while !Task.isCancelled {
        let old = memory.state.withLock { $0.old }.shuffled()
        send(.batch(BatchCheck.encode(Array(old.prefix(BatchCheck.transactionsMax)))))
        sent += 1
        try? await Task.sleep(for: .milliseconds(5))
      }
      return sent
    }
    defer { flood.cancel() }
    try await body()
    flood.cancel()
    return await flood.value
  }

  /// Keeps its links while `body` runs, which may send what it likes.
  func linked(while body: () async throws -> Void) async throws {
    let running = Task { [links] in try await links.run() }
    defer { running.cancel() }
    try await body()
  }

  func send(_ message: PeerMessage) {
    let peers = memory.state.withLock { $0.linked }
    links.send([.init(kind: message.kind.rawValue, message.encoded, to: Array(peers))])
  }
}
