internal import ForeignChains
package import GatewayKit
internal import Synchronization
internal import Wire

extension ForeignChainGateway {
  typealias Event = ForeignEvent<Chain.Subject>

  /// The place of the last document, and how many records had been set aside by then. A journal
  /// with fewer was lost or restored, and the records that it lacks must be found again.
  private struct Cursor {
    let place: EventPlace
    let setAside: UInt64

    var given: GatewayCursor? {
      GatewayCursor(Array("\(place)\(setAside > 0 ? " \(setAside)" : "")".utf8))
    }

    static func read(_ cursor: GatewayCursor) -> Cursor? {
      let parts = String(decoding: cursor.bytes, as: UTF8.self).split(separator: " ")
      guard let place = parts.first.flatMap({ EventPlace(String($0)) }) else { return nil }
      let read = Cursor(place: place, setAside: parts.last.flatMap { UInt64($0) } ?? 0)
      return read.given == cursor ? read : nil
    }
  }

  package func documents(after cursor: GatewayCursor?, limit: Int) async throws(GatewayFault)
    -> GatewayPage
  {
    let read = cursor.flatMap(Cursor.read)
    guard cursor == nil || read != nil else { throw .refused(.unknownCursor) }
    return try await answering {
      try await reads.take {
        if let read, backlog.withLock({ $0.everSetAside }) < read.setAside {
          let before = backlog.withLock { $0.rereading }
          try await write([.rereading(max(read.place, before ?? read.place))])
          memory.withLock { $0 = Memory(trust: $0.trust) }
          throw GatewayFault.refused(.unknownCursor)
        }
        let (trust, most) = (try await trust(), min(max(limit, 1), GatewayLimits.pageDocuments))
        var (documents, last) = (try await retriedRecords(most: most, under: trust), read?.place)
        if documents.isEmpty {
          let after = last?.round == UInt64(trust.root.round ?? 1) ? last : nil
          documents = try await page(after: after, most: most, under: trust)
          try await endRereading(after: after, isAtEnd: documents.isEmpty)
          if documents.isEmpty { try await findStoredInvoices(under: trust) }
          last = documents.last.flatMap { EventPlace($0.id.key) } ?? last
        }
        let given = documents.map { ($0.id, (record: $0.record, substance: $0.substance)) }
        memory.withLock { memory in
          if memory.given.count > LaneLimits().underWay { memory.given = [:] }
          memory.given.merge(given) { $1 }
        }
        let count = backlog.withLock { $0.everSetAside }
        var page = GatewayPage(
          documents: documents, cursor: last.flatMap { Cursor(place: $0, setAside: count).given })
        page.movesCursor = documents.isEmpty && page.cursor != cursor
        return page
      }
    }
  }

  /// Postings go on once all that the lost journal had seen is read and settled again.
  private func endRereading(after: EventPlace?, isAtEnd: Bool) async throws {
    guard let end = backlog.withLock({ $0.rereading })?.position else { return }
    let reached = isAtEnd ? memory.withLock { $0.empty?.before } ?? 0 : 0
    guard reached > end.block || after.map({ end <= $0.position }) == true,
      memory.withLock({ $0.given.keys }).allSatisfy({ EventPlace($0.key)?.position ?? end > end })
    else { return }
    try await write([.rereading(nil)])
  }

  /// Reads on until it has a document, or there are no more events.
  private func page(after: EventPlace?, most: Int, under trust: Trust) async throws
    -> [GatewayDocument]
  {
    var (documents, bytes) = ([GatewayDocument](), 0)
    while documents.isEmpty {
      let events = try await events(after: after, most: most, under: trust)
      guard let last = events.last?.place else {
        noteStall(at: [], under: trust)
        break
      }
      let known = backlog.withLock { $0.records }
      let new = events.filter { known[$0.place.position] == nil }
      let results = await new.mapInParallel { try await self.examine($0, under: trust) }
      noteStall(at: zip(new, results).filter { (try? $1.get()) == nil }.map(\.0), under: trust)
      let lastAnswered = results.lastIndex { (try? $0.get().evidence) != nil } ?? 0
      for (index, result) in results.enumerated() {
        do {
          if case .failure(let fault as GatewayFault) = result, index < lastAnswered {
            // The nodes answer for later records, so this may be a query that they cannot run.
            try await setAside(Finding(event: new[index]), because: fault, under: trust)
            continue
          }
          let finding = try result.get()
          if case .failure(let fault) = finding.document {
            try await setAside(finding, because: fault, under: trust)
          }
          guard case .success(let document?) = finding.document else { continue }
          bytes += document.weight
          if bytes > GatewayLimits.pageBytes { break }
          documents.append(document)
        } catch  where !documents.isEmpty {
          // Those before a failure are not held up: the next page begins with it.
          break
        }
      }
      if documents.isEmpty { memory.withLock { $0.empty = (after, last, last.block) } }
    }
    return documents
  }

  /// A record that the nodes do not give may be a red invoice too.
  private func noteStall(at events: [Event], under trust: Trust) {
    let numbers = events.flatMap {
      Mentions.numbers(in: chain.clues(to: $0, evidence: nil, under: trust.root))
    }
    backlog.withLock { $0.stalledAt = Set(numbers) }
  }

  /// Whether the foreign chain has the event at this place.
  func isEvent(_ place: EventPlace, under trust: Trust) async throws -> Bool {
    guard try await place.block <= chain.height(under: trust.root) else { return false }
    // A former trust root gave it.
    if place.block < trust.root.firstBlock ?? 1 || place.round < trust.root.round ?? 1 {
      return true
    }
    return try await events(in: place.block, under: trust).contains { $0.place == place }
  }

  /// Reads every block in turn, so that a node cannot leave one out.
  private func events(after: EventPlace?, most: Int, under trust: Trust) async throws -> [Event] {
    guard trust.root.collect?.isEmpty == false else { return [] }
    let height = try await chain.height(under: trust.root)
    let empty = memory.withLock { $0.empty.flatMap { $0.after == after ? $0 : nil } }
    let last = empty?.last ?? after
    var number = max(empty?.before ?? after?.block ?? 1, trust.root.firstBlock ?? 1)
    var found: [Event] = []
    while number <= height, found.count < most {
      try Task.checkCancellation()
      do {
        found += try await events(in: number, under: trust).filter { event in
          last.map { $0 < event.place } ?? true
        }
      } catch {
        // The height may have been the word of the very node that fails.
        guard found.isEmpty, try await number <= chain.height(under: trust.root) else { break }
        throw error
      }
      number += 1
      if found.isEmpty { memory.withLock { $0.empty = (after, last, number) } }
    }
    return Array(found.prefix(most))
  }

  func events(in block: UInt64, under trust: Trust) async throws -> [Event] {
    if let last = memory.withLock({ $0.block }), last.number == block { return last.events }
    let events = try await chain.events(in: block, under: trust.root)
    memory.withLock { if $0.trust?.terms == trust.terms { $0.block = (block, events) } }
    return events
  }
}
