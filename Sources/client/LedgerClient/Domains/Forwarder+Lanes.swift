internal import BuiltinContracts
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

extension Forwarder {
  /// The namespaces of all events that concern any lane.
  package static let namespaces: Set<String> = Set(
    RecordRoute.namespaces.values + [
      PublicationContract.items, InvoiceContract.name, SettlementContract.name,
      PassedDocument.voucher.asset("").namespace, InvoiceContract.paperEntries,
    ])

  /// All that the channel's terms ask of this member. While it is closed, their changes wait.
  public var lanes: [Lane] {
    let records = (registers.isHub ? [false, true] : [false]).flatMap { copies in
      way.terms.grounds.compactMap { ground in
        guard ground.kind == PublicationContract.name else {
          // The chain on which a patient applied has the application, and needs no other papers.
          let sendsOnlyFacts = ground.kind == ClaimContract.name
          return lane(for: ground, copies: copies, belongings: nil, sendsOnlyFacts: sendsOnlyFacts)
        }
        return lane(
          for: ground, copies: copies,
          belongings: (
            PublicationContract.items,
            { @Sendable in codes($0.assets, at: $0.position, on: ground) }
          )
        ).map { followingApprovals($0, on: ground) }
      }
    }
    let getsPublications = registers.records.contains {
      $0.kind == PublicationContract.name && $0.source == way.terms.remoteChain.octets
    }
    let bills = hasBillEntries && way.terms.carriesBills ? [billStatus] : []
    return records + bills + documentLanes + (getsPublications ? [adoption] : [])
      + (way.terms.messageTypes.contains(where: RecordRoute.messageTypes.contains) ? [ends] : [])
      + (way.terms.messageTypes.contains(Self.statusType) ? [invoiceStatus] : [])
      + (takesReports ? [placeReports] : [])
  }

  /// Codes that fit a packet even with all the terms that each can have.
  private static let fewCodes = 4

  /// P6. The codes that one call changed.
  func codes(_ assets: [AssetID], at position: UInt64, on ground: WireGround) -> Dispatch? {
    let names = assets.map { $0.key.split(separator: ":").map(String.init) }
    guard names.allSatisfy({ $0.count == 3 }), ground.covers(region: names[0][0]) else {
      return nil
    }
    func packet(from start: Int, count: Int) -> RelayPacket {
      let body = PublicationForwardedItems.with {
        $0.record = "\(names[0][0]):\(names[0][1])"
        $0.codes = names[start...].prefix(count).map { $0[2] }
        $0.position = position + UInt64(start)
      }
      return self.packet(
        PublicationContract.itemsMessage, body, to: ground.recipient, for: ground.purpose)
    }
    return Dispatch(
      packet: packet(from: 0, count: names.count),
      parts: stride(from: 0, to: names.count, by: Self.fewCodes).map {
        packet(from: $0, count: Self.fewCodes)
      })
  }

  private static let statusType = "invoice.status"
  /// Events after which an invoice may be used otherwise than before.
  private static let uses: Set = [
    "lock", "unlock", "post", "unpost", "print", "exchangePaper", "reverse", "restore", "send",
    "receive", "acknowledge", "compensate", "join", Annulment.method,
  ]

  /// I21. The copy of a shared invoice follows its origin.
  private var invoiceStatus: Lane {
    Lane(
      name: [way.terms.id, identity.member, Self.statusType].joined(separator: " "),
      concerns: { $0.asset.namespace == InvoiceContract.name && Self.uses.contains($0.operation) },
      handle: { changes in
        let packets = changes.map { share(of: $0.assets[0]) }
        let mayBeShared = try await mayConcern(
          changes, judging: packets.map(fate), with: fatesElsewhere(of: packets)
        ) { $0.contains { $0 != nil } }
        guard mayBeShared else { return changes.map { _ in .done } }
        let shares = try await fates(of: packets)
        let dispatches = try await ledger.each(of: Array(zip(changes, shares))) { ledger, one in
          try await reading(ledger).status(after: one.0, sharedBy: one.1)
        }
        return try await deliver(dispatches)
      })
  }

  /// The same packets to a hub's other neighbours. Many changes are worth a request of their own.
  private func fatesElsewhere(of packets: [RelayPacket]) -> [AssetID] {
    guard registers.isHub, packets.count <= 16 else { return [] }
    let others = Set(registers.records.map(\.source)).subtracting([
      [], way.terms.remoteChain.octets,
    ])
    return others.flatMap { chain in
      packets.map { packet in
        var packet = packet
        packet.destinationChain = chain.data
        return fate(of: packet)
      }
    }
  }

  /// A packet with the same business key as the invoice's first share.
  func share(of invoice: AssetID) -> RelayPacket {
    let name = invoice.key.split(separator: ":").map(String.init)
    let share = InvoiceShare.with {
      ($0.facts.code, $0.facts.number) = (name.first ?? "", name.last ?? "")
    }
    return packet("invoice.share", share, to: "", for: "")
  }

  private func status(
    after change: LogChange, sharedBy share: RelaySentMessage?
  ) async throws -> Dispatch? {
    // A later share has told of the change already.
    guard let share, share.status != .undelivered, share.sentMs <= change.timeMs else { return nil }
    // The status as it is now: many changes need one packet.
    let status = try await ledger.status(of: change.assets[0])
    return Dispatch(packet: packet(Self.statusType, status, to: share.recipient, for: "status"))
  }
}
