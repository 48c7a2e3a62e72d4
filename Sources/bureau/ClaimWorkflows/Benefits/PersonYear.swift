package import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerModel
package import RecordWorkflows

/// A person's visits, folded from their settlements and claims. There is no second store of totals.
package struct PersonYear: Sendable {
  /// Where a visit stands among the others: by day, then in the ledger's order. The day is that of
  /// its settlement or of its claim's approval, not the day of care.
  struct Place: Comparable, Sendable {
    static let first: Place = Place(day: 0, height: 0, sequence: 0)
    static let last: Place = Place(day: .max, height: .max, sequence: .max)

    let day: UInt32
    let height: UInt64
    let sequence: UInt64

    static func < (left: Place, right: Place) -> Bool {
      (left.day, left.height, left.sequence) < (right.day, right.height, right.sequence)
    }
  }

  /// A claim of this chain whose patient is the person.
  struct Claim: Sendable {
    let name: String
    let state: ClaimState
    /// Empty for a claim of earlier rules, or one that was assessed without its visits.
    let calculation: ClaimCalculation
    /// The place of its approval.
    let place: Place
  }

  /// An invoice with what all claims have granted for it.
  package struct Line: Sendable {
    package var bill: ClaimBill
    let insurance: String
    /// The claim that the others correct.
    var root: String
    /// The policy of its newest calculation; empty for a typed amount.
    var policy: String
    let place: Place
    package let invoice: InvoiceState
    var policyVersion: UInt64 = 0
    /// The institution's grade, as the handler stated it.
    var grade: String = ""
  }

  /// One treatment: its settlement at the hospital, its invoices that claims have, or both.
  package struct Visit: Sendable {
    let insurance: String
    let place: Place
    package var settlement: KeptSettlement?
    package var lines: [Line] = []
  }

  /// Two chains may record one settlement, each under the institution's own number.
  private struct SettlementKey: Hashable {
    let institution: String
    let number: String
  }

  private struct LineKey: Hashable {
    let invoice: String
    let insurance: String
  }

  private(set) var claims: [Claim]
  /// The settled visits, and then those that only claims have.
  package private(set) var visits: [Visit] = []
  /// The visits' indices by their settlements' names.
  private var settled: [String: Int] = [:]
  /// The visits' indices by their invoices in ten digits.
  private var billed: [String: Int] = [:]
  /// The lines that `takeBack` changes.
  private var held: [Line] = []

  init(
    settlements: [(settlement: KeptSettlement, place: Place)] = [], claims: [Claim] = [],
    invoices: [String: InvoiceState] = [:]
  ) {
    self.claims = claims.sorted { $0.place < $1.place }
    var numbered: [SettlementKey: Int] = [:]
    // A settlement that is held back may be the second record of another.
    let inForce = settlements.filter(\.settlement.state.isInForce)
    for (settlement, place) in inForce.filter({ !$0.settlement.state.isHeld })
      + inForce.filter(\.settlement.state.isHeld)
    {
      let state = settlement.state
      let invoice = state.paidInvoice.tenDigits
      let number = SettlementKey(
        institution: state.facts.institution, number: settlement.name.settlementNumber)
      let twin = billed[invoice] ?? (state.pair.distinct ? nil : numbered[number])
      let index = twin ?? visits.count
      settled[settlement.name] = index
      numbered[number] = index
      if !invoice.isEmpty { billed[invoice] = index }
      guard twin == nil else { continue }
      // A bureau may keep its claims under the province's own code too.
      let isClaimed = claims.contains { $0.state.facts.insurance == state.facts.insurance }
      let insurance = (isClaimed ? nil : settlement.meantInsurance) ?? state.facts.insurance
      visits.append(Visit(insurance: insurance, place: place, settlement: settlement))
    }
    held = lines(invoices)
    for line in held { add(line) }
  }

  /// The funds to which a further RECOVERY or set-off gives a claim's money back. The visits stay.
  mutating func takeBack(_ fen: Int64, from name: String, preferring wanted: ClaimAmounts)
    -> ClaimAmounts
  {
    let facts = claims.first { $0.name == name }?.state.facts ?? ClaimFacts()
    return held.take(fen, of: facts, preferring: wanted, isDebt: true)
  }

  /// The money of a claim in whose proportions a RECOVERY goes back: that of its ended invoices, if
  /// they hold any. A debt for a late share of the hospital's is taken from the first fund on.
  func owing(_ name: String) -> ClaimAmounts {
    guard let claim = claims.first(where: { $0.name == name })?.state else { return ClaimAmounts() }
    let own = held.indices(ofClaim: claim.facts).map { held[$0] }
    let ended = own.filter { !$0.invoice.counts && $0.bill.granted.fen > 0 }
    let lines = ended.isEmpty && claim.openToSetOffFen <= 0 ? own : ended
    return lines.map(\.bill.granted).reduce(ClaimAmounts(), +)
  }

  /// The visit to which an invoice belongs, if the year has it.
  func index(of bill: ClaimBill) -> Int? {
    billed[bill.invoice.tenDigits] ?? settled[bill.settlement] ?? billed[bill.visit.tenDigits]
  }

  func line(of invoice: String) -> Line? {
    billed[invoice.tenDigits].flatMap { visits[$0].lines.first { $0.bill.invoice == invoice } }
      ?? visits.last { $0.isEnded && $0.lines.first?.bill.invoice == invoice }?.lines.first
  }

  /// The lines of a claim and its corrections, whose invoices still count.
  func lines(of root: String) -> [Line] {
    visits.flatMap(\.lines).filter { $0.root == root && $0.invoice.counts }
  }

  /// The granted claims of a family, the oldest first.
  func family(of root: String) -> [Claim] {
    claims.filter { claim in
      let isCorrection = !claim.state.facts.corrects.isEmpty
      return claim.state.isGranted
        && (isCorrection ? self.root(of: claim.name) : claim.name) == root
    }
  }

  /// The claim that a correction belongs to; the claim itself if it is none.
  func root(of name: String) -> String {
    var root = name
    // A RECOVERY may correct a MAKE_UP, and nothing corrects further.
    for _ in 0..<2 {
      let corrects = claims.first { $0.name == root }?.state.facts.corrects ?? ""
      if !corrects.isEmpty { root = corrects }
    }
    return root
  }

  private mutating func add(_ line: Line) {
    let inherited = line.bill.replaces.isEmpty ? nil : self.line(of: line.bill.replaces)?.place
    // A reversed invoice only holds money. Its settlement stays a visit of its own.
    let known = line.invoice.counts ? index(of: line.bill) : nil
    let index = known.flatMap { visits[$0].insurance == line.insurance ? $0 : nil } ?? visits.count
    if index == visits.count {
      visits.append(Visit(insurance: line.insurance, place: inherited ?? line.place))
    }
    visits[index].lines.append(line)
    guard line.invoice.counts else { return }
    billed[line.bill.invoice.tenDigits] = index
    // The invoice that names the visit may come later.
    let first = line.bill.visit.tenDigits
    if !line.bill.visit.isEmpty, billed[first] == nil { billed[first] = index }
  }

  /// The granted claims' money by invoice, less what was recovered or set off.
  private func lines(_ invoices: [String: InvoiceState]) -> [Line] {
    let granted = claims.filter(\.state.isGranted)
    let named = Dictionary(granted.map { ($0.name, $0) }) { first, _ in first }
    let recoveredByCalculation = Set(
      granted.filter { $0.state.grantedFen < 0 && !$0.calculation.bills.isEmpty }
        .map(\.state.facts.corrects))
    // A claim that was paid back holds nothing. A calculated RECOVERY's own bills subtract it.
    let paidBack = Set(
      granted.filter { $0.state.status == .recovered && !recoveredByCalculation.contains($0.name) }
        .map(\.name))
    var lines: [Line] = []
    var indices: [LineKey: Int] = [:]
    @discardableResult
    func take(_ fen: Int64, from name: String, _ wanted: ClaimAmounts, isDebt: Bool) -> ClaimAmounts
    {
      guard let facts = named[name]?.state.facts, !paidBack.contains(name) else {
        return ClaimAmounts()
      }
      return lines.take(fen, of: facts, preferring: wanted, isDebt: isDebt)
    }
    for claim in granted where !paidBack.contains(claim.name) {
      let facts = claim.state.facts
      let root = facts.corrects.isEmpty ? claim.name : root(of: claim.name)
      let isTyped = claim.calculation.bills.isEmpty
      if facts.business == .recovery, isTyped {
        let fen = -claim.state.grantedFen
        let debt = named[facts.corrects]?.state.debt ?? ClaimDebt()
        let wanted = facts.assessment.items.funds?.negated ?? ClaimAmounts()
        take(fen, from: facts.corrects, wanted, isDebt: fen >= debt.lapsedFen - debt.setOffFen)
      }
      for bill in claim.bills(invoices) {
        let key = LineKey(invoice: bill.invoice, insurance: facts.insurance)
        let used = claim.calculation.policy(of: bill)
        let policy = used?.name ?? ""
        let index = indices[key] ?? lines.count
        defer {
          lines[index].policyVersion = used?.version ?? 0
          if !claim.calculation.grade.isEmpty { lines[index].grade = claim.calculation.grade }
        }
        guard indices.updateValue(index, forKey: key) != nil else {
          lines.append(
            Line(
              bill: bill, insurance: facts.insurance, root: root, policy: policy,
              place: claim.place, invoice: invoices[bill.invoice] ?? InvoiceState()))
          continue
        }
        // A later claim adds its money to the line. A calculated one also replaces the figures.
        let before = lines[index].bill
        let held = before.granted + bill.granted
        if !policy.isEmpty { lines[index].bill = bill }
        lines[index].bill.granted = held
        lines[index].root = root
        lines[index].policy = policy
        if bill.classBFen == 0, bill.eligibleFen == before.eligibleFen {
          lines[index].bill.classBFen = before.classBFen
        }
        if bill.replaces.isEmpty { lines[index].bill.replaces = before.replaces }
      }
      var due = claim.calculation.granted
      for setOff in claim.state.setOffs {
        due = due - take(setOff.fen, from: setOff.claim, due, isDebt: true)
      }
    }
    return lines
  }
}

extension [PersonYear.Line] {
  /// The indices of the lines of a claim's invoices, the last first.
  fileprivate func indices(ofClaim facts: ClaimFacts) -> [Int] {
    facts.invoices.reversed().compactMap { invoice in
      firstIndex { $0.bill.invoice == invoice && $0.insurance == facts.insurance }
    }
  }

  /// Takes money from a claim's ended invoices, and then from the others: of the wanted funds as
  /// far as they reach, and the rest from the first fund on.
  fileprivate mutating func take(
    _ fen: Int64, of facts: ClaimFacts, preferring wanted: ClaimAmounts, isDebt: Bool
  ) -> ClaimAmounts {
    var taken = ClaimAmounts()
    for (counts, isWanted) in [(false, true), (false, false), (true, true), (true, false)] {
      for index in indices(ofClaim: facts) where self[index].invoice.counts == counts {
        let held = self[index].bill.granted
        let part = (isWanted ? held.within(wanted - taken) : held).prefix(fen - taken.fen)
        self[index].bill.granted = held - part
        taken = taken + part
        // No later calculation pays back what a person decided to recover.
        if part.fen > 0, counts || !isDebt { self[index].policy = "" }
      }
    }
    return taken
  }
}

extension PersonYear.Claim {
  /// The claim's bills, each with the patient's share of class B.
  /// Before version 4 of the rules, only the assessment has the first share of class B.
  fileprivate func bills(_ invoices: [String: InvoiceState]) -> [ClaimBill] {
    var bills = calculation.bills.isEmpty ? typedBills(invoices) : calculation.bills
    let fen = state.facts.assessment.classBFen
    guard fen != 0, bills.allSatisfy({ $0.classBFen == 0 }) else { return bills }
    let outside = bills.map { bill -> Int64 in
      guard state.facts.invoices.contains(bill.invoice) else { return 0 }
      return max(0, (invoices[bill.invoice]?.facts.amountFen ?? 0) - bill.eligibleFen)
    }
    for (index, part) in (fen.apportioned(by: outside) ?? []).enumerated() {
      bills[index].classBFen = part
    }
    return bills
  }

  /// Bills for a claim without a calculation. Its items give the funds, its postings or else the
  /// invoices' amounts give the shares, and the days of issue stand for the days of care.
  private func typedBills(_ invoices: [String: InvoiceState]) -> [ClaimBill] {
    let own = state.facts.invoices.map { invoices[$0] ?? InvoiceState() }
    let amounts = own.map { max(1, $0.facts.amountFen) }
    let eligible = state.facts.assessment.eligibleFen.apportioned(by: amounts) ?? []
    let granted =
      state.coveredFen.apportioned(by: own.map { $0.postedFen(for: name) })
      ?? state.coveredFen.apportioned(by: amounts) ?? []
    var left = (state.facts.assessment.items.funds ?? ClaimAmounts()).making(state.coveredFen)
    return own.enumerated().map { index, invoice in
      var bill = ClaimBill()
      bill.invoice = state.facts.invoices[index]
      bill.careDate = invoice.facts.issueDate
      bill.eligibleFen = eligible[index]
      bill.granted = left.scaled(to: granted[index])
      left = left - bill.granted
      bill.settlement =
        state.facts.settlements.first(where: invoice.names) ?? invoice.link.settlement
      bill.stated.pooledFen = invoice.pooledFen
      return bill
    }
  }
}

extension PersonYear.Visit {
  /// Whether the visit is reversed: it has no settlement, and none of its invoices counts.
  package var isEnded: Bool { settlement == nil && !lines.contains(where: \.invoice.counts) }

  package var careDate: UInt32 {
    let stored = lines.map(\.bill).filter { $0.source != .issue }.map(\.careDate).max()
    return stored ?? settlement?.careDate ?? lines.map(\.bill.careDate).max() ?? 0
  }

  var careDay: LedgerDay { LedgerDay(careDate) }

  var care: RecordCare {
    (lines.map(\.bill.care) + [settlement?.particulars?.care ?? .unstated])
      .first { $0 != .unstated } ?? .unstated
  }

  var institution: String {
    settlement?.state.facts.institution ?? lines.first?.invoice.facts.institution ?? ""
  }

  /// The eligible costs; `nil` for a reversed visit, which has no base.
  package var eligibleFen: Int64? {
    guard !isEnded else { return nil }
    guard lines.isEmpty, let settlement else { return lines.map(\.bill.eligibleFen).sum }
    return settlement.eligibleFen ?? settlement.state.facts.totalFen
  }

  /// The patient's share of class B; `nil` if a settlement excludes costs without stating it.
  var classBFen: Int64? {
    guard lines.isEmpty, let settlement else { return lines.map(\.bill.classBFen).sum }
    return settlement.classBFen ?? (eligibleFen == settlement.state.facts.totalFen ? 0 : nil)
  }

  package var otherFundsFen: Int64 { settlement?.outsideFen ?? lines.map(\.bill.otherFundsFen).sum }

  var careRegion: String {
    lines.first?.invoice.careRegion ?? institution.regionInCode
      ?? settlement?.state.facts.carePlace ?? ""
  }

  /// The funds' payment at the hospital.
  package var paid: ClaimAmounts {
    settlement?.paid ?? lines.filter(\.invoice.counts).map(\.bill.stated).reduce(ClaimAmounts(), +)
  }

  package var granted: ClaimAmounts { lines.map(\.bill.granted).reduce(ClaimAmounts(), +) }

  /// The visit's settlement, or else its claim, as `KIND/NAME`.
  var record: String {
    settlement.map { "\(Settlements.asset($0.name))" } ?? "\(Claims.asset(lines.first?.root ?? ""))"
  }
}

extension KeptSettlement {
  /// The money of the funds that no policy's table has.
  var outsideFen: Int64 {
    let all = particulars.map { $0.funds.civilFen + $0.funds.otherFundsFen } ?? 0
    return max(0, all - fen(ofLines: .pooled) - unknownPayerFen) + assumedFen(.other)
  }
}

extension ClaimCalculation {
  /// The policy under which a bill was calculated; `nil` for a typed amount.
  func policy(of bill: ClaimBill) -> Policy? {
    typed || bill.policy == 0 ? nil : policies.dropFirst(Int(bill.policy) - 1).first
  }
}

extension String {
  fileprivate var tenDigits: String { InvoiceContract.tenDigitSpelling(of: self) }
}
