package import LedgerModel
package import Wire

// Z13. Which reservation a settlement needs at its invoice's origin, and whether it has it.

extension SettlementContract {
  /// The type of the packet that makes, changes and ends a reservation.
  package static let reservationType: String = "settlement.reserve"

  /// Where a chain keeps what it has asked about a settlement, and the answer.
  package static func reservation(of settlement: String) -> AssetID {
    AssetID(namespace: "settlement.reservation", key: settlement)
  }
}

extension WireChannelRecord {
  /// Whether reservations can leave over this channel.
  package var carriesReservations: Bool {
    !leadsToPlace && messageTypes.contains(SettlementContract.reservationType)
  }

  /// Whether an upload reaches the origin of a copy that came over it. None passes a hub.
  package func carriesUploads(for copy: InvoiceState) -> Bool {
    copy.head.origin.through.isEmpty && messageTypes.contains(UploadMessage.name)
  }
}

extension Registers {
  /// The register of an invoice that another chain records.
  package func origin(ofInvoice name: String) -> WireRegister? {
    guard !name.isEmpty else { return nil }
    return register(InvoiceContract.name, for: name).flatMap { $0.chain.isEmpty ? nil : $0 }
  }

  /// The same for a settlement's invoice. Without one, the institution's province decides,
  /// wherever the settlement is recorded: the code of an invoice begins with those two digits.
  package func origin(of settlement: SettlementState) -> WireRegister? {
    guard settlement.paidInvoice.isEmpty else { return origin(ofInvoice: settlement.paidInvoice) }
    let facts = settlement.facts
    return origin(ofProvince: Self.province(ofInstitution: facts.institution, in: facts.carePlace))
  }

  static func province(ofInstitution code: String, in region: String) -> String {
    // A national code is a letter and eleven digits, which begin with the region's.
    let digits = code.utf8.dropFirst()
    let isNational =
      digits.count == 11 && digits.allSatisfy { UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 }
    return String(
      decoding: (isNational ? Array(digits) : Array(region.utf8)).prefix(2), as: UTF8.self)
  }

  func origin(ofProvince province: String) -> WireRegister? {
    origin(ofInvoice: province)
      ?? records.first {
        $0.kind == InvoiceContract.name && !$0.chain.isEmpty
          && $0.prefix.utf8.starts(with: province.utf8)
      }
  }
}

extension Standing {
  /// The register of the chain that reserves a settlement's share. From version 4 on, a share whose
  /// invoice is in no range goes to the chain that compares its institution's papers (I44).
  package func reserver(of settlement: SettlementState) -> WireRegister? {
    if let origin = registers.origin(of: settlement) { return origin }
    let (facts, invoice) = (settlement.facts, settlement.paidInvoice)
    guard settings.has(.billEntries), invoice.isEmpty || !registers.gives(paper: invoice) else {
      return nil
    }
    return registers.origin(ofInstitution: facts.institution, in: facts.carePlace)
  }
}

extension SettlementState {
  /// Whether it counts in no month: it is held back, or awaits its reservation.
  package var isLeftOut: Bool { isHeld || pair.awaitsOrigin }

  /// The invoice of which it pays a part; empty if none is known.
  package var paidInvoice: String { partner.isEmpty ? namedInvoice : partner }

  /// Whether the origin of its invoice, if that is another chain, may let others post its share.
  /// - Parameters:
  ///   - fen: The share.
  ///   - copy: The invoice, if this chain has it.
  package func lacksReservation(of fen: Int64, on copy: InvoiceState?) -> Bool {
    // An upload under version 2 of the rules leaves no amount.
    let isReserved = pair.reservedAtOrigin && (pair.reservedFen == 0 || pair.reservedFen >= fen)
    guard fen > 0, !isReserved, !pair.waived else { return false }
    guard let copy else { return true }
    // An older origin keeps no numbers, so it cannot give a stated share to one province.
    return canReserve(copy) || pair.olderOrigin && pair.otherProvince
      || fen > copy.facts.settled.pooledFen
  }

  /// Whether `settlement.reserve` reaches the origin of a copy.
  func canReserve(_ copy: InvoiceState) -> Bool {
    pair.needsOrigin && copy.originReserves && !pair.olderOrigin
  }

  /// The packet that the origin needs next; `nil` if it needs none, or one is under way.
  package func dueReservation(
    named name: String, after sent: SettlementReservationState, _ standing: Standing
  ) -> SettlementReservation? {
    guard !sent.underWay else { return nil }
    let wanted = reservation(named: name, standing)
    var due = sent.granted
    if sent.hasGranted, wanted == nil || !due.invoice.isEmpty && wanted?.invoice != due.invoice {
      due.ends = true
    } else {
      guard let wanted, !isRival else { return nil }
      let isReserved = pair.reservedAtOrigin && max(pair.reservedFen, facts.pooledFen) == fundsFen
      due.round = 0
      if wanted.invoice.isEmpty ? pair.numberReserved && due == wanted : isReserved { return nil }
      due = wanted
    }
    due.round = sent.asked.round + 1
    return due
  }

  /// Whether its invoice or its number is not its own, so that it must take neither at the origin.
  private var isRival: Bool {
    pair.differing.contains { reason in
      PairFault(rawValue: reason).map { $0 != .refusedAtOrigin } ?? (reason == "institution")
    }
  }

  private func reservation(named name: String, _ standing: Standing) -> SettlementReservation? {
    guard isInForce, hasPair, fundsFen > 0, let origin = standing.reserver(of: self) else {
      return nil
    }
    var wanted = SettlementReservation()
    wanted.record = name
    wanted.origin = origin.chain
    wanted.institution = facts.institution
    wanted.invoice = InvoiceContract.tenDigitSpelling(of: paidInvoice)
    wanted.totalFen = facts.totalFen
    wanted.pooledFen = facts.pooledFen
    wanted.otherFundsFen = otherFundsFen
    wanted.compared = !partner.isEmpty
    wanted.distinct = pair.distinct
    if paidInvoice.isEmpty {
      (wanted.date, wanted.released, wanted.waived) = (facts.date, pair.released, pair.waived)
    }
    return wanted
  }
}

extension CallScope {
  /// A settlement with the marks that follow from its reservation. One that has counted may have
  /// been paid, so it never begins to wait.
  func awaitingOrigin(_ settlement: Settling, after before: SettlementState)
    -> SettlementState
  {
    var state = settlement.state
    guard has(.originReservations), state.hasPair else { return state }
    let invoice = state.paidInvoice
    if !state.pair.reservedInvoice.isEmpty {
      state.pair.reservedAtOrigin =
        state.pair.reservedInvoice == InvoiceContract.tenDigitSpelling(of: invoice)
    }
    if state.pair.needsOrigin, !state.partner.isEmpty,
      let copy = InvoiceState(at: InvoiceContract.invoices.asset(state.partner), declared)
    {
      state.pair.otherProvince =
        !copy.head.origin.through.isEmpty
        && copy.facts.region.prefix(2) != settlement.name.prefix(2)
      if copy.isSharePosted, copy.link.settlement == settlement.name, !state.pair.otherProvince,
        !state.canReserve(copy)
      {
        (state.pair.reservedAtOrigin, state.pair.reservedFen) = (true, state.fundsFen)
      }
    }
    state.pair.awaitsOrigin =
      state.pair.needsOrigin && (!before.hasPair || before.isLeftOut) && state.isInForce
      && !state.isHeld && standing.registers.origin(ofInvoice: invoice) != nil
      && state.lacksReservation(
        of: state.facts.pooledFen + otherFunds(of: state), on: recordedInvoice(state.partner))
    return state
  }
}
