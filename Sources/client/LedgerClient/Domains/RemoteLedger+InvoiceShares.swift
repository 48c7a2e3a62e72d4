public import BuiltinContracts
internal import Cryptography
public import Documents
public import LedgerModel
internal import LightVerifier
internal import Wire

// Invoices that this chain recorded, as they are shared with another (M3).

extension RemoteLedger {
  /// What is shared of an invoice that this chain recorded: the public part, with the proven
  /// position of the event that recorded it, and the original file.
  /// - Parameter use: As `open` returns it.
  public func share(
    of invoice: AssetID, under use: AssetID, by identity: Identity, timeMs: UInt64
  ) async throws(LedgerClientFault) -> (share: InvoiceShare, file: [UInt8]) {
    let (share, files) = try await shareWithFiles(
      of: invoice, under: use, by: identity, timeMs: timeMs)
    return (share, files.original)
  }

  /// The same with the standard form, if one was recorded or came with the invoice.
  package func shareWithFiles(
    of invoice: AssetID, under use: AssetID, by identity: Identity, timeMs: UInt64
  ) async throws(LedgerClientFault) -> (share: InvoiceShare, files: InvoiceFiles) {
    guard let trail = try await trail(of: invoice).fact else {
      throw .refused(Records.notFound, field: "invoice", value: invoice.key)
    }
    let file = try await mainFile(of: invoice, under: use, by: identity, timeMs: timeMs)
    let state = try invoiceState(file.value.value)
    var share = InvoiceShare()
    share.facts = state.facts
    if state.isRed {
      share.blueCode = state.relatedCode
      share.blueNumber = state.relatedNumber
    }
    share.cursor =
      trail.events.dropFirst().first?.previousPosition ?? trail.current.leaf.position
    return (share, InvoiceFiles(file))
  }

  /// How often an invoice was shared with the chain of a channel, so that it can be shared again.
  /// What came to nothing does not count.
  public func shares(
    _ share: InvoiceShare, over channel: String
  ) async throws(LedgerClientFault) -> UInt32 {
    guard let terms = try await terms(channel).terms else { return 0 }
    let keys = (0...InvoiceContract.Limit.repeats).compactMap { number in
      var share = share
      share.again = number
      var packet = Self.packet(share)
      packet.sourceChain = terms.localChain
      packet.destinationChain = terms.remoteChain
      return RelayContract.origin(named: packet)
    }
    let sent = try await messages(RelaySentMessage.self, of: keys)
    return UInt32(sent.firstIndex { $0 == nil || $0?.status == .undelivered } ?? sent.count)
  }

  /// What is wrong with the file of an invoice that another chain shared with this member, as the
  /// packet that refuses it; `nil` if it opens and is the invoice's.
  public func refusal(
    of invoice: AssetID, under use: AssetID, readBy parser: InvoiceParser, by identity: Identity,
    timeMs: UInt64
  ) async throws(LedgerClientFault) -> RelayPacket? {
    guard let value = try await value(of: invoice).fact else {
      throw .refused(Records.notFound, field: "invoice", value: invoice.key)
    }
    let state = try invoiceState(value.value)
    let own = state.head.contents(readableBy: identity.member).first {
      $0.content.ownerKey.recipient == identity.member
    }
    guard let own, let source = own.packet,
      let share = try await message(
        RelayReceivedPacket.self, of: RelayContract.received(source.channel, source.sequence)
      ).message
    else {
      throw .refused(
        code: "message.not_shared", field: "invoice", value: invoice.key,
        remedy: "only a member that received the invoice from another chain can refuse its file")
    }
    let key = identity.sealing(named: own.key.keyID.octets, suite: suite).publicKey
    guard Member.keyID(of: key.encoded, suite: suite) == own.key.keyID.octets else {
      throw .refused(
        code: "registry.former_key", field: "key_id", value: own.key.keyID.octets.hex,
        remedy: "the file is sealed to a former key of this member: name it with --former-key")
    }
    var refused = InvoiceRefusedShare()
    refused.code = state.facts.code
    refused.number = state.facts.number
    refused.channel = source.channel
    refused.sequence = source.sequence
    do throws(LedgerClientFault) {
      let files = try await invoiceFiles(of: invoice, under: use, by: identity, timeMs: timeMs)
      if let read = try? files.invoice(readBy: parser),
        facts(of: read).isSameInvoice(as: state.facts)
      {
        return nil
      }
      refused.fault = .otherFacts
    } catch {
      switch error {
      case .sealing(.wrongKey): refused.fault = .doesNotOpen
      case .sealing(.otherCommitment): refused.fault = .otherContent
      default: throw error
      }
    }
    var packet = RelayPacket()
    packet.messageType = "invoice.refuse"
    packet.channel = source.channel
    packet.recipient = share.packet.sender
    packet.body = refused.encoded.data
    return packet
  }

  /// What became of an invoice that was shared, as a packet tells it; the contract adds what it is
  /// used for.
  public func status(of invoice: AssetID) async throws(LedgerClientFault) -> InvoiceUpdate {
    guard let value = try await value(of: invoice).fact else {
      throw .refused(Records.notFound, field: "invoice", value: invoice.key)
    }
    let state = try invoiceState(value.value)
    var status = InvoiceUpdate()
    status.code = state.facts.code
    status.number = state.facts.number
    status.prints = state.prints
    status.paperCode = state.paper.code
    status.paperNumber = state.paper.number
    status.version = value.leaf.sequence + 1
    return status
  }

  /// A packet that shares an invoice, without what its sender chooses.
  public static func packet(_ share: InvoiceShare) -> RelayPacket {
    var packet = RelayPacket()
    packet.messageType = "invoice.share"
    packet.schema = SealedContent.invoiceFile
    packet.schemaVersion = 1
    packet.body = share.encoded.data
    return packet
  }

  /// Invoices that this chain recorded from a position of its log on, in its order, so that a blue
  /// one comes before its red one. They are the node's word.
  /// - Parameters:
  ///   - height: Of the last block that is looked at; `nil`: of the newest.
  ///   - most: After so many the search ends.
  /// - Returns: Also the position to go on at; `nil` if there are no more.
  public func recordedInvoices(
    from position: UInt64, upTo height: UInt64? = nil, most: Int = .max
  ) async throws(LedgerClientFault) -> (invoices: [AssetID], next: UInt64?) {
    let status = try await status()
    guard status.executedHeight >= height ?? 0 else {
      throw .notProven(.tooOld(wanted: height ?? 0, proven: status.executedHeight))
    }
    guard position < status.logSize, most > 0 else { return ([], nil) }
    var (invoices, newest): ([AssetID], AssetEvent?) = ([], nil)
    var (isDone, next): (Bool, UInt64?) = (false, nil)
    var items = try await feed(from: position).makeAsyncIterator()
    do throws(ClientFault) {
      while !isDone, let item = try await items.next() {
        let event = item.kind == .event ? try? AssetEvent(decoding: item.record.octets) : nil
        isDone =
          item.position + 1 >= status.logSize || event.map { $0.height > height ?? .max } == true
        if let event, event.recordsInvoice, event.height <= height ?? .max {
          invoices.append(event.asset)
          newest = event
        }
        if !isDone, invoices.count >= most { (isDone, next) = (true, item.position + 1) }
      }
    } catch {
      throw .node(error)
    }
    guard isDone else {
      throw .node(.unreachable(url: connection.url, reason: "the node ended its events"))
    }
    try await reach(newest)
    return (invoices, next)
  }
}

extension InvoiceFacts {
  /// Whether a file with these facts can be that of the invoice with the others.
  package func isSameInvoice(as other: InvoiceFacts) -> Bool {
    code == other.code && number == other.number && amountFen == other.amountFen
      && issueDate == other.issueDate
  }
}

extension AssetEvent {
  /// Whether its chain recorded an invoice itself.
  var recordsInvoice: Bool {
    asset.namespace == InvoiceContract.name && ["putBlue", "putRed"].contains(operation)
  }
}
