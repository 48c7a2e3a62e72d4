internal import BuiltinContracts
internal import ChainWorkflows
package import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
package import Wording

/// The changes of a publication's open proposal, as an approver sees them (P8).
package struct ProposedChanges: Encodable, Sendable {
  /// The number of codes on one page.
  package static let pageCodes: Int = 200

  /// The publication's version. It is read before the rows, so an approval of this version takes
  /// no change that the rows lack.
  package let version: UInt32
  /// The members and staff numbers that may not approve it.
  package let authors: [String]
  /// The first day whose values change; 0 if none in force do.
  package let fromDate: UInt32
  /// The number of all changed codes.
  package let codes: Int
  /// The offset of the next page; `nil` on the last one.
  package let next: Int?
  package let rows: [ChangedRow]

  /// - Returns: `nil` if no change waits.
  package init?(of name: String, offset: Int = 0, most: Int = pageCodes, on ledger: RemoteLedger)
    async throws
  {
    let state = try await ledger.existing(PublicationState.self, Publications.asset(name))
    guard let number = state.openProposal else { return nil }
    let events = try await ledger.events(ofPublication: name, from: number)
    let changedCodes = Set(events.compactMap { PublicationChange($0) }.flatMap(\.codes)).sorted()
    let page = changedCodes.dropFirst(offset).prefix(most)
    let states = try await ledger.codes(Array(page), of: name)
    var approved = state.status == .inForce ? state : nil
    approved?.clearProposal()
    var rows = offset == 0 ? ChangedRow.rows(from: approved, to: state.draft) : []
    for case (let old?, let new?) in zip(states.approved, states.drafts) {
      rows += ChangedRow.rows(from: old, to: new)
    }
    self.rows = rows
    version = state.head.version
    authors = state.head.hands + state.head.persons.map(\.staff)
    fromDate = state.proposal.fromDate
    codes = changedCodes.count
    next = page.endIndex < changedCodes.count ? page.endIndex : nil
  }

  package var lines: [Words] {
    var lines: [Words] = [
      "version \(version) waits for approval: \(codes) codes, by \(authors.joined(separator: ", "))"
    ]
    if fromDate != 0 { lines.append("it concerns care from \(fromDate.dayWords) on") }
    lines += rows.flatMap(\.lines)
    if let next { lines.append("\(codes - next) more codes: 'publication show' lists all") }
    return lines
  }
}

extension RemoteLedger {
  /// The note for an author whose change does not count yet; `nil` if no change waits.
  package func approvalNote(for name: String) async throws -> Words? {
    let state = try await existing(PublicationState.self, Publications.asset(name))
    guard state.hasProposal else { return nil }
    return "the change waits for approval, and counts for no claim yet: a second publisher or a "
      + "reviewer runs 'yilian publication approve \(name) --as MEMBER --operator staff:NUMBER'"
  }
}
