internal import BuiltinContracts
internal import Cryptography
package import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire

// Sealed contents as nodes hand them out: one by one, or in batches.

struct SealedName: Hashable, Sendable {
  let record: AssetID
  /// `nil` for the main content.
  let attachment: [UInt8]?
  let use: AssetID
}

/// A ciphertext with the proven record that names it.
struct ProvenSealed: Sendable {
  let value: ProvenValue
  /// The packet that brought the content, while it is sealed as that packet's.
  let packet: ProvenValue?
  /// Proves both.
  let bundle: WireProofBundle
  let ciphertext: [UInt8]

  fileprivate init(
    _ record: AssetID, facts: ArraySlice<ProvenFact>, bundle: WireProofBundle, ciphertext: [UInt8]
  ) throws(LedgerClientFault) {
    guard case .value(let value) = facts.first, value.asset == record else {
      throw .notProven(.otherAnswer(expected: "\(record)", found: "something else"))
    }
    packet = if case .value(let packet) = facts.dropFirst().first { packet } else { nil }
    (self.value, self.bundle, self.ciphertext) = (value, bundle, ciphertext)
  }
}

extension RemoteLedger {
  /// Most contents that a node is asked for at once.
  private static let contentsAtOnce: Int = 64

  func sealed(_ name: SealedName, by identity: Identity, timeMs: UInt64)
    async throws(LedgerClientFault) -> ProvenSealed
  {
    if let known = fetched[name] { return known }
    return try await remembered(.sealed(name)) { () async throws(LedgerClientFault) in
      let (sealed, header) = try await ask(sealed: name, by: identity, timeMs: timeMs)
      return (sealed, header, sealed.bundle.memoryBytes + sealed.ciphertext.count)
    }
  }

  /// The record as it was when its main content came in a batch.
  func fetchedValue(of record: AssetID, under use: AssetID) -> ProvenValue? {
    fetched[SealedName(record: record, attachment: nil, use: use)]?.value
  }

  private func ask(sealed name: SealedName, by identity: Identity, timeMs: UInt64)
    async throws(LedgerClientFault) -> (ProvenSealed, BlockHeader)
  {
    var body = question(under: name.use, by: identity, timeMs: timeMs)
    (body.namespace, body.key) = (name.record.namespace, name.record.key)
    body.attachment = (name.attachment ?? []).data
    let start = queryStart
    var response: WireSealedResponse = try await ask("/v1/sealed", by: identity, timeMs: timeMs) {
      body.timeMs = $0
      return body
    }
    let verified = try checked(&response.bundle, since: start)
    let sealed = try ProvenSealed(
      name.record, facts: verified.facts[...], bundle: response.bundle,
      ciphertext: response.ciphertext.octets)
    return (sealed, verified.header)
  }

  /// Asks for the contents of the first of these records in two requests at most.
  ///
  /// A content that is missing afterwards is asked for alone when it is opened, and then has its
  /// own refusal.
  /// - Parameter isWanted: Chooses the further contents, by their schema.
  /// - Returns: A client that has the contents, and the number of records that it was asked for.
  package func fetching(
    _ records: [AssetID], under use: AssetID, by identity: Identity, timeMs: UInt64,
    further isWanted: (UInt32) -> Bool = { _ in true }
  ) async throws(LedgerClientFault) -> (ledger: RemoteLedger, count: Int) {
    var copy = self
    copy.fetched = [:]
    let mains = records.map { SealedName(record: $0, attachment: nil, use: use) }
    let count = try await copy.fetch(mains, by: identity, timeMs: timeMs)
    var further: [SealedName] = []
    for name in mains.prefix(count) {
      guard let sealed = copy.fetched[name], let head = Records.head(of: sealed.value.value) else {
        continue
      }
      let contents = head.contents(readableBy: identity.member).map(\.content)
      func named(_ content: RecordContent) -> SealedName {
        SealedName(record: name.record, attachment: content.attachment.octets, use: use)
      }
      // Callers may also name the main content by its digest.
      if let main = contents.first { copy.fetched[named(main)] = sealed }
      further += contents.dropFirst().filter { isWanted($0.schema) }.map(named)
    }
    _ = try await copy.fetch(further, by: identity, timeMs: timeMs)
    return (copy, count)
  }

  /// - Returns: How many of the first names need no further batch.
  private mutating func fetch(_ all: [SealedName], by identity: Identity, timeMs: UInt64)
    async throws(LedgerClientFault) -> Int
  {
    let names = all.prefix(Self.contentsAtOnce)
    guard names.count > 1 else { return names.count }
    var body = question(under: names[0].use, by: identity, timeMs: timeMs)
    body.contents = names.map { name in
      WireContentName.with {
        ($0.namespace, $0.key) = (name.record.namespace, name.record.key)
        $0.attachment = (name.attachment ?? []).data
      }
    }
    let start = queryStart
    var response: WireContentsResponse
    do {
      response = try await ask("/v1/contents", by: identity, timeMs: timeMs) {
        body.timeMs = $0
        return body
      }
    } catch {
      guard case .node(.refused) = error else { throw error }
      return names.count
    }
    let items = response.bundle.items
    let facts = items.isEmpty ? [] : try checked(&response.bundle, since: start).facts
    guard 1...names.count ~= response.answers.count, facts.count == items.count,
      response.answers.reduce(0, { $0 + Int($1.items) }) == items.count
    else { throw .notProven(.otherAnswer(expected: "contents", found: "something else")) }
    var bundle = response.bundle
    var first = 0
    for (name, answer) in zip(names, response.answers) where answer.items > 0 {
      let own = first..<first + Int(answer.items)
      bundle.items = Array(items[own])
      first = own.upperBound
      fetched[name] = try ProvenSealed(
        name.record, facts: facts[own], bundle: bundle, ciphertext: answer.ciphertext.octets)
    }
    return response.answers.count
  }

  private func question(under use: AssetID, by identity: Identity, timeMs: UInt64) -> WireQueryBody
  {
    var body = WireQueryBody()
    (body.chainID, body.member, body.timeMs) = (genesis.chainID.bytes.data, identity.member, timeMs)
    (body.use.namespace, body.use.key) = (use.namespace, use.key)
    return body
  }
}
