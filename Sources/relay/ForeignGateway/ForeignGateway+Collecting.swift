internal import BuiltinContracts
internal import Clocks
internal import ForeignChains
package import GatewayKit
internal import LedgerClient
internal import SwiftProtobuf
internal import Synchronization
internal import Wire

extension ForeignChainGateway {
  private typealias Event = ForeignEvent<Chain.Subject>

  package func documents(after cursor: GatewayCursor?, limit: Int) async throws(GatewayFault)
    -> GatewayPage
  {
    let place = cursor.flatMap { EventPlace(String(decoding: $0.bytes, as: UTF8.self)) }
    guard cursor == nil || place != nil else { throw .refused(.unknownCursor) }
    return try await answering {
      let trust = try await trust()
      let after = place?.round == UInt64(trust.root.round ?? 1) ? place : nil
      let events = try await events(
        after: after, most: min(max(limit, 1), GatewayLimits.pageDocuments), under: trust)
      var (documents, bytes) = ([GatewayDocument](), 0)
      for result in await events.mapInParallel({ try await self.document(of: $0, trust) }) {
        // Those before a failure are not held up: the next page begins with it.
        guard let document = documents.isEmpty ? try result.get() : try? result.get() else { break }
        bytes += document.weight
        if bytes > GatewayLimits.pageBytes { break }
        documents.append(document)
      }
      memory.withLock { memory in
        if memory.given.count > LaneLimits().underWay { memory.given = [] }
        memory.given.formUnion(documents.map(\.id))
      }
      let next = documents.last.flatMap { GatewayCursor(Array($0.id.key.utf8)) }
      return GatewayPage(documents: documents, cursor: next ?? cursor)
    }
  }

  /// Whether the foreign chain has the event that a document's id names.
  func isEvent(_ id: DocumentID) async throws -> Bool {
    let trust = try await trust()
    guard id.origin == trust.terms.place, let place = EventPlace(id.key),
      try await place.block <= chain.height(under: trust.root)
    else { return false }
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
    let read = memory.withLock { $0.empty.flatMap { $0.after == after ? $0.before : nil } }
    var number = max(read ?? after?.block ?? 1, trust.root.firstBlock ?? 1)
    var found: [Event] = []
    while number <= height, found.count < most {
      try Task.checkCancellation()
      do {
        found += try await events(in: number, under: trust).filter { event in
          after.map { $0 < event.place } ?? true
        }
      } catch  where !found.isEmpty { break }
      number += 1
      if found.isEmpty { memory.withLock { $0.empty = (after, number) } }
    }
    return Array(found.prefix(most))
  }

  private func events(in block: UInt64, under trust: Trust) async throws -> [Event] {
    if let last = memory.withLock({ $0.block }), last.number == block { return last.events }
    let events = try await chain.events(in: block, under: trust.root)
    memory.withLock { if $0.trust?.terms == trust.terms { $0.block = (block, events) } }
    return events
  }

  private func document(of event: Event, _ trust: Trust) async throws -> GatewayDocument {
    let (terms, root) = (trust.terms, trust.root)
    let rule = (root.collect ?? [])[event.place.rule]
    var route = RelayPacket()
    (route.sourceChain, route.destinationChain) = (terms.remoteChain, terms.localChain)
    do {
      let evidence = try await chain.evidence(for: event, under: root)
      let proven = try root.events(in: evidence, of: rule.type, atMs: clock.nowMs())
      guard let own = proven.first(where: { $0.rule == rule }) else {
        throw ForeignFault(.otherCall, "the evidence is not for its rule")
      }
      let record = try ForeignRecord(own, under: root, along: route, suite: suite)
      let packet = record.packet
      // A record has no deadline. The chain's gateway gives its packet one.
      let heading = GatewayDocument.Heading(
        messageType: rule.type, sender: terms.place, recipient: root.recipient,
        policy: packet.policy,
        purpose: root.purpose, timeoutMs: .max, businessKey: packet.businessKey)
      return try GatewayDocument(
        id: DocumentID(origin: terms.place, key: "\(event.place)"), heading: heading,
        body: packet.body.octets, told: packet.told.octets,
        content: .init(schema: packet.schema, schemaVersion: 1, bytes: record.file)
      ).proven(by: evidence)
    } catch let fault as GatewayFault {
      throw fault
    } catch {
      // Its block is read again, perhaps from an honest node by then.
      memory.withLock { $0.block = nil }
      throw (error as? ForeignFault ?? ForeignFault(.mapping, "\(error)")).about(event.transaction)
    }
  }
}
