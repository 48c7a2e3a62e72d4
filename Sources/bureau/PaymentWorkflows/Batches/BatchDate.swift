internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

// The treasurer types a batch's day, and that day decides in which month budgets and reports count
// its money (FU9).

extension Session {
  private static let distantDate: Refusal.Code = Refusal.Code(
    "fund.distant_date",
    "a batch is dated from the month of its claims up to next month, because budgets and reports "
      + "count it by that day: make it with a day from the named month on, after 'fund revoke' if "
      + "it exists")

  /// Refuses a day on which the claims cannot be paid.
  func checkDate(_ day: LedgerDay, paying claims: [ClaimFacts]) throws {
    let months = claims.map { claim in
      let made = LedgerDay(claim.date).month
      return claim.period > 0 ? min(made, claim.periodMonth) : made
    }
    let first = min(months.max() ?? thisMonth, thisMonth.previous)
    guard day.month < first || day.month > thisMonth.next else { return }
    throw LedgerClientFault(Self.distantDate, "date \(day.number)", "\(first)")
  }

  /// Each reviewer confirms a day outside this month and the last with the batch's version.
  func dateWarnings(of batch: FundState) -> [StepWarning] {
    guard ![thisMonth, thisMonth.previous].contains(batch.facts.day.month) else { return [] }
    let text: Words =
      "the batch is dated \(batch.facts.date), so budgets and reports count it in that month"
    notify("warning: \(text)")
    return [StepWarning(cause: Self.distantDate.name, text: text, overridden: false)]
  }
}
