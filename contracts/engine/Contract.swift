public import LedgerModel
public import SwiftProtobuf
public import Wire

/// A set of methods over the assets of its namespaces, and all that others need to know of it (D11,
/// D23): nodes, routers, clients and the command line read declarations only.
public struct Contract: Sendable {
  /// What calls name, e.g. `invoice`.
  public let name: String
  /// In the order of the generated reference.
  public let methods: [Method]
  /// What it refuses with.
  public let codes: [Refusal.Code]
  /// What it says to other chains.
  let messages: [any MessageType.Type]
  /// What it keeps, so that nodes know who may ask for it.
  public let assets: [AssetKind]
  /// The kinds of registers that it asks who speaks for a name, with the role of those who do.
  public let registers: [(kind: String, role: String)]
  /// The newest version on which its methods may branch. No declaration shows a branch.
  private(set) var newestChange: UInt64 = 1

  /// A contract that says nothing to other chains.
  public init(
    _ name: String, methods: [Method], codes: [Refusal.Code] = [], assets: [AssetKind] = []
  ) {
    self.init(name, methods: methods, codes: codes, assets: assets, messages: [])
  }

  init(
    _ name: String, methods: [Method] = [], codes: [Refusal.Code] = [], assets: [AssetKind] = [],
    registers: [(kind: String, role: String)] = [], messages: [any MessageType.Type] = []
  ) {
    self.registers = registers
    self.name = name
    self.methods = methods
    self.codes = codes
    self.assets = assets
    self.messages = messages
  }

  /// The facts of its records; none if it keeps no records.
  public var facts: [Schema.Field] {
    let value = Schema.fields(of: assets.first?.value?.protoMessageName ?? "")
    return Schema.fields(of: value.first { $0.name == "facts" }?.type ?? "")
  }

  /// The types of its packets.
  public var messageNames: [String] { messages.map { $0.name } }

  /// The contract as a version of the rules has it.
  func form(in version: UInt64) -> Contract {
    with(methods: methods.compactMap { $0.form(in: version) })
  }

  func with(methods: [Method]) -> Contract {
    Contract(
      name, methods: methods, codes: codes, assets: assets, registers: registers,
      messages: messages)
  }

  func branching(upTo version: UInt64) -> Contract {
    var contract = self
    contract.newestChange = version
    return contract
  }

  /// The method of this name.
  public func method(_ name: String) -> Method? {
    methods.first { $0.name == name }
  }
}

/// One thing that members can do: its argument message, who may do it, and which assets it touches.
///
/// - Source: docs/spec/08-contracts.md, rules E1 to E6.
public struct Method: Sendable {
  public let name: String
  /// Roles of which the caller needs one; empty: every valid member may call.
  public let roles: [String]
  /// Whether members of other chains may call it as the members that they are here: it needs no
  /// content, and nothing but what its arguments name.
  public let isOpenAbroad: Bool
  /// The change in which this body took the place of another, for `RuleBook.without`.
  var replacedIn: RuleChange?
  /// The message that its arguments are.
  public let arguments: any Message.Type
  /// What it does to a record's status; `nil` if that is not what it is for.
  public let transition: Transition?
  var decode: @Sendable ([UInt8]) throws(Refusal) -> DecodedCall
  /// The type that its body and its amendments take: the message, or a value made from it.
  let decodedType: any Sendable.Type
  /// The version of the rules that it runs under. As declared, the first one that has this form.
  var rules: UInt64 = 1
  /// A faster way for its usual calls, if they come in bulk.
  package internal(set) var bulk: BulkForm?
  /// Its forms in earlier versions, the oldest first.
  var earlier: [Method] = []

  /// Declares a method.
  /// - Parameters:
  ///   - isOpenAbroad: Whether members of other chains may call it as who they are here.
  ///   - transition: What it does to a record's status, for people and tests.
  ///   - touches: Every asset that `perform` may read or append to, members included.
  ///   - derives: Assets beside these whose names follow from states of `touches`, as a counter's
  ///     next one does. They are known only when the call's turn comes. It is asked again with what
  ///     it named, `Limits.derivations` times at most.
  ///   - signatureChecks: How many checks of signatures a call may cost at most (X7).
  ///   - perform: Reads and appends through the scope, or refuses. It sees no clock, chance, disk.
  public init<Arguments: WireMessage>(
    _ name: String, roles: [String] = [], isOpenAbroad: Bool = false, arguments: Arguments.Type,
    transition: Transition? = nil,
    touches: @escaping @Sendable (Arguments) -> [AssetID],
    derives: (@Sendable (Arguments, _ state: (AssetID) -> AssetValue?) -> [AssetID])? = nil,
    signatureChecks: @escaping @Sendable (Arguments) -> Int = { _ in 0 },
    perform: @escaping @Sendable (Arguments, inout CallScope) throws(Refusal) -> Void
  ) {
    self.init(
      name, roles: roles, isOpenAbroad: isOpenAbroad, reading: { (call: Arguments) in call },
      transition: transition, touches: touches, derives: derives,
      signatureChecks: signatureChecks, perform: perform)
  }

  /// Declares a method whose body and amendments share a value that is made once for each call.
  init<Arguments: WireMessage, Decoded: Sendable>(
    _ name: String, roles: [String], isOpenAbroad: Bool = false,
    reading read: @escaping @Sendable (Arguments) -> Decoded, transition: Transition? = nil,
    touches: @escaping @Sendable (Decoded) -> [AssetID],
    derives: (@Sendable (Decoded, _ state: (AssetID) -> AssetValue?) -> [AssetID])?,
    signatureChecks: @escaping @Sendable (Decoded) -> Int = { _ in 0 },
    perform: @escaping @Sendable (Decoded, inout CallScope) throws(Refusal) -> Void
  ) {
    self.name = name
    self.roles = roles
    self.isOpenAbroad = isOpenAbroad
    arguments = Arguments.self
    decodedType = Decoded.self
    self.transition = transition
    decode = { (bytes) throws(Refusal) -> DecodedCall in
      let decoded: Decoded
      do {
        decoded = read(try Arguments(strict: bytes, limit: Limits.argumentBytes))
      } catch {
        throw Refusal(
          .malformedArguments, field: Arguments.protoMessageName, value: "\(bytes.count) bytes")
      }
      return DecodedCall(
        arguments: decoded, touches: touches(decoded),
        derives: derives.map { derives in { @Sendable state in derives(decoded, state) } },
        signatureChecks: signatureChecks(decoded),
        perform: { (scope) throws(Refusal) in try perform(decoded, &scope) })
    }
  }

  /// X3. Refuses a caller who has none of the roles, or whom a restriction keeps out.
  /// - Parameter contract: The name of the contract whose method this is.
  public func permit(
    _ caller: Member, of contract: String, _ permissions: Permissions
  ) throws(Refusal) {
    guard roles.isEmpty || roles.contains(where: caller.roles.contains) else {
      throw Refusal(
        .notPermitted, field: "roles",
        value: "\(caller.id) needs \(roles.joined(separator: " or "))")
    }
    try permissions.check(caller, contract: contract, method: name)
  }

  /// Decodes the arguments; from then on the call is ready to run.
  public func prepare(_ arguments: [UInt8]) throws(Refusal) -> DecodedCall {
    var call = try decode(arguments)
    call.rules = rules
    return call
  }
}

/// The assets that are loaded, for a method that derives further ones.
typealias AssetLookup = (AssetID) -> AssetValue?

/// How a method changes the status of a record.
public struct Transition: Hashable, Sendable {
  /// Names of the statuses in which it is possible; empty for what begins a record.
  public let from: [String]
  public let to: String
  /// Whether another member must do it than those who worked on the record before.
  public let needsAnother: Bool
}

/// A call with its arguments decoded and its assets known, before anything is read.
public struct DecodedCall: Sendable {
  /// A value of the method's `decodedType`.
  let arguments: any Sendable
  public let touches: [AssetID]
  let derives: (@Sendable (_ state: (AssetID) -> AssetValue?) -> [AssetID])?
  /// How many checks of signatures the call may cost at most.
  public let signatureChecks: Int
  var perform: @Sendable (inout CallScope) throws(Refusal) -> Void
  /// The version of the rules that it runs under.
  var rules: UInt64 = 1

  /// Whether it may have assets beside `touches`.
  public var derivesAssets: Bool { derives != nil }

  /// Assets beside `touches` that the call may read or append to, as values are now.
  /// - Parameter state: The state of an asset of `touches`, with what earlier calls appended.
  public func derived(_ state: (AssetID) -> AssetValue?) -> [AssetID] { derives?(state) ?? [] }

  /// Runs the call over assets already loaded.
  /// - Returns: What it appended, in order. Nothing of it has taken effect yet.
  public func run(_ scope: consuming CallScope) throws(Refusal) -> [PendingEvent] {
    var scope = scope
    scope.rules = rules
    try perform(&scope)
    return scope.pending
  }
}

/// An event that a call wants appended, with the asset's value after it.
public struct PendingEvent: Hashable, Sendable {
  public let asset: AssetID
  public let operation: String
  /// The open part of the value.
  public let value: [UInt8]
  /// Its closed part; empty for most assets.
  public let closed: [UInt8]
  public let details: [UInt8]
  /// Whose doing it is.
  public let actor: String

  public init(
    asset: AssetID, operation: String, value: [UInt8], closed: [UInt8] = [], details: [UInt8],
    actor: String
  ) {
    self.asset = asset
    self.operation = operation
    self.value = value
    self.closed = closed
    self.details = details
    self.actor = actor
  }
}

extension PendingEvent {
  /// What the event makes of its asset.
  public func value(after before: AssetValue?) -> AssetValue {
    AssetValue(value: value, closed: closed, eventCount: (before?.eventCount ?? 0) + 1)
  }
}
