internal import Audit
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

/// An entry of a time line as auditors read it: who did what to which asset, when and why.
struct AuditLine: Encodable {
  enum Action: String, CaseIterable, Encodable {
    /// Sealed content was opened.
    case read
    /// Something went to another chain or onto paper.
    case export
    /// Rights to read were asked for, given, used or ended.
    case access
    case change
    case refusal

    var words: Words {
      switch self {
      case .read: "read"
      case .export: "exported"
      case .access: "access rights"
      case .change: "changed"
      case .refusal: "call refused"
      }
    }
  }

  let position: UInt64
  let time: String
  let height: UInt64
  let member: String
  let transaction: String
  private(set) var action = Action.change
  /// `nil` for a refused call.
  let asset: String?
  let operation: String
  /// Who did it at the member, by the member's word.
  private(set) var `operator`: String?
  /// The stated purpose or reason, or what else explains the entry.
  private(set) var reason: String?
  /// The consent under which a record was read, if the export has it.
  private(set) var authorisation: String?

  /// The lines of a part of a time line, which has each of its calls whole.
  static func lines(of entries: [AuditEntry]) -> [AuditLine] {
    // A record's event does not name the authorisation; another event of the same call does.
    var consents: [Call: String] = [:]
    for event in entries.compactMap(\.event)
    where event.operation == "use" && event.asset.namespace == AuthorisationContract.name {
      consents[Call(event)] = event.asset.key
    }
    return entries.map { entry in
      var line = AuditLine(entry)
      if line.action == .read { line.authorisation = entry.event.flatMap { consents[Call($0)] } }
      return line
    }
  }

  fileprivate struct Call: Hashable {
    let transaction: Digest
    let index: Int

    init(_ event: AssetEvent) { (transaction, index) = (event.transactionID, event.callIndex) }
  }

  private init(_ entry: AuditEntry) {
    (position, time, member) = (entry.position, isoTime(entry.timeMs), entry.member)
    switch entry.fact {
    case .event(let event):
      (height, transaction) = (event.height, event.transactionID.hex)
      (asset, operation) = ("\(event.asset)", event.operation)
      explain(event)
    case .receipt(let receipt):
      (height, transaction) = (receipt.height, receipt.transactionID.hex)
      (asset, operation) = (nil, "\(receipt.contract).\(receipt.method)")
      action = .refusal
      guard case .refused(let refused) = receipt.outcome else { return }
      let (field, value) = RefusedAmounts.shown(
        code: refused.code, field: refused.field, value: refused.value)
      reason = "\(refused.code): \(field) \(value.quoted)"
    }
  }

  private mutating func explain(_ event: AssetEvent) {
    let contract = BuiltinContracts.contract(keeping: event.asset.namespace)
    if event.operation == "use",
      event.asset.isRestrictedRecord || contract?.name == RelayContract.name
    {
      action = .read
      take(event.details(AuthorisationReason.self))
    } else if event.operation == "use", let use = event.details(AuthorisationUse.self) {
      action = .access
      take(use.reason)
    } else if ["send", "share"].contains(event.operation),
      let step = event.details(RelayStep.self), !step.messageType.isEmpty
    {
      action = .export
      reason = "\(step.messageType) \(step.channel)/\(step.sequence)"
    } else if event.actor == Governance.actor, let applied = event.details(WireAppliedChange.self),
      applied.hasChange
    {
      reason = "\(applied.change.words)"
    } else {
      if ["print", "exchangePaper"].contains(event.operation) { action = .export }
      if ["addReader", "removeReader"].contains(event.operation)
        || contract?.name == AuthorisationContract.name
      {
        action = .access
      }
      if let type = contract?.method(event.operation)?.arguments { explain(event, as: type) }
    }
  }

  private mutating func take(_ stated: AuthorisationReason?) {
    (reason, self.operator) = (stated?.purpose, stated?.operator)
  }

  /// Most events have their call's arguments as details. Kinds name these fields alike.
  private mutating func explain(_ event: AssetEvent, as type: any Message.Type) {
    let fields = Schema.fields(of: type.protoMessageName).map(\.name)
    let reasons = ["reason", "purpose", "denied", "member"]
    guard (reasons + ["operator", "draft"]).contains(where: fields.contains),
      let call = try? type.init(strict: event.details, limit: Limits.valueBytes)
    else { return }
    if let draft = (call as? any Drafting)?.draft {
      self.operator = draft.operator.isEmpty ? nil : draft.operator
    } else if let outline = try? Outline(call, .json) {
      self.operator = outline["operator"]?.words
      reason = reasons.lazy.compactMap { outline[$0]?.words }.first
    }
  }
}

extension AssetEvent {
  fileprivate func details<Details: WireMessage>(_ type: Details.Type) -> Details? {
    try? Details(strict: details, limit: Limits.valueBytes)
  }
}

extension BuiltinContracts {
  fileprivate static func contract(keeping namespace: String) -> Contract? { keepers[namespace] }

  private static let keepers = Dictionary(
    uniqueKeysWithValues: all.flatMap { contract in contract.assets.map { ($0.namespace, contract) }
    })
}

extension AuditFindings {
  /// Verifies an export, and hands its lines over in portions, each with its entry.
  init(
    reading next: @escaping () throws -> [UInt8], genesis: Genesis,
    lines take: ([(entry: AuditEntry, line: AuditLine)]) throws -> Void
  ) throws {
    var waiting: [AuditEntry] = []
    try self.init(
      reading: next, genesis: genesis,
      take: { portion in
        waiting += portion
        // The last call may go on in the next portion.
        let open = waiting.last?.event.map(AuditLine.Call.init)
        let end = waiting.lastIndex { open == nil || $0.event.map(AuditLine.Call.init) != open }
        let whole = Array(waiting.prefix(end.map { $0 + 1 } ?? 0))
        waiting.removeFirst(whole.count)
        try take(zip(whole, AuditLine.lines(of: whole)).map { ($0, $1) })
      })
    try take(zip(waiting, AuditLine.lines(of: waiting)).map { ($0, $1) })
  }
}
