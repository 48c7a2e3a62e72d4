internal import Clocks
internal import ForeignChains
internal import Foundation
package import GatewayKit
internal import LedgerModel
internal import SwiftProtobuf
internal import Synchronization
internal import Wire

// Calls travel in waves. A wave takes the first call of each record, signs them all, writes them to
// the journal with one sync, and sends them together.

extension ForeignChainGateway {
  private typealias Entry = WireGatewayJournalEntry

  /// The work of one `deliver` or `outcome`.
  private struct Turn {
    let root: TrustRoot
    /// Their records go first.
    let wanted: [DocumentID]
    /// Calls that are not in the journal yet.
    var unwritten: [DocumentID: Entry] = [:]
    /// Calls that get no further in this turn.
    var resting: Set<DocumentID> = []
    /// Those of them that a node failed.
    var faults: [DocumentID: any Error] = [:]
  }

  /// A call after one half of a wave.
  private enum Progress: Sendable {
    /// `nil`: it goes into the next wave.
    case outcome(GatewayOutcome?)
    case signed(ForeignCall, WireGatewayAttempt)
  }

  package static var callsAtOnce: Int { 64 }
  /// Waves before the lane may bring further calls.
  private static var wavesAtOnce: Int { 4 }

  package func deliver(_ document: GatewayDocument) async throws(GatewayFault) -> GatewayOutcome {
    try await deliver(all: [document])[0]
  }

  package func deliver(all documents: [GatewayDocument]) async throws(GatewayFault)
    -> [GatewayOutcome]
  {
    try await answering {
      try await calls.take {
        let digests = documents.map { sha256($0.encoded).data }
        try await start(Array(zip(documents, digests)))
        var outcomes: [GatewayOutcome] = []
        for (document, digest) in zip(documents, digests) {
          let entry = try await journal.entry(of: document.id)
          let outcome = entry?.digest == digest ? try entry?.outcome.checked() : nil
          outcomes.append(outcome ?? .refused(.conflict))
        }
        return outcomes
      }
    }
  }

  package func outcome(of id: DocumentID) async throws(GatewayFault) -> GatewayOutcome? {
    try await answering {
      try await calls.take {
        // A lane asks only about pending documents, whose outcome needs the chain.
        let root = try await trust().root
        _ = try await chain.height(under: root)
        if backlog.withLock({ $0.calls.contains { $0.id == id } }) {
          var turn = Turn(root: root, wanted: [id])
          try await advance(&turn)
          try await finish(&turn)
        }
        return try await journal.entry(of: id).flatMap {
          $0.digest.isEmpty ? nil : try $0.outcome.checked()
        }
      }
    }
  }

  /// Brings each document into the journal, and as far as a few waves go.
  /// - Throws: A fault that stopped them all, if the chain is away or not believed. Those that were
  ///   not signed are forgotten then.
  private func start(_ documents: [(GatewayDocument, digest: Data)]) async throws {
    var (open, fresh) = ([Backlog.Call](), [DocumentID: Entry]())
    for (document, digest) in documents where !open.contains(where: { $0.id == document.id }) {
      if let known = try await journal.entry(of: document.id) {
        guard known.digest == digest, known.outcome.status == .pending else { continue }
      } else {
        fresh[document.id] = Entry.with {
          ($0.id, $0.digest) = (WireGatewayDocumentId(document.id), digest)
          ($0.outcome.status, $0.document) = (.pending, document.encoded.data)
        }
      }
      open.append(Backlog.Call(document, hasAttempt: false))
    }
    guard !open.isEmpty else { return }
    var turn = Turn(root: try await trust().root, wanted: open.map(\.id), unwritten: fresh)
    backlog.withLock { $0.calls += open.filter { fresh[$0.id] != nil } }
    defer { backlog.withLock { $0.calls.removeAll { turn.unwritten[$0.id] != nil } } }
    try await advance(&turn)
    let failed = Set(open.filter { turn.faults[$0.id] != nil }.map(\.record))
    if open.allSatisfy({ failed.contains($0.record) }),
      let fault = open.lazy.compactMap({ [turn] in turn.faults[$0.id] }).first
    {
      _ = try await chain.height(under: turn.root)
      // The lane would ask about no pending call while it rests.
      if fault is ForeignFault, backlog.withLock({ $0.calls.count }) == open.count { throw fault }
    }
    try await finish(&turn)
  }

  /// Makes the calls that wait durable. One that a node failed is set aside for a moment.
  private func finish(_ turn: inout Turn) async throws {
    var changes = turn.wanted.compactMap { turn.unwritten[$0].map(Journal.Change.entry) }
    for (id, fault) in turn.faults {
      changes.append(setAside(id, because: fault, by: Retries<DocumentID>.soon))
    }
    try await write(changes)
    turn.unwritten = [:]
  }

  private func advance(_ turn: inout Turn) async throws {
    let root = turn.root
    for _ in 0..<Self.wavesAtOnce {
      try Task.checkCancellation()
      let wave = try await nextWave(of: turn)
      guard !wave.isEmpty else { return }
      let prepared = await wave.mapInParallel { call, entry in
        try await self.prepare(call, entry, under: root)
      }
      try await note(prepared, of: wave, in: &turn)
      let signed = zip(wave, prepared).compactMap { item, result in
        if case .success(.signed(let call, let attempt)) = result {
          (item: item, call: call, attempt: attempt)
        } else {
          nil
        }
      }
      let sent = await signed.mapInParallel(width: Self.callsAtOnce) {
        Progress.outcome(try await self.chain.send($0.attempt, of: $0.call, under: root))
      }
      try await note(sent, of: signed.map(\.item), in: &turn)
    }
  }

  private func nextWave(of turn: Turn) async throws -> [(Backlog.Call, Entry)] {
    let ready = backlog.withLock { $0.readyCalls(nowMs: clock.nowMs(), steadyMs: clock.steadyMs()) }
      .filter { !turn.resting.contains($0.id) }
    let wanted = Set(turn.wanted)
    let ordered = ready.filter { wanted.contains($0.id) } + ready.filter { !wanted.contains($0.id) }
    var wave: [(Backlog.Call, Entry)] = []
    for call in ordered.prefix(Self.callsAtOnce) {
      if let entry = try await journal.entry(of: call.id) ?? turn.unwritten[call.id] {
        wave.append((call, entry))
      }
    }
    return wave
  }

  private func prepare(_ open: Backlog.Call, _ entry: Entry, under root: TrustRoot) async throws
    -> Progress
  {
    let document = try GatewayDocument(encoded: entry.document.octets)
    let (type, earlier) = (document.heading.messageType, entry.hasAttempt ? entry.attempt : nil)
    let (isAside, wasHeld) = backlog.withLock { ($0.asideCalls[open.id] != nil, $0.isHeld(open)) }
    if isAside, let earlier, root.passesOver(earlier.id) { return .outcome(.noEffect) }
    guard document.weight <= Self.contentBytesMax else { return .outcome(.refused(.tooLarge)) }
    guard let rule = root.submit?.first(where: { $0.type == type }) else {
      // An earlier attempt may still take effect.
      guard earlier != nil else { return .outcome(.noMapping) }
      throw ForeignFault(.mapping, "submit has no rule for \(type) any more")
    }
    let known = try await home.facts(of: document)
    let now = clock.nowMs()
    let call: ForeignCall
    do { call = try ForeignCall(document, by: rule, known, nowMs: now) } catch {
      guard earlier == nil, open.timeoutMs <= now else { throw error }
      return .outcome(.refused(.late))
    }
    switch try await chain.prepare(call, after: earlier, under: root) {
    case .decided(let outcome): return .outcome(outcome)
    case .send(let attempt) where attempt == earlier: return .signed(call, attempt)
    case .send(let attempt):
      // No transaction is on its way, and the record may have changed while the call waited.
      if let outcome = known.outcome { return .outcome(outcome) }
      let isHeld = wasHeld || backlog.withLock { $0.isHeld(open) }
      return isHeld ? .outcome(.pending) : .signed(call, attempt)
    }
  }

  /// Writes what half a wave brought, with one sync.
  private func note(
    _ results: [Result<Progress, any Error>], of wave: [(Backlog.Call, Entry)], in turn: inout Turn
  ) async throws {
    var (changes, written) = ([Journal.Change](), [DocumentID]())
    let wasAside = backlog.withLock { Set($0.asideCalls.keys) }
    for ((call, known), result) in zip(wave, results) {
      var entry: Entry?
      switch result {
      case .success(.signed(_, let attempt)):
        if !known.hasAttempt || known.attempt != attempt { entry = known }
        entry?.attempt = attempt
      case .success(.outcome(let outcome)):
        if outcome == .pending { turn.resting.insert(call.id) }
        if wasAside.contains(call.id) { changes.append(.call(call.id, nil)) }
        guard let outcome, outcome.isFinal else { break }
        entry = Entry.with {
          ($0.id, $0.digest, $0.outcome) = (known.id, known.digest, WireGatewayOutcome(outcome))
        }
      case .failure(let fault as ForeignFault) where fault.isOfRecord:
        entry = turn.unwritten[call.id]
        changes.append(setAside(call.id, because: fault, by: Retries<DocumentID>.rarely))
      case .failure(let fault):
        turn.resting.insert(call.id)
        turn.faults[call.id] = fault
      }
      guard let entry else { continue }
      changes.append(.entry(entry))
      written.append(call.id)
    }
    try await write(changes)
    for id in written { turn.unwritten[id] = nil }
  }

  private func setAside(
    _ id: DocumentID, because fault: any Error, by pauses: Retries<DocumentID>.Pauses
  ) -> Journal.Change {
    backlog.withLock { backlog in
      let (now, steady) = (clock.nowMs(), clock.steadyMs())
      backlog.callRetries.putOff(id, by: pauses, fromMs: steady)
      if let timeout = backlog.calls.first(where: { $0.id == id })?.timeoutMs, timeout > now {
        backlog.callRetries.limit(id, toMs: steady + min(timeout - now, pauses.upperBound))
      }
      var aside = WireGatewaySetAside()
      (aside.id, aside.cause) = (WireGatewayDocumentId(id), "\(fault)")
      aside.sinceMs = backlog.asideCalls[id]?.sinceMs ?? now
      return .call(id, aside)
    }
  }
}
