import BuiltinContracts
import LedgerClient
import LedgerModel
import Wording

@testable import Workflows

// Papers, and the changes that a treatment may meet on its way.
extension Nation {
  /// Two people type the paper of a visit.
  /// - Parameter isPrintout: It has the e-invoice's own number.
  /// - Returns: Its `CODE:NUMBER`.
  @discardableResult
  func typePaper(of visit: Visit, in province: String, isPrintout: Bool = false) async throws
    -> String
  {
    let (chain, key) = (self[province], isPrintout ? visit.invoice.key : visit.paperKey)
    let papers = try PaperInvoice.all(in: visit.typedTable(key), today: chain["insurance"].today)
    for member in ["insurance", "review-1"] {
      let results = try await chain[member].enter(papers, by: Bureau.staff(member)) { _ in nil }
      if let refusal = results.first?.refusal { throw Objection(refusal) }
    }
    try await admit(visit.person)
    judge.papers.invoices[key] =
      judge.papers.invoices[key]
      ?? StoryPapers.Invoice(
        person: visit.person,
        treatment: StoryPapers.treatment(of: visit.person, number: "\(visit.number)"),
        totalFen: Visit.totalFen, original: visit.invoice.key)
    return key
  }

  /// Finance records that the paper was given for the e-invoice (换开).
  func recordExchange(of visit: Visit) async throws {
    let numbers = [visit.invoice.key, visit.paperKey].map {
      (code: String($0.prefix(8)), number: String($0.suffix(10)))
    }
    let finance = self["finance"]["finance"]
    try await finance.submit(finance.exchange(numbers[0], forPaper: numbers[1]))
  }

  /// A handler claims an invoice or a paper at the counter, for the calculated amount.
  func claimAtCounter(_ key: String, of visit: Visit, as name: String, in province: String)
    async throws
  {
    let counter = counter(name, in: province, as: "insurance")
    let application = try visit.application(in: province, with: ["invoices": [key]])
    let fen = try await counter.calculate(application).calculation?.assessment.grantedFen
    try await counter.submit(application, granting: (fen ?? 0, nil))
  }

  func changeIndexKey(of chain: String) async throws {
    let keeper = self[chain][chain == "finance" ? "finance" : "insurance"]
    try await self[chain].decide([keeper.ledger.newIndexKey(after: [], by: keeper.identity)])
    self[chain].backUp()
    history.append("\(chain) has a new index key")
  }
}
