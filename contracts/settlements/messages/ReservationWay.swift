internal import Cryptography
package import LedgerModel
internal import Wire

// Z14. A reservation's way: from its source, through a hub, and back into the settlement's pair.

extension SettlementContract {
  /// The way of reservations to a neighbour.
  package static func route(to chain: [UInt8]) -> AssetID {
    AssetID(namespace: "settlement.route", key: chain.hex)
  }

  /// Registers name chains and not channels, and without a copy no packet shows the way back. So a
  /// sender names it. A wrong recipient can only make a reservation fail.
  static let route: Method = Method(
    "route", roles: [RelayContract.sender], arguments: SettlementRoute.self,
    touches: { call in [Channel.asset(call.channel)] },
    derives: { call, state in
      state(Channel.asset(call.channel)).decoded(as: WireChannelRecord.self)
        .map { [route(to: $0.remoteChain.octets)] } ?? []
    },
    perform: { (call, scope) throws(Refusal) in
      try call.recipient.checkRelayed("recipient")
      guard let terms = try? scope.openTerms(call.channel), !terms.leadsToPlace else {
        throw Refusal(noRoute, field: "channel", value: call.channel)
      }
      let asset = route(to: terms.remoteChain.octets)
      guard scope.value(of: asset, as: SettlementRoute.self) != call else {
        throw Refusal(Records.duplicate, field: "channel", value: call.channel)
      }
      try scope.append(to: asset, "route", value: call, details: call)
    }
  ).since(ReserveMessage.since)

  static let originAssets: [AssetKind] = [
    AssetKind.restricted(
      reservation(of: "").namespace, value: SettlementReservationState.self,
      permits: { $0.asker.carriesPackets }),
    AssetKind.restricted(
      route(to: []).namespace, value: SettlementRoute.self, permits: { _ in true }),
    AssetKind.restricted(
      waiver(of: "").namespace, value: RecordListed.self,
      permits: { $0.asker.isKeeper || $0.asker.roles.contains(settler) }),
  ].map { $0.known(since: ReserveMessage.since) }
}

extension SettlementMethods {
  package static let route: MethodHandle<SettlementRoute> = MethodHandle(
    SettlementContract.contract, "route")
}

extension Registers {
  /// The chain to which a reservation is sent: its origin, or the hub before that.
  package func neighbour(towards share: SettlementReservation) -> [UInt8] {
    let chain = share.origin.octets
    return way(toOrigin: chain)?.neighbour ?? path(to: chain)?.source ?? chain
  }
}

extension RelayPacket {
  var reservation: SettlementReservation? {
    messageType == ReserveMessage.name ? ReserveMessage.body(of: self) : nil
  }

  /// The assets with which a hub passes the packet on.
  func routeAssets(to chain: [UInt8], _ state: AssetLookup) -> [AssetID] {
    let asset = SettlementContract.route(to: chain)
    let route = state(asset).decoded(as: SettlementRoute.self)
    return [asset] + (reservation == nil ? [] : [ReserveMessage.origin(self)])
      + (route.map { Method.assets(passing: self, to: $0.way(to: chain), state) } ?? [])
  }

  /// The chain that answers the reservation of a share, or of a paper's number.
  fileprivate var reservingChain: [UInt8]? {
    (reservation?.origin ?? paperReservation?.origin)?.octets
  }
}

extension Method {
  /// `relay.send`, with the settlement that a reservation is about.
  var sendingReservations: Method {
    loading(
      in: ReserveMessage.since, RelaySend.self,
      touches: { call in call.packet.reservation.map { [$0.settlement] } ?? [] },
      derives: { call, state in
        guard let share = call.packet.reservation, share.ends else { return [] }
        return SettlementState(stored: state(share.settlement)?.value)?.facts.owingAssets(state)
          ?? []
      })
  }

  /// `relay.receive`, with the invoice of a reservation. A hub holds one for another chain.
  var receivingReservations: Method {
    amended(
      in: ReserveMessage.since, PacketArrival.self,
      derives: { call, state in
        guard let packet = call.packets.first,
          let chain = packet.reservingChain
        else { return [] }
        let share = packet.reservation
        guard chain != packet.destinationChain.octets else {
          let invoice = share?.invoice ?? packet.paperReservation?.name ?? ""
          let unpaired = share?.unpairedAssets(state) ?? []
          return (SettlementContract.assets(naming: invoice, state) + unpaired).distinct
        }
        return packet.routeAssets(to: chain, state)
      },
      perform: { (call, scope, receive) throws(Refusal) in
        try receive(&scope)
        guard let packet = call.packets.first, let chain = packet.reservingChain else { return }
        try scope.route(packet, to: chain)
      })
  }

  /// `relay.acknowledge`, which gives a settlement its origin's answer.
  var answeringReservations: Method {
    amended(
      in: ReserveMessage.since, PacketAnswer.self,
      derives: { call, state in
        guard let packet = call.packets.first, packet.told.isEmpty,
          let share = packet.reservation
        else { return [] }
        return [share.settlement, ReserveMessage.origin(packet)]
          + SettlementContract.assets(comparing: share.record, state)
      },
      perform: { (call, scope, acknowledge) throws(Refusal) in
        try acknowledge(&scope)
        guard let packet = call.packets.first, packet.told.isEmpty,
          packet.reservation != nil, case let asset = ReserveMessage.origin(packet),
          scope.pending.contains(where: { $0.asset == asset }),
          let answer = scope.value(of: asset, as: SettlementReservationState.self), !answer.underWay
        else { return }
        // No refusal may keep a packet from being settled.
        var trial = scope
        if (try? trial.take(answer)) != nil { scope = trial }
      })
  }
}

extension SettlementRoute {
  fileprivate func way(to chain: [UInt8]) -> RecordOrigin {
    var origin = RecordOrigin()
    origin.chain = chain.data
    origin.channel = channel
    return origin
  }
}

extension CallScope {
  /// A hub passes on the packet that it has just refused as being for another chain.
  mutating func route(_ packet: RelayPacket, to chain: [UInt8]) throws(Refusal) {
    guard standing.registers.isHub, packet.told.isEmpty, chain != packet.sourceChain.octets,
      hasFailed(packet, with: SettlementContract.noRoute),
      let route = value(of: SettlementContract.route(to: chain), as: SettlementRoute.self)
    else { return }
    try passOn(packet, to: route.way(to: chain), recipient: route.recipient)
  }

  fileprivate mutating func take(_ answer: SettlementReservationState) throws(Refusal) {
    let share = answer.asked
    guard var state = settlementInForce(share.record),
      state.facts.institution == share.institution
    else { return }
    if answer.failure == .none {
      state.pair.reservedInvoice = share.ends ? "" : share.invoice
      state.pair.reservedFen = share.ends ? 0 : share.pooledFen + share.otherFundsFen
      state.pair.reservedAtOrigin = false
      state.pair.numberReserved = !share.ends
      state.pair.refusedAtOrigin = false
      state.pair.olderOrigin = false
    } else if answer.metOlderChain {
      state.pair.olderOrigin = true
    } else if !state.pair.needsOrigin {
      // It may have been approved under earlier rules.
      return
    } else if answer.isRefused(with: SettlementContract.known) {
      state.pair.numberTaken = true
    } else if share.invoice == InvoiceContract.tenDigitSpelling(of: state.paidInvoice),
      [SettlementContract.exceedsInvoice, SettlementContract.otherInvoice]
        .contains(where: answer.isRefused)
    {
      state.pair.refusedAtOrigin = true
    }
    try store(
      Settling(name: share.record, state: state), "link",
      details: SettlementLink(share.record, share.invoice))
    try compare(share.record)
  }
}
