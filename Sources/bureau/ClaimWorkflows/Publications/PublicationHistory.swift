internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
package import Wording

/// A publication's changes and their authors, from its own trail and those of its codes (P9).
package struct PublicationHistory: Encodable, Sendable {
  /// The result of a change.
  package enum Outcome: String, Encodable, Sendable, CaseIterable {
    case direct, waiting, approved, discarded
  }

  /// One change, with its author.
  package struct Entry: Encodable, Sendable {
    package let timeMs: UInt64
    package let member: String
    /// The staff member; empty if the ledger keeps none, as for codes before rules version 4.
    package let `operator`: String
    package let outcome: Outcome
    package let rows: [ChangedRow]
  }

  /// Each code costs a request.
  private static let codesMax: Int = 32
  private static let entriesMax: Int = 200
  private static let minuteMs: UInt64 = 60_000

  /// The changes, the newest first.
  package private(set) var entries: [Entry] = []
  /// Whether there may be changes beside these. The history of one code finds them.
  package private(set) var partial: Bool = false

  /// - Parameter code: Only this one. Otherwise a policy's insurances, and the codes changed last.
  package init(of name: String, code: String? = nil, on ledger: RemoteLedger) async throws {
    let asset = Publications.asset(name)
    let state = try await ledger.existing(PublicationState.self, asset)
    let events = try await ledger.trail(of: asset, most: code == nil ? 1 : .max).fact?.events ?? []
    let calls = events.compactMap { event in
      PublicationChange(event).map { (event: event, change: $0) }
    }
    var codes = code.map { [RecordNumber.of($0)] } ?? calls.reversed().flatMap(\.change.codes)
    if let code {
      guard try await ledger.codes(codes, of: name).approved != [nil] else {
        throw LedgerClientFault.foreseen("record.not_found", "code", "\(name)/\(code)")
      }
    } else {
      addFacts(events)
      // Earlier rules and copies keep no list of a publication's codes.
      if state.facts.sort == .policy {
        codes += try await ledger.codes(PolicyTable.insurances, of: name).approved
          .compactMap { $0?.code }
      }
      partial =
        [.catalogue, .codes].contains(state.facts.sort) || state.head.hasOrigin
        || events.first?.sequence != 0
    }
    var seen: Set<String> = []
    let shown = Array(codes.filter { seen.insert($0).inserted }.prefix(Self.codesMax))
    let steps = try await ledger.each(of: shown) { try await $0.steps(ofCode: $1, in: name, state) }
    for step in steps.joined() {
      let call = calls.first { event, _ in
        (event.transactionID, event.callIndex) == (step.event.transactionID, step.event.callIndex)
      }
      let rows = ChangedRow.rows(from: step.old, to: step.new)
      add(rows, step.event, by: call?.change.operator ?? "", state.outcome(of: step.proposal))
    }
    partial = partial || seen.count > Self.codesMax || entries.count > Self.entriesMax
    entries = entries.sorted { $0.timeMs < $1.timeMs }.suffix(Self.entriesMax).reversed()
  }

  /// The last minute of changes that were not discarded: an import makes an entry for each code.
  package var newest: [Entry] {
    let kept = entries.filter { $0.outcome != .discarded }
    return kept.filter { $0.timeMs + Self.minuteMs > kept[0].timeMs }
  }

  package var lines: [Words] {
    let partialNote: [Words] = [
      "other codes may have changed too: 'publication trail NAME/CODE' shows one"
    ]
    return entries.flatMap(\.lines) + (partial ? partialNote : [])
  }

  /// Adds the changes to the publication's own facts, by repeating its trail.
  private mutating func addFacts(_ events: [AssetEvent]) {
    var approved: PublicationState?
    var draft: PublicationState?
    for (index, event) in events.enumerated() {
      var new = draft ?? PublicationState()
      if ["put", "update"].contains(event.operation),
        let call = PublicationPut(stored: event.details)
      {
        new.facts = call.facts
        if event.operation == "update" {
          add(ChangedRow.rows(from: draft, to: new), event, by: call.draft.operator, .direct)
        }
        approved = new
        draft = new
      } else if let change = PublicationChange(event), change.codes.isEmpty {
        if change.hasFacts { new.facts = change.facts }
        if change.withdraws { new.proposal.withdraws = true }
        let end = events[index...].first {
          ["approve", "discard", "withdraw"].contains($0.operation)
        }
        let outcome: Outcome =
          end.map { $0.operation == "approve" ? .approved : .discarded } ?? .waiting
        add(ChangedRow.rows(from: draft, to: new), event, by: change.operator, outcome)
        draft = new
      } else if event.operation == "approve" {
        approved = draft
      } else if event.operation == "discard" {
        draft = approved
      }
    }
  }

  private mutating func add(
    _ rows: [ChangedRow], _ event: AssetEvent, by person: String, _ outcome: Outcome
  ) {
    guard !rows.isEmpty else { return }
    entries.append(
      Entry(
        timeMs: event.timeMs, member: event.actor, operator: person, outcome: outcome, rows: rows))
  }
}

extension PublicationHistory.Entry {
  package var lines: [Words] {
    let state: Words =
      switch outcome {
      case .direct: "with no approval of its own"
      case .waiting: "waits for approval"
      case .approved: "approved by a second person"
      case .discarded: "discarded"
      }
    let author = [member, self.operator].filter { !$0.isEmpty }.joined(separator: " ")
    let heading: Words = "changed at \(isoTime(timeMs)) by \(author): \(state)"
    return [heading] + rows.flatMap(\.lines)
  }
}

extension PublicationState {
  fileprivate func outcome(of proposal: UInt64?) -> PublicationHistory.Outcome {
    guard let proposal else { return .direct }
    if approvals.contains(proposal) { return .approved }
    return proposal == openProposal ? .waiting : .discarded
  }
}
