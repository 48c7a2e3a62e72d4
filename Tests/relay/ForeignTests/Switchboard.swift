import Clocks
import FISCOGateway
import FabricGateway
import ForeignChains
import GatewayKit
import Synchronization

/// Stands between an adapter and the nodes of a chain in memory, and can trouble the first node.
final class Switchboard: Sendable {
  enum Trouble: CaseIterable { case down, silent, behind }

  struct Peer: FabricPeer {
    let board: Switchboard
    let index: Int
    let peer, empty: any FabricPeer

    func call(_ method: FabricMethod, _ request: [UInt8]) async throws -> [UInt8] {
      try await (board.isBehind(index, sending: method == .submit) ? empty : peer)
        .call(method, request)
    }

    func close() {}
  }

  struct Node: FISCONode {
    let board: Switchboard
    let index: Int
    let node, empty: any FISCONode
    var name: String { node.name }

    func call(_ method: String, _ parameters: [ForeignValue]) async throws -> ForeignValue {
      try await (board.isBehind(index, sending: method == "sendTransaction") ? empty : node)
        .call(method, parameters)
    }

    func close() {}
  }

  /// Nodes beyond those that must answer.
  let spares: Int
  let trouble = Mutex<Trouble?>(nil)
  /// No transaction passes until so many more have come.
  let awaited = Mutex(0)

  init(spares: Int) { self.spares = spares }

  /// Patience with a node ends only while one is silent, however busy the machine is.
  var clock: ProgramClock {
    var clock = ProgramClock.system
    clock.steadyMs = { 0 }
    clock.sleep = { [self] _ in
      try await Task.sleep(for: .milliseconds(trouble.withLock { $0 } == .silent ? 200 : 3_600_000))
    }
    return clock
  }

  private func isBehind(_ index: Int, sending: Bool) async throws -> Bool {
    if sending {
      awaited.withLock { $0 -= 1 }
      for _ in 0..<6_000 where awaited.withLock({ $0 }) > 0 {
        try await Task.sleep(for: .milliseconds(10))
      }
      guard awaited.withLock({ $0 }) <= 0 else { throw GatewayFault.timedOut }
    }
    switch index == 0 ? trouble.withLock({ $0 }) : nil {
    case nil: return false
    case .behind: return true
    case .down: throw GatewayFault.unreachable(reason: "connection refused")
    case .silent:
      try await Task.sleep(for: .seconds(3_600))
      throw GatewayFault.timedOut
    }
  }
}
