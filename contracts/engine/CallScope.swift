public import Cryptography
public import LedgerModel
internal import SwiftProtobuf
public import Wire

/// What a method can see and do: its declared assets, its caller, and the block's height and time.
public struct CallScope: Sendable {
  public let chainID: Digest
  /// The chain's name towards other chains, which a successor keeps.
  public let lineageID: Digest
  /// Who signed: a member, or a validator by itself.
  public private(set) var caller: Member
  public let height: UInt64
  /// The block's time, milliseconds since 1970: the only clock there is (D16).
  public let timeMs: UInt64
  /// Digests of what travels beside the arguments.
  public private(set) var attachments: [Digest]
  public let suite: any CryptoSuite
  /// What joint decisions say in this epoch.
  public let standing: Standing
  /// The version of the rules that the call runs under.
  var rules: UInt64 = 1
  /// Set only by `RuleBook.without`.
  var disabledChange: RuleChange?
  private let contracts: [String: Contract]
  private let touches: [AssetID]
  /// The same, where they are too many to search one by one.
  private let many: Set<AssetID>?
  private let read: @Sendable (AssetID) -> AssetValue?
  private(set) var pending: [PendingEvent] = []

  /// - Parameters:
  ///   - contracts: Those that can be called now, by name.
  ///   - read: The assets as they are before this call; asked for declared assets only.
  public init(
    chainID: Digest, caller: Member, height: UInt64, timeMs: UInt64, attachments: [Digest],
    suite: any CryptoSuite, standing: Standing = Standing(), contracts: [String: Contract] = [:],
    lineageID: Digest? = nil, touches: [AssetID],
    read: @escaping @Sendable (AssetID) -> AssetValue?
  ) {
    self.chainID = chainID
    self.lineageID = lineageID ?? chainID
    self.caller = caller
    self.height = height
    self.timeMs = timeMs
    self.attachments = attachments
    self.suite = suite
    self.standing = standing
    self.contracts = contracts
    self.touches = touches
    many = touches.count > 32 ? Set(touches) : nil
    self.read = read
  }

  /// Whether the chain has turned a safeguard on.
  func has(_ safeguard: Safeguard) -> Bool {
    rules > 1 && standing.settings.safeguards.contains(safeguard)
  }

  /// A method as the rules of this block have it; `nil` if they have none of this name.
  public func method(_ name: String, of contract: String) -> Method? {
    contracts[contract]?.method(name)
  }

  /// The bytes of the asset's value, with what this call has appended so far.
  public func bytes(of asset: AssetID) -> [UInt8]? {
    precondition(declares(asset), "a method reads only assets it declares: \(asset)")
    return pending.last(where: { $0.asset == asset })?.value ?? read(asset)?.value
  }

  /// The asset's value, with what this call has appended so far.
  public func value<Value: WireMessage>(of asset: AssetID, as type: Value.Type) -> Value? {
    bytes(of: asset).map { decoded($0, of: asset) }
  }

  /// How many events the asset's trail had before this call.
  func eventCount(of asset: AssetID) -> UInt64 {
    precondition(declares(asset), "a method reads only assets it declares: \(asset)")
    return read(asset)?.eventCount ?? 0
  }

  /// The closed part of the asset's value, which few may see; empty if it has none.
  func closed<Value: WireMessage>(of asset: AssetID, as type: Value.Type) -> Value {
    decoded(closedBytes(of: asset), of: asset)
  }

  private func closedBytes(of asset: AssetID) -> [UInt8] {
    precondition(declares(asset), "a method reads only assets it declares: \(asset)")
    return pending.last(where: { $0.asset == asset })?.closed ?? read(asset)?.closed ?? []
  }

  /// The asset as this call has left it so far; `nil` also for one that it has not declared.
  func declared(_ asset: AssetID) -> AssetValue? {
    guard declares(asset) else { return nil }
    return pending.last { $0.asset == asset }?.value(after: read(asset)) ?? read(asset)
  }

  func declares(_ asset: AssetID) -> Bool {
    many?.contains(asset) ?? touches.contains(asset)
  }

  private func decoded<Value: WireMessage>(_ bytes: [UInt8], of asset: AssetID) -> Value {
    do {
      return try Value(strict: bytes, limit: Limits.valueBytes)
    } catch {
      preconditionFailure("the value of \(asset) was written by this contract: \(error)")
    }
  }

  /// The registered member of this id, which the method must have declared.
  public func member(_ id: String, field: String) throws(Refusal) -> Member {
    let asset = Member.asset(id)
    precondition(declares(asset), "a method reads only assets it declares: \(asset)")
    guard let state = read(asset) else {
      throw Refusal(.unknownMember, field: field, value: id)
    }
    do {
      return try Member(decoding: state.value)
    } catch {
      preconditionFailure("the value of \(asset) was written by the registry: \(error)")
    }
  }

  /// Refuses unless the caller's organisation speaks for a name on this chain.
  /// - Throws: `contract.other_register`, which names who does.
  public func checkRegister(
    _ kind: String, _ name: String, field: String
  ) throws(Refusal) {
    guard let register = standing.registers.register(kind, for: name) else {
      throw Refusal(.otherRegister, field: field, value: "\(name), which is given to nobody")
    }
    guard register.chain.isEmpty else {
      throw Refusal(
        .otherRegister, field: field,
        value: "\(name), which chain \(register.chain.octets.prefix(4).hex) records")
    }
    guard standing.registers.speaks(caller.organisation, for: register.organisation) else {
      throw Refusal(.otherRegister, field: field, value: "\(name), of \(register.organisation)")
    }
  }

  /// Refuses unless the registers say that another chain records a name (D21).
  func checkOrigin(_ kind: String, _ name: String, is chain: [UInt8], field: String) throws(Refusal)
  {
    let register = standing.registers.register(kind, for: name)
    guard register?.chain.octets == chain else {
      let holder = register.map { $0.chain.isEmpty ? "this chain" : $0.chain.octets.prefix(4).hex }
      throw Refusal(.otherRegister, field: field, value: "\(name), of \(holder ?? "nobody")")
    }
  }

  /// Carries out the joint decision that a record counts no longer, which must be declared. It
  /// serves once.
  public mutating func useAnnulment(of record: AssetID) throws(Refusal) {
    let asset = Annulment.asset(of: record)
    guard var decision = value(of: asset, as: WireAnnulment.self), !decision.done else {
      throw Refusal(.notDecided, field: "record", value: "\(record)")
    }
    decision.done = true
    try append(to: asset, Annulment.method, value: decision, details: decision)
  }

  /// Appends an event to the asset's trail and gives the asset a new value; its closed part stays.
  public mutating func append(
    to asset: AssetID, _ operation: String, value: some WireMessage, details: some WireMessage
  ) throws(Refusal) {
    try append(
      to: asset, operation, bytes: value.encoded, closed: nil, details: details.encoded)
  }

  /// The same with another closed part, which few may see.
  mutating func append(
    to asset: AssetID, _ operation: String, value: some WireMessage, closed: some WireMessage,
    details: some WireMessage
  ) throws(Refusal) {
    try append(
      to: asset, operation, bytes: value.encoded, closed: closed.encoded, details: details.encoded)
  }

  /// The same for encoded messages.
  /// - Parameter closed: `nil` to keep the closed part.
  mutating func append(
    to asset: AssetID, _ operation: String, bytes: [UInt8], closed: [UInt8]?, details: [UInt8]
  ) throws(Refusal) {
    precondition(declares(asset), "a method appends only to assets it declares: \(asset)")
    let closed = closed ?? closedBytes(of: asset)
    guard bytes.count <= Limits.valueBytes, closed.count <= Limits.closedBytes else {
      throw Refusal(.tooLarge, field: "\(asset)", value: "\(bytes.count + closed.count) bytes")
    }
    pending.append(
      PendingEvent(
        asset: asset, operation: operation, value: bytes, closed: closed,
        details: details, actor: caller.id))
  }

  /// Changes the value that this call's newest event gave an asset, if there is such an event.
  mutating func revise<Value: WireMessage>(
    _ asset: AssetID, _ change: (inout Value) -> Void
  ) throws(Refusal) {
    guard let index = pending.lastIndex(where: { $0.asset == asset }) else { return }
    let event = pending[index]
    var value: Value = decoded(event.value, of: asset)
    change(&value)
    let bytes = value.encoded
    guard bytes.count <= Limits.valueBytes else {
      throw Refusal(.tooLarge, field: "\(asset)", value: "\(bytes.count) bytes")
    }
    pending[index] = PendingEvent(
      asset: asset, operation: event.operation, value: bytes, closed: event.closed,
      details: event.details, actor: event.actor)
  }

  /// Gives this call's newest event of an asset another closed part, and other details.
  mutating func revise(_ asset: AssetID, closed: some WireMessage, details: some WireMessage)
    throws(Refusal)
  {
    guard let index = pending.lastIndex(where: { $0.asset == asset }) else { return }
    let (event, closed) = (pending[index], closed.encoded)
    guard closed.count <= Limits.closedBytes else {
      throw Refusal(.tooLarge, field: "\(asset)", value: "\(closed.count) bytes")
    }
    pending[index] = PendingEvent(
      asset: asset, operation: event.operation, value: event.value, closed: closed,
      details: details.encoded, actor: event.actor)
  }

  /// Appends an event that leaves the asset's value as it is; nothing if there is no such asset.
  mutating func note(in asset: AssetID, _ operation: String, details: some WireMessage) {
    guard let value = bytes(of: asset) else { return }
    pending.append(
      PendingEvent(
        asset: asset, operation: operation, value: value, closed: closedBytes(of: asset),
        details: details.encoded, actor: caller.id))
  }

  /// Carries out another method's call as another member, over what this call has appended so far.
  /// It has no attachments; its assets are among those that this method declares.
  public mutating func perform(_ call: DecodedCall, as member: Member) throws(Refusal) {
    precondition(call.signatureChecks == 0, "a call within a call brings no checks of its own")
    var scope = self
    scope.caller = member
    scope.attachments = []
    try call.perform(&scope)
    pending = scope.pending
  }
}

extension WireMessage {
  /// `nil` for an asset that does not exist.
  package init?(stored bytes: [UInt8]?) {
    guard let bytes, let value = try? Self(strict: bytes, limit: Limits.valueBytes) else {
      return nil
    }
    self = value
  }
}
