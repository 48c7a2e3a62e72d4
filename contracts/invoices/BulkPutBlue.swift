internal import Cryptography
internal import LedgerModel
internal import Wire

/// `putBlue` for an invoice that is new in every spelling, and for which no settlement waits.
struct BulkPutBlue: Sendable {
  private static let lists: Namespace = Namespace(Records.lists(of: InvoiceContract.name))

  /// Whether it is the twin of `reservingPutBlue`.
  private let isReserving: Bool

  static func form(in rules: UInt64) -> BulkForm {
    let method = Self(isReserving: rules >= RuleChange.reservations.since)
    return BulkForm(
      inVersion: { form(in: $0) },
      name: { method.nameAssets(of: InvoicePutBlueView($0), in: &$1) },
      perform: { method.perform(InvoicePutBlueView($0), $1, &$2) })
  }

  private func nameAssets(of put: InvoicePutBlueView, in table: inout AssetTable) -> Bool {
    guard put.isCanonical else { return false }
    let facts = put.facts
    let subjects = put.subjects
    guard facts.isUsual, subjects.isUsual, !isReserving || facts.number.isSharedSpelling else {
      return false
    }
    table.name(in: .invoices) { $0.append(facts.code, colon: facts.number) }
    table.name(in: .members) { $0.append(span: put.owner) }
    if subjects.subjectsCount > 0 {
      table.nameList(in: Self.lists, tag: subjects.subjects(0).tag, year: facts.issueDate / 10_000)
    }
    guard isReserving else { return true }
    table.name(in: .invoiceNames) { $0.append(facts.code, colon: facts.number) }
    let settlement = facts.settled.id
    if settlement.isElement(atMost: Records.Limit.numberBytes), facts.institution.isElement() {
      table.name(in: .settlementNumbers) { $0.append(facts.institution, colon: settlement) }
    }
    return true
  }

  private func perform(
    _ put: InvoicePutBlueView, _ call: BulkCall, _ table: inout AssetTable
  ) -> Bool {
    let facts = put.facts
    let subjects = put.subjects
    var named = call.named
    let (invoice, owner) = (named.removeFirst(), named.removeFirst())
    let list = subjects.subjectsCount > 0 ? named.popFirst() : nil
    let keys = table.names.bytes
    let name = keys.span.extracting(table.key(of: invoice, in: .invoices))
    // The remaining assets are the shared name and the settlement's number.
    guard table[invoice] == nil, named.allSatisfy({ table[$0] == nil }),
      !isReserving || subjects.bytes.isEmpty || call.caller.member.isKeeper,
      call.mayRecord(name, of: InvoiceContract.name, in: facts.region),
      call.caller.passes(.institution, facts.institution, plain: { try $1.checkInstitution($0) }),
      call.attachments.count == 1, let keyID = call.caller.keyID(ofMember: owner, in: table),
      call.accepts(put.content, as: 0, owner: put.owner, keyID: keyID)
    else { return false }

    let (caller, operation) = (call.caller.member.id, table.write(text: "putBlue"))
    let state = table.write { put.writeState(sealedBy: caller, to: &$0) }
    table.append(
      to: invoice, operation, value: state, closed: table.write(subjects, by: caller),
      details: state.suffix(facts.bytes.count), by: call.cause)
    let listed = table.write { $0.span(RecordListedField.record, name) }
    if let list {
      guard let totals = table.writeTotals(of: list, adding: [facts.amountFen]) else {
        return false
      }
      table.append(to: list, operation, value: totals, details: listed, by: call.cause)
    }
    if let number = named.dropFirst().first {
      let taken = table.write { $0.span(SettlementNumberField.invoice, name) }
      table.append(
        to: number, table.write(text: "reserve"), value: taken, details: listed, by: call.cause)
    }
    return true
  }
}

extension InvoicePutBlueView {
  /// The `InvoiceState` of the new invoice, which ends with its facts.
  fileprivate func writeState(sealedBy member: String, to state: inout WireWriter) {
    state.nested(InvoiceStateField.head) { head in
      head.span(RecordHeadField.owner, owner)
      content.write(sealedBy: member, to: &head)
    }
    state.span(InvoiceStateField.facts, facts.bytes)
  }
}

extension InvoiceFactsView {
  /// Whether they are a blue invoice's, and pass `InvoiceFacts.check` but for their region.
  fileprivate var isUsual: Bool {
    let settled = settled
    return code.isElement() && number.isElement() && issueDate.isCalendarDate && institution.isText
      && amountFen >= 0 && amountFen.isAmount && (institutionName.isEmpty || institutionName.isText)
      && (settled.id.isEmpty || settled.id.isElement())
      && (settled.date == 0 || settled.date.isCalendarDate)
      && settled.pooledFen.isAmount && settled.selfPaidFen.isAmount
  }
}

extension Span<UInt8> {
  /// True only if `tenDigitSpelling` leaves this invoice number as it is.
  var isSharedSpelling: Bool {
    let digits = InvoiceContract.numberDigits
    return count == digits || count > digits && self[0] != UInt8(ascii: "0")
  }
}

extension Namespace {
  static let invoices: Namespace = Namespace(InvoiceContract.invoices.namespace)
  static let invoiceNames: Namespace = Namespace(InvoiceContract.names.namespace)
  static let settlementNumbers: Namespace = Namespace(SettlementContract.numbers)
}
