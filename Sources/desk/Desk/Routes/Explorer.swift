internal import BuiltinContracts
internal import Cryptography
internal import Flows
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Wire
internal import Workflows

// Blocks and transactions. Nodes tell a member only the events that it may list, and the desk
// passes on only those of kinds that the operator's roles see.
extension Desk {
  static let explorerRoutes: [Route] = [
    blockRoute, transactionRoute, Packets.wayRoute, decisionsRoute,
  ]

  /// Most events, and most receipts, of one answer: a browser checks each proof.
  private static let shownMax: Int = 50
  /// Most pages of the log that one answer reads.
  private static let logPagesMax: Int = 8
  private static let eventFields: JSON = [
    "events": .array(
      .shape(
        (AssetEvent.schema["properties"] ?? [:])
          + ["kind": .string, "key": .string, "proof": .file])), "more": .boolean,
  ]

  private static let blockRoute = Route(
    method: "GET", path: "/v1/blocks/{key}", name: "block",
    summary: "The header of a height, and its first events of records. Each is proven.",
    answer: .shape(
      eventFields + ["height": .whole, "timeMs": .whole, "newest": .whole, "proof": .file])
  ) { desk, call in try await desk.readers.use(by: call.user) { try await desk.block(call) } }

  private static let transactionRoute = Route(
    method: "GET", path: "/v1/transactions/{key}", name: "transaction",
    summary: "The first receipts of a transaction, and its first events of records, proven.",
    parameters: ["kind": .string, "record": .string],
    answer: .shape(
      eventFields + [
        "height": .whole, "calls": .whole, "proof": .file,
        "receipts": .array(
          .shape(["member": .string, "contract": .string, "method": .string, "refusal": .string])),
      ])
  ) { desk, call in try await desk.readers.use(by: call.user) { try await desk.executed(call) } }

  private func block(_ call: Call) async throws -> WebResponse {
    guard let height = UInt64(call.key), height > 0 else {
      throw Problem.invalid("key", .text(call.key), remedy: "give a whole number above 0")
    }
    let newest = try await ledger.newestHeader()?.height ?? 0
    guard height <= newest else { throw Problem.absent(call.key) }
    // The proof that the log has only grown since a header proves that header too.
    let answer = try await ledger.consistency(from: height)
    guard let header = answer.fact else { throw Problem.absent(call.key) }
    let events = try await events(from: header.executed.logSize, for: call) {
      $0.height < height ? .before : $0.height == height ? .within : .after
    }
    return WebResponse(
      events + [
        "height": .number(height), "timeMs": .number(header.timeMs), "newest": .number(newest),
        "proof": proof(answer.bundle, for: call),
      ])
  }

  private func executed(_ call: Call) async throws -> WebResponse {
    guard let id = Digest(hex: call.key) else {
      throw Problem.invalid("key", .text(call.key), remedy: "give 64 hexadecimal digits")
    }
    var found: (receipts: [Receipt], bundle: WireProofBundle)
    do throws(LedgerClientFault) {
      found = try await ledger.provenReceipts(of: id)
    } catch {
      guard case .node(.refused(let report)) = error, report.status == 404 else { throw error }
      throw Problem.absent(call.key)
    }
    // A transaction's events stand in the log right before its receipts.
    let end = found.bundle.items.first?.log.position ?? 0
    let count = found.receipts.reduce(UInt64(0)) { sum, receipt in
      guard case .done(let events) = receipt.outcome else { return sum }
      return sum + UInt64(events)
    }
    let (kind, record) = (call.query["kind"]?.text, call.query["record"]?.text)
    var answer = try await events(from: end - min(end, count), for: call) { event in
      guard event.transactionID == id else { return .after }
      let isOfKind = kind == nil || Kind.of(event.asset)?.name == kind
      return isOfKind && record ?? event.asset.key == event.asset.key ? .within : .before
    }
    let shown = zip(found.receipts, found.bundle.items).filter { shows($0.0, to: call.user) }
      .prefix(Self.shownMax)
    found.bundle.items = shown.map(\.1)
    answer["receipts"] = .list(shown.map(\.0.json))
    answer["proof"] = shown.isEmpty ? nil : proof(found.bundle, for: call)
    answer["height"] = .number(found.receipts.first?.height ?? 0)
    return WebResponse(answer + ["calls": .number(found.receipts.count)])
  }

  /// The value of a refusal may name a record or a person that the operator does not see.
  private func shows(_ receipt: Receipt, to user: DeskOperator) -> Bool {
    guard user.has(Kind.all.first { $0.name == receipt.contract }?.roles ?? []) else {
      return false
    }
    guard case .refused = receipt.outcome else { return true }
    return receipt.member == identity.member && user.has([["clerk", "keeper"]])
  }

  private enum Place {
    case before, within, after
  }

  /// The first events of records in one stretch of the log, which begins at or after `start`.
  private func events(
    from start: UInt64, for call: Call, place: (AssetEvent) -> Place
  ) async throws -> JSON {
    let namespaces = Set(Kind.all.filter { call.user.has($0.roles) }.map(\.assets.namespace))
    let showsPurposes = try await showsPurposes(to: call.user)
    var (position, positions) = (start, [UInt64]())
    // A feed from the end of the log would wait for its next record.
    let size = ledger.provenLogSize
    for _ in 0..<Self.logPagesMax where position < size && positions.count <= Self.shownMax {
      let page = try await ledger.events(from: position, in: namespaces, most: EventPage.eventsMax)
      // The proof of an access has its purpose.
      positions += page.events.filter {
        place($0.event) == .within && (showsPurposes || !$0.event.isAccess)
      }.map(\.position)
      position = page.events.contains { place($0.event) == .after } ? size : page.next
    }
    var events: [JSON] = []
    for (_, event, bundle) in try await ledger.events(at: Array(positions.prefix(Self.shownMax))) {
      // The feed only suggests: it has no proofs.
      guard let kind = Kind.of(event.asset), call.user.has(kind.roles), place(event) == .within,
        showsPurposes || !event.isAccess
      else { continue }
      let name: JSON = ["kind": .text(kind.name), "key": .text(event.asset.key)]
      events.append(event.json + name + ["proof": proof(bundle, for: call)])
    }
    return [
      "events": .list(events), "more": .flag(position < size || positions.count > Self.shownMax),
    ]
  }
}

extension Receipt {
  fileprivate var json: JSON {
    var json: JSON = [
      "member": .text(member), "contract": .text(contract), "method": .text(method),
    ]
    if case .refused(let refusal) = outcome { json["refusal"] = .text(refusal.code) }
    return json
  }
}
