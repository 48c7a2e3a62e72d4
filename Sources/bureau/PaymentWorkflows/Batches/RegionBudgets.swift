internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wording

// The contract books a batch on the budgets of its own name. A city's or county's budget is for its
// insured, whoever makes the batch (FU9).
extension Session {
  private typealias RegionBudget = (name: String, code: String, item: String, fen: Int64)

  /// Warns of each budget of the batch's regions that the year's payments exceed.
  /// - Parameter claims: The claims of the batch, if the caller has read them.
  func budgetWarnings(of batch: FundState, named name: String, claims: [ProvenValue]? = nil)
    async throws -> [StepWarning]
  {
    let texts: [Words]
    do {
      let budgets = try await budgets(of: batch, named: name, claims: claims)
      texts = try await zip(budgets, spent(of: budgets, with: batch, named: name))
        .filter { $1 > $0.fen }.map { budget, fen in
          "over budget: with this batch, the insured of \(budget.code) cost \(Fen(rawValue: fen)) "
            + "yuan; \(budget.name) allows \(Fen(rawValue: budget.fen))"
        }
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      notify("the regions' budgets were not compared: \(identity.member) may not read all batches")
      return []
    }
    for text in texts { notify("warning: \(text)") }
    return texts.map { StepWarning(cause: "fund.over_budget", text: $0, overridden: false) }
  }

  /// The budgets in force of the cities and counties that a batch pays for, up to its quarter.
  private func budgets(of batch: FundState, named name: String, claims: [ProvenValue]?)
    async throws -> [RegionBudget]
  {
    var values = claims ?? []
    if claims == nil {
      let payments = try await WholeBatch(name, on: ledger).payments.map(\.state)
      let names = payments.filter { $0.status != .stopped }.flatMap(\.facts.claims)
      values = try await ledger.allValues(of: names.map(Claims.asset)).compactMap(\.self)
    }
    var wanted: [String: (code: String, item: String)] = [:]
    for value in values {
      guard let claim = ClaimState(stored: value.value) else { continue }
      let codes =
        claim.regions.isEmpty ? [value.asset.key.placeOfRecord] : claim.regions.map(\.code)
      for code in codes + codes.map({ $0.prefix(4) + "00" }) where code != code.province {
        for item in claim.items.map(\.item) {
          let budget = FundContract.budgetName(
            place: code, year: batch.facts.day.year, insurance: batch.facts.insurance,
            item: item)
          wanted[budget] = (code, item)
        }
      }
    }
    let quarters = Int(batch.facts.day.month.quarter)
    return try await ledger.read(FundBudgetState.self, wanted.keys.sorted().map(Budgets.asset))
      .compactMap { name, budget in
        guard budget.status == .inForce, let (code, item) = wanted[name] else { return nil }
        let parts = Array(budget.facts.quarterFen.prefix(quarters))
        return (name, code, item, parts.isEmpty ? budget.facts.totalFen : parts.sum)
      }
  }

  /// The amounts that the year's batches have paid and reserved of each budget.
  private func spent(of budgets: [RegionBudget], with batch: FundState, named name: String)
    async throws -> [Int64]
  {
    guard !budgets.isEmpty else { return [] }
    let year = batch.facts.day.year
    let months = LedgerMonth.january(of: year)...LedgerMonth.december(of: year)
    let items = Set(budgets.map(\.item))
    let batches = try await batches(of: batch.facts.insurance, in: months)
      .filter { $1.items.contains { items.contains($0.item) } }
    let reserving = Set(batches.filter(\.value.reserves).map(\.name) + [name])
    let names = try await ledger.listed(
      in: batches.map { FundContract.payments(of: $0, bank: $1.facts.bank) })
    var sums = budgets.map { _ in Int64(0) }
    for names in names.chunks(of: CashFold.paymentsAtOnce) {
      let payments = try await ledger.read(FundPaymentState.self, names.map(Payments.asset)).filter
      {
        $1.status == .paid || $1.status == .waiting && reserving.contains($1.facts.batch)
      }
      let money = try await each(of: payments) { try await $0.money(of: $1.value, named: $1.name) }
      let parts = money.joined().flatMap(\.parts)
      for (index, budget) in budgets.enumerated() {
        let booked = parts.filter { $0.item == budget.item && budget.code.regionContains($0.code) }
        sums[index] &+= booked.map(\.fen).sum
      }
    }
    return sums
  }
}
