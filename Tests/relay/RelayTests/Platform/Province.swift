import Cryptography
import LedgerModel
import SwiftProtobuf
import TestSupport
import Wire

@testable import BuiltinContracts

/// The contracts of one chain over a dictionary, with a channel to the platform and one to each
/// other province. It has no blocks, signatures or proofs, so that many calls stay cheap.
final class Province {
  static let place = "ministry"
  static let amountFen: Int64 = 10_000
  static let startMs: UInt64 = 1_767_225_600_000
  static let hourMs: UInt64 = 3_600_000
  private static let suite = SuiteID.intl.suite

  static let fund = member("fund", of: "office", InvoiceContract.reimburser, RelayContract.sender)
  static let rival = member("rival", of: "rivals", InvoiceContract.reimburser, RelayContract.sender)
  static let gateway = member("gateway", of: "carriers", RelayContract.router, RelayContract.sender)

  /// That of the invoices which it records.
  let code: String
  let id: Digest
  var nowMs = Province.startMs
  private var standing = Standing()
  private var assets: [AssetID: AssetValue] = [:]

  /// - Parameter place: What the register of all invoices names.
  init(_ number: Int, place: String = Province.place) throws {
    code = "\(11 + number)060126"
    id = Self.suite.hash(.genesis, Array(code.utf8))
    let register = WireRegister.with { ($0.kind, $0.place) = ("invoice", place) }
    standing.registers = try Registers(
      decoding: WireRegisters.with { $0.registers = [register] }.encoded)
    put(WireMemberRecord(), at: Member.asset("fund"))
    for name in [Self.place, "bank"] {
      var terms = terms(name)
      terms.lead(to: name, through: Self.gateway.id, suite: Self.suite)
      put(terms, at: Channel.asset(name))
    }
  }

  private static func member(_ id: String, of organisation: String, _ roles: String...) -> Member {
    Member(
      id: id, organisation: organisation, roles: roles, region: .everywhere, signingKey: [],
      sealingKey: [])
  }

  private func terms(_ channel: String) -> WireChannelRecord {
    WireChannelRecord.with {
      ($0.id, $0.localChain) = (channel, id.bytes.data)
      ($0.window, $0.maxTimeoutMs) = (4_096, 24 * Self.hourMs)
      $0.messageTypes = ["invoice.post", "invoice.unpost", "invoice.feedback", "invoice.compare"]
    }
  }

  func channel(to other: Province) -> String { [code, other.code].sorted().joined(separator: "-") }

  private func trust(_ other: Province) {
    var terms = terms(channel(to: other))
    guard assets[Channel.asset(terms.id)] == nil else { return }
    terms.remoteChain = other.id.bytes.data
    put(terms, at: Channel.asset(terms.id))
    let record = WireChainRecord.with {
      ($0.chainID, $0.timeMs, $0.trustingMs) = (terms.remoteChain, Self.startMs, .max)
    }
    put(record, at: TrustedChain.asset(other.id.bytes))
  }

  private func put(_ value: some Message, closed: [UInt8] = [], at asset: AssetID) {
    assets[asset] = AssetValue(value: value.encoded, closed: closed, eventCount: 1)
  }
}

// Invoices.
extension Province {
  /// An invoice of 100 yuan, as this chain recorded it.
  func record(_ number: String) -> InvoiceFacts {
    var invoice = InvoiceState()
    invoice.facts = Exchange.facts(number, Self.amountFen)
    invoice.facts.code = code
    put(invoice, closed: Exchange.subjects.encoded, at: invoice.facts.asset)
    return invoice.facts
  }

  /// Gives another chain its copy, as `invoice.share` does.
  func share(_ facts: InvoiceFacts, with other: Province) {
    guard other !== self, other.assets[facts.asset] == nil else { return }
    trust(other)
    other.trust(self)
    var copy = InvoiceState()
    (copy.facts, copy.head.origin.chain) = (facts, id.bytes.data)
    other.put(copy, at: facts.asset)
    let back = RelayPacket.with {
      ($0.sourceChain, $0.destinationChain) = (other.id.bytes.data, id.bytes.data)
    }
    let name = InvoiceRemoteLock.with { ($0.code, $0.number) = (facts.code, facts.number) }
    put(RelaySentMessage.with { $0.status = .delivered }, at: back.shareBack(of: name))
  }

  func value<Value: Message>(of asset: AssetID, as type: Value.Type) throws -> Value {
    try Value(strict: assets[asset]?.value ?? [], limit: Limits.valueBytes)
  }

  func invoice(_ asset: AssetID) throws -> InvoiceState {
    try value(of: asset, as: InvoiceState.self)
  }

  func events(_ asset: AssetID) -> UInt64 { assets[asset]?.eventCount ?? 0 }
}

extension InvoiceFacts {
  var asset: AssetID { InvoiceContract.asset(code: code, number: number) }
}

// Calls.
extension Province {
  /// Calls a method in the form that the tested rules have, with its roles checked.
  func call(
    _ method: Method, _ arguments: some Message, by member: Member = Province.fund
  ) throws(Refusal) {
    try method.permit(member, of: "", standing.permissions)
    let contracts = BuiltinContracts.rules.contracts(ofVersion: TestRules.version).values
    let form = contracts.compactMap { $0.method(method.name) }.first {
      $0.arguments == method.arguments
    }
    guard let form else { throw Refusal(.unknownMethod, field: "method", value: method.name) }
    let call = try form.prepare(arguments.encoded)
    try run(call.touches + call.derived { assets[$0] }, by: member, call.perform)
  }

  private func run(
    _ touches: [AssetID], by member: Member, _ body: (inout CallScope) throws(Refusal) -> Void
  ) throws(Refusal) {
    let loaded = touches.reduce(into: [AssetID: AssetValue]()) { $0[$1] = assets[$1] }
    var scope = CallScope(
      chainID: id, caller: member, height: 1, timeMs: nowMs, attachments: [], suite: Self.suite,
      standing: standing, touches: touches, read: { loaded[$0] })
    scope.rules = TestRules.version
    try body(&scope)
    for event in scope.pending { assets[event.asset] = event.value(after: assets[event.asset]) }
  }

  /// Sends a packet that lasts six hours.
  /// - Returns: The packet as the contract completed it.
  @discardableResult
  func send(
    _ type: String, _ body: some Message, over channel: String = Province.place,
    by member: Member = Province.gateway
  ) throws -> RelayPacket {
    let terms = try value(of: Channel.asset(channel), as: WireChannelRecord.self)
    var packet = RelayPacket.with {
      ($0.version, $0.sourceChain, $0.destinationChain) = (1, terms.localChain, terms.remoteChain)
      ($0.channel, $0.messageType, $0.body) = (channel, type, body.encoded.data)
      ($0.sender, $0.recipient, $0.policy, $0.purpose) = (member.id, "fund", "default", "报销")
      $0.timeoutMs = nowMs + 6 * Self.hourMs
    }
    packet.businessKey = RelayContract.businessKey(of: packet) ?? ""
    try call(RelayContract.send, RelaySend.with { $0.packet = packet }, by: member)
    let sequence = try value(of: RelayContract.channel(channel), as: RelayChannelState.self).sent
    return try sent(channel, sequence).packet
  }

  func sent(_ channel: String, _ sequence: UInt64) throws -> RelaySentPacket {
    try value(of: RelayContract.sent(channel, sequence), as: RelaySentPacket.self)
  }

  /// Sends a report as a router does.
  @discardableResult
  func send(
    _ report: PlaceReport, origin: Province, by member: Member = Province.gateway
  ) throws -> RelayPacket {
    let asset = InvoiceContract.asset(code: report.entry.code, number: report.entry.number)
    return try send(
      report.messageType, report.body(version: events(asset)),
      over: report.kind == .refusal ? channel(to: origin) : Self.place, by: member)
  }

  /// The gateway member says what the place answered.
  func settle(_ packet: RelayPacket, _ failure: RelayFailure, _ result: [UInt8] = []) throws {
    let call = RelaySettle.with {
      ($0.channel, $0.sequence) = (packet.channel, packet.sequence)
      ($0.failure, $0.result) = (failure, result.data)
    }
    try self.call(RelayContract.settle, call, by: Self.gateway)
  }

  /// What `relay.receive` does once a packet of another chain is proven.
  func receive(_ packet: RelayPacket) throws -> RelayAcknowledgement {
    var outcome = RelayAcknowledgement.with { $0.failure = .timedOut }
    guard nowMs < packet.timeoutMs, let type = RelayContract.messageType(packet.messageType) else {
      return outcome
    }
    let terms = try value(of: Channel.asset(packet.channel), as: WireChannelRecord.self)
    let touches =
      [type.delivery(packet), RelayContract.receivedKey(packet), Member.asset(packet.recipient)]
      + type.besides(packet, .received) + [FundContract.comparison]
    try run(touches, by: Self.gateway) { (scope) throws(Refusal) in
      let (failure, result) = try scope.deliver(
        packet, RelaySealed(), terms, isWhole: true, checking: RelayContract.comparisonCheck)
      (outcome.failure, outcome.result) = (failure, result.data)
    }
    return outcome
  }

  /// What `relay.acknowledge` and `relay.timeOut` do once the outcome is proven.
  func acknowledge(_ packet: RelayPacket, _ outcome: RelayAcknowledgement) throws {
    let record = try sent(packet.channel, packet.sequence)
    try run(RelayContract.settling(packet), by: Self.gateway) { (scope) throws(Refusal) in
      guard outcome.failure == .none else { return try scope.compensate(record, .failed, outcome) }
      try scope.settle(record, .acknowledged, "acknowledge", outcome)
      try RelayContract.messageType(packet.messageType)?.acknowledge(packet, outcome, &scope)
    }
  }
}

// What the fund does.
extension Province {
  /// Posts here, or by a packet to the invoice's origin.
  @discardableResult
  func post(
    _ facts: InvoiceFacts, _ id: String, _ fen: Int64, origin: Province
  ) throws -> RelayPacket? {
    guard origin === self else {
      let post = InvoiceRemotePost.with {
        ($0.code, $0.number, $0.amountFen) = (facts.code, facts.number, fen)
        ($0.unit, $0.postingID) = (Self.fund.organisation, id)
      }
      return try send("invoice.post", post, over: channel(to: origin), by: Self.fund)
    }
    let post = InvoicePost.with {
      ($0.code, $0.number, $0.amountFen, $0.postingID) = (facts.code, facts.number, fen, id)
    }
    try call(InvoiceContract.post, post)
    return nil
  }

  @discardableResult
  func unpost(_ facts: InvoiceFacts, _ id: String, origin: Province) throws -> RelayPacket? {
    guard origin === self else {
      let unpost = InvoiceRemoteUnpost.with {
        ($0.code, $0.number) = (facts.code, facts.number)
        ($0.unit, $0.postingID) = (Self.fund.organisation, id)
      }
      return try send("invoice.unpost", unpost, over: channel(to: origin), by: Self.fund)
    }
    let unpost = InvoiceUnpost.with {
      ($0.code, $0.number, $0.postingID) = (facts.code, facts.number, id)
    }
    try call(InvoiceContract.unpost, unpost)
    return nil
  }

  func reportPayment(
    _ facts: InvoiceFacts, _ id: String, _ fen: Int64, by member: Member = Province.fund,
    _ change: (inout InvoicePayment) -> Void = { _ in }
  ) throws {
    var call = InvoiceReportPayment()
    (call.code, call.number, call.postingID) = (facts.code, facts.number, id)
    (call.payment.timeMs, call.payment.amountFen) = (nowMs, fen)
    call.payment.transaction = "T-\(id)"
    change(&call.payment)
    try self.call(InvoiceContract.reportPayment, call, by: member)
  }
}
