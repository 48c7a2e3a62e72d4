import BuiltinContracts

@testable import ClaimWorkflows
@testable import RecordWorkflows

/// The money that each payee has got, beside what the papers give it.
struct Balances {
  struct Claim {
    let name: String
    let chain: String
    var state: ClaimState
    /// By the bank. Below 0 if money came in.
    var paidFen: Int64 = 0

    var facts: ClaimFacts { state.facts }
    var grantedFen: Int64 { facts.assessment.grantedFen }
    var isApproved: Bool { [.approved, .paying, .paid, .recovered].contains(state.status) }
    /// The money that it asks back, and that has not come.
    var awaitedFen: Int64 { [.approved, .paying].contains(state.status) ? max(0, -grantedFen) : 0 }
    var purse: StoryPapers.Purse {
      facts.fund == .pooled ? .pooled : facts.fund == .account ? .account : .otherFunds
    }
  }

  struct Balance: CustomStringConvertible {
    let payee: String
    let paidFen: Int64
    let dueFen: Int64
    let owedFen: Int64
    var owesUnpaidMoney = false

    var excessFen: Int64 { max(0, paidFen - owedFen - dueFen) }
    var description: String { "\(payee) has \(paidFen) fen, is due \(dueFen), and owes \(owedFen)" }
  }

  /// Treatments whose money is judged together, because a claim or a set-off joins them.
  private struct Case {
    /// Of its treatments and claims.
    var names: Set<String>
    var claims: [Claim]
  }

  var papers: StoryPapers
  var claims: [Claim] = []
  /// The invoices that have ended, and those that the paying chain lacks.
  var reversed: Set<String> = []
  var unseen: Set<String> = []
  /// Of the settlements, by name.
  var states: [String: SettlementState] = [:]
  /// The sum of each statement on which a clearing may rest.
  var plans: [String: Int64] = [:]
  /// Those that the ledgers show. `nil` while money leaves, because a debt excuses no payment.
  var debts: [Debt]?

  var all: [Balance] {
    let cases = cases
    let institutions = Set(claims.filter(isForSettlements).map(\.facts.institution)).sorted()
    return cases.map(balance)
      + institutions.flatMap { code in
        StoryPapers.Purse.allCases.map { balance(of: code, $0, beside: cases) }
      }
  }

  func paidFen(toPerson person: String) -> Int64 {
    cases.filter { self.person(of: $0) == person }.flatMap(\.claims).map(\.paidFen).sum
  }

  func paidFen(toInstitution code: String) -> Int64 {
    claims.filter { $0.facts.institution == code }.map(\.paidFen).sum
  }

  func isPayee(_ line: Bureau.BankLine, of claim: String) -> Bool {
    let code = claims.first { $0.name == claim }?.facts.institution ?? ""
    guard code.isEmpty else { return papers.isAccount(line, ofInstitution: code) }
    return cases.contains {
      $0.names.contains(claim) && papers.isAccount(line, ofPerson: person(of: $0))
    }
  }

  /// The approved clearings that pay a settlement's pooled share in the place of its month.
  func clearings(of settlement: StoryPapers.Settlement) -> [Claim] {
    claims.filter {
      $0.facts.business == .clearing && $0.isApproved && $0.facts.institution == settlement.hospital
        && $0.facts.period / 100 == settlement.year && settlement.home == settlement.place
    }
  }

  private var cases: [Case] {
    claims.filter { !isForSettlements($0) }.reduce(into: []) { cases, claim in
      let treatments = claim.facts.invoices.compactMap { papers.invoices[$0]?.treatment }
      let others = [claim.facts.corrects] + claim.state.setOffs.map(\.claim)
      let names = Set([claim.name] + treatments + others).subtracting([""])
      let joined = cases.filter { !$0.names.isDisjoint(with: names) }
      cases.removeAll { !$0.names.isDisjoint(with: names) }
      cases.append(
        Case(
          names: names.union(joined.flatMap(\.names)), claims: joined.flatMap(\.claims) + [claim]))
    }
  }

  private func isForSettlements(_ claim: Claim) -> Bool {
    [.month, .between, .clearing].contains(claim.facts.business)
      || claim.facts.basis.contains(/:(TZ|JH)[.-]/)
      || claims.contains {
        $0.name == claim.facts.corrects && $0.name != claim.name && isForSettlements($0)
      }
  }

  private func person(of one: Case) -> String {
    papers.invoices.values.filter { one.names.contains($0.treatment) }.map(\.person).max() ?? ""
  }

  private func isInForce(_ settlement: StoryPapers.Settlement) -> Bool {
    ![.revoked, .refunded, .void, .annulled].contains(states[settlement.name]?.status)
  }

  /// Those in force. One that two provinces have recorded, or that has two numbers, counts once.
  private func settlements(where isWanted: (StoryPapers.Settlement) -> Bool) -> [StoryPapers
    .Settlement]
  {
    var seen = Set<String>()
    return papers.settlements.filter {
      isWanted($0) && isInForce($0) && seen.insert("\($0.treatment) \($0.totalFen)").inserted
    }
  }

  /// The bills in force; `nil` if the story has no invoice of these treatments. A duplicate or a
  /// paper is no further bill, and one that states a settlement ends with its refund.
  private func bills(of treatments: Set<String>) -> [StoryPapers.Invoice]? {
    let invoices = papers.invoices.filter { treatments.contains($1.treatment) }
    guard !invoices.isEmpty else { return nil }
    var seen = Set<String>()
    return invoices.sorted { ($0.value.statedFen, $0.key) < ($1.value.statedFen, $1.key) }
      .filter { key, invoice in
        let own = papers.settlements.filter { $0.treatment == invoice.treatment }
        let isRefunded =
          invoice.statedFen > 0 && !own.isEmpty
          && own.allSatisfy { states[$0.name]?.status == .refunded }
        return !reversed.contains(key) && !isRefunded
          && seen.insert("\(invoice.treatment) \(invoice.totalFen) \(invoice.careDay)").inserted
      }.map(\.value)
  }

  /// A debt and the claim that collects it count once.
  private func owedFen(by own: [Claim]) -> Int64 {
    let names = Set(own.map(\.name))
    return own.map { claim in
      let shownFen = (debts ?? []).filter { $0.claim == claim.name }.map(\.fen).sum
      let collecting = own.filter {
        (names.contains($0.facts.corrects) ? $0.facts.corrects : $0.name) == claim.name
      }
      return max(shownFen + claim.state.debt.writtenOffFen, collecting.map(\.awaitedFen).sum)
    }.sum
  }

  private func balance(of one: Case) -> Balance {
    let paidFen = one.claims.map(\.paidFen).sum
    let shownFen = (debts ?? []).filter { one.names.contains($0.claim) }.map(\.fen).sum
    return Balance(
      payee: "the payee of \(one.names.max() ?? "")", paidFen: paidFen, dueFen: dueFen(of: one),
      owedFen: debts == nil ? 0 : owedFen(by: one.claims),
      owesUnpaidMoney: shownFen > max(0, paidFen))
  }

  private func dueFen(of one: Case) -> Int64 {
    // A claim without invoices is its own paper.
    guard let bills = bills(of: one.names) else {
      let own = one.claims.filter { $0.facts.corrects.isEmpty || $0.facts.business == .makeUp }
      return own.map { max(0, $0.facts.askedFen) }.sum
    }
    let settled = settlements { one.names.contains($0.treatment) }
    let statedFen = min(bills.map(\.statedFen).sum, settled.map(\.fundsFen).sum)
    // The other funds pay through other banks. A pooled share that comes late waits for room.
    let payers = debts == nil ? [] : one.claims.filter { $0.paidFen > 0 }.map(\.chain)
    let othersFen = settled.filter { payers.contains($0.chain) }.map { $0[.otherFunds] }.sum
    // One claim pays a bill, with its make-ups.
    let grants = one.claims.filter(\.facts.corrects.isEmpty)
      .map { $0.grantedFen + $0.state.setOffs.map(\.fen).sum }.sorted().suffix(bills.count)
    let makeUps = one.claims.filter { $0.facts.business == .makeUp }.map(\.grantedFen)
    let boundFen = bills.map(\.totalFen).sum - max(statedFen, othersFen)
    let benefitFen = papers.benefits[person(of: one)]?.upperBound ?? .max
    return max(0, min(boundFen, benefitFen, (makeUps + grants).reduce(0, +)))
  }

  /// A settlement's share, as far as the bill has room for it beside the patient's money.
  private func dueFen(
    of settlement: StoryPapers.Settlement, _ purse: StoryPapers.Purse, beside cases: [Case]
  ) -> Int64 {
    guard purse != .account else { return settlement[purse] }
    let isSeen = papers.invoices.contains {
      $1.treatment == settlement.treatment && !unseen.contains($0)
    }
    if isSeen, papers.unfounded.contains(settlement.name) { return 0 }
    let one = cases.first { $0.names.contains(settlement.treatment) }
    let billFen = bills(of: one?.names ?? [settlement.treatment])?.map(\.totalFen).sum
    // I40. Beside an exchanged paper, the claim yields to a named share. The end judges that debt.
    let yields =
      debts == nil && states[settlement.name]?.paidInvoice.isEmpty == false
      && (one?.claims ?? []).filter { $0.paidFen > 0 }.flatMap(\.facts.invoices)
        .contains { papers.invoices[$0]?.original != nil }
    let keptFen = yields ? 0 : one.map(balance).map { max(0, $0.paidFen - $0.owedFen) } ?? 0
    let takenFen = keptFen + (purse == .pooled ? settlement[.otherFunds] : 0)
    // A settler is believed about a settlement that has no invoice, so no red one ends it.
    let standsAlone = papers.settlements.contains {
      $0.treatment == settlement.treatment && isInForce($0) && states[$0.name]?.paidInvoice == ""
    }
    let totalFen = standsAlone && billFen == 0 ? nil : billFen
    return max(0, min(settlement[purse], (totalFen ?? settlement.totalFen) - takenFen))
  }

  /// A hospital is due its settlements, and a province those of its visitors.
  private func balance(of code: String, _ purse: StoryPapers.Purse, beside cases: [Case]) -> Balance
  {
    func isOwn(_ one: StoryPapers.Settlement) -> Bool {
      one.hospital == code || one.place == code && one.home != code
    }
    func clearings(_ one: StoryPapers.Settlement) -> [Claim] {
      purse == .pooled ? self.clearings(of: one) : []
    }
    let own = claims.filter {
      $0.facts.institution == code && $0.purse == purse && isForSettlements($0)
    }
    // A plan may give a hospital more for a year than its bills.
    let bases = Set(papers.settlements.filter(isOwn).compactMap { clearings($0).last?.facts.basis })
    let shares = settlements { isOwn($0) && clearings($0).isEmpty }.map {
      self.dueFen(of: $0, purse, beside: cases)
    }
    let dueFen = papers.dues[code]?[purse] ?? shares.sum + bases.compactMap { plans[$0] }.sum
    let shown = (debts ?? []).filter {
      $0.claim.isEmpty && $0.institution == code
        && ($0.fund == nil ? .pooled : $0.fund == "account" ? .account : .otherFunds) == purse
    }
    let shownFen = shown.filter(\.causes.isEmpty).map(\.fen).sum
    // In the end, an adjustment that takes money back counts only as a listed balance.
    let collecting = own.filter { debts == nil || !$0.facts.basis.contains(/:TZ[.-]/) }
    // Months take back only shares that they may have paid, and that have stopped counting.
    let endedFen = papers.settlements.filter { one in
      let isUnpaid = one.clearingsBefore > 0 && one.clearingsBefore == clearings(one).count
      return isOwn(one) && !isUnpaid && (!isInForce(one) || states[one.name]?.isLeftOut == true)
    }.map { $0[purse] }.sum
    let approved = own.filter(\.isApproved)
    let months = approved.filter { $0.facts.business == .month }.map { max(0, -$0.grantedFen) }
    return Balance(
      payee: "\(code) (\(purse))", paidFen: own.map(\.paidFen).sum, dueFen: dueFen,
      owedFen: shown.map(\.fen).sum + owedFen(by: collecting),
      owesUnpaidMoney: !months.isEmpty && shownFen + months.sum > endedFen
        && approved.map(\.grantedFen).sum - shownFen < dueFen)
  }
}
