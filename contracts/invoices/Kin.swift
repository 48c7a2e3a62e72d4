internal import Cryptography
package import LedgerModel
internal import Wire

// I36. Records of one treatment need not name each other. Three kinds of lists let a posting find
// them. A list only suggests: Treatments.swift judges each record as it is now.

extension InvoiceKin {
  /// Names of each sort in one list. The oldest make room.
  static let settlementsMax: Int = 256
  static let invoicesMax: Int = 32

  static let unpairedLists: String = "settlement.unpaired"
  private static let reversedLists: String = "invoice.reversed"
  private static let alikeLists: String = "settlement.alike"

  static let assets: [AssetKind] = [reversedLists, unpairedLists, alikeLists].map {
    AssetKind.restricted($0, value: InvoiceKin.self, permits: { $0.asker.isKeeper })
      .known(since: RuleChange.allFunds.since)
  }

  init(_ asset: AssetID, _ state: AssetLookup) {
    self = state(asset).decoded(as: Self.self) ?? Self()
  }

  /// A person's reversed invoices on which something was paid, with the days of their reversal.
  package static func reversed(of tag: String) -> AssetID {
    AssetID(namespace: reversedLists, key: tag)
  }

  /// A person's settlements that had no invoice.
  static func unpaired(of tag: String, totalFen: Int64, year: UInt32) -> AssetID {
    AssetID(namespace: unpairedLists, key: "\(tag):\(totalFen):\(year)")
  }

  /// Other chains' shares without an invoice, and posted invoices without a settlement. Chains
  /// share no tags, so the person is unknown.
  static func alike(at institution: String, totalFen: Int64, month: UInt32) -> AssetID {
    AssetID(namespace: alikeLists, key: "\(institution):\(totalFen):\(month)")
  }
}

extension RecordSubjects {
  /// The person's tag in hexadecimal. A rehearsal without the index key has none.
  var personTag: String? {
    person.flatMap { $0.tag.count == Digest.byteCount ? $0.tag.octets.hex : nil }
  }
}

extension Method {
  /// A method that may reverse an invoice, or link a reversed one.
  var listingReversed: Method {
    @Sendable func list(of asset: AssetID, _ state: AssetLookup) -> AssetID? {
      guard let invoice = InvoiceState(at: asset, state),
        invoice.status == .reversed || invoice.isUsed
      else { return nil }
      return state(asset).subjects.personTag.map(InvoiceKin.reversed)
    }
    return followed(
      under: .allFunds,
      derives: { assets, state in assets.distinct.compactMap { list(of: $0, state) } },
      by: { changed, scope in
        for asset in changed {
          guard let blue = InvoiceState(at: asset, scope.declared), blue.status == .reversed,
            blue.isUsed, let list = list(of: asset, scope.declared)
          else { continue }
          let red = InvoiceContract.asset(code: blue.relatedCode, number: blue.relatedNumber)
          let day = InvoiceState(at: red, scope.declared)?.facts.issueDate
          scope.add(invoice: asset.key, of: day ?? UInt32(dayAtMs: scope.timeMs), to: list)
        }
      })
  }

  /// `putRed`, which also lists the blue invoice under the tag that the call brings. After a new
  /// index key, that is the tag of its replacement.
  var listingUnderNewKey: Method {
    @Sendable func list(_ call: InvoicePutRed) -> AssetID? {
      call.subjects.personTag.map(InvoiceKin.reversed)
    }
    return amended(
      in: RuleChange.allFunds.since, InvoicePutRed.self, touches: { list($0).map { [$0] } ?? [] },
      perform: { (call, scope, putRed) throws(Refusal) in
        try putRed(&scope)
        let blue = InvoiceContract.asset(code: call.blueCode, number: call.blueNumber)
        guard scope.has(.allFunds), let list = list(call),
          InvoiceState(at: blue, scope.declared)?.isUsed == true
        else { return }
        scope.add(invoice: blue.key, of: call.facts.issueDate, to: list)
      })
  }

  /// A method after which a settlement may have a person, and no invoice.
  /// - Parameter subject: The settlement's name, and those of its parts that the call brings.
  func listingUnpaired<Call: WireMessage & Sendable>(
    _ type: Call.Type,
    subject: @escaping @Sendable (Call) -> (String, SettlementFacts?, RecordSubjects?)
  ) -> Method {
    @Sendable func list(_ call: Call, _ state: AssetLookup) -> AssetID? {
      let (name, new, subjects) = subject(call)
      let known = state(SettlementContract.settlements.asset(name))
      guard new?.invoice.isEmpty ?? true,
        let facts = new ?? SettlementState(stored: known?.value)?.facts,
        let tag = (subjects ?? known.subjects).personTag
      else { return nil }
      return InvoiceKin.unpaired(of: tag, totalFen: facts.totalFen, year: facts.date / 10_000)
    }
    return amended(
      in: RuleChange.allFunds.since, type, bulk: bulk,
      derives: { call, state in list(call, state).map { [$0] } ?? [] },
      perform: { (call, scope, former) throws(Refusal) in
        let (name, asset) = (subject(call).0, list(call, scope.declared))
        try former(&scope)
        guard let asset, scope.settlementInForce(name)?.paidInvoice.isEmpty == true,
          case var kin = InvoiceKin(asset, scope.declared), !kin.settlements.contains(name)
        else { return }
        kin.settlements = (kin.settlements + [name]).suffix(InvoiceKin.settlementsMax)
        try scope.append(to: asset, "reserve", value: kin, details: RecordListed(name))
      })
  }
}

extension InvoiceState {
  /// `nil` also for an asset of another kind.
  init?(at asset: AssetID, _ state: AssetLookup) {
    guard asset.namespace == InvoiceContract.name, let invoice = state(asset).decoded(as: Self.self)
    else { return nil }
    self = invoice
  }

  fileprivate var isUsed: Bool { hasLink || hasUpload || !postings.isEmpty }
}

extension CallScope {
  mutating func add(invoice name: String, of day: UInt32, to list: AssetID) {
    var kin = InvoiceKin(list, declared)
    guard declares(list), !kin.invoices.contains(where: { $0.record == name }) else { return }
    var entry = InvoiceKin.Entry()
    (entry.record, entry.date) = (name, day)
    kin.invoices = (kin.invoices + [entry]).suffix(InvoiceKin.invoicesMax)
    // The list is far below the size of a value.
    try? append(to: list, "reserve", value: kin, details: RecordListed(name))
  }
}
