internal import BuiltinContracts
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire

// Lanes for records of any kind that declares how it travels.

extension Forwarder {
  /// Events that change neither a record's version nor who can open it.
  private static let idle: Set = ["use", "send", "acknowledge", "compensate", "receive", "adopt"]

  /// Events of a copy after which a hub has nothing new to pass on.
  private static let idleCopy: Set<String> = idle.subtracting(["receive", "adopt"])

  /// The records that a ground releases; `nil` if their kind is not forwarded.
  /// - Parameters:
  ///   - copies: Whether it is the lane of the copies that a hub passes on.
  ///   - belongings: The namespace of assets that travel with them, and their packets.
  ///   - sendsOnlyFacts: The records' contents stay on this chain.
  func lane(
    for ground: WireGround, copies: Bool,
    belongings: (namespace: String, dispatch: @Sendable (LogChange) -> Dispatch?)?,
    sendsOnlyFacts: Bool = false
  ) -> Lane? {
    guard let namespace = RecordRoute.namespaces[ground.kind] else { return nil }
    let own = registers.records.filter {
      $0.kind == ground.kind && sends($0.prefix, of: ground.kind, asCopy: copies)
    }
    let name =
      [way.terms.id, identity.member, ground.kind, ground.region, ground.recipient]
      + (copies ? ["copies"] : [])
    return Lane(
      name: (name + own.map(\.prefix)).joined(separator: " "),
      concerns: { event in
        [namespace, belongings?.namespace].contains(event.asset.namespace)
          && isNews(event, of: ground.kind, asCopy: copies)
      },
      handle: { changes in
        let assets = changes.map { $0.assets[0] }
        let mayHaveWork = try await mayConcern(changes, judging: assets) { values in
          belongings != nil || values.contains { $0.flatMap { dispatch($0, on: ground) } != nil }
        }
        guard mayHaveWork else { return changes.map { _ in .done } }
        let values = try await withoutProposed(ledger.allValues(of: assets), on: ground)
        let dispatches = zip(changes, values).map { change, value in
          change.assets[0].namespace == namespace
            ? value.flatMap { dispatch($0, on: ground) } : belongings?.dispatch(change)
        }
        let waits = zip(changes, values).map { awaitsReservation($1, after: $0) }
        guard !waits.contains(true) else {
          let outcomes = try await deliver(zip(dispatches, waits).map { $1 ? nil : $0 })
          return zip(outcomes, waits).map { $1 ? .waiting : $0 }
        }
        return try await deliver(sendsOnlyFacts ? withoutContents(dispatches) : dispatches)
      }, joinedNamespace: belongings?.namespace)
  }

  /// The ends of records that the other chain has, also where no ground releases them any more.
  var ends: Lane {
    let kinds = Dictionary(uniqueKeysWithValues: RecordRoute.namespaces.map { ($1, $0) })
    return Lane(
      name: [way.terms.id, identity.member, "ends"].joined(separator: " "),
      concerns: { event in
        guard let kind = kinds[event.asset.namespace], event.sequence > 0 else { return false }
        return isNews(event, of: kind, asCopy: false) || isNews(event, of: kind, asCopy: true)
      },
      handle: { changes in
        let assets = changes.map { $0.assets[0] }
        let mayHaveWork = try await mayConcern(changes, judging: assets) { values in
          values.contains { $0.flatMap(end) != nil }
        }
        guard mayHaveWork else { return changes.map { _ in .done } }
        return try await deliver(ledger.allValues(of: assets).map { $0.flatMap(end) })
      })
  }

  private func end(of value: ProvenValue) -> Dispatch? {
    let chain = way.terms.remoteChain.octets
    guard let present = BuiltinContracts.record(value.value, in: value.asset.namespace),
      let record = present.copied(to: chain),
      let recipient = record.head.destination(chain)?.recipient,
      let route = RecordRoute(record, named: value.asset.key), !route.isInForce,
      way.terms.messageTypes.contains(route.messageType)
    else { return nil }
    let body = RecordForwarded.with {
      ($0.record, $0.version) = (value.asset.key, record.head.version)
    }
    return Dispatch(packet: packet(route.messageType, body, to: recipient, for: record.statusName))
  }

  /// Unseals the documents of public records that came over the channel for this member. Files of
  /// persons wait for people.
  var adoption: Lane {
    let namespaces = Set(RecordRoute.namespaces.values)
    return Lane(
      name: [way.terms.id, identity.member, "adopt"].joined(separator: " "),
      concerns: {
        $0.asset.isPublic && $0.operation == "receive" && namespaces.contains($0.asset.namespace)
      },
      handle: { changes in
        var outcomes: [Outcome] = []
        for change in changes { outcomes.append(try await adopt(change.assets[0])) }
        return outcomes
      })
  }

  private func isNews(_ event: AssetEvent, of kind: String, asCopy: Bool) -> Bool {
    !(asCopy ? Self.idleCopy : Self.idle).contains(event.operation)
      && sends(event.asset.key, of: kind, asCopy: asCopy)
  }

  /// Whether the member speaks for a name, or passes its copy on over this channel.
  private func sends(_ name: String, of kind: String, asCopy: Bool) -> Bool {
    guard let register = registers.register(kind, for: name) else { return false }
    if asCopy { return registers.isHub && register.isPassed(to: way.terms.remoteChain.octets) }
    return register.chain.isEmpty && registers.speaks(organisation, for: register.organisation)
  }

  /// A version that earlier programs sent with its contents needs no further packet.
  private func withoutContents(_ dispatches: [Dispatch?]) async throws -> [Dispatch?] {
    let whole = dispatches.compactMap { $0?.contents == nil ? nil : $0?.packet }
    guard !whole.isEmpty else { return dispatches }
    var fates = try await fates(of: whole)[...]
    return dispatches.map { dispatch in
      guard let facts = dispatch?.contents?.without else { return dispatch }
      return fates.popFirst()??.status == .delivered ? nil : Dispatch(packet: facts)
    }
  }

  /// - Parameter version: An earlier one, whose packet is only looked up.
  func dispatch(_ value: ProvenValue, on ground: WireGround, version: UInt32? = nil) -> Dispatch? {
    guard let record = BuiltinContracts.record(value.value, in: value.asset.namespace),
      let route = RecordRoute(record, named: value.asset.key, over: way.terms.messageTypes),
      ground.covers(region: route.place), !value.asset.staysOnChain
    else { return nil }
    var body = RecordForwarded.with {
      ($0.record, $0.version) = (value.asset.key, version ?? record.head.version)
    }
    let facts = packet(route.messageType, body, to: ground.recipient, for: ground.purpose)
    let canOpen = value.asset.isPublic || !record.head.contents(readableBy: identity.member).isEmpty
    guard route.isInForce, canOpen, !record.head.contents.isEmpty else {
      return Dispatch(packet: facts)
    }
    body.copy = 1
    return Dispatch(
      packet: packet(route.messageType, body, to: ground.recipient, for: ground.purpose),
      contents: (value.asset, facts))
  }

  private func adopt(_ asset: AssetID) async throws -> Outcome {
    guard let head = try await ledger.record(asset).record?.head, head.owner == identity.member,
      head.packet?.channel == way.terms.id
    else { return .done }
    do throws(LedgerClientFault) {
      let call = try await ledger.prepareAdoption(
        of: asset, head, under: nil, by: identity, timeMs: nowMs())
      try await ledger.submitOne(call, by: identity)
      return .done
    } catch {
      guard error.isOfOneRecord else { throw error }
      return .failed(reason: "\(error)")
    }
  }
}
