package import Cryptography
package import LedgerModel
internal import Wire

/// A method's usual case, over a view of its arguments and without an object for any field.
///
/// It appends exactly what the plain method would, or gives the call up to that method. It never
/// refuses: refusals are hashed, so they have one source.
/// - Source: docs/spec/08-contracts.md, "Bulk forms".
package final class BulkForm: Sendable {
  /// Checks the arguments and names their assets. False gives the call up.
  typealias Naming = @Sendable (Span<UInt8>, inout AssetTable) -> Bool
  /// Gets arguments that `Naming` has accepted. False gives the call up, and undoes its events.
  typealias Performing = @Sendable (Span<UInt8>, BulkCall, inout AssetTable) -> Bool

  private let name: Naming
  private let perform: Performing
  /// The same method's bulk form under a version of the rules.
  let inVersion: @Sendable (UInt64) -> BulkForm

  init(
    inVersion: @escaping @Sendable (UInt64) -> BulkForm, name: @escaping Naming,
    perform: @escaping Performing
  ) {
    (self.inVersion, self.name, self.perform) = (inVersion, name, perform)
  }

  /// - Returns: The numbers of the names; `nil` if the call is for the plain method.
  package func nameAssets(of arguments: Span<UInt8>, in table: inout AssetTable) -> Range<Int>? {
    let first = table.nameCount
    return name(arguments, &table) ? first..<table.nameCount : nil
  }

  /// Carries out a call whose assets are loaded.
  /// - Returns: The number of its events; `nil` if the call is for the plain method.
  package func run(
    call index: Int, of transaction: Transaction, _ named: Range<Int>, by caller: BulkCaller,
    contracts: [String: Contract], in table: inout AssetTable
  ) -> Int? {
    let (entry, body, start) = (
      transaction.callList.entries[index], transaction.body, table.logSize
    )
    guard caller.isPermitted(entry, in: self, contracts) else { return nil }
    let call = BulkCall(
      caller: caller, named: named,
      attachments: transaction.callList.digests[entry.attachments],
      cause: AssetTable.Cause(
        transactionID: transaction.id, callIndex: index, actor: table.write(text: caller.member.id))
    )
    guard perform(body.span.extracting(entry.arguments), call, &table) else {
      table.undo(from: start)
      return nil
    }
    return Int(table.logSize - start)
  }
}

/// The context that a bulk form gets with the arguments of a call.
struct BulkCall {
  let caller: BulkCaller
  /// The numbers of its assets, in the order in which it named them.
  let named: Range<Int>
  let attachments: ArraySlice<Digest>
  let cause: AssetTable.Cause
}

/// A member during one block, with the plain checks that its last calls have passed.
package final class BulkCaller {
  /// Checks that depend only on the caller, the standing and one text.
  enum Check: Int, CaseIterable {
    case region, register, institution
  }

  package let member: Member
  /// The size of a data key that is wrapped to a member.
  let wrappedKeyBytes: Int
  let longestPrefix: Int
  /// Has no assets, and no block.
  let scope: CallScope
  private(set) lazy var ownKeyID: [UInt8] = Member.keyID(of: member.sealingKey, suite: scope.suite)
  private var permitted: BulkForm?
  private var passed: [[UInt8]?] = []
  private var recipient: (value: Range<Int>, keyID: [UInt8])?

  package init(_ member: Member, standing: Standing, suite: any CryptoSuite) {
    self.member = member
    wrappedKeyBytes = suite.symmetricKeyByteCount + suite.wrapOverheadByteCount
    longestPrefix = standing.registers.longestPrefix
    scope = CallScope(
      chainID: .zero, caller: member, height: 0, timeMs: 0, attachments: [], suite: suite,
      standing: standing, touches: [], read: { _ in nil })
  }

  /// Runs a plain check, unless the same text passed it last.
  func passes(
    _ check: Check, _ text: Span<UInt8>, plain: (String, CallScope) throws -> Void
  ) -> Bool {
    if let last = passed[check.rawValue], text.hasBytes(of: last.span) { return true }
    let copy = text.text
    guard (try? plain(copy, scope)) != nil else { return false }
    passed[check.rawValue] = Array(copy.utf8)
    return true
  }

  /// The id of a member's sealing key; `nil` if the named asset holds no member.
  func keyID(ofMember name: Int, in table: borrowing AssetTable) -> [UInt8]? {
    guard let value = table[name]?.open else { return nil }
    if recipient?.value != value {
      guard let member = try? Member(decoding: Array(table.values.bytes[value])) else { return nil }
      recipient = (value, Member.keyID(of: member.sealingKey, suite: scope.suite))
    }
    return recipient?.keyID
  }

  /// X3. Another form's checks are forgotten.
  fileprivate func isPermitted(
    _ call: CallList.Entry, in form: BulkForm, _ contracts: [String: Contract]
  ) -> Bool {
    if permitted === form { return true }
    guard let method = contracts[call.contract]?.method(call.method),
      (try? method.permit(member, of: call.contract, scope.standing.permissions)) != nil
    else { return false }
    (permitted, passed) = (form, Check.allCases.map { _ in nil })
    return true
  }
}

extension Method {
  func with(bulk: BulkForm) -> Method {
    var method = self
    method.bulk = bulk
    return method
  }
}
