internal import ForeignChains
internal import Foundation
internal import GatewayKit
internal import LedgerClient
internal import Wire

/// The unfinished part of a journal, in memory. It decides which calls and records are tried next.
struct Backlog: Sendable {
  /// A call without a final outcome.
  struct Call: Sendable {
    let id: DocumentID
    /// Calls about one record are made in their order.
    let record: String
    let isPosting: Bool
    let timeoutMs: UInt64
    var hasAttempt: Bool

    init(_ document: GatewayDocument, hasAttempt: Bool) {
      (id, record, timeoutMs) = (document.id, document.record, document.heading.timeoutMs)
      isPosting = document.heading.messageType == "invoice.post"
      self.hasAttempt = hasAttempt
    }
  }

  /// The oldest first.
  var calls: [Call] = []
  private(set) var asideCalls: [DocumentID: WireGatewaySetAside] = [:]
  /// By the position of their events.
  private(set) var records: [EventPlace: WireGatewaySetAside] = [:]
  var everSetAside: UInt64 = 0
  var callRetries: Retries<DocumentID> = Retries()
  var recordRetries: Retries<EventPlace> = Retries()
  /// Records before this place may have been set aside in a journal that is lost.
  private(set) var rereading: EventPlace?
  /// The last packet that was searched for an invoice to share again; `.max` once all are.
  private(set) var searched: UInt64 = 0
  /// The numbers in the records at which collecting has stopped.
  var stalledAt: Set<String> = []
  /// Quiet records whose invoice has arrived.
  private var woken: Set<EventPlace> = []
  /// How many records mention each number.
  private var mentioned: [String: Int] = [:]

  mutating func make(_ change: Journal.Change) {
    switch change {
    case .entry(let entry):
      guard !entry.digest.isEmpty, let id = try? DocumentID(entry.id),
        let index = calls.firstIndex(where: { $0.id == id })
      else { return }
      calls[index].hasAttempt = entry.hasAttempt
      if entry.outcome.status != .pending { calls.remove(at: index) }
    case .call(let id, let aside):
      asideCalls[id] = aside
      if aside == nil { callRetries.forget(id) }
    case .record(let place, let aside):
      let before = records[place.position]
      for number in before?.mentions ?? [] {
        mentioned[number] = mentioned[number].flatMap { $0 > 1 ? $0 - 1 : nil }
      }
      for number in aside?.mentions ?? [] { mentioned[number, default: 0] += 1 }
      records[place.position] = aside
      if aside == nil { recordRetries.forget(place.position) }
      if aside != nil, before == nil { everSetAside += 1 }
      woken.remove(place.position)
    case .rereading(let place): rereading = place
    case .searched(let sequence): searched = sequence
    }
  }

  mutating func makeAllDue() { (callRetries, recordRetries) = (Retries(), Retries()) }

  /// Whether it is a posting on an invoice that a record which is set aside may have changed.
  func isHeld(_ call: Call) -> Bool {
    guard call.isPosting else { return false }
    if rereading != nil { return true }
    return (!records.isEmpty || !stalledAt.isEmpty)
      && Mentions.names(call.record) { mentioned[$0] != nil || stalledAt.contains($0) }
  }

  /// Makes the records due that were refused for the lack of one that has now arrived.
  /// - Parameter name: `nil` if it is not known which one that is.
  mutating func wake(after name: String?, where isOrphan: (WireGatewaySetAside) -> Bool) {
    guard name.map({ Mentions.names($0) { mentioned[$0] != nil } }) ?? true else { return }
    for (place, aside) in records
    where isOrphan(aside) && name.map(aside.mentions(record:)) ?? !aside.quiet {
      recordRetries.forget(place)
      woken.insert(place)
    }
  }

  /// Whether a record before this place is set aside, and may be the one of this name.
  func hasRecord(named name: String, before place: EventPlace) -> Bool {
    records.contains { $0 < place.position && !$1.quiet && $1.mentions(record: name) }
  }

  /// The calls that can be made together: the first of each record. A late one that was never sent
  /// waits for nothing, because it will not be sent.
  func readyCalls(nowMs: UInt64, steadyMs: UInt64) -> [Call] {
    var seen: Set<String> = []
    return calls.filter { call in
      let isFirst = seen.insert(call.record).inserted
      guard callRetries.isDue(call.id, atMs: steadyMs) else { return false }
      return call.hasAttempt ? isFirst : call.timeoutMs <= nowMs || isFirst && !isHeld(call)
    }
  }

  /// A quiet red invoice is due only if its blue one has arrived, or a posting waits for it.
  func dueRecords(steadyMs: UInt64) -> [(key: EventPlace, value: WireGatewaySetAside)] {
    let held = records.isEmpty ? [] : calls.filter(isHeld).map(\.record)
    return records.filter { place, aside in
      recordRetries.isDue(place, atMs: steadyMs)
        && (!aside.quiet || aside.again || woken.contains(place)
          || held.contains(where: aside.mentions(record:)))
    }.sorted { $0.key < $1.key }
  }

  /// The calls that are set aside, and the postings that wait for a record.
  var troubledCalls: [WireGatewaySetAside] {
    calls.compactMap { call in
      if let aside = asideCalls[call.id] { return aside }
      guard isHeld(call) else { return nil }
      var held = WireGatewaySetAside()
      held.id = WireGatewayDocumentId(call.id)
      held.cause = reason(forHolding: call)
      return held
    }
  }

  private func reason(forHolding call: Call) -> String {
    if let rereading {
      return "the journal was lost: postings wait until block \(rereading.block) is read again"
    }
    let first = records.filter { $0.value.mentions(record: call.record) }.min { $0.key < $1.key }
    guard let id = first?.value.id else {
      return "collecting has stopped at a record that mentions invoice \(call.record)"
    }
    return "it waits for \(id.origin)/\(id.key), which may reverse or change invoice \(call.record)"
  }
}

extension WireGatewaySetAside {
  fileprivate func mentions(record name: String) -> Bool {
    Mentions.names(name, in: mentions.contains)
  }
}

extension GatewayDocument {
  /// The name of the record that it is about. A red invoice is about its blue one.
  var record: String {
    let body = StandardDocument.fields(of: body, type: heading.messageType)
    let invoices = [
      (body?["blueCode"], body?["blueNumber"]), (body?["code"], body?["number"]),
      (body?["facts"]?["code"], body?["facts"]?["number"]),
    ]
    for (code, number) in invoices {
      if let code = code?.text, let number = number?.text { return "\(code):\(number)" }
    }
    return (body?["record"] ?? body?["key"])?.text ?? heading.businessKey
  }
}
