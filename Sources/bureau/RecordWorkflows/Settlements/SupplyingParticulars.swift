package import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
package import Documents
internal import LedgerClient
internal import LedgerModel
package import LightVerifier

// Stored settlements are completed from their messages, invoices and codes' meanings (Z12).

extension Session {
  /// The messages of those settlements that the member can open, each with all its files.
  package func messages(of settlements: [KeptSettlement], for purpose: String) async throws
    -> [String: [Settlement]]
  {
    var messages: [String: [Settlement]] = [:]
    let readable = settlements.filter {
      !$0.state.head.contents(readableBy: identity.member).isEmpty
    }
    for part in readable.chunks(of: AuthorisationContract.Limit.records) {
      let assets = part.map { Settlements.asset($0.name) }
      let use = try await open(assets, for: purpose, by: nil)
      try await files(of: assets, under: use) { asset, files in
        messages[asset.key] = await onThread { files.compactMap(Settlement.init(file:)) }
      }
    }
    return messages
  }

  /// The particulars that the sealed messages give, as far as the member can open them.
  package func particulars(of settlements: [KeptSettlement], for purpose: String) async throws
    -> [String: SettlementParticulars]
  {
    let messages = try await messages(of: settlements, for: purpose)
    var particulars: [String: SettlementParticulars] = [:]
    for settlement in settlements {
      let facts = settlement.state.facts
      let all = (messages[settlement.name] ?? [])
        .filter { $0.shares.total?.rawValue == facts.totalFen }
        .map { SettlementParticulars($0, facts) }
      particulars[settlement.name] = all.first(where: \.hasFunds) ?? all.first
    }
    return particulars
  }

  /// Adds the particulars of adopted copies: a packet brings only a settlement's facts and message.
  package func supply(copiesAmong values: [ProvenValue]) async throws {
    try await supply(
      values.compactMap(KeptSettlement.init).filter {
        $0.state.head.hasOrigin && $0.state.head.packet == nil
      })
  }

  /// Adds the particulars and meanings that settlements lack, as far as the member may.
  /// - Returns: The names of the settlements that have changed.
  @discardableResult
  package func supply(_ settlements: [KeptSettlement]) async throws -> Set<String> {
    let incomplete = settlements.filter {
      $0.state.isInForce && (!$0.hasDetails || !$0.ownCodes.isEmpty)
    }
    guard !incomplete.isEmpty else { return [] }
    let keepsDetails = try await ledger.standing().settings.has(.cityPolicies)
    var toSupply = try await suppliable(
      among: incomplete.filter { keepsDetails || $0.statedCare == nil })
    let read = try await particulars(
      of: toSupply.filter { !$0.hasDetails }, for: "settlement supply")
    for index in toSupply.indices {
      toSupply[index].particulars = read[toSupply[index].name] ?? toSupply[index].particulars
    }
    var updates: [String: SettlementParticulars] = [:]
    for settlement in try await ledger.applyingMeanings(to: toSupply) {
      let stored = settlement.closed.particulars(as: SettlementParticulars.self)
      var new = settlement.particulars
      if !keepsDetails { new?.clearDetails() }
      let hasChanged = keepsDetails ? new != stored : new?.care != stored?.care
      if hasChanged { updates[settlement.name] = new }
    }
    return try await supply(updates)
  }

  /// Compares settlements that have no details with their messages. Reviewers open no messages, so
  /// the result may stop an amount, and never changes one.
  /// - Parameter named: Opened also if their funds and kind of care are beyond doubt.
  package func inspect(_ settlements: [KeptSettlement], named: [String] = [], for purpose: String)
    async throws -> [KeptSettlement]
  {
    let toOpen = settlements.filter { settlement in
      guard settlement.state.isInForce, settlement.particulars?.hasDetails == false else {
        return false
      }
      let isInDoubt = settlement.mayChangeFunds || settlement.statedCare == nil
      return isInDoubt || named.contains(settlement.name)
    }
    let read = try await particulars(of: toOpen, for: purpose)
    let meanings = try await ledger.meanings(of: read.flatMap { $1.ownCodes(of: $0) })
    return settlements.map { settlement in
      guard toOpen.contains(where: { $0.name == settlement.name }) else { return settlement }
      return settlement.compared(
        with: read[settlement.name]?.applying(meanings, of: settlement.name))
    }
  }

  /// Gives stays their invoices' days of discharge, which may lie in an earlier year.
  /// - Returns: The names of the settlements that have changed.
  /// - Throws: If such a stay is another member's to supply.
  package func supplyDays(of settlements: [KeptSettlement], for purpose: String) async throws
    -> Set<String>
  {
    let stays = settlements.filter { settlement in
      let state = settlement.state
      let known = settlement.particulars
      return state.isInForce && !state.paidInvoice.isEmpty && known?.details.dayKnown == false
        && known?.careDate == state.facts.date
        && settlement.possibleCare.contains { $0 == .inpatient || $0 == .maternity }
    }
    let suppliableNames = try await Set(suppliable(among: stays).map(\.name))
    let readable = try await visible(stays.map { Invoices.asset($0.state.paidInvoice) })
      .values.filter {
        Records.head(of: $0.value)?.contents(readableBy: identity.member).isEmpty == false
      }
    var updates: [String: SettlementParticulars] = [:]
    for part in readable.map(\.asset).chunks(of: AuthorisationContract.Limit.records) {
      let use = try await open(part, for: purpose, by: nil)
      try await invoiceFiles(of: part, under: use) { invoice, files in
        let visit = await onThread { InvoiceVisit(of: files.original) }
        for stay in stays where stay.state.paidInvoice == invoice.key {
          let careYear = stay.careDay.year
          if visit.unreadDay != nil, LedgerDay(visit.admitted ?? 0).year < careYear {
            throw LedgerClientFault(BenefitCause.otherDayUnread, "invoice", invoice.key)
          }
          guard suppliableNames.contains(stay.name) else {
            guard LedgerDay(visit.discharged ?? .max).year < careYear else { continue }
            throw LedgerClientFault(
              BenefitCause.yearOpen, "record", "\(Settlements.asset(stay.name))")
          }
          var new = stay.particulars
          new?.careDate = min(visit.discharged ?? .max, stay.careDate)
          if stay.hasDetails { new?.details.dayKnown = true }
          if new != stay.particulars { updates[stay.name] = new }
        }
      }
    }
    return try await supply(updates)
  }

  /// The settlements whose particulars the member may supply: a copy as its owner, and any other as
  /// a settler who owns it or has worked on it.
  private func suppliable(among settlements: [KeptSettlement]) async throws -> [KeptSettlement] {
    guard !settlements.isEmpty, try await ledger.standing().settings.has(.benefits) else {
      return []
    }
    let settles = try await member().roles.contains(SettlementContract.settler)
    var seen: Set<String> = []
    return settlements.filter { settlement in
      let head = settlement.state.head
      guard seen.insert(settlement.name).inserted else { return false }
      return head.hasOrigin
        ? head.owner == identity.member
        : settles && (head.hands + [head.owner]).contains(identity.member)
    }
  }

  private func supply(_ updates: [String: SettlementParticulars]) async throws -> Set<String> {
    var changed: Set<String> = []
    for part in updates.sorted(by: { $0.key < $1.key }).chunks(of: Self.reservationsAtOnce) {
      let calls = part.flatMap { name, particulars in
        SettlementMethods.supply {
          $0.record = name
          $0.particulars = particulars
        }.calls
      }
      let outcomes = try await ledger.submit(calls, by: identity).map(ReceiptOutcome.init)
      for (update, outcome) in zip(part, outcomes) where outcome.done { changed.insert(update.key) }
    }
    return changed
  }
}
