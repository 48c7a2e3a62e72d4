internal import BuiltinContracts
package import Clocks
package import Cryptography
internal import ForeignChains
internal import Foundation
package import GatewayKit
internal import LedgerModel
internal import SwiftProtobuf
internal import Synchronization
package import Wire

/// Attaches a foreign chain whose contract knows nothing of gateways.
/// - Source: docs/spec/38-foreign-chains.md, "The gateway".
package final class ForeignChainGateway<Chain: ForeignChain>: Gateway {
  /// A channel's terms, and the trust root in them.
  struct Trust: Sendable {
    let terms: WireChannelRecord
    let root: TrustRoot
  }

  /// Only saves questions: nothing is lost with it.
  struct Memory {
    var trust: Trust?
    /// The block that was read last.
    var block: (number: UInt64, events: [ForeignEvent<Chain.Subject>])?
    /// No document is between this place and that block.
    var empty: (after: EventPlace?, before: UInt64)?
    /// Documents that were given and are not settled.
    var given: Set<DocumentID> = []
  }

  /// Most bytes of a content that goes into a call.
  package static var contentBytesMax: Int { 256 * 1_024 }

  package let name: String
  let chain: Chain
  let suite: any CryptoSuite
  let clock: ProgramClock
  let memory: Mutex<Memory> = Mutex(Memory())
  private let journal: Journal
  private let terms: @Sendable () async throws -> WireChannelRecord
  private let limitFen: @Sendable (GatewayDocument) async throws -> Int64?
  private let (calls, writes): (Turns, Turns) = (Turns(), Turns())

  /// - Parameters:
  ///   - suite: That of this project's chain.
  ///   - terms: Gives the channel's terms as they are now, proven.
  ///   - limitFen: Gives for a posting the amount that all postings of its invoice may reach.
  package init(
    _ name: String, chain: Chain, journal: Journal, suite: any CryptoSuite, clock: ProgramClock,
    terms: @escaping @Sendable () async throws -> WireChannelRecord,
    limitFen: @escaping @Sendable (GatewayDocument) async throws -> Int64?
  ) {
    self.name = name
    self.chain = chain
    self.journal = journal
    self.suite = suite
    self.clock = clock
    self.terms = terms
    self.limitFen = limitFen
  }

  package func close() async { await chain.close() }

  package func deliver(_ document: GatewayDocument) async throws(GatewayFault) -> GatewayOutcome {
    try await answering {
      try await calls.take {
        let digest = sha256(document.encoded)
        var entry = try await journal.entry(of: document.id) ?? WireGatewayJournalEntry()
        guard !entry.hasID || entry.digest.octets == digest else { return .refused(.conflict) }
        if let outcome = try entry.outcome.checked(), outcome.isFinal { return outcome }
        (entry.id, entry.digest) = (WireGatewayDocumentId(document.id), digest.data)
        return try await advance(document, entry)
      }
    }
  }

  package func outcome(of id: DocumentID) async throws(GatewayFault) -> GatewayOutcome? {
    try await answering {
      try await calls.take {
        // A lane asks only about pending documents, whose outcome needs the chain.
        _ = try await chain.height(under: trust().root)
        guard let entry = try await journal.entry(of: id), !entry.digest.isEmpty else { return nil }
        guard entry.outcome.status == .pending else { return try entry.outcome.checked() }
        return try await advance(GatewayDocument(encoded: entry.document.octets), entry)
      }
    }
  }

  package func settle(_ id: DocumentID, as outcome: GatewayOutcome) async throws(GatewayFault) {
    try await answering {
      let wasGiven = memory.withLock { $0.given.remove(id) != nil }
      if !wasGiven, try await journal.entry(of: id)?.digest.isEmpty != true {
        guard try await isEvent(id) else { throw GatewayFault.refused(.unknownDocument) }
      }
      try await writes.take {
        var entry = try await journal.entry(of: id) ?? WireGatewayJournalEntry()
        guard !entry.hasID else {
          if try entry.outcome.checked() == outcome { return }
          throw GatewayFault.refused(.settledOtherwise)
        }
        (entry.id, entry.outcome) = (WireGatewayDocumentId(id), WireGatewayOutcome(outcome))
        try await journal.keep(entry, sync: false)
      }
    }
  }

  /// What a document that came from here was settled as.
  package func settlement(of id: DocumentID) async throws -> GatewayOutcome? {
    try await journal.entry(of: id).flatMap { $0.digest.isEmpty ? try $0.outcome.checked() : nil }
  }

  private func advance(_ document: GatewayDocument, _ known: WireGatewayJournalEntry) async throws
    -> GatewayOutcome
  {
    let root = try await trust().root
    let type = document.heading.messageType
    var (entry, outcome) = (known, GatewayOutcome.refused(.tooLarge))
    if document.weight <= Self.contentBytesMax {
      guard let rule = root.submit?.first(where: { $0.type == type }) else {
        // An earlier attempt may still take effect.
        guard !known.hasAttempt, let code = GatewayCode("foreign.no_mapping") else {
          throw ForeignFault(.mapping, "submit has no rule for \(type) any more")
        }
        return try await conclude(entry, as: .refused(code))
      }
      outcome = try await chain.submit(
        ForeignCall(document, by: rule, limitFen: limitFen(document), nowMs: clock.nowMs()),
        after: known.hasAttempt ? known.attempt : nil, under: root
      ) { attempt in
        (entry.outcome.status, entry.document) = (.pending, document.encoded.data)
        entry.attempt = attempt
        try await writes.take { try await journal.keep(entry, sync: true) }
      }
    }
    return outcome.isFinal ? try await conclude(entry, as: outcome) : outcome
  }

  private func conclude(_ known: WireGatewayJournalEntry, as outcome: GatewayOutcome) async throws
    -> GatewayOutcome
  {
    var entry = WireGatewayJournalEntry()
    (entry.id, entry.digest, entry.outcome) = (known.id, known.digest, WireGatewayOutcome(outcome))
    try await writes.take { try await journal.keep(entry, sync: true) }
    return outcome
  }

  /// The terms in force. What was read under others is forgotten.
  func trust() async throws -> Trust {
    let terms = try await terms()
    if let known = memory.withLock({ $0.trust }), known.terms == terms { return known }
    guard !terms.trustRoot.isEmpty else {
      throw ForeignFault(
        .trustRoot, "channel \(terms.id) has none: use 'channel open --trust-root'")
    }
    let trust = Trust(terms: terms, root: try TrustRoot(decoding: terms.trustRoot.octets))
    memory.withLock { $0 = Memory(trust: trust, given: $0.given) }
    return trust
  }

  func answering<Value>(_ work: () async throws -> Value) async throws(GatewayFault) -> Value {
    do { return try await work() } catch {
      throw error as? GatewayFault
        ?? (error is CancellationError ? .timedOut : .violation(reason: "\(error)"))
    }
  }
}
