internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel

extension ClaimGate {
  /// A claim on its way through the table. Each of its dear facts is worked out once, for the first
  /// row that asks, so no row depends on an earlier one.
  struct Candidate {
    /// The patient's other records, and the handler's reasons why they are of other treatments.
    typealias Treatments = (reasons: [LedgerClientFault], compared: Replacements)

    /// The facts that are worked out already. A gate fills in those that it has read in bulk.
    struct Known {
      var settings: ChainSettings?
      var dueCheck: DueCheck?
      fileprivate var treatments: Treatments?
      fileprivate var recalculation: Recalculation?
      fileprivate var fundMismatch: ClaimFunds.Mismatch??

      init(settings: ChainSettings?, dueCheck: DueCheck?) {
        self.settings = settings
        self.dueCheck = dueCheck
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
      calculatesDue = false
      let checks = try await DueCheck.all(
        of: [(name, claim)], isLast: step != .review, by: person, in: session)
      known.dueCheck = checks[name]
      return known.dueCheck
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
