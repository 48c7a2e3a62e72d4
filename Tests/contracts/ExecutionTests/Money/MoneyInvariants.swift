import BuiltinContracts
import Cryptography
import LedgerModel
import Wire

/// What must hold after every call, counted again from all records.
struct MoneyInvariants {
  /// An invariant that does not hold.
  struct Broken: Error, CustomStringConvertible { let description: String }

  private let chain: BareChain
  private let origin: BareChain
  private let naive: NaiveMoney
  private let claims: [(name: String, state: ClaimState)]
  private let payments: [(name: String, state: FundPaymentState)]

  /// - Parameter origin: The chain that recorded the invoices.
  init(of chain: BareChain, origin: BareChain, _ naive: NaiveMoney) {
    (self.chain, self.origin, self.naive) = (chain, origin, naive)
    claims = chain.all("claim", ClaimState.self).filter { !$0.state.head.hasOrigin }
    payments = chain.all("payment", FundPaymentState.self)
  }

  func check() throws {
    try checkInvoices()
    for (name, claim) in claims { try check(claim, named: name) }
    try checkInstitution()
    try checkBatches()
    try checkLists()
    let paid = claims.filter { [.paid, .recovered].contains($0.state.status) }
    let granted = paid.reduce(0) { $0 + $1.state.grantedFen }
    try expect(granted + overpaidFen() == naive.balance, "the balance")
  }

  /// Only the bank's later word pays a claim too often, and the claim then names that payment.
  private func overpaidFen() throws -> Int64 {
    var fen: Int64 = 0
    for (name, claim) in claims {
      for key in claim.overpaid {
        guard let payment = naive.payments[key], payment.isPaidLate, payment.status == .paid,
          let index = payment.claims.firstIndex(of: name)
        else { throw Broken(description: "\(name) was not overpaid by \(key)") }
        fen += payment.shares[index]
      }
    }
    return fen
  }

  private func expect(_ holds: Bool, _ what: @autoclosure () -> String) throws {
    guard holds else { throw Broken(description: what()) }
  }

  private func checkInvoices() throws {
    for (name, invoice) in origin.all("invoice", InvoiceState.self) where !invoice.isRed {
      // The posting of an ended claim that the bank paid is restored, whatever room is left.
      let restored = invoice.postings.filter { posting in
        let claim = origin.records["claim"]?[ClaimContract.claim(ofPosting: posting.postingID)]
        return posting.postingID.contains("..") && (claim as? ClaimState)?.hasDebt == true
      }
      let posted = invoice.postedFen - restored.reduce(0) { $0 + $1.amountFen }
      try expect(invoice.fundFen + posted <= invoice.facts.amountFen, "\(name) is overpaid")
      let counted = keepsDebts ? invoice.postings.filter(invoice.isSettled) : invoice.postings
      try expect(invoice.status == .recorded || counted.isEmpty, "\(name) ended posted")
    }
  }

  private func check(_ claim: ClaimState, named name: String) throws {
    let live = naive.payments.compactMap { key, payment in
      payment.isLive && payment.claims.contains(name) && !claim.overpaid.contains(key)
        ? payment : nil
    }
    let statuses: [ClaimState.Status] =
      switch live.first?.status {
      case .waiting: [.paying]
      case .paid: [.paid, .recovered]
      default: naive.approved[name] == nil ? [] : [.approved]
      }
    try expect(live.count <= 1, "\(name) is paid twice")
    try expect(
      statuses.isEmpty ? !claim.isGranted : statuses.contains(claim.status),
      "\(name) is \(claim.status), not \(statuses)")
    guard claim.isGranted else { return }
    try expect(claim.grantedFen == naive.approved[name], "\(name) changed its amount")
    let recoveries = claims.map(\.state).filter {
      $0.facts.business == .recovery && $0.facts.corrects == name && $0.isGranted
    }
    let asked = -recoveries.reduce(0) { $0 + $1.grantedFen }
    let back = -recoveries.filter { $0.status == .paid }.reduce(0) { $0 + $1.grantedFen }
    try expect(asked <= max(0, claim.grantedFen), "\(name) is recovered above its amount")
    try expect(
      (claim.status == .recovered) == (back > 0 && back == claim.grantedFen), "\(name) back")
    try expect(back == 0 || !live.isEmpty, "\(name) is recovered and was not paid")
    guard claim.status != .recovered, !claim.facts.invoices.isEmpty else { return }
    // A bounced repayment restores postings here. Only a flow takes them to the origin.
    let isRestored = claim.debt.causes.contains { $0.hasPrefix("payment/") }
    let keeper = isRestored ? chain : origin
    let party = chain === keeper ? [] : chain.id.bytes
    let posted = claim.facts.invoices.compactMap { keeper.records["invoice"]?[$0] as? InvoiceState }
      .flatMap(\.postings).filter {
        let isHeld = ClaimContract.claim(ofPosting: $0.postingID) == name && !$0.claim.isEmpty
        return (isRestored ? isHeld : $0.postingID == name) && $0.chain.octets == party
      }
    let freed = claim.recovery.freed.reduce(0, +)
    try expect(freed <= (keepsDebts ? back : 0), "\(name) frees more than came back")
    try expect(
      posted.filter { $0.unit == claim.facts.agency }.reduce(0) { $0 + $1.amountFen }
        == claim.grantedFen - freed, "\(name) is not posted at the origin")
    guard chain === origin, chain.hasEndedRecord(of: claim.facts) else { return }
    try expect(keepsDebts && claim.stopCause != nil, "\(name) lost a record")
    let payment = chain.records["payment"]?[claim.payment] as? FundPaymentState
    try expect(claim.status != .paying || payment?.recalled != "", "\(name) is being paid")
    try expect(claim.status != .paid || claim.debt.lapsedFen > 0, "\(name) is no debt")
  }

  private var keepsDebts: Bool { chain.standing.settings.rulesVersion > 2 }

  private func checkInstitution() throws {
    let own = claims.map(\.state).filter { $0.isGranted && !$0.facts.institution.isEmpty }
    let year: ClaimYear = try chain.chain.value(
      ClaimContract.year(2_026, of: TestChain.hospital, insurance: "310"))
    let months = own.filter { $0.facts.business == .month }
    let claimed = year.claimed(in: 202_601) + year.cleared.fen
    try expect(months.reduce(0) { $0 + $1.facts.askedFen } == claimed, "claimed months")
    try expect(own.count { $0.facts.business == .clearing } == year.clearings.count, "clearings")
    guard let newest = year.clearings.last,
      let basis = (chain.records["claim"]?[newest] as? ClaimState)?.facts.basis.split(
        separator: "/"
      )
      .last, let due = chain.records["statement"]?[String(basis)] as? StatementState
    else { return }
    try expect(own.reduce(0) { $0 + $1.grantedFen } == due.facts.lines.fen, "the cleared year")
  }

  private func checkBatches() throws {
    var budgets: [String: [Int64]] = [:]
    for (name, batch) in chain.all("fund", FundState.self) {
      let own = payments.filter { $0.state.facts.batch == name }
      let tallies = [batch.waiting, batch.paid, batch.failed, batch.bounced, batch.stopped]
      for (status, tally) in zip(FundPaymentState.Status.allCases, tallies) {
        let fen = own.filter { $0.state.status == status }.map(\.state.facts.amountFen)
        try expect(
          tally.count == fen.count && tally.fen == fen.reduce(0, +), "\(name) counts \(status)")
      }
      let reserves = (1...5).contains(batch.status.rawValue)
      for (key, payment) in own {
        try expect(payment.status == naive.payments[key]?.status, "\(key) is \(payment.status)")
        for line in payment.facts.items {
          let budget = "\(name.prefix(6)):2026-310-\(line.item)"
          if payment.status == .waiting, reserves {
            budgets[budget, default: [0, 0]][0] += line.fen
          }
          if payment.status == .paid { budgets[budget, default: [0, 0]][1] += line.fen }
        }
      }
    }
    for name in Set(budgets.keys).union(chain.names["budget"] ?? []) {
      let budget = chain.records["budget"]?[name] as? FundBudgetState ?? FundBudgetState()
      try expect(
        [budget.reservedFen, budget.paidFen] == budgets[name] ?? [0, 0], "budget \(name)")
    }
  }

  /// Every list of claims and payments, but those of persons, whose tags are closed.
  private func checkLists() throws {
    var sums: [String: [Int64]] = [:]
    func count(_ fen: Int64, in list: String) {
      sums[list] = zip(sums[list] ?? [0, 0], [1, fen]).map(+)
    }
    for (_, claim) in claims where claim.isGranted {
      count(claim.grantedFen, in: "claim.agency/\(claim.facts.agency):310:20260201")
      guard !claim.facts.institution.isEmpty else { continue }
      count(claim.grantedFen, in: "claim.institution/\(claim.facts.institution):310:2026")
    }
    for (_, payment) in payments where [.waiting, .paid].contains(payment.status) {
      count(payment.facts.amountFen, in: "payment.batch/bank:\(payment.facts.batch)")
    }
    for (list, totals) in chain.lists
    where ["claim.agency", "claim.institution", "payment.batch"].contains(list.namespace) {
      let counted = sums.removeValue(forKey: "\(list)") ?? [0, 0]
      try expect([Int64(totals.records), totals.fen.last ?? 0] == counted, "list \(list)")
    }
    try expect(sums.isEmpty, "lists \(sums.keys) are missing")
  }
}
