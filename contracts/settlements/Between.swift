package import LedgerModel
internal import Wire

// Z17. A visitor's settlement is in one further list on the chain of care, and its copy in the same
// list at home. The claims between the two provinces (跨省清算) rest on these lists.

extension SettlementContract {
  package static let betweenLists: String = "settlement.between"

  /// The settlements in force of a month that one province made for the insured of another.
  /// - Parameters:
  ///   - care: Any region code of the province of care.
  ///   - month: As yyyymm.
  package static func between(care: String, home: String, insurance: String, in month: UInt32)
    -> AssetID
  {
    AssetID(
      namespace: betweenLists, key: "\(care.province):\(home.province):\(insurance):\(month)")
  }

  static var betweenAssets: AssetKind {
    AssetKind.restricted(
      betweenLists, value: RecordTotals.self, sums: settlements.sumFields,
      permits: { $0.asker.isKeeper }
    ).known(since: RuleChange.benefits.since)
  }
}

extension String {
  /// The region code of the province in which this region lies.
  package var province: String { String(decoding: utf8.prefix(2), as: UTF8.self) + "0000" }
}

extension SettlementFacts {
  package var isOfVisitor: Bool { !carePlace.utf8.starts(with: enrolmentPlace.utf8.prefix(2)) }

  fileprivate var betweenList: AssetID {
    SettlementContract.between(
      care: carePlace, home: enrolmentPlace, insurance: insurance, in: date / 100)
  }
}

extension SettlementState {
  /// Its list between provinces, if it has one.
  var clearingLists: [AssetID] { between ? [facts.betweenList] : [] }

  /// Whether that list counts it.
  package var isInClearing: Bool { between && isInForce && !isHeld && !heldAtOrigin }
}

/// A visitor's settlement while the province of care holds it back.
enum SettlementHold: ForwardedKind {
  static let name: String = "settlement.hold"
  static let since: UInt64 = RuleChange.benefits.since
  static let records: RecordKind<SettlementState> = SettlementContract.settlements

  static func carries(_ settlement: SettlementState) -> Bool { true }
  static func check(_ facts: SettlementFacts) throws(Refusal) { try facts.check() }

  static func tells(_ settlement: SettlementState) -> Bool {
    settlement.isInForce && (settlement.between && settlement.isHeld || settlement.heldAtOrigin)
  }

  static func place(of settlement: SettlementState, named name: String) -> String {
    settlement.facts.enrolmentPlace
  }
}

extension Method {
  /// `put`, with the particulars and the list of a visitor's settlement.
  var withParticulars: Method {
    widened(in: RuleChange.benefits.since, keepsBulk: true) { (call: SettlementPut) in
      call.hasParticulars
    }.amended(
      in: RuleChange.benefits.since, SettlementPut.self, bulk: bulk,
      touches: { call in call.facts.isOfVisitor ? [call.facts.betweenList] : [] },
      perform: { (call, scope, put) throws(Refusal) in
        try put(&scope)
        guard call.facts.isOfVisitor else { return }
        let asset = SettlementContract.settlements.asset(call.draft.name)
        let waits = scope.has(.oneMonth)
        try scope.revise(asset) { (state: inout SettlementState) in
          (state.between, state.heldAtOrigin) = (true, waits && state.pair.awaitsOrigin)
        }
        try scope.moveInClearing(asset, from: nil, RecordClosed())
      }
    ).widened(in: RuleChange.cityPolicies.since, keepsBulk: true) { (call: SettlementPut) in
      call.particulars.hasDetails
    }
  }

  /// A method that ends a settlement.
  func leavingClearing<Call: NamesRecord & WireMessage & Sendable>(_ type: Call.Type) -> Method {
    amended(
      in: RuleChange.benefits.since, type,
      derives: { call, state in
        let asset = SettlementContract.settlements.asset(call.record)
        return SettlementState(stored: state(asset)?.value)?.clearingLists ?? []
      },
      perform: { (call, scope, end) throws(Refusal) in
        let asset = SettlementContract.settlements.asset(call.record)
        let before = (scope.value(of: asset, as: SettlementState.self), scope.closedPart(of: asset))
        try end(&scope)
        try scope.moveInClearing(asset, from: before.0, before.1)
      })
  }

  /// `relay.receive`, after which the copy of a visitor's settlement is in its list.
  var clearingCopies: Method {
    @Sendable func arrival(_ call: PacketArrival) -> (AssetID, SettlementState, isHeld: Bool)? {
      guard let packet = call.packets.first,
        [SettlementShare.name, SettlementHold.name].contains(packet.messageType),
        let told = SettlementState(stored: packet.told.octets)
      else { return nil }
      let asset = RecordMessage<SettlementShare>.delivery(packet)
      return (asset, told, packet.messageType == SettlementHold.name)
    }
    return amended(
      in: RuleChange.benefits.since, PacketArrival.self,
      derives: { call, state in
        guard let (asset, told, _) = arrival(call) else { return [] }
        let isListed = told.facts.isOfVisitor && (try? told.facts.check()) != nil
        return (isListed ? [told.facts.betweenList] : [])
          + (SettlementState(stored: state(asset)?.value)?.clearingLists ?? [])
      },
      perform: { (call, scope, receive) throws(Refusal) in
        guard let (asset, _, isHeld) = arrival(call), scope.declares(asset) else {
          return try receive(&scope)
        }
        let before = (scope.value(of: asset, as: SettlementState.self), scope.closedPart(of: asset))
        try receive(&scope)
        // No refusal may stop a channel.
        var trial = scope
        if (try? trial.takeCopy(asset, isHeld, from: before.0, before.1)) != nil { scope = trial }
      })
  }
}

extension CallScope {
  /// Brings the lists between provinces in line with a settlement that this call has changed.
  mutating func moveInClearing(
    _ asset: AssetID, from before: SettlementState?, _ closed: RecordClosed
  ) throws(Refusal) {
    guard let state = value(of: asset, as: SettlementState.self) else { return }
    let old = before.flatMap { $0.isInClearing ? ($0.facts.betweenList, $0.amounts(closed)) : nil }
    let new =
      state.isInClearing ? (state.facts.betweenList, state.amounts(closedPart(of: asset))) : nil
    // The list's trail names a settlement that is left out from the start.
    if has(.oneMonth), before == nil, new == nil, state.between, state.isInForce {
      try change(state.facts.betweenList, "hold", asset, from: nil, to: nil)
    }
    guard old?.0 != new?.0 || old?.1 != new?.1 else { return }
    let stays = old?.0 == new?.0
    if let old, !stays { try change(old.0, "leave", asset, from: old.1, to: nil) }
    if let new { try change(new.0, "count", asset, from: stays ? old?.1 : nil, to: new.1) }
  }

  /// A copy that came under earlier rules may have been cleared outside the ledger, and stays out.
  fileprivate mutating func takeCopy(
    _ asset: AssetID, _ isHeld: Bool, from before: SettlementState?, _ closed: RecordClosed
  ) throws(Refusal) {
    guard pending.contains(where: { $0.asset == asset }),
      let copy = value(of: asset, as: SettlementState.self), copy.facts.isOfVisitor || before != nil
    else { return }
    let isNew = before?.head.after != copy.head.after
    try revise(asset) { (copy: inout SettlementState) in
      if isNew { copy.between = copy.facts.isOfVisitor }
      if isHeld || before?.head.version != copy.head.version { copy.heldAtOrigin = isHeld }
    }
    try moveInClearing(asset, from: before, closed)
  }
}
