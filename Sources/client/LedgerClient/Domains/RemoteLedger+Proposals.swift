package import BuiltinContracts
package import LedgerModel
internal import LightVerifier
internal import Wire

/// Some codes of a publication, proven together with the publication that says which terms count.
package struct PublishedCodes: Sendable {
  /// `nil` if there is no such publication, or no code was asked for.
  package var publication: PublicationState?
  /// The values by which claims are calculated; `nil` for a code that nobody has set.
  package var approved: [PublicationItemState?] = []
  /// The values with the open proposal, on which a further change builds.
  package var drafts: [PublicationItemState?] = []
  package var header: BlockHeader?
}

extension RemoteLedger {
  /// Reads codes of a publication. A code's stored value alone does not tell its terms (P8).
  package func codes(_ codes: [String], of name: String) async throws(LedgerClientFault)
    -> PublishedCodes
  {
    var found = PublishedCodes()
    while found.approved.count < codes.count {
      let items = codes[found.approved.count...].prefix(Self.assetsAtOnce - 1)
        .map { PublicationContract.item($0, of: name) }
      let answer = try await values(of: [PublicationContract.asset(name)] + items)
      guard answer.values.count > 1 else {
        throw .notProven(.otherAnswer(expected: "codes of \(name)", found: "none"))
      }
      (found.publication, found.header) = (try Self.decoded(answer.values[0]), answer.header)
      let publication = found.publication ?? PublicationState()
      for value in answer.values.dropFirst() {
        let item: PublicationItemState? = try Self.decoded(value)
        found.approved.append(item?.approved(in: publication))
        found.drafts.append(item?.approved(in: publication, with: publication.openProposal))
      }
    }
    return found
  }

  /// A publication's events from a sequence on, the oldest first.
  package func events(ofPublication name: String, from sequence: UInt64) async throws
    -> [AssetEvent]
  {
    var most = 1
    while let events = try await trail(of: PublicationContract.asset(name), most: most).fact?.events
    {
      guard let oldest = events.first?.sequence, oldest > sequence else {
        return events.filter { $0.sequence >= sequence }
      }
      most = events.count + Int(clamping: oldest - sequence)
    }
    return []
  }

  /// The changes that an approval has put in force, each with its event's position in the log.
  /// - Parameter sequence: The approval's, in the publication's trail.
  package func changes(of name: String, approvedAt sequence: UInt64) async throws
    -> [(position: UInt64, change: PublicationChange)]
  {
    let state = try await message(PublicationState.self, of: PublicationContract.asset(name))
    guard let first = state.message?.approvals.last(where: { $0 < sequence }) else { return [] }
    let events = try await events(ofPublication: name, from: first)
      .filter { $0.sequence <= sequence }
    return zip(events, events.dropFirst()).compactMap { event, next in
      PublicationChange(event).map { (next.previousPosition, $0) }
    }
  }

  /// The first day that an approval, or a backdated arrival at a copy, has changed; otherwise 0.
  package func firstDay(changedBy event: AssetEvent) async throws -> UInt32 {
    guard event.operation == "approve" else { return event.backdatedDay }
    return try await changes(of: event.asset.key, approvedAt: event.sequence)
      .map(\.change.fromDate).firstStatedDay
  }

  private static func decoded<Value: WireMessage>(_ value: ProvenValue?) throws(LedgerClientFault)
    -> Value?
  {
    guard let value else { return nil }
    do { return try Value(strict: value.value, limit: Limits.valueBytes) } catch {
      throw .notProven(.malformed(.wire(error)))
    }
  }
}

extension PublicationChange {
  /// The change that an event of a publication's trail names; `nil` for other events.
  package init?(_ event: AssetEvent) {
    guard event.asset == PublicationContract.asset(event.asset.key),
      [PublicationContract.proposing, "setItems"].contains(event.operation)
    else { return nil }
    self.init(stored: event.details)
  }
}
