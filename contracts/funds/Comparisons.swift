package import LedgerModel
package import Wire

// FU17, FU18. A chain that may have lost records compares with its banks and its neighbours.
// ComparisonHolds.swift has the work that waits meanwhile.

extension FundContract {
  /// Absent until a chain succeeds another, or is held after a restore.
  package static let comparison: AssetID = AssetID(namespace: "fund.comparison", key: "current")

  static let comparisonKind: AssetKind = AssetKind.restricted(
    comparison.namespace, value: FundComparison.self, permits: { _ in true }
  ).known(since: 3)

  /// Names of each kind in one `hold`.
  package static let holdsPerCall: Int = 256

  /// FU17. A governor of an organisation that pays or records invoices adds to the comparison.
  /// A treasurer adds only banks, and a bank only itself.
  static let hold: Method = Method(
    "hold", roles: [Governance.governor, treasurer, bank], arguments: FundHold.self,
    touches: { _ in [comparison] },
    derives: { call, _ in
      call.channels.prefix(holdsPerCall).flatMap { [Channel.asset($0), RelayContract.channel($0)] }
    },
    perform: { (call, scope) throws(Refusal) in
      let (caller, isOfBanks) = (scope.caller, (call.channels + call.invoices).isEmpty)
      let holdsItself =
        caller.roles.contains(Self.bank) && isOfBanks && call.banks == [caller.organisation]
      let isPayer = [Governance.governor, treasurer].contains(where: caller.roles.contains)
      guard holdsItself || isPayer && scope.standing.registers.letHold(caller.organisation) else {
        throw Refusal(.otherRegister, field: "organisation", value: scope.caller.organisation)
      }
      if !isOfBanks { try scope.check(Governance.governor) }
      try call.banks.checkNames("banks", in: 0...holdsPerCall)
      try call.channels.checkNames("channels", in: 0...holdsPerCall)
      try call.invoices.checkNames("invoices", in: 0...holdsPerCall)
      if let bank = call.banks.first(where: { !scope.standing.roster.contains($0) }) {
        throw Refusal(unknownBank, field: "banks", value: bank)
      }
      if let invoice = call.invoices.first(where: { !InvoiceContract.isName($0) }) {
        throw Refusal(Records.malformed, field: "invoices", value: invoice)
      }
      let before = scope.comparison
      var state = before
      state.banks += call.banks.filter { !before.banks.contains($0) }
      state.invoices += call.invoices.filter { !before.invoices.contains($0) }
      for channel in call.channels {
        state.add(try scope.terms(channel), at: scope.channelState(channel))
      }
      guard state != before else { throw state.unchanged }
      state.round += 1
      try scope.append(to: comparison, "hold", value: state, details: call)
    }
  ).since(3)

  /// FU18. A bank states the orders that it has. One without a batch is recorded as missing.
  static let compare: Method = Method(
    "compare", roles: [bank], arguments: FundCompare.self, touches: { _ in [comparison] },
    derives: { call, _ in
      call.orders.prefix(Limit.perCall).filter { !$0.batch.isEmpty }.map { batch($0.batch) }
    },
    perform: { (call, scope) throws(Refusal) in
      guard call.orders.count <= Limit.perCall else {
        throw Refusal(.tooLarge, field: "orders", value: "\(call.orders.count)")
      }
      let before = scope.comparison
      guard before.round > 0 else {
        throw Refusal(Records.notFound, field: "comparison", value: comparison.key)
      }
      var state = before
      for order in call.orders { try scope.take(order, into: &state) }
      if call.complete { state.banks.removeAll(where: scope.speaksFor) }
      guard state != before || !scope.pending.isEmpty else { throw state.unchanged }
      try scope.append(to: comparison, "compare", value: state, details: call)
    }
  ).since(3)
}

extension Method {
  /// `annul`, by which a joint decision also ends one hold of the comparison.
  var endingHolds: Method {
    amended(
      in: 3, RecordAnnul.self, touches: { _ in [FundContract.comparison] },
      perform: { (call, scope, annul) throws(Refusal) in
        var state = scope.comparison
        let record = FundContract.batch(call.record)
        guard let hold = state.holds.first(where: { state.record(of: $0) == record }) else {
          return try annul(&scope)
        }
        try scope.useAnnulment(of: record)
        state.banks.removeAll { FundComparison.hold(ofBank: $0) == hold }
        state.missing.removeAll { $0.hold == hold }
        state.neighbours.removeAll { $0.hold == hold }
        state.invoices.removeAll { FundComparison.hold(ofInvoice: $0) == hold }
        try scope.append(to: FundContract.comparison, Annulment.method, value: state, details: call)
      })
  }
}

extension CallScope {
  var comparison: FundComparison {
    value(of: FundContract.comparison, as: FundComparison.self) ?? FundComparison()
  }

  fileprivate func speaksFor(_ bank: String) -> Bool {
    standing.registers.speaks(caller.organisation, for: bank)
  }

  fileprivate mutating func take(_ order: FundStatedOrder, into state: inout FundComparison)
    throws(Refusal)
  {
    try order.number.checkElement("orders.number")
    try order.lines.fen.checkAmount("orders.lines.fen")
    let known = state.missing.firstIndex {
      speaksFor($0.bank) && $0.number == order.number && $0.lines == order.lines
    }
    guard !order.batch.isEmpty else {
      var order = order
      (order.bank, order.member) = (caller.organisation, caller.id)
      if known == nil { state.missing.append(order) }
      return
    }
    var (asset, batch) = try record(order.batch, of: FundContract.batches)
    try checkBank(of: batch, named: order.batch)
    try batch.checkStatus(in: [.ordered, .answered, .reconciled])
    if let known { state.missing.remove(at: known) }
    guard batch.status == .ordered, !batch.custody.foundAtBank else { return }
    batch.find(atBankOf: caller.id)
    try write(batch, of: FundContract.batches, at: asset, "compare", details: order)
  }
}

extension FundState {
  mutating func find(atBankOf member: String) {
    custody.foundAtBank = true
    if receivedBy.isEmpty { receivedBy = member }
  }
}

extension FundComparison {
  /// The types of packets that take a part of an invoice's amount.
  static let postingTypes: Set<String> = [
    PostMessage.name, UploadMessage.name, "settlement.reserve",
  ]

  /// The holds that keep every order from leaving.
  package var bankHolds: [String] { banks.map(Self.hold(ofBank:)) + missing.map(\.hold) }

  /// The names of all holds.
  package var holds: [String] {
    bankHolds + neighbours.map(\.hold) + invoices.map(Self.hold(ofInvoice:))
  }

  /// The record that a joint decision annuls to end a hold. No decision serves a later round.
  package func record(of hold: String) -> AssetID { FundContract.batch("hold\(round):\(hold)") }

  package static func hold(ofBank bank: String) -> String { "bank:\(bank)" }

  package static func hold(ofInvoice invoice: String) -> String { "invoice:\(invoice)" }

  /// Waits for the chain at the other end of a channel, if there is one.
  package mutating func add(_ terms: WireChannelRecord, at state: RelayChannelState) {
    guard !terms.leadsToPlace, !terms.closed,
      !neighbours.contains(where: { $0.channel == terms.id })
    else { return }
    var neighbour = FundNeighbour()
    (neighbour.channel, neighbour.sent, neighbour.received) = (terms.id, state.sent, state.received)
    neighbour.posts = terms.messageTypes.contains {
      Self.postingTypes.contains($0) || $0 == MemberCallMessage.name
    }
    neighbours.append(neighbour)
  }

  fileprivate var unchanged: Refusal {
    Refusal(Records.duplicate, field: "round", value: "\(round)")
  }
}

extension FundNeighbour {
  package var hold: String { "channel:\(channel)" }
}

extension FundStatedOrder {
  package var hold: String { "order:\(bank):\(number)" }
}

extension Registers {
  /// Whether an organisation pays claims or records invoices on this chain.
  package func letHold(_ organisation: String) -> Bool {
    records.contains {
      [FundContract.name, InvoiceContract.name].contains($0.kind) && $0.chain.isEmpty
        && speaks(organisation, for: $0.organisation)
    }
  }
}
