internal import LedgerModel
internal import Wire

// Z14. The origin keeps a share without an invoice under its institution, total and day.

extension SettlementReservation {
  /// The assets that `keepUnpaired` reads and changes.
  func unpairedAssets(_ state: AssetLookup) -> [AssetID] {
    guard (try? ReserveMessage.check(self)) != nil else { return [] }
    let number = state(SettlementContract.number(of: record, at: institution))
    return (number.decoded(as: SettlementNumber.self)?.lists(at: institution) ?? []) + alikeLists
      + postedInvoices(state)
  }

  private var alikeLists: [AssetID] {
    guard invoice.isEmpty, !ends else { return [] }
    return TreatmentDays.months(of: TreatmentDays.near(date)).map {
      InvoiceKin.alike(at: institution, totalFen: totalFen, month: $0)
    }
  }

  func postedInvoices(_ state: AssetLookup) -> [AssetID] {
    let days = TreatmentDays.near(date)
    return alikeLists.flatMap { InvoiceKin($0, state).invoices }
      .filter {
        days ~= $0.date && !released.contains(InvoiceContract.tenDigitSpelling(of: $0.record))
      }
      .map { InvoiceContract.invoices.asset($0.record) }
  }
}

extension SettlementNumber {
  /// The lists that count its shares without an invoice.
  func lists(at institution: String) -> [AssetID] { unpaired.map { $0.list(at: institution) } }
}

extension SettlementNumber.Unpaired {
  fileprivate func list(at institution: String) -> AssetID {
    InvoiceKin.alike(at: institution, totalFen: totalFen, month: date / 100)
  }
}

extension CallScope {
  /// Counts a share for as long as no invoice is known for it.
  mutating func keepUnpaired(
    _ share: SettlementReservation, fen: Int64, in number: inout SettlementNumber
  ) throws(Refusal) {
    try freeUnpaired(of: &number, at: share.institution) { $0 == share.record }
    guard share.invoice.isEmpty, !share.ends, number.invoice.isEmpty else { return }
    for asset in share.postedInvoices(declared) where !share.waived {
      guard let invoice = bill(asset.key)?.invoiceOrPaper ?? InvoiceState(at: asset, declared),
        invoice.lacksSettlement,
        fen > invoice.facts.amountFen - invoice.postedFen
      else { continue }
      throw invoice.hasNoRoom(for: fen)
    }
    var unpaired = SettlementNumber.Unpaired()
    (unpaired.record, unpaired.date, unpaired.totalFen) = (share.record, share.date, share.totalFen)
    unpaired.released = share.released
    number.unpaired.append(unpaired)
    try changeDay(of: unpaired, at: share.institution) { day in
      (day.record, day.count, day.fen) = (share.record, day.count + 1, max(day.fen, fen))
      day.released += share.released
    }
  }

  mutating func freeUnpaired(
    of number: inout SettlementNumber, at institution: String, where ends: (String) -> Bool
  ) throws(Refusal) {
    for share in number.unpaired where ends(share.record) {
      try changeDay(of: share, at: institution) { day in
        day.count -= min(1, day.count)
        for invoice in share.released {
          if let place = day.released.firstIndex(of: invoice) { day.released.remove(at: place) }
        }
      }
    }
    number.unpaired.removeAll { ends($0.record) }
  }

  private mutating func changeDay(
    of share: SettlementNumber.Unpaired, at institution: String,
    _ change: (inout InvoiceKin.Entry) -> Void
  ) throws(Refusal) {
    let asset = share.list(at: institution)
    var kin = InvoiceKin(asset, declared)
    var day = kin.shares.first { $0.date == share.date } ?? InvoiceKin.Entry()
    day.date = share.date
    change(&day)
    kin.shares = kin.shares.filter { $0.date != day.date } + (day.count > 0 ? [day] : [])
    try append(to: asset, "reserve", value: kin, details: RecordListed(share.record))
  }
}
