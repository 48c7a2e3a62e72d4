internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire

// The ledger's list of debts lacks a typed RECOVERY, so the institutions' lists are searched (PT9).

extension RemoteLedger {
  /// The years before this one in which a batch looks for a typed RECOVERY.
  private static let recoveryYears: UInt32 = 5

  /// The typed RECOVERY claims of institutions that are approved, and whose money has not come.
  /// - Parameter debtors: `nil` for all.
  func openRecoveries(of debtors: Set<Debtor>?, upTo year: UInt32) async throws -> Named<ClaimState>
  {
    let names =
      if let debtors {
        try await claimNames(of: debtors, upTo: year)
      } else {
        try await allInstitutionsClaims()
      }
    let typed = names.filter { CaseRecord(naming: $0) == nil && !$0.namesWholeMonthsClaim }
    return try await read(ClaimState.self, typed.map(Claims.asset)).filter { _, claim in
      claim.facts.business == .recovery && claim.takesMoneyBack && !claim.head.hasOrigin
    }
  }

  private func claimNames(of debtors: Set<Debtor>, upTo year: UInt32) async throws -> [String] {
    let years = (year - Self.recoveryYears)...year
    let lists = debtors.map(\.facts).flatMap { facts in
      years.map { ClaimContract.list($0, of: facts.institution, insurance: facts.insurance) }
    }
    return try await listed(in: lists.sorted { $0.key < $1.key })
  }

  private func allInstitutionsClaims() async throws -> [String] {
    var names: Set<String> = []
    try await scan(
      [ClaimContract.list(0, of: "", insurance: "").namespace], sinceMs: 0, progress: { _, _ in },
      each: { event in
        if let name = RecordListed(stored: event.details)?.record { names.insert(name) }
      })
    return names.sorted()
  }
}
