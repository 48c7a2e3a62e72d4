internal import BuiltinContracts
internal import LedgerModel
internal import LightVerifier
internal import Wire

// Q14. A standing subscription: each invoice that a ground covers is shared as it is recorded.

extension Forwarder {
  private static let shareType: String = "invoice.share"
  /// Invoices that one round shares.
  private static let sharedAtOnce: Int = RemoteLedger.assetsAtOnce
  /// Many invoices may be for other channels, so a little room must not mean many requests.
  private static let readAtLeast: Int = 256
  /// Refusals of the other chain that say that it has an invoice of this name.
  private static let knownThere: [[UInt8]] = ["record.duplicate", "record.conflict"].map {
    Array($0.utf8)
  }

  private typealias Shared = (place: Int, invoice: AssetID, packet: RelayPacket)

  /// The lane of a subscription; none while the channel has no ground for invoices.
  package var subscription: [Lane] {
    let grounds = way.terms.standingGrounds
    guard !grounds.isEmpty, way.terms.messageTypes.contains(Self.shareType)
    else { return [] }
    let name =
      [way.terms.id, identity.member, Self.shareType]
      + grounds.flatMap { [$0.region, $0.recipient] }
    var lane = Lane(
      name: name.joined(separator: " "), concerns: { $0.recordsInvoice },
      handle: { try await share($0, on: grounds) })
    lane.roundCount = Self.sharedAtOnce
    return [lane]
  }

  private func share(_ changes: [LogChange], on grounds: [WireGround]) async throws -> [Outcome] {
    var outcomes = changes.map { _ in Outcome.done }
    let (fates, room) = try await fatesAndRoom(of: changes.map { share(of: $0.assets[0]) })
    var due: [Int] = []
    for (place, fate) in fates.enumerated() {
      switch fate?.status {
      case .delivered: break
      case .underWay, .UNRECOGNIZED: outcomes[place] = .waiting
      case .undelivered where Self.knownThere.contains(fate?.result.octets ?? []): break
      case .undelivered, nil: due.append(place)
      }
    }
    // One that has failed before rests longer each time, also while there is no room.
    func unsentOutcome(at place: Int) -> Outcome {
      fates[place].map { .failed(reason: $0.reason) } ?? .waiting
    }
    var unsent: [Shared] = []
    var rest = due[...]
    // Once the room is taken, an invoice need not be read to know that it waits.
    while !rest.isEmpty, unsent.count < room || way.terms.closed {
      let next = rest.prefix(max(room - unsent.count, Self.readAtLeast))
      rest = rest.dropFirst(next.count)
      let values = try await ledger.allValues(of: next.map { changes[$0].assets[0] })
      for case (let place, let value?) in zip(next, values) {
        let invoice = try ledger.invoiceState(value.value)
        guard let packet = packet(sharing: invoice, at: changes[place].position, on: grounds) else {
          continue
        }
        guard !lacksKey(for: invoice.head) else {
          outcomes[place] = lackOfKey
          continue
        }
        outcomes[place] = unsentOutcome(at: place)
        unsent.append((place, value.asset, packet))
      }
    }
    for place in rest { outcomes[place] = unsentOutcome(at: place) }
    guard !unsent.isEmpty else { return outcomes }
    for (place, reason) in try await send(Array(unsent.prefix(room))) {
      outcomes[place] = .failed(reason: reason)
    }
    return outcomes
  }

  /// `nil` for an invoice that no ground covers, or that the member cannot open.
  private func packet(
    sharing invoice: InvoiceState, at position: UInt64, on grounds: [WireGround]
  ) -> RelayPacket? {
    let region = invoice.facts.region
    guard !invoice.isAnnulled, !invoice.head.hasOrigin,
      !invoice.head.contents(readableBy: identity.member).isEmpty,
      let ground = grounds.first(where: {
        $0.covers(region: region) && !way.terms.needsApplication(for: $0.recipient, region: region)
      })
    else { return nil }
    var share = InvoiceShare()
    share.facts = invoice.facts
    share.cursor = position
    if invoice.isRed {
      share.blueCode = invoice.relatedCode
      share.blueNumber = invoice.relatedNumber
    }
    var packet = packet(Self.shareType, share, to: ground.recipient, for: ground.purpose)
    packet.schema = SealedContent.invoiceFile
    packet.schemaVersion = 1
    return packet
  }

  /// Sends them in their order, so that a blue invoice arrives before its red one.
  /// - Returns: The reason of each that failed, by its place.
  private func send(_ invoices: [Shared]) async throws -> [Int: String] {
    var failures: [Int: String] = [:]
    var calls: [(place: Int, call: PreparedCall)] = []
    var bytes = 0
    let reason = AuthorisationReason(invoices.first?.packet.purpose ?? "", by: way.terms.id)
    var rest = invoices[...]
    let opening: Keeper.Opening = { [ledger, identity] (records) async throws(LedgerClientFault) in
      try await ledger.open(records, because: reason, by: identity)
    }
    try await ledger.mainFiles(
      of: invoices.map(\.invoice), by: identity, nowMs: nowMs, opening: opening
    ) { opened in
      for (var shared, file) in zip(rest, opened) {
        switch file {
        case .failure(let fault): failures[shared.place] = "\(fault)"
        case .success(let file):
          let files = await InvoiceFiles(file).standardised()
          let content = ledger.pack(files, into: &shared.packet, over: way)
          let call = try ledger.prepareSend(
            shared.packet, content: content, over: way, by: identity)
          calls.append((shared.place, call))
          bytes += content.count
        }
        guard bytes >= Self.contentBytes else { continue }
        try await submit(calls, noting: &failures)
        calls = []
        bytes = 0
      }
      rest = rest.dropFirst(opened.count)
    }
    try await submit(calls, noting: &failures)
    return failures
  }

  private func submit(
    _ calls: [(place: Int, call: PreparedCall)], noting failures: inout [Int: String]
  ) async throws {
    guard !calls.isEmpty else { return }
    let receipts = try await ledger.submitInParts(
      calls.map(\.call.call), attachments: calls.flatMap(\.call.attachments), by: identity)
    for (call, receipt) in zip(calls, receipts) {
      guard case .refused(let refused) = receipt.outcome, !Self.passing.contains(refused.code)
      else { continue }
      failures[call.place] = "\(LedgerClientFault(refused))"
    }
  }
}
