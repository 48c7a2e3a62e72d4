internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

extension ClaimGate {
  /// A claim on its way through the table. Each of its dear facts is worked out once, for the first
  /// row that asks, so no row depends on an earlier one.
  struct Candidate {
    /// The patient's other records, and the handler's reasons why they are of other treatments.
    typealias Treatments = (reasons: [LedgerClientFault], compared: Replacements)

    /// The facts that are worked out already. A gate fills in those that it has read in bulk.
    struct Known {
      var settings: ChainSettings?
      var withTables: [UInt32: Set<YearParty>]
      var dueCheck: DueCheck?
      fileprivate var bound: BillBound?
      fileprivate var twins: (words: Words, isGiven: Bool)??
      fileprivate var treatments: Treatments?
      fileprivate var recalculation: Recalculation?
      fileprivate var fundMismatch: ClaimFunds.Mismatch??

      init(
        settings: ChainSettings?, withTables: [UInt32: Set<YearParty>], dueCheck: DueCheck?,
        bound: BillBound?
      ) {
        self.settings = settings
        self.withTables = withTables
        self.dueCheck = dueCheck
        self.bound = bound
      }
    }

    let session: Session
    let step: ClaimStep
    let person: String?
    let name: String
    let claim: ClaimState
    let isWholeMonth: Bool
    /// The month of a monthly claim, if the member may read its lists.
    let month: MonthRow?
    /// The stop of a claim without invoices by a later word of the bank.
    let bankStop: LedgerClientFault?
    /// Whether an institution's due is yet to be calculated, if a row asks for it.
    var calculatesDue: Bool
    var known: Known

    private var opensFiles: Bool { step != .complete && session.dryRun == nil }

    mutating func settings() async throws -> ChainSettings {
      if let settings = known.settings { return settings }
      let settings = try await session.ledger.standing().settings
      known.settings = settings
      return settings
    }

    /// Compares the claim's invoices with the patient's other records. Only the reviews do so, and
    /// a dry run only reads the handler's reason.
    /// - Throws: The refusal of a treatment that has other money.
    mutating func treatments() async throws -> Treatments {
      if let treatments = known.treatments { return treatments }
      guard step != .complete, !claim.facts.invoices.isEmpty else { return ([], Replacements()) }
      let treatments: Treatments =
        if opensFiles {
          try await session.checkTreatments(of: claim, named: name, by: person)
        } else {
          (try await session.statedReason(in: name), Replacements())
        }
      known.treatments = treatments
      return treatments
    }

    /// Calculates a patient's claim again.
    /// - Throws: The refusal of a claim whose calculation gives another amount today, or none.
    mutating func recalculation() async throws -> Recalculation {
      if let recalculation = known.recalculation { return recalculation }
      let recalculation = try await session.recalculate(
        claim, named: name, opens: opensFiles, by: person)
      known.recalculation = recalculation
      return recalculation
    }

    /// Compares the claim's budget items with the money that its calculation gives each fund.
    mutating func fundMismatch() async throws -> ClaimFunds.Mismatch? {
      if let mismatch = known.fundMismatch { return mismatch }
      let calculation = try await recalculation().stored
      let funds = ClaimFunds(claim: claim, calculation: calculation, session: session)
      let mismatch = try await funds.mismatch()
      known.fundMismatch = .some(mismatch)
      return mismatch
    }

    /// Calculates an institution's adjustment, clearing or recovery again, from its case tables.
    /// - Returns: `nil` for any other claim, and in a dry run.
    mutating func dueCheck() async throws -> DueCheck? {
      guard known.dueCheck == nil, calculatesDue else { return known.dueCheck }
      guard step != .complete || !claim.facts.isMonthly else { return nil }
      calculatesDue = false
      let period = claim.facts.period
      if claim.facts.business == .month, month != nil, known.withTables[period] == nil,
        let first = claim.facts.periodMonth.firstDate
      {
        known.withTables[period] = try await WholeMonth(first, in: session).auditedYears()
      }
      let checks = try await DueCheck.all(
        of: [(name, claim)], isLast: step != .review, withTables: known.withTables[period] ?? [],
        by: person, in: session)
      known.dueCheck = checks[name]
      return known.dueCheck
    }

    /// Compares the year's granted claims with its bills.
    /// - Returns: `nil` for a claim that the bills do not limit.
    mutating func bound() async throws -> BillBound? {
      guard known.bound == nil, BillBound.limits(claim) else { return known.bound }
      known.bound = try await BillBound(
        for: claim, named: name, months: known.dueCheck?.months, on: session.ledger)
      return known.bound
    }

    /// The doubts that a month's or clearing's settlements are two treatments, with the answer.
    mutating func twins() async throws -> (words: Words, isGiven: Bool)? {
      if let twins = known.twins { return twins }
      var pairs = try await month?.unpaidTwins(on: session.ledger) ?? []
      if claim.facts.business == .clearing, try await session.member().isKeeper {
        pairs = try await session.ledger.twins(paidBy: claim.facts, in: known.dueCheck?.months)
      }
      let answer = try await TwinDoubts(pairs, by: person, in: session).answer(in: name, session)
      known.twins = .some(answer)
      return answer
    }

    /// The waits of the months whose late settlements a clearing pays.
    mutating func waitsOfClearedMonths() async throws -> [Words?] {
      guard claim.facts.business == .clearing else { return [] }
      let months = try await dueCheck()?.months?.filter(\.awaitsClearing) ?? []
      guard let first = months.first?.facts.periodMonth.firstDate else { return [] }
      var year = WholeMonth(first, in: session)
      year.fund = .pooled
      let parties = months.map { WholeMonth.Party(month: $0.facts) }
      return try await year.rows(of: parties, isClaiming: false).map(\.unreservedShareWait)
    }

    /// Makes a finding of the refusal that some work throws. A failure to read is thrown on.
    mutating func refusal<Value>(of work: (inout Candidate) async throws -> Value) async throws
      -> (any GateFinding)?
    {
      do {
        _ = try await work(&self)
        return nil
      } catch let objection as Objection {
        return objection
      } catch let fault as LedgerClientFault where fault.refusalCode != nil {
        return fault
      }
    }
  }
}
