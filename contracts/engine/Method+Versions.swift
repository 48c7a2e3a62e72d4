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
    var method = self
    method.rules = version
    method.earlier = former.map { $0.earlier + ($0.rules < version ? [$0] : []) } ?? []
    return method
  }

  /// The method with more checks and effects around it, from a version on.
  /// - Parameters:
  ///   - touches: Further assets that the arguments name.
  ///   - derives: Further assets that follow from values.
  ///   - perform: Carries out the call, and with `former` the part that it had before.
  func amended<Arguments: WireMessage & Sendable>(
    in version: UInt64, _ type: Arguments.Type,
    touches: @escaping @Sendable (Arguments) -> [AssetID] = { _ in [] },
    derives: (@Sendable (Arguments, AssetLookup) -> [AssetID])? = nil,
    perform:
      @escaping @Sendable (Arguments, inout CallScope, _ former: Former) throws(Refusal) ->
      Void
  ) -> Method {
    precondition(arguments == type, "\(name) takes another type")
    var method = since(version, replacing: self)
    method.bulk = nil
    method.decode = { [decode] (bytes) throws(Refusal) -> DecodedCall in
      let former = try decode(bytes)
      guard let call = try? Arguments(strict: bytes, limit: Limits.argumentBytes) else {
        return former
      }
      let all = derives.map { derives in
        { @Sendable (state: AssetLookup) in former.derived(state) + derives(call, state) }
      }
      return DecodedCall(
        touches: former.touches + touches(call), derives: all ?? former.derives,
        signatureChecks: former.signatureChecks,
        perform: { (scope) throws(Refusal) in try perform(call, &scope, former.perform) })
    }
    return method
  }

  /// The method whose arguments get further fields in a version. Until then they are malformed, as
  /// they are for a program that does not know these fields.
  func widened<Arguments: WireMessage & Sendable>(
    in version: UInt64, by usesFields: @escaping @Sendable (Arguments) -> Bool
  ) -> Method {
    var former = self
    former.bulk = nil
    former.decode = { [decode] (bytes) throws(Refusal) -> DecodedCall in
      if let call = try? Arguments(strict: bytes, limit: Limits.argumentBytes), usesFields(call) {
        throw Refusal(
          .malformedArguments, field: Arguments.protoMessageName, value: "\(bytes.count) bytes")
      }
      return try decode(bytes)
    }
    return since(version, replacing: former)
  }

  /// The form that it has in a version; `nil` if that has no such method.
  func form(in version: UInt64) -> Method? {
    var form = (earlier + [self]).last { $0.rules <= version }
    form?.rules = version
    form?.earlier = []
    return form
  }
}
