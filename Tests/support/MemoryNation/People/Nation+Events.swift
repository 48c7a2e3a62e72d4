import BuiltinContracts
import Clocks
import Cryptography
import LedgerClient
import LedgerModel
import Wording

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import PaymentWorkflows
@testable import RecordWorkflows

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

  /// A person lets Hainan's bank read their invoices.
  /// - Parameter other: A dishonest registrar names this person's tags beside the account.
  func grant(_ consent: String, by person: String, withTagsOf other: String? = nil) async throws {
    let registrar = self["hainan"]["insurance"]
    let account = try await registrar.recordCheck(of: person, for: consent, to: "bank")
    let owner = AccountOwner.person(other ?? person)
    let tags = try await registrar.consentTags(of: owner, beside: registrar.account(of: owner))
    try await registrar.submit(
      AuthorisationMethods.grant {
        ($0.name, $0.account, $0.tags) = (consent, account, tags)
        $0.facts = AuthorisationFacts(
          kinds: [InvoiceContract.name], records: [], from: 20_250_101, until: 0, purpose: "理赔",
          expiresMs: registrar.clock.timeMs(inSeconds: 30 * 86_400), uses: 0, outlet: .counter)
        $0.facts.grantee = "bank"
      })
  }

  func changeIndexKey(of chain: String) async throws {
    let keeper = self[chain][chain == "finance" ? "finance" : "insurance"]
    try await self[chain].decide([keeper.ledger.newIndexKey(after: [], by: keeper.identity)])
    self[chain].backUp()
    history.append("\(chain) has a new index key")
  }
}

extension Session {
  /// Records that a person has entered the code of an SMS about a consent.
  /// - Returns: The person's account.
  @discardableResult
  func recordCheck(of person: String, for consent: String, to grantee: String) async throws
    -> String
  {
    var terms = newTerms()
    terms.account = try await account(of: .person(person))
    terms.grantee = grantee
    terms.purpose = "理赔"
    terms.authorisation = consent
    let (outcome, request) = try Provider.verify(person, terms, atMs: clock.nowMs())
    for index in try await ledger.blindIndexes(for: identity)
    where index.person(person).hex == terms.account {
      try await submit(recording(outcome, of: request, sealedBy: index))
    }
    return terms.account
  }
}
