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
  private let hasParticulars: Bool
  private let hasDetails: Bool
  /// The encoded pair of a settlement that has met no invoice.
  private let pair: [UInt8]

  static func form(in rules: UInt64) -> BulkForm {
    var pair = SettlementPair()
    pair.needsOrigin = rules >= RuleChange.originReservations.since
    let method = Self(
      isReserving: rules >= RuleChange.reservations.since,
      keepsPersons: rules >= RuleChange.persons.since,
      needsOrigin: pair.needsOrigin, hasParticulars: rules >= RuleChange.benefits.since,
      hasDetails: rules >= RuleChange.cityPolicies.since, pair: pair.encoded)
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
    guard draft.isUsual, facts.isUsual,
      hasParticulars ? put.hasUsualParticulars : !put.namesParticulars,
      hasDetails ? put.hasUsualDetails : !put.particulars.namesDetails
    else { return false }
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
      !facts.invoice.isEmpty || !call.caller.scope.standing.settings.has(.billEntries)
        || !call.caller.scope.standing.registers.takesPapers(
          of: facts.institution.text, in: facts.carePlace.text),
      call.brings(draft, owner: owner, in: table)
    else { return false }

    let (caller, operation) = (call.caller.member.id, table.write(text: "put"))
    let organisation = keepsPersons ? call.caller.member.organisation : nil
    table.append(
      to: settlement, operation,
      value: table.write {
        put.writeState(by: caller, of: organisation, pair: isReserving ? pair : nil, to: &$0)
      },
      closed: table.write(draft.subjects, by: caller, particulars: put.particulars.bytes),
      details: table.write { put.writeDetails(to: &$0) }, by: call.cause)
    let listed = table.write { $0.span(RecordListedField.record, draft.name) }
    for list in lists {
      let short = put.hasOtherFunds ? nil : table.writeTotals(of: list, adding: facts.sums)
      guard let totals = short ?? table.writeTotals(of: list, adding: put.sums) else {
        return false
      }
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
  /// Also empty ones count, which a view shows like none.
  fileprivate var namesParticulars: Bool {
    var cursor = FieldCursor()
    _ = cursor.message(SettlementPutField.draft, in: bytes)
    _ = cursor.message(SettlementPutField.facts, in: bytes)
    return cursor.position < bytes.count
  }

  fileprivate var hasOtherFunds: Bool { !particulars.funds.bytes.isEmpty }

  /// With the funds' sums. A list has those once one of its settlements had any.
  fileprivate var sums: InlineArray<11, Int64> {
    let (own, funds) = (facts.sums, particulars.funds)
    return [
      own[0], own[1], own[2], own[3], own[4], own[5], funds.seriousFen, funds.civilFen,
      funds.aidFen, funds.otherFundsFen, funds.familyFen,
    ]
  }

  /// Whether it is no visitor's, and its particulars pass their check and leave nothing unfunded.
  fileprivate var hasUsualParticulars: Bool {
    let (care, home) = (facts.carePlace, facts.enrolmentPlace)
    guard care[0] == home[0], care[1] == home[1] else { return false }
    guard namesParticulars else { return true }
    let (sums, total, day) = (sums, facts.totalFen, particulars.careDate)
    guard (6..<sums.count).allSatisfy({ sums[$0] >= 0 && sums[$0] <= total }) else { return false }
    let funded = sums[6] + sums[7] + sums[8] + sums[9]
    return day.isCalendarDate && day <= facts.date && 0...total ~= particulars.eligibleFen
      && sums[10] == 0 && funded == facts.otherFen
  }

  /// Whether the details pass their check, and have no lines.
  fileprivate var hasUsualDetails: Bool {
    let details = particulars.details
    let total = facts.totalFen
    return details.linesCount == 0
      && min(details.deductedFen, details.classBFen, details.largeFen) >= 0
      && max(details.deductedFen, details.classBFen) <= total
      && details.largeFen <= particulars.funds.seriousFen
      && (details.careCode.isEmpty || details.careCode.isElement(atMost: Records.Limit.numberBytes))
  }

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

extension SettlementParticularsView {
  /// Also empty ones count.
  fileprivate var namesDetails: Bool {
    var cursor = FieldCursor()
    _ = cursor.message(SettlementParticularsField.funds, in: bytes)
    for field in SettlementParticularsField.care..<SettlementParticularsField.details {
      _ = cursor.number(field, upTo: .max, in: bytes)
    }
    return cursor.position < bytes.count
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
