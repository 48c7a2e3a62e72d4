internal import BuiltinContracts
package import Clocks
package import Cryptography
internal import ForeignChains
internal import Foundation
package import GatewayKit
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Synchronization
internal import Wire

/// Attaches a foreign chain whose contract knows nothing of gateways.
/// - Source: docs/spec/38-foreign-chains.md, "The gateway".
package final class ForeignChainGateway<Chain: ForeignChain>: SettingAside {
  /// A channel's terms, and the trust root in them.
  struct Trust: Sendable {
    let terms: WireChannelRecord
    let root: TrustRoot
    /// The hash of the trust root.
    let digest: Data
  }

  /// Only saves questions: nothing is lost with it.
  struct Memory {
    var trust: Trust?
    /// The block that was read last.
    var block: (number: UInt64, events: [ForeignEvent<Chain.Subject>])?
    /// No document follows `after` up to the event `last`, nor before that block.
    var empty: (after: EventPlace?, last: EventPlace?, before: UInt64)?
    /// Documents that were given and are not settled.
    var given: [DocumentID: (record: String, substance: [UInt8])] = [:]
    /// Whether the last retry left records that are due, which then share the block that it read.
    var isRetrying: Bool = false
  }

  /// Most bytes of a content that goes into a call.
  package static var contentBytesMax: Int { 256 * 1_024 }

  package let name: String
  let chain: Chain
  let suite: any CryptoSuite
  let clock: ProgramClock
  let memory: Mutex<Memory> = Mutex(Memory())
  let journal: Journal
  let backlog: Mutex<Backlog>
  let home: any DepositingChain
  /// The records of one receipt share its check, and the packets that keep it.
  let checked: Memo<EvidenceName, WholeEvidence> = Memo(capacity: 8)
  let kept: Memo<EvidenceName, [UInt64]> = Memo(capacity: 8)
  let calls: Turns = Turns()
  /// Only one caller at a time tells the outcome of a record, or sets one aside.
  let reads: Turns = Turns()
  private let writes: Turns = Turns()

  /// Blocks while it reads the journal.
  /// - Parameter suite: That of this project's chain.
  package init(
    _ name: String, chain: Chain, journal: Journal, suite: any CryptoSuite, clock: ProgramClock,
    home: any DepositingChain
  ) throws {
    self.name = name
    self.chain = chain
    self.journal = journal
    self.suite = suite
    self.clock = clock
    self.home = home
    backlog = Mutex(try journal.backlog())
  }

  package func close() async { await chain.close() }

  package var troubles: GatewayTroubles {
    let backlog = backlog.withLock { $0 }
    return GatewayTroubles(
      records: backlog.records.filter { !$0.value.quiet }.sorted { $0.key < $1.key }.map(\.value),
      calls: backlog.troubledCalls, nodes: chain.troubles)
  }

  package func retry() { backlog.withLock { $0.makeAllDue() } }

  /// Makes changes in the journal, and then in memory.
  func write(_ changes: [Journal.Change], sync: Bool = true) async throws {
    guard !changes.isEmpty else { return }
    try await writes.take {
      try await journal.write(changes, sync: sync)
      backlog.withLock { for change in changes { $0.make(change) } }
    }
  }

  /// The terms in force. What was read under others is forgotten, and what failed is due again.
  func trust() async throws -> Trust {
    let terms = try await home.terms()
    if let known = memory.withLock({ $0.trust }), known.terms == terms { return known }
    guard !terms.trustRoot.isEmpty else {
      throw ForeignFault(
        .trustRoot, "channel \(terms.id) has none: use 'channel open --trust-root'")
    }
    let trust = Trust(
      terms: terms, root: try TrustRoot(decoding: terms.trustRoot.octets),
      digest: terms.depositor(suite).trustRoot)
    memory.withLock { $0 = Memory(trust: trust, given: $0.given) }
    retry()
    return trust
  }

  func answering<Value>(_ work: () async throws -> Value) async throws(GatewayFault) -> Value {
    do { return try await work() } catch {
      throw error as? GatewayFault
        ?? (error is CancellationError ? .timedOut : .violation(reason: "\(error)"))
    }
  }
}
