package import Clocks
internal import ForeignChains
internal import Foundation
package import GatewayKit
internal import HTTPServer
internal import LedgerModel
internal import NIOPosix
package import Storage
internal import SwiftProtobuf
internal import Synchronization
internal import Wire

/// Keeps the promises of a gateway for a system that only puts documents in and takes them out.
///
///     mailbox   00 ‖ kind 1    how many documents of this kind there are
///     mailbox   01 ‖ key       JournalEntry of a document from the system
///     mailbox   02 ‖ number 8  that Document
///     mailbox   03 ‖ id        JournalEntry of a document for the system
///     mailbox   04 ‖ number 8  that Document, until the system answers
///     mailbox   05 ‖ number 8  its id
///     mailbox   08 ‖ key       the id of the newest payment order with this business key
package final class Mailbox: Gateway {
  enum Kind: UInt8 {
    case count, outgoing, outgoingDocument, incoming, waiting, incomingID, settled, answered, order
  }

  typealias Entry = WireGatewayJournalEntry

  package static let table: Table = Table("mailbox")
  /// Documents of one direction that have no outcome yet.
  private static let openMax: UInt64 = 4_096

  package let name: String
  let store: any KeyValueStore
  let clock: ProgramClock
  private let lock: Mutex<Void> = Mutex(())

  package init(_ name: String, store: any KeyValueStore, clock: ProgramClock) {
    self.name = name
    self.store = store
    self.clock = clock
  }

  // MARK: For the router

  package func deliver(_ document: GatewayDocument) async throws(GatewayFault) -> GatewayOutcome {
    try await answering { [self] batch in
      let (place, digest) = (key(.incoming, "\(document.id)"), sha256(document.encoded).data)
      if let known = try entry(at: place) {
        return known.digest == digest
          ? try known.outcome.checked() ?? .pending : .refused(.conflict)
      }
      guard clock.nowMs() < document.heading.timeoutMs else { return .refused(.late) }
      guard try count(.incoming) - count(.answered) < Self.openMax else {
        throw GatewayFault.busy(retryAfter: .seconds(10))
      }
      if document.heading.messageType == "payment.order" {
        let order = key(.order, document.heading.businessKey)
        // The chain sends a batch again if its packet was settled by hand, or lost in a restore.
        if let first = try store.get(Self.table, order),
          try self.entry(at: first)?.outcome.status != .refused
        {
          var refused = Entry()
          (refused.digest, refused.outcome) = (digest, WireGatewayOutcome(.refused(.conflict)))
          batch.put(Self.table, place, refused.encoded)
          return .refused(.conflict)
        }
        batch.put(Self.table, order, place)
      }
      var entry = Entry()
      _ = try next(.incoming, &batch)
      (entry.number, entry.digest) = (try number(for: document.id), digest)
      entry.outcome = WireGatewayOutcome(.pending)
      batch.put(Self.table, place, entry.encoded)
      batch.put(Self.table, key(.waiting, entry.number), document.encoded)
      batch.put(Self.table, key(.incomingID, entry.number), place)
      return .pending
    }
  }

  package func outcome(of id: DocumentID) async throws(GatewayFault) -> GatewayOutcome? {
    try await answering { [self] _ in try entry(at: key(.incoming, "\(id)"))?.outcome.checked() }
  }

  package func documents(after cursor: GatewayCursor?, limit: Int) async throws(GatewayFault)
    -> GatewayPage
  {
    try await answering { [self] _ in
      let page = try page(of: .outgoingDocument, after: lastRead(by: cursor), limit: limit)
      let next = page.last.flatMap { Self.cursor($0.number, $0.document.encoded) }
      return GatewayPage(documents: page.map(\.document), cursor: next ?? cursor)
    }
  }

  package func settle(_ id: DocumentID, as outcome: GatewayOutcome) async throws(GatewayFault) {
    try await answering { [self] batch in
      guard id.origin == name, outcome.isFinal, try entry(at: key(.outgoing, id.key)) != nil else {
        throw GatewayFault.refused(.unknownDocument)
      }
      guard try decide(key(.outgoing, id.key), outcome, counting: .settled, &batch) else {
        throw GatewayFault.refused(.settledOtherwise)
      }
    }
  }

  // MARK: For the system

  /// Takes a document for the chain, once for each key.
  /// - Parameter digest: Of what the system gave: a repetition gets a later timeout.
  package func put(_ document: GatewayDocument, digest: [UInt8]) async throws -> GatewayOutcome {
    try await changing { [self] batch in
      let place = key(.outgoing, document.id.key)
      if let known = try entry(at: place) {
        guard known.digest.octets == digest else {
          throw Problem(
            "connector.conflict", status: 409, field: "key", value: document.id.key,
            remedy: "another document has this key: use a new one")
        }
        return try known.outcome.checked() ?? .pending
      }
      guard try count(.outgoing) - count(.settled) < Self.openMax else {
        throw Problem(
          "connector.full", status: 503, field: "outgoing", value: "\(Self.openMax)",
          remedy: "so many documents wait for the router: try again later", retryAfter: 10)
      }
      var entry = Entry()
      (entry.number, entry.digest) = (try next(.outgoing, &batch), digest.data)
      entry.outcome = WireGatewayOutcome(.pending)
      batch.put(Self.table, place, entry.encoded)
      batch.put(Self.table, key(.outgoingDocument, entry.number), document.encoded)
      return .pending
    }
  }

  /// What became of a document of the system; `nil` if there is none of this key.
  package func outcome(ofOutgoing name: String) async throws -> GatewayOutcome? {
    try await changing { [self] _ in try entry(at: key(.outgoing, name))?.outcome.checked() }
  }

  /// The documents that wait for the system's answer, in the order of their arrival.
  package func waiting(after last: UInt64 = 0) async throws -> [(
    number: UInt64, document: GatewayDocument
  )] {
    try await changing { [self] _ in
      try page(of: .waiting, after: last, limit: GatewayLimits.pageDocuments)
    }
  }

  /// The numbers of all those documents.
  package func waitingNumbers() async throws -> [UInt64] {
    try await changing { [self] _ in
      var numbers: [UInt64] = []
      try store.scan(Self.table, in: KeyRange(prefix: [Kind.waiting.rawValue]), reversed: false) {
        key, _ in
        numbers.append(Self.number(key.dropFirst()))
        return true
      }
      return numbers
    }
  }

  /// Takes the system's answer to a document. The first one is binding.
  package func answer(_ number: UInt64, _ outcome: GatewayOutcome) async throws {
    try await changing { [self] batch in
      guard let place = try store.get(Self.table, key(.incomingID, number)) else {
        throw Problem(
          "connector.unknown_document", status: 404, field: "number", value: "\(number)",
          remedy: "use the number of an incoming document")
      }
      guard try decide(place, outcome, counting: .answered, &batch) else {
        throw Problem(
          "connector.answered_otherwise", status: 409, field: "number", value: "\(number)",
          remedy: "the first answer is binding: repeat it, and settle the rest with the sender")
      }
      batch.delete(Self.table, key(.waiting, number))
    }
  }

  // MARK: The store

  /// - Returns: `false` if the entry has another final outcome.
  private func decide(
    _ place: [UInt8], _ outcome: GatewayOutcome, counting kind: Kind, _ batch: inout WriteBatch
  ) throws -> Bool {
    guard var entry = try entry(at: place), entry.outcome.status == .pending else {
      return try entry(at: place)?.outcome.checked() == outcome
    }
    entry.outcome = WireGatewayOutcome(outcome)
    batch.put(Self.table, place, entry.encoded)
    _ = try next(kind, &batch)
    return true
  }

  private func page(of kind: Kind, after last: UInt64, limit: Int) throws -> [(
    number: UInt64, document: GatewayDocument
  )] {
    var (rows, bytes) = ([(key: [UInt8], value: [UInt8])](), 0)
    let range = KeyRange(from: key(kind, last) + [0], to: [kind.rawValue + 1])
    try store.scan(Self.table, in: range, reversed: false) { key, value in
      bytes += value.count
      guard bytes <= GatewayLimits.pageBytes else { return false }
      rows.append((key, value))
      return rows.count < min(limit, GatewayLimits.pageDocuments)
    }
    return try rows.map {
      (Self.number($0.key.dropFirst()), try GatewayDocument(encoded: $0.value))
    }
  }

  func entry(at key: [UInt8]) throws -> Entry? {
    try store.get(Self.table, key).map { try Entry(strict: $0, limit: $0.count) }
  }

  func count(_ kind: Kind) throws -> UInt64 {
    Self.number(try store.get(Self.table, [Kind.count.rawValue, kind.rawValue]) ?? [])
  }

  private func next(_ kind: Kind, _ batch: inout WriteBatch) throws -> UInt64 {
    let number = try count(kind) + 1
    batch.put(Self.table, [Kind.count.rawValue, kind.rawValue], number.bigEndianBytes)
    return number
  }

  static func number(_ bytes: some Sequence<UInt8>) -> UInt64 {
    bytes.reduce(0) { $0 << 8 | UInt64($1) }
  }

  func key(_ kind: Kind, _ text: String) -> [UInt8] { [kind.rawValue] + text.utf8 }

  func key(_ kind: Kind, _ number: UInt64) -> [UInt8] {
    [kind.rawValue] + number.bigEndianBytes
  }

  /// Runs one change at a time on a thread that may block, and syncs it before it answers.
  private func changing<Value: Sendable>(
    _ change: @escaping @Sendable (inout WriteBatch) throws -> Value
  ) async throws -> Value {
    try await NIOThreadPool.singleton.runIfActive { [self] in
      try lock.withLock { _ in
        var batch = WriteBatch()
        let value = try change(&batch)
        if !batch.changes.isEmpty { try store.write(batch, sync: true) }
        return value
      }
    }
  }

  private func answering<Value: Sendable>(
    _ change: @escaping @Sendable (inout WriteBatch) throws -> Value
  ) async throws(GatewayFault) -> Value {
    do { return try await changing(change) } catch {
      throw error as? GatewayFault ?? .unreachable(reason: "\(error)")
    }
  }
}
