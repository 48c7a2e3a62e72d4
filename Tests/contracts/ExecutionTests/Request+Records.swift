import BuiltinContracts
import Cryptography
import LedgerModel
import Wire

/// Calls that all kinds of records with statuses have.
extension TestChain {
  /// What a new record says beside its facts: one content, and the patient whom all concern.
  func draft(_ name: String, owner: String = "") throws -> (draft: RecordDraft, content: [UInt8]) {
    let content = Array("content of \(name)".utf8)
    var draft = RecordDraft()
    draft.name = name
    draft.owner = owner
    draft.contents = [try sealed(content, owner: owner.isEmpty ? "centre" : owner)]
    draft.subjects = Self.subjects
    draft.subjects.elements = [UInt8]().data
    return (draft, content)
  }

  /// A step of a record.
  func step(
    _ contract: String, _ step: String, _ record: String, version: UInt32 = 1,
    _ change: (inout RecordStep) -> Void = { _ in }
  ) -> Request {
    var call = RecordStep()
    call.record = record
    call.version = version
    change(&call)
    return Request(contract: contract, method: step, arguments: call.encoded)
  }
}

/// The settlement contract's calls. Settlement `460100:S1` belongs to invoice 1, and so on.
extension TestChain {
  static func settlement(_ number: String) -> AssetID {
    AssetID(namespace: SettlementContract.name, key: "460100:S\(number)")
  }

  /// Settles 100 yuan: 60 of the pooled fund, 30 of the account, 10 in cash.
  func settle(
    _ number: String, _ change: (inout SettlementPut) throws -> Void = { _ in }
  ) throws -> Request {
    var call = SettlementPut()
    let (draft, content) = try draft(Self.settlement(number).key)
    call.draft = draft
    call.facts.carePlace = "460100"
    call.facts.enrolmentPlace = "460200"
    call.facts.date = 20_260_105
    call.facts.institution = "hospital-1"
    call.facts.institutionName = "第一医院"
    call.facts.insurance = "310"
    call.facts.totalFen = 10_000
    call.facts.pooledFen = 6_000
    call.facts.accountFen = 3_000
    call.facts.cashFen = 1_000
    call.facts.selfPaidFen = 4_000
    try change(&call)
    return Request(
      contract: SettlementContract.name, method: "put", arguments: call.encoded,
      contents: call.draft.contents.isEmpty ? [] : [content])
  }

  /// Records an invoice of 100 yuan that states its settlement.
  func settledBlue(
    _ number: String, _ change: (inout InvoiceFacts) -> Void = { _ in }
  ) throws -> Request {
    try blue(number) { call in
      call.facts.institutionName = "第一医院"
      call.facts.settled.id = "S\(number)"
      call.facts.settled.date = 20_260_105
      call.facts.settled.pooledFen = 6_000
      call.facts.settled.selfPaidFen = 4_000
      change(&call.facts)
    }
  }

  func link(
    _ number: String, with invoice: String, _ change: (inout SettlementLink) -> Void = { _ in }
  ) -> Request {
    var call = SettlementLink()
    call.record = Self.settlement(number).key
    call.invoice = Self.asset(invoice).key
    change(&call)
    return Request(contract: SettlementContract.name, method: "link", arguments: call.encoded)
  }

  /// The settlement's value.
  func settlementState(_ number: String) throws -> SettlementState {
    struct Missing: Error { let number: String }
    guard let state = asset(Self.settlement(number)) else { throw Missing(number: number) }
    return try SettlementState(strict: state.value, limit: Limits.valueBytes)
  }
}
