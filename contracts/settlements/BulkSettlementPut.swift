internal import Cryptography
internal import LedgerModel
internal import Wire

/// `put` for a new settlement that meets no invoice yet.
struct BulkSettlementPut: Sendable {
  private static let kind: String = SettlementContract.name
  private static let settlements: Namespace = Namespace(kind)
  private static let days: Namespace = Namespace("\(kind).institution")
  private static let lists: Namespace = Namespace(Records.lists(of: kind))
  private static let unpaired: Namespace = Namespace(InvoiceKin.unpairedLists)

  /// Whether it is the twin of the method that `SettlementContract.reserving` gives.
  private let isReserving: Bool
  private let keepsPersons: Bool
  private let needsOrigin: Bool
  /// The encoded pair of a settlement that has met no invoice.
  private let pair: [UInt8]

  static func form(in rules: UInt64) -> BulkForm {
    var pair = SettlementPair()
    pair.needsOrigin = rules >= RuleChange.originReservations.since
    let method = Self(
      isReserving: rules >= RuleChange.reservations.since,
      keepsPersons: rules >= RuleChange.persons.since,
      needsOrigin: pair.needsOrigin, pair: pair.encoded)
    return BulkForm(
      inVersion: { form(in: $0) },
      name: { method.nameAssets(of: SettlementPutView($0), in: &$1) },
      perform: { method.perform(SettlementPutView($0), $1, &$2) })
  }

  private func nameAssets(of put: SettlementPutView, in table: inout AssetTable) -> Bool {
    guard put.isCanonical else { return false }
    let draft = put.draft
    let facts = put.facts
    let subjects = draft.subjects
    guard draft.isUsual, facts.isUsual else { return false }
    table.name(in: Self.settlements) { $0.append(span: draft.name) }
    table.name(in: .members) { $0.append(span: draft.owner) }
    table.name(in: Self.days) { key in
      key.append(facts.institution, colon: facts.insurance)
      key += ":\(facts.date)".utf8
    }
    if subjects.subjectsCount > 0 {
      table.nameList(in: Self.lists, tag: subjects.subjects(0).tag, year: facts.date / 10_000)
    }
    guard isReserving else { return true }
    table.name(in: .settlementNumbers) { $0.append(facts.institution, colon: draft.number) }
    if !facts.invoice.isEmpty {
      table.name(in: .invoiceNames) { $0.append(span: facts.invoice) }
      table.name(in: .invoices) { $0.append(span: facts.invoice) }
    } else if needsOrigin, subjects.subjectsCount > 0,
      subjects.subjects(0).part == RecordSubject.Part.person.rawValue
    {
      table.name(in: Self.unpaired) { key in
        key.append(hexOf: subjects.subjects(0).tag)
        key += ":\(facts.totalFen):\(facts.date / 10_000)".utf8
      }
    }
    return true
  }

  private func perform(
    _ put: SettlementPutView, _ call: BulkCall, _ table: inout AssetTable
  ) -> Bool {
    let draft = put.draft
    let facts = put.facts
    var named = call.named
    let (settlement, owner) = (named.removeFirst(), named.removeFirst())
    let lists = named.prefix(1 + draft.subjects.subjectsCount)
    // The number; then the invoice's shared name and record, or the person's unpaired settlements.
    var reserved = named.dropFirst(lists.count)
    guard table[settlement] == nil, reserved.allSatisfy({ table[$0] == nil }),
      !isReserving || draft.subjects.bytes.isEmpty || call.caller.member.isKeeper,
      call.mayRecord(draft.name, of: Self.kind, in: draft.region),
      call.caller.scope.otherPayer(of: facts.institution.text, than: draft.name.text) == nil,
      !needsOrigin || facts.invoice.isEmpty
        || call.caller.scope.standing.registers.origin(ofInvoice: facts.invoice.text) == nil,
      call.brings(draft, owner: owner, in: table)
    else { return false }

    let (caller, operation) = (call.caller.member.id, table.write(text: "put"))
    let organisation = keepsPersons ? call.caller.member.organisation : nil
    table.append(
      to: settlement, operation,
      value: table.write {
        put.writeState(by: caller, of: organisation, pair: isReserving ? pair : nil, to: &$0)
      },
      closed: table.write(draft.subjects, by: caller),
      details: table.write { put.writeDetails(to: &$0) }, by: call.cause)
    let listed = table.write { $0.span(RecordListedField.record, draft.name) }
    for list in lists {
      guard let totals = table.writeTotals(of: list, adding: facts.sums) else { return false }
      table.append(to: list, operation, value: totals, details: listed, by: call.cause)
    }
    let waiting =
      facts.invoice.isEmpty ? InvoiceKinField.settlements : InvoiceSharedNameField.settlements
    for field in [SettlementNumberField.settlement, waiting] {
      guard let asset = reserved.popFirst() else { break }
      table.append(
        to: asset, table.write(text: "reserve"), value: table.write { $0.span(field, draft.name) },
        details: listed, by: call.cause)
    }
    return true
  }
}

extension SettlementPutView {
  fileprivate func writeState(
    by member: String, of organisation: String?, pair: [UInt8]?, to state: inout WireWriter
  ) {
    state.nested(SettlementStateField.head) {
      draft.writeHead(by: member, of: organisation, to: &$0)
    }
    state.span(SettlementStateField.facts, facts.bytes)
    if let pair { state.span(SettlementStateField.pair, pair.span, evenEmpty: true) }
  }

  fileprivate func writeDetails(to put: inout WireWriter) {
    put.nested(SettlementPutField.draft) { draft.writeDetails(to: &$0) }
    put.span(SettlementPutField.facts, facts.bytes)
  }
}

extension SettlementFactsView {
  /// In the order of the kind's sums.
  fileprivate var sums: InlineArray<6, Int64> {
    [totalFen, pooledFen, accountFen, cashFen, otherFen, selfPaidFen]
  }

  /// Whether they pass `SettlementFacts.check`, and have no `sharesFault`.
  fileprivate var isUsual: Bool {
    let sums = sums
    guard sums.indices.allSatisfy({ sums[$0].isAmount }),
      pooledFen + accountFen + cashFen + otherFen == totalFen,
      min(pooledFen, accountFen, cashFen) >= 0, max(pooledFen, accountFen) <= totalFen
    else { return false }
    return carePlace.isRegionCode && enrolmentPlace.isRegionCode && date.isCalendarDate
      && institution.isElement() && institutionName.isText
      && insurance.isElement(atMost: Records.Limit.codeBytes)
      && (voucher.isEmpty || voucher.isElement()) && (invoice.isEmpty || namesSharedSpelling)
  }

  private var namesSharedSpelling: Bool {
    let name = invoice
    for colon in name.indices where name[colon] == UInt8(ascii: ":") {
      let number = name.extracting(droppingFirst: colon + 1)
      return name.extracting(first: colon).isElement() && number.isElement()
        && number.isSharedSpelling
    }
    return false
  }
}
