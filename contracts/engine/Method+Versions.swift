internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

// X8. A contract declares each method in its newest form, which keeps the forms before it. What a
// call of an earlier version touches, refuses and appends never changes.

extension Method {
  /// A method's behaviour before its amendment.
  typealias Former = (inout CallScope) throws(Refusal) -> Void

  /// A method that the rules have from this version on.
  /// - Parameter former: Its form until then, if it had one.
  func since(_ version: UInt64, replacing former: Method? = nil) -> Method {
    precondition((former?.rules ?? 1) <= version, "declare the forms of \(name) oldest first")
    var method = self
    method.rules = version
    method.earlier = former.map { $0.earlier + ($0.rules < version ? [$0] : []) } ?? []
    return method
  }

  /// A method that a change has replaced as a whole.
  func since(_ change: RuleChange, replacing former: Method) -> Method {
    var method = since(change.since, replacing: former)
    method.replacedIn = change
    return method
  }

  /// The method with more checks and effects around it, from a version on.
  /// - Parameters:
  ///   - bulk: A bulk form that follows the amendment. A method that has one needs it.
  ///   - touches: Further assets that the arguments name.
  ///   - derives: Further assets that follow from values.
  ///   - perform: Carries out the call, and with `former` the part that it had before.
  func amended<Arguments: Sendable>(
    in version: UInt64, _ type: Arguments.Type, bulk: BulkForm? = nil,
    touches: @escaping @Sendable (Arguments) -> [AssetID] = { _ in [] },
    derives: (@Sendable (Arguments, AssetLookup) -> [AssetID])? = nil,
    perform:
      @escaping @Sendable (Arguments, inout CallScope, _ former: Former) throws(Refusal) ->
      Void
  ) -> Method {
    precondition(decodedType == type, "\(name) takes another type")
    precondition(bulk != nil || self.bulk == nil, "the amendment of \(name) needs a bulk form")
    var method = since(version, replacing: self)
    method.bulk = bulk
    method.decode = { [decode] (bytes) throws(Refusal) -> DecodedCall in
      let former = try decode(bytes)
      guard let call = former.arguments as? Arguments else {
        preconditionFailure("the method was declared with \(Arguments.self)")
      }
      let all = derives.map { derives in
        { @Sendable (state: AssetLookup) in former.derived(state) + derives(call, state) }
      }
      return DecodedCall(
        arguments: former.arguments, touches: former.touches + touches(call),
        derives: all ?? former.derives, signatureChecks: former.signatureChecks,
        perform: { (scope) throws(Refusal) in try perform(call, &scope, former.perform) })
    }
    return method
  }

  /// The method with further assets from a version on, for branches of its own body or of its
  /// other amendments. The parameters are those of `amended`.
  func loading<Arguments: Sendable>(
    in version: UInt64, _ type: Arguments.Type, bulk: BulkForm? = nil,
    touches: @escaping @Sendable (Arguments) -> [AssetID] = { _ in [] },
    derives: (@Sendable (Arguments, AssetLookup) -> [AssetID])? = nil
  ) -> Method {
    amended(
      in: version, type, bulk: bulk, touches: touches, derives: derives,
      perform: { (_, scope, former) throws(Refusal) in try former(&scope) })
  }

  /// The method with the further assets that a change needs, from that change's version on.
  func loading<Arguments: Sendable>(
    under change: RuleChange, _ type: Arguments.Type, bulk: BulkForm? = nil,
    touches: @escaping @Sendable (Arguments) -> [AssetID] = { _ in [] },
    derives: (@Sendable (Arguments, AssetLookup) -> [AssetID])? = nil
  ) -> Method {
    loading(in: change.since, type, bulk: bulk, touches: touches, derives: derives)
  }

  /// The method with a further step, which refuses nothing, for the assets that a call changed.
  /// A bulk form stays, so it must leave all calls that need the step to the plain one.
  /// - Parameter derives: Further assets that follow from the call's own.
  func followed(
    under change: RuleChange, derives: @escaping @Sendable ([AssetID], AssetLookup) -> [AssetID],
    by step: @escaping @Sendable (_ changed: [AssetID], inout CallScope) -> Void
  ) -> Method {
    var method = since(change.since, replacing: self)
    method.decode = { [decode] (bytes) throws(Refusal) -> DecodedCall in
      let former = try decode(bytes)
      return DecodedCall(
        arguments: former.arguments, touches: former.touches,
        derives: { state in
          let derived = former.derived(state)
          return derived + derives(former.touches + derived, state)
        },
        signatureChecks: former.signatureChecks,
        perform: { (scope) throws(Refusal) in
          try former.perform(&scope)
          if scope.has(change) { step(scope.pending.map(\.asset), &scope) }
        })
    }
    return method
  }

  /// The method whose arguments get further fields in a version. Until then they are malformed, as
  /// they are for a program that does not know these fields.
  /// - Parameter keepsBulk: The earlier bulk forms leave calls with these fields to the plain form.
  func widened<Arguments: WireMessage & Sendable>(
    in version: UInt64, keepsBulk: Bool = false,
    by usesFields: @escaping @Sendable (Arguments) -> Bool
  ) -> Method {
    var former = refusing(usesFields, keepsBulk)
    former.earlier = earlier.map { $0.refusing(usesFields, keepsBulk) }
    return since(version, replacing: former)
  }

  /// The same for arguments that grow with several versions.
  /// - Parameter rulesNeeded: The first version that knows all fields of the arguments.
  func widened<Arguments: WireMessage & Sendable>(
    upTo newest: UInt64 = RuleChange.newest, rulesNeeded: @escaping @Sendable (Arguments) -> UInt64
  ) -> Method {
    stride(from: 2, through: newest, by: 1).reduce(self) { method, version in
      method.widened(in: version) { (call: Arguments) in rulesNeeded(call) >= version }
    }
  }

  private func refusing<Arguments: WireMessage & Sendable>(
    _ usesFields: @escaping @Sendable (Arguments) -> Bool, _ keepsBulk: Bool
  ) -> Method {
    precondition(arguments == Arguments.self, "\(name) takes another type")
    var method = self
    // Its view of the arguments would accept the new fields.
    if !keepsBulk { method.bulk = nil }
    method.decode = { [decode] (bytes) throws(Refusal) -> DecodedCall in
      if let call = try? Arguments(strict: bytes, limit: Limits.argumentBytes), usesFields(call) {
        throw Refusal(
          .malformedArguments, field: Arguments.protoMessageName, value: "\(bytes.count) bytes")
      }
      return try decode(bytes)
    }
    return method
  }

  /// The method with a change switched off. A bulk form knows only versions, so it has none.
  func without(_ change: RuleChange, formerly former: Method?) -> Method {
    guard rules >= change.since else { return self }
    var method = replacedIn == change ? former ?? self : self
    method.bulk = nil
    method.decode = { [decode = method.decode] (bytes) throws(Refusal) -> DecodedCall in
      var call = try decode(bytes)
      call.perform = { [perform = call.perform] (scope) throws(Refusal) in
        scope.disabledChange = change
        try perform(&scope)
      }
      return call
    }
    return method
  }

  /// The form that it has in a version; `nil` if that has no such method.
  func form(in version: UInt64) -> Method? {
    guard var form = (earlier + [self]).last(where: { $0.rules <= version }) else { return nil }
    form.rules = version
    form.earlier = []
    form.bulk = form.bulk?.inVersion(version)
    return form
  }
}
