internal import BuiltinContracts
package import LedgerClient
package import LedgerModel
package import SwiftProtobuf
internal import Wire
package import Wording

/// Calls that take effect together or not at all. A workflow makes the plan; its caller submits or
/// rehearses it.
package struct Plan: Sendable {
  /// The entry of `skipped` for a member who may not read all that the calls change.
  package static let unreadCause: String = "query.not_permitted"
  /// Claims under one signature: their derived assets fit an organisation's share of a block.
  package static let claimsAtOnce: Int = 256

  /// The way to make a plan again after the ledger has refused it as out of date.
  package struct Renewal: Sendable {
    /// The code of that refusal.
    package let code: String
    let plan: @Sendable () async throws -> Plan

    package init(code: String, plan: @escaping @Sendable () async throws -> Plan) {
      self.code = code
      self.plan = plan
    }
  }

  /// Records that colleagues must be able to read once the plan takes effect.
  package struct Sharing: Sendable {
    package var records: [AssetID]
    /// Lets the colleagues read the records. It runs when the plan is signed.
    let share: @Sendable ([AssetID], Session) async throws -> Void

    package init(
      records: [AssetID], share: @escaping @Sendable ([AssetID], Session) async throws -> Void
    ) {
      self.records = records
      self.share = share
    }
  }

  package var calls: [Transaction.Call]
  package private(set) var attachments: [[UInt8]]
  /// The asset whose trail records this call, with its arguments as details. A repeated call finds
  /// its earlier receipt there.
  package var trail: AssetID?
  /// A refusal that counts as "done already" for this plan, although its code does not say so.
  package var repetition: (code: String, value: String)?
  package var renewal: Renewal?
  package var sharing: Sharing?
  /// The question that a person must answer before the plan is signed.
  package var approval: Approval?
  package var warnings: [StepWarning] = []
  /// The causes that a dry run has not checked in full.
  package var skipped: [String] = []

  package init(_ prepared: PreparedCall) {
    calls = [prepared.call]
    attachments = prepared.attachments
  }

  /// A call of a method that every kind of record has, or that a declaration names.
  package init(_ contract: String, _ method: String, _ arguments: some Message) {
    calls = [Transaction.Call(contract: contract, method: method, arguments: arguments.encoded)]
    attachments = []
  }

  package var isJoint: Bool { calls.count > 1 }

  package static func + (first: Plan, second: Plan) -> Plan {
    var plan = first
    plan.calls += second.calls
    plan.attachments += second.attachments
    plan.sharing?.records += second.sharing?.records ?? []
    plan.sharing = plan.sharing ?? second.sharing
    plan.approval = first.approval ?? second.approval
    plan.warnings += second.warnings
    return plan
  }
}

/// A finding that does not stop a step.
package struct StepWarning: Encodable, Sendable {
  package let cause: String
  package let text: Words
  /// Whether the step passes only despite differences.
  package let overridden: Bool

  package init(cause: String, text: Words, overridden: Bool) {
    self.cause = cause
    self.text = text
    self.overridden = overridden
  }
}

extension MethodHandle {
  /// A call of the method, with the arguments that `fill` sets.
  package func callAsFunction(_ fill: (inout Arguments) throws -> Void) rethrows -> Plan {
    Plan(contract, name, try Arguments.with(fill))
  }

  /// A call of the method, with a content beside it.
  package func callAsFunction(_ arguments: Arguments, sealing content: SealedContent) -> Plan {
    let call = Transaction.Call(
      contract: contract, method: name, arguments: arguments.encoded,
      attachments: [content.attachmentDigest])
    return Plan(PreparedCall(call: call, attachments: [content.attachment]))
  }
}

extension Array {
  /// The elements in order, at most `size` in each chunk.
  package func chunks(of size: Int) -> [[Element]] {
    stride(from: 0, to: count, by: size).map { Array(self[$0...].prefix(size)) }
  }
}
