internal import Clocks
internal import ForeignChains
internal import Foundation
package import GatewayKit
internal import LedgerModel
internal import SwiftProtobuf
internal import Synchronization
internal import Wire

// A record stays set aside until this project's chain has taken it, or a decision passes it over.

extension ForeignChainGateway {
  /// Beyond so many, the mapping is wrong and not the records: the lane stops.
  package static var setAsideMax: Int { 4_096 }
  private static var retriesAtOnce: Int { 16 }
  /// Refusals of a record that the chain has already, or does not want.
  private static var harmless: Set<String> {
    [
      "gateway.conflict", keyUsed, "record.duplicate", "message.older_version",
      "contract.other_register", "invoice.other_origin", "invoice.red_flushed",
      "invoice.already_exchanged",
    ]
  }
  /// Refusals of a record that builds on another, such as a status on its invoice.
  private static var orphaned: Set<String> { ["record.not_found", noBlue] }
  private static var keyUsed: String { "relay.business_key_used" }
  private static var noBlue: String { "invoice.blue_not_found" }

  func setAside(_ finding: Finding, because fault: any Error, under trust: Trust) async throws {
    let place = finding.event.place.position
    let count = backlog.withLock { $0.records.count { !$0.value.quiet } }
    guard count < Self.setAsideMax else {
      throw GatewayFault.violation(reason: "\(count) records are set aside already: \(fault)")
    }
    try await write([.record(place, aside(finding, because: "\(fault)", under: trust))])
    // A fault of the link may be gone by the next page.
    if fault is ForeignFault { putOff(place) }
  }

  /// The documents of those records that are due, and usable now.
  func retriedRecords(most: Int, under trust: Trust) async throws -> [GatewayDocument] {
    let due = backlog.withLock { $0.dueRecords(steadyMs: clock.steadyMs()) }
    guard !due.isEmpty else { return [] }
    // An outage uses up no try.
    _ = try await chain.height(under: trust.root)
    let next = due.prefix(min(most, Self.retriesAtOnce))
    memory.withLock { memory in
      if !memory.isRetrying { memory.block = nil }
      memory.isRetrying = next.count < due.count
    }
    var tried: [(event: Event, key: DocumentKey)] = []
    for (place, aside) in next {
      putOff(place)
      try await noting(at: place) {
        guard let event = try await event(at: place, of: aside, under: trust) else { return }
        let key = DocumentKey(place: event.place, isAgain: aside.again, refusals: aside.refusals)
        tried.append((event, key))
      }
    }
    let results = await tried.mapInParallel { event, key in
      try await self.examine(event, as: key, under: trust)
    }
    var (documents, bytes) = ([GatewayDocument](), 0)
    for ((event, _), result) in zip(tried, results) {
      let place = event.place.position
      try await noting(at: place) {
        let finding = try result.get()
        switch finding.document {
        case .success(nil): try await write([.record(place, nil)])
        case .success(let document?):
          bytes += document.weight
          guard bytes > GatewayLimits.pageBytes else { return documents.append(document) }
          backlog.withLock { $0.recordRetries.forget(place) }
        case .failure(let fault):
          try await write([.record(place, aside(finding, because: "\(fault)", under: trust))])
        }
      }
    }
    return documents
  }

  package func settle(_ id: DocumentID, as outcome: GatewayOutcome) async throws(GatewayFault) {
    try await answering {
      try await reads.take {
        let given = memory.withLock { $0.given[id] }
        let known = try await journal.entry(of: id)
        guard let key = DocumentKey(id.key), known?.digest.isEmpty != false else {
          throw GatewayFault.refused(.unknownDocument)
        }
        if given == nil, known == nil {
          let trust = try await trust()
          guard id.origin == trust.terms.place, try await isEvent(key.place, under: trust) else {
            throw GatewayFault.refused(.unknownDocument)
          }
        }
        let review = try await review(id, key, outcome, isRepeated: known != nil)
        let entry = WireGatewayJournalEntry.with {
          ($0.id, $0.outcome) = (WireGatewayDocumentId(id), WireGatewayOutcome(outcome))
          $0.substance = (given?.substance ?? []).data
        }
        try await write((known == nil ? [.entry(entry)] : []) + review, sync: !review.isEmpty)
        memory.withLock { $0.given[id] = nil }
        if outcome == .done {
          backlog.withLock {
            $0.wake(after: given?.record) { Self.orphaned.contains(where: $0.cause.hasPrefix) }
          }
        }
        guard try known?.outcome.checked() ?? outcome == outcome else {
          throw GatewayFault.refused(.settledOtherwise)
        }
      }
    }
  }

  /// The outcome with which a document from here was settled.
  package func settlement(of id: DocumentID) async throws -> GatewayOutcome? {
    try await journal.entry(of: id).flatMap { $0.digest.isEmpty ? try $0.outcome.checked() : nil }
  }

  /// Ends the wait of a record that has arrived, and sets one aside that the chain refused.
  private func review(
    _ id: DocumentID, _ key: DocumentKey, _ outcome: GatewayOutcome, isRepeated: Bool
  ) async throws -> [Journal.Change] {
    let place = key.place
    let refusals = key.refusals
    let position = place.position
    let known = backlog.withLock { $0.records[position] }
    guard known?.refusals ?? refusals == refusals else { return [] }
    guard known?.again ?? key.isAgain == key.isAgain else { return [] }
    let arrived: [Journal.Change] = known == nil ? [] : [.record(position, nil)]
    guard case .refused(let code) = outcome else { return arrived }
    var cause = "\(code): this chain refused it"
    if "\(code)" == Self.keyUsed {
      guard !key.isAgain, let fault = try await contradiction(in: id, at: place, under: trust())
      else { return arrived }
      cause = "\(fault)"
    } else if Self.harmless.contains("\(code)"), !key.isAgain {
      return arrived
    }
    // Without an earlier record that waits, it is about one that was not collected so far.
    let isOrphan = known?.quiet != false && Self.orphaned.contains("\(code)")
    let isRed = "\(code)" == Self.noBlue
    if isOrphan, !isRed, backlog.withLock({ $0.records.values.allSatisfy(\.quiet) }) { return [] }
    let trust = try await trust()
    guard place.block >= trust.root.firstBlock ?? 1,
      let event = try await events(in: place.block, under: trust)
        .first(where: { $0.place.position == position })
    else { return [] }
    let finding = try await examine(event, under: trust)
    var aside = aside(finding, because: cause, under: trust)
    aside.refusals = refusals + 1
    aside.again = key.isAgain
    if isOrphan, case .success(let document?) = finding.document {
      aside.quiet = !backlog.withLock { $0.hasRecord(named: document.record, before: place) }
    }
    guard isRed || !aside.quiet else { return [] }
    return backlog.withLock { backlog in
      // Each refusal stays on the chain, so no timer repeats it.
      backlog.recordRetries.suspend(position)
      if isRepeated || code == .staleEvidence { backlog.recordRetries.forget(position) }
      let quiet = backlog.records.filter { $0.value.quiet && !$0.value.again }.keys
      let oldest = known == nil && quiet.count >= Self.setAsideMax ? quiet.min() : nil
      return (oldest.map { [.record($0, nil)] } ?? []) + [.record(position, aside)]
    }
  }

  /// The event of a record; `nil`, and it is set aside no longer, if the mapping has none there.
  private func event(at place: EventPlace, of aside: WireGatewaySetAside, under trust: Trust)
    async throws -> Event?
  {
    let isPassedOver = trust.root.passesOver(aside.transaction)
    let events = isPassedOver ? [] : try await events(in: place.block, under: trust)
    if let event = events.first(where: { $0.place.position == place }) { return event }
    // A corrected mapping finds the items of an event that was set aside as a whole.
    let items = events.filter {
      place.isWholeEvent && $0.transaction == aside.transaction && $0.place.rule == place.rule
    }.map { event in
      Journal.Change.record(
        event.place, self.aside(Finding(event: event), because: aside.cause, under: trust))
    }
    try await write(items + [.record(place, nil)])
    return nil
  }

  /// A fault of a retry becomes the record's cause, and stops no lane.
  private func noting(at place: EventPlace, _ retry: () async throws -> Void) async throws {
    do { try await retry() } catch {
      guard var aside = backlog.withLock({ $0.records[place] }), !(error is CancellationError)
      else { throw error }
      (aside.cause, aside.quiet) = ("\(error)", false)
      try await write([.record(place, aside)])
    }
  }

  private func aside(_ finding: Finding, because cause: String, under trust: Trust)
    -> WireGatewaySetAside
  {
    let event = finding.event
    var aside =
      backlog.withLock { $0.records[event.place.position] } ?? .with { $0.sinceMs = clock.nowMs() }
    (aside.id.origin, aside.id.key) = (trust.terms.place, "\(event.place)")
    (aside.cause, aside.transaction, aside.quiet) = (cause, event.transaction, false)
    let clues = chain.clues(to: event, evidence: finding.evidence, under: trust.root)
    aside.mentions = Mentions.numbers(in: clues + aside.mentions.map { Array($0.utf8) })
    return aside
  }

  private func putOff(_ place: EventPlace) {
    backlog.withLock {
      $0.recordRetries.putOff(place, by: Retries<EventPlace>.rarely, fromMs: clock.steadyMs())
    }
  }
}
