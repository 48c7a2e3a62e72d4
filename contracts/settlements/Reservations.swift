public import LedgerModel
internal import Wire

// Z7. Where reservations are kept, and which assets a comparison may read.

extension SettlementContract {
  /// Institutions whose settlements wait for one invoice. Further ones are held back.
  static let waitingMax: Int = 4

  static let numbers: String = "settlement.number"
  private static let heldLists: String = "settlement.held"

  static let reservationAssets: [AssetKind] = [
    AssetKind.restricted(
      numbers, value: SettlementNumber.self,
      permits: { question in
        let (asker, standing) = (question.asker, question.standing)
        let isPlatform = !standing.registers.records.contains {
          $0.kind == Standing.institution && $0.organisation == asker.organisation
        }
        return seesInstitution(question) || asker.roles.contains(settler)
          || isPlatform && asker.roles.contains(InvoiceContract.issuer)
      }),
    AssetKind.restricted(
      heldLists, value: RecordTotals.self, sums: settlements.sumFields,
      permits: { seesInstitution($0) }),
  ].map { kind in
    var kind = kind
    kind.since = 2
    return kind
  }

  private static func seesInstitution(_ question: AssetKind.Question) -> Bool {
    let institution = String(question.asset.key.prefix { $0 != ":" })
    return question.asker.isKeeper
      || question.standing.speaks(question.asker.organisation, for: institution)
  }

  /// The sums of an institution's settlements in force that count in no claim of their month.
  /// - Parameter month: As yyyymm.
  public static func held(of institution: String, insurance: String, in month: UInt32) -> AssetID {
    AssetID(namespace: heldLists, key: "\(institution):\(insurance):\(month)")
  }

  static func held(_ facts: SettlementFacts) -> AssetID {
    held(of: facts.institution, insurance: facts.insurance, in: facts.date / 100)
  }

  /// Where a settlement meets the invoice that states its number, whatever their region codes.
  public static func number(of settlement: String, at institution: String) -> AssetID {
    let number = settlement.utf8.drop { $0 != UInt8(ascii: ":") }.dropFirst()
    return AssetID(
      namespace: numbers, key: "\(institution):\(String(decoding: number, as: UTF8.self))")
  }

  /// The same for an invoice; `nil` if no settlement can be the one that it states.
  package static func number(statedBy facts: InvoiceFacts) -> AssetID? {
    guard Records.isNumber(facts.settled.id),
      (try? facts.institution.checkElement("institution")) != nil
    else { return nil }
    return AssetID(namespace: numbers, key: "\(facts.institution):\(facts.settled.id)")
  }

  /// The assets that comparing a settlement may read. The farthest is three derivations away.
  static func assets(
    comparing name: String, _ settlement: SettlementState, _ state: AssetLookup
  ) -> [AssetID] {
    let number = number(of: name, at: settlement.facts.institution)
    let taken = state(number).decoded(as: SettlementNumber.self) ?? SettlementNumber()
    var assets = [number, held(settlement.facts)] + records([taken.settlement])
    assets += settlement.clearingLists
    for invoice in [settlement.partner, taken.invoice] where !invoice.isEmpty {
      assets += withSettlement(InvoiceContract.invoices.asset(invoice), state)
    }
    return (assets + self.assets(naming: settlement.namedInvoice, state)).distinct
  }

  /// The same for a settlement of the ledger.
  static func assets(comparing name: String, _ state: AssetLookup) -> [AssetID] {
    guard !name.isEmpty, let settlement = settlements.record(in: state(settlements.asset(name)))
    else { return [] }
    return assets(comparing: name, settlement, state)
  }

  /// An invoice in all its spellings, and the settlements that have it or wait for it.
  static func assets(naming invoice: String, _ state: AssetLookup) -> [AssetID] {
    guard !invoice.isEmpty else { return [] }
    let shared = InvoiceContract.nameAsset(invoice)
    let spellings =
      [invoice, shared.key].map(InvoiceContract.invoices.asset)
      + InvoiceContract.otherSpelling(of: invoice, state)
    return [shared] + spellings.flatMap { withSettlement($0, state) }
      + records(state(shared).decoded(as: InvoiceSharedName.self)?.settlements ?? [])
  }

  /// The assets that a reservation may read beside the invoice, its name and its stated number.
  /// There is none for an invoice that no settlement has met.
  static func partners(of facts: InvoiceFacts, _ state: AssetLookup) -> [AssetID] {
    let name = facts.name
    let linked = InvoiceContract.invoices.record(in: state(InvoiceContract.invoices.asset(name)))
    let shared = state(InvoiceContract.nameAsset(name)).decoded(as: InvoiceSharedName.self)
    let taken = number(statedBy: facts).flatMap { state($0).decoded(as: SettlementNumber.self) }
    guard linked != nil || shared != nil || taken != nil else { return [] }
    let partners =
      [linked?.link.settlement ?? "", taken?.settlement ?? ""]
      + (shared?.settlements ?? [])
    let rivals = [shared?.spelling ?? "", taken?.invoice ?? ""].filter { !$0.isEmpty }
    return
      (rivals.map(InvoiceContract.invoices.asset) + records(partners)
      + (taken?.lists(at: facts.institution) ?? [])
      + partners.flatMap { assets(comparing: $0, state) }).distinct
  }

  /// All that an invoice's reservation may read beside the invoice.
  static func assets(reservingFor facts: InvoiceFacts, _ state: AssetLookup) -> [AssetID] {
    [InvoiceContract.nameAsset(facts.name)] + (number(statedBy: facts).map { [$0] } ?? [])
      + partners(of: facts, state)
  }

  private static func withSettlement(_ invoice: AssetID, _ state: AssetLookup) -> [AssetID] {
    [invoice]
      + records([InvoiceContract.invoices.record(in: state(invoice))?.link.settlement ?? ""])
  }

  private static func records(_ names: [String]) -> [AssetID] {
    names.filter { !$0.isEmpty }.map(settlements.asset)
  }
}

extension [AssetID] {
  /// Each once: derived assets count against a block's budget.
  var distinct: [AssetID] {
    var seen = Set<AssetID>()
    return filter { seen.insert($0).inserted }
  }
}

extension SettlementState {
  /// Whether it has a field that version 1 of the rules does not know.
  public var hasLaterFields: Bool { hasPair || unfundedFen != 0 || between || heldAtOrigin }

  /// Whether it counts in no month and no claim until a difference is decided or gone.
  public var isHeld: Bool { !pair.differing.isEmpty }

  /// The invoice that it was compared with last; empty if there is none.
  public var partner: String { invoice.isEmpty ? pair.invoice : invoice }

  /// The invoice that it names; empty if it names none, or was released from it.
  public var namedInvoice: String {
    [facts.invoice, pair.named].first { !$0.isEmpty && !isReleased(from: $0) } ?? ""
  }

  /// Whether a settler and a reviewer decided that an invoice is not its own.
  public func isReleased(from invoice: String) -> Bool {
    pair.released.contains(InvoiceContract.tenDigitSpelling(of: invoice))
  }
}
