package import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
package import RecordWorkflows
internal import Wording

// An invoice's value need not show all that funds paid at the hospital: earlier rules record only
// the pooled share, a copy has no upload, and a settlement may name no invoice. So a claim is
// calculated with rooms that also count the settlements and files of this chain.

extension Session {
  /// The invoices' rooms, with the shares of all settlements that paid a part of them.
  /// - Parameters:
  ///   - names: The settlements that a claim names.
  ///   - purpose: Opens the settlements whose facts leave the funds' sum open. Without it, and for
  ///     a member who may not read them, the largest possible sum counts.
  package func countingFunds(
    _ invoices: [InvoiceState], settledBy names: [String], openingFor purpose: String? = nil
  ) async throws -> [InvoiceRoom] {
    let paying = try await settlements(paying: invoices, among: names)
    return try await countingFunds(invoices, paidBy: paying, openingFor: purpose)
  }

  /// The rooms by the settlements that were found for each invoice.
  func countingFunds(
    _ invoices: [InvoiceState], paidBy paying: [Named<SettlementState>], openingFor purpose: String?
  ) async throws -> [InvoiceRoom] {
    var listed = paying.flatMap(\.self).map { ListedSettlement(Settlements.asset($0), $1) }
    if let purpose {
      try await readFunds(of: &listed, for: purpose) {
        $0.state.facts.otherFen != 0 && !$0.state.pair.needsOrigin
      }
    }
    return zip(invoices, paying).map { invoice, settlements in
      var room = InvoiceRoom(invoice)
      for settlement in listed where settlements.map(\.name).contains(settlement.asset.key) {
        let state = settlement.state
        room.count(state, fen: state.pair.needsOrigin ? state.fundsFen : settlement.fund.upperBound)
      }
      return room
    }
  }

  /// For each invoice, the settlements in force that paid a part of it.
  func settlements(paying invoices: [InvoiceState], among names: [String]) async throws
    -> [Named<SettlementState>]
  {
    let linked = invoices.flatMap { [$0.link.settlement, $0.copyLink.settlement] }
    let assets = Set(names + linked).subtracting([""]).sorted().map(Settlements.asset)
    let known: Named<SettlementState> = try await visible(assets).values.compactMap { value in
      (BuiltinContracts.record(value.value, in: Settlements.name) as? SettlementState)
        .map { (value.asset.key, $0) }
    }
    let alike = invoices.alikeSettlements(
      among: names.compactMap { name in known.first { $0.name == name } })
    var paying = invoices.map { invoice in
      known.filter { name, settlement in
        invoice.isPaid(by: settlement, named: name)
          || (settlement.isInForce && alike[invoice.asset.key] == name)
      }
    }
    let unmatched = invoices.indices.filter { paying[$0].isEmpty }
    let candidates = try await ledger.settlements(beside: unmatched.map { invoices[$0] })
    for (index, settlements) in zip(unmatched, candidates) {
      for (name, settlement) in settlements {
        let isPaying = try await counts(settlement, named: name, against: invoices[index])
        if isPaying { paying[index].append((name, settlement)) }
      }
    }
    return paying
  }

  /// Whether a settlement of the invoice's person counts against that invoice (Z16).
  private func counts(
    _ settlement: SettlementState, named name: String, against invoice: InvoiceState
  )
    async throws -> Bool
  {
    if invoice.isPaid(by: settlement, named: name) { return true }
    guard invoice.lacksSettlement else { return false }
    let isSame = Treatment(invoice).compare(with: settlement) == .same
    guard !settlement.paidInvoice.isEmpty else { return isSame }
    guard invoice.facts.issueDate >= settlement.facts.date,
      !settlement.isReleased(from: invoice.asset.key)
    else { return false }
    let former = AssetID(namespace: InvoiceContract.name, key: settlement.paidInvoice)
    // A chain without a copy of the former invoice does not learn of its reversal.
    guard let status = try await ledger.message(InvoiceState.self, of: former).message?.status
    else { return isSame }
    guard status == .reversed else { return false }
    if Treatment(invoice).compare(with: settlement, isReissue: true) == .same { return true }
    // A correction may have changed the total.
    let records = try await PersonRecords(
      around: [invoice.asset.key], for: "settlement/\(name)", by: nil, in: self)
    return try await records.mayRepeat([former.key])
  }

  /// Takes the other funds from the files that the member can read, where the ledger may lack them.
  /// - Parameter open: Gives the use under which they are read.
  private func countFundsInFiles(
    of rooms: inout [InvoiceRoom], open: ([AssetID]) async throws -> AssetID
  ) async throws {
    let invoices = rooms.map(\.invoice)
    let incomplete = invoices.indices.filter { index in
      let invoice = invoices[index]
      return invoice.facts.hasSettled && invoice.otherFundsFen == 0 && !invoice.hasLink
        && !invoice.head.contents(readableBy: identity.member).isEmpty
    }
    guard !incomplete.isEmpty else { return }
    let use = try await open(incomplete.map { invoices[$0].asset })
    for index in incomplete {
      let asset = invoices[index].asset
      do {
        let file = try await invoice(asset, under: use, readBy: InvoiceParser())
        rooms[index].count(fundsOf: file)
      } catch  where !error.isOutage {
        if case .node? = error as? LedgerClientFault { throw error }
        throw LedgerClientFault(BenefitCause.unreadFunds, "invoice", asset.key)
      }
    }
  }

  /// A reviewer's own check that a claim stays within what funds left.
  package func checkFunds(of claim: ClaimState, named name: String, by person: String?) async throws
  {
    let assets = claim.facts.invoices.map { AssetID(namespace: InvoiceContract.name, key: $0) }
    let recorded = try await visible(assets).values.map { try ledger.invoiceState($0.value) }
    guard !assets.isEmpty, recorded.count == assets.count else { return }
    let names = claim.facts.settlements
    let purpose = "claim/\(name)"
    var rooms = try await countingFunds(recorded, settledBy: names)
    if claim.coveredFen > rooms.unfundedFen {
      rooms = try await countingFunds(recorded, settledBy: names, openingFor: purpose)
    }
    if names.isEmpty {
      try await countFundsInFiles(of: &rooms) { try await open($0, for: purpose, by: person) }
    }
    try rooms.check(granted: claim.coveredFen)
  }

  /// Divides what is granted and not posted among a claim's invoices, within what funds left.
  package func shares(of claim: ClaimState, named name: String, among invoices: [InvoiceState])
    async throws -> [ClaimShare]
  {
    guard try !claim.shares(named: name, within: invoices.map(InvoiceRoom.init)).isEmpty else {
      return []
    }
    let names = claim.facts.settlements
    // Settlements are opened only if the grant does not fit beside the funds' largest possible sum.
    let cautiousRooms = try await countingFunds(invoices, settledBy: names)
    if let shares = try? claim.shares(named: name, within: cautiousRooms) { return shares }
    let exactRooms = try await countingFunds(
      invoices, settledBy: names, openingFor: "claim/\(name)")
    return try claim.shares(named: name, within: exactRooms)
  }
}

extension InvoiceState {
  /// Its link to another chain's settlement, if that has a larger share than the contract counts.
  package var uncountedLink: InvoiceLink? {
    !copyLink.ended && copyLink.pooledFen > pooledFen ? copyLink : nil
  }
}
