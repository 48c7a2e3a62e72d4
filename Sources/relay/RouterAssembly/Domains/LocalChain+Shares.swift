internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RouterCore
internal import Wire

// What the answer to another chain's request is made of.
extension LocalChain {
  /// The newest request of a channel; `nil` if there is none.
  func request(_ channel: String) async throws -> SharingCore.View? {
    let asked = try await prove([InvoiceContract.request(channel)])
    guard let request = try asked.message(0, InvoiceRequested.self) else { return nil }
    let arrived = try await prove([RelayContract.received(channel, request.sequence)])
    guard let packet = try arrived.message(0, RelayReceivedPacket.self),
      let view = try await sendingView(channel)
    else { return nil }
    let organisation = try await ledger.member(identity.member).organisation
    let room = view.state.room(for: organisation, window: view.terms.window)
    // A request to the predecessor is for the invoices of the first state.
    let isInherited = ledger.genesis.inherits(position: arrived.values[0]?.leaf.position ?? .max)
    return SharingCore.View(
      request: request, height: isInherited ? 0 : packet.outcome.height, room: room,
      obstacle: view.obstacleToSending("invoice.share"), timeMs: view.timeMs,
      maxTimeoutMs: view.terms.maxTimeoutMs)
  }

  /// A channel as a sender sees it. Trust in a place without a chain never expires.
  private func sendingView(_ channel: String) async throws -> ChannelView? {
    let answer = try await prove([Channel.asset(channel), RelayContract.channel(channel)])
    guard let terms = try answer.message(0, WireChannelRecord.self), terms.leadsToPlace else {
      return try await view(channel, since: nil)
    }
    var place = WireChainRecord()
    (place.name, place.trustingMs) = (terms.place, .max)
    return ChannelView(
      terms: terms, state: try answer.message(1, RelayChannelState.self) ?? RelayChannelState(),
      chain: place, client: nil, timeMs: answer.header.timeMs)
  }

  /// Which of these invoices were shared over a channel before: they are under way, or were
  /// answered.
  func candidates(
    _ invoices: [AssetID], for channel: String
  ) async throws -> [SharingCore.Candidate] {
    guard !invoices.isEmpty else { return [] }
    let terms = try await prove([Channel.asset(channel)])
    guard let terms = try terms.message(0, WireChannelRecord.self) else { return [] }
    let states = try await ledger.messages(InvoiceState.self, of: invoices)
    let keys = states.compactMap { state in
      var share = InvoiceShare()
      share.facts = state?.facts ?? InvoiceFacts()
      var packet = RemoteLedger.packet(share)
      packet.sourceChain = terms.localChain
      packet.destinationChain = terms.remoteChain
      return RelayContract.origin(named: packet)
    }
    let sent = try await ledger.messages(RelaySentMessage.self, of: keys)
    return zip(invoices, sent).map { SharingCore.Candidate($0, isShared: $1?.isAnswered == true) }
  }

  /// Shares the invoices that need no application. It does not open the others.
  func share(
    _ invoices: [AssetID], _ channel: String, _ view: SharingCore.View, policy: String,
    timeMs: UInt64
  ) async throws -> [SharingCore.Outcome] {
    let way = try await ledger.way(over: channel)
    let held = try await ledger.needingApplication(invoices, for: view.request.requester, way.terms)
    let free = invoices.filter { held[$0] == nil }
    var sent = try await send(free, over: way, view, policy: policy, timeMs: timeMs)[...]
    return invoices.compactMap {
      held[$0] == nil ? sent.popFirst() : .skipped(reason: RelayContract.noRequest.name)
    }
  }

  /// Sends the share of each invoice, under as few signatures as there is room in one.
  private func send(
    _ invoices: [AssetID], over way: PacketWay, _ view: SharingCore.View, policy: String,
    timeMs: UInt64
  ) async throws -> [SharingCore.Outcome] {
    guard !invoices.isEmpty else { return [] }
    let channel = way.terms.id
    let use: AssetID
    do throws(LedgerClientFault) {
      use = try await ledger.open(
        invoices,
        because: AuthorisationReason(
          "request \(view.request.request.number) over \(channel)", by: identity.member),
        by: identity)
    } catch {
      guard error.isAboutContent else { throw error }
      guard invoices.count > 1 else { return [.skipped(reason: "\(error)")] }
      // One of them may be in the way of the others.
      var outcomes: [SharingCore.Outcome] = []
      for invoice in invoices {
        outcomes += try await send([invoice], over: way, view, policy: policy, timeMs: timeMs)
      }
      return outcomes
    }
    var outcomes: [SharingCore.Outcome] = []
    var prepared: [(index: Int, call: PreparedCall)] = []
    for (index, invoice) in invoices.enumerated() {
      outcomes.append(.later(reason: "not submitted"))
      do throws(LedgerClientFault) {
        let (share, files) = try await ledger.shareWithFiles(
          of: invoice, under: use, by: identity, timeMs: timeMs)
        var packet = RemoteLedger.packet(share)
        packet.channel = channel
        packet.recipient = view.request.requester
        packet.timeoutMs = view.timeoutMs(wallMs: timeMs)
        packet.policy = policy
        packet.purpose = "answer to request \(view.request.request.number)"
        let file = ledger.pack(files, into: &packet, over: way)
        prepared.append(
          (index, try ledger.prepareSend(packet, content: file, over: way, by: identity)))
      } catch {
        guard error.isAboutContent else { throw error }
        outcomes[index] = .skipped(reason: "\(error)")
      }
    }
    while !prepared.isEmpty {
      let count = Self.fitting(prepared.map(\.call))
      let batch = prepared.prefix(count)
      let receipts = try await ledger.submitInParts(
        batch.map(\.call.call), attachments: batch.flatMap(\.call.attachments), by: identity)
      for (item, receipt) in zip(batch, receipts) { outcomes[item.index] = .init(receipt) }
      prepared.removeFirst(count)
    }
    return outcomes
  }

  /// Bytes of contents under one signature.
  private static let contentBytes = 8 << 20

  /// How many calls one transaction has room for, at least one.
  private static func fitting(_ calls: [PreparedCall]) -> Int {
    var bytes = 0
    for (index, call) in calls.enumerated() {
      bytes += call.attachments.reduce(0) { $0 + $1.count }
      if bytes > contentBytes { return max(1, index) }
    }
    return calls.count
  }
}

extension RelaySentMessage {
  /// Whether sharing it again has no use: it is there, on its way, or was refused there. What did
  /// not arrive in time is sent anew.
  fileprivate var isAnswered: Bool { status != .undelivered || failure != .timedOut }
}

extension LedgerClientFault {
  /// Whether it is one invoice that cannot be shared, not the member that may not share or the
  /// chain that cannot be asked.
  fileprivate var isAboutContent: Bool {
    switch self {
    // The node's fault: another one has what the ledger names.
    case .sealing(.otherContent): false
    case .sealing: true
    case .refused(let code, _, _, _): SharingCore.isAboutInvoice(code)
    case .node(.refused(let report)): SharingCore.isAboutInvoice(report.code)
    case .cryptography, .node, .notProven, .outdated: false
    }
  }
}
