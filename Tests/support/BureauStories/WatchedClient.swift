import BuiltinContracts
import Clocks
import LedgerModel
import SwiftProtobuf
import Synchronization
import Wire

@testable import ChainWorkflows
@testable import LedgerClient
@testable import MemoryNation

/// A running client of a chain in memory, whose requests are counted and whose node may lie.
final class WatchedClient: Sendable {
  struct Cost {
    var paths: [String] = []
    var bytes = 0

    var requests: Int { paths.count }
  }

  let chain: MemoryChain
  let ledger: RemoteLedger
  /// Changes each proof of assets.
  let lie = Shared<(@Sendable (inout WireProofBundle) -> Void)?>(nil)
  private let spent = Shared(Cost())

  /// - Parameter isOlder: The node is of a release without known epochs.
  init(of chain: MemoryChain, isOlder: Bool = false) {
    self.chain = chain
    let turn = Mutex(())
    let connection = NodeConnection {
      [lie, spent] (path, body, member, known) throws(ClientFault) in
      turn.withLock { _ in spent.value.paths.append(String(path.prefix { $0 != "?" })) }
      var answer = try chain.node.answer(
        path, body ?? [], for: member, knowing: isOlder ? nil : known)
      if let lie = lie.value, var bundle = try? WireProofBundle(serializedBytes: answer) {
        lie(&bundle)
        answer = bundle.encoded
      }
      turn.withLock { _ in spent.value.bytes += answer.count }
      return answer
    }
    ledger = RemoteLedger(connection: connection, genesis: chain.ledger.genesis)
  }

  subscript(member: String) -> Session {
    var session = chain[member]
    session.ledger = ledger.asked(
      by: Asker(nowMs: chain.clock.nowMs) { [identity = session.identity] in identity })
    return session
  }

  func cost(of work: () async throws -> Void) async throws -> Cost {
    spent.value = Cost()
    try await work()
    return spent.value
  }
}

extension MemoryChain {
  /// Takes decisions that change nothing for any workflow.
  func age(by decisions: Int) throws {
    for _ in 0..<decisions {
      try decide([.with { $0.setSettings.heartbeatMs = 5_000 + height }])
    }
  }
}
