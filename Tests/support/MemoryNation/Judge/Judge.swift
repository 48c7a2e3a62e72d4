import BuiltinContracts
import LedgerClient
import LedgerModel
import LedgerStore

@testable import ClaimWorkflows
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Compares the money that a nation's banks move with the papers of its story.
///
/// A ledger is asked only what a payment was for, what it knew when the money left, and which debts
/// it shows.
final class Judge {
  /// A payment that a bank has made by a file.
  private struct Filed {
    let chain: String
    let name: String
    let claims: [String]
    let fen: Int64
  }

  var papers = StoryPapers()
  /// Whether the story gives a member of a chain a ground to read a content.
  var hasGround: ((MemoryChain.Handout, _ chain: String) -> Bool)?
  /// The payments that only record what a bank paid before its chain went back.
  var restated: Set<String> = []
  private(set) var findings: [Finding] = []
  private let chains: [MemoryChain]
  private var filed: [Filed] = []

  init(of chains: [MemoryChain]) { self.chains = chains }

  func note(_ kind: Finding.Kind, _ words: String) {
    let finding = Finding(kind: kind, words: words)
    if !findings.contains(finding) { findings.append(finding) }
  }

  func seeHandouts() throws {
    for chain in chains {
      for handout in chain.takeHandouts() {
        let words = "\(handout.member) of \(chain.name) got \(handout.asset)"
        if try !chain.hasEvent(for: handout) { note(.noEvent, words) }
        if hasGround?(handout, chain.name) == false { note(.noGround, words) }
      }
    }
  }

  func see(_ settlement: StoryPapers.Settlement) throws {
    var settlement = settlement
    settlement.clearingsBefore = try balances().clearings(of: settlement).count
    papers.settlements.append(settlement)
  }

  /// A bank acts on the file of a batch.
  func see(_ lines: [Bureau.BankLine], of batch: String, on chain: MemoryChain) throws {
    let before = try balances(knownTo: chain)
    var payments = try chain.records(FundPaymentState.self, Payments.name)
      .filter { $1.facts.batch == batch && $1.status != .stopped }
    for line in lines {
      // A file has its own order of lines.
      let equal = payments.indices.filter { payments[$0].state.facts.amountFen == line.fen }
      let own = equal.first {
        payments[$0].state.facts.claims.allSatisfy { before.isPayee(line, of: $0) }
      }
      guard let place = own ?? equal.first else {
        if line.isPaid { note(.overpaid, "\(line) is no payment of \(batch)") }
        continue
      }
      let (name, payment) = payments.remove(at: place)
      guard line.isPaid else { continue }
      filed.append(
        Filed(chain: chain.name, name: name, claims: payment.facts.claims, fen: line.fen))
      for claim in payment.facts.claims where !before.isPayee(line, of: claim) {
        note(.otherPayee, "\(line) pays \(claim)")
      }
    }
    let earlier = Dictionary(before.all.map { ($0.payee, $0.excessFen) }, uniquingKeysWith: +)
    for balance in try balances(knownTo: chain).all
    where balance.excessFen > earlier[balance.payee] ?? 0 {
      note(.overpaid, "after \(batch), \(balance)")
    }
  }

  /// Once all is at rest, everybody has what is due, and what is more is a debt.
  func wrongBalances() async throws -> [Finding] {
    var balances = try balances()
    for chain in chains where balances.claims.contains(where: { $0.chain == chain.name }) {
      let keepsDebts = try await chain.ledger.settings().has(.debts)
      let shown = keepsDebts ? try await chain["insurance"].allDebts(by: nil) : []
      balances.debts = (balances.debts ?? []) + shown
    }
    let waiting = papers.benefits.filter { balances.paidFen(toPerson: $0) < $1.lowerBound }
      .map { "\($0) has \(balances.paidFen(toPerson: $0)) fen of \($1.lowerBound)" }
    let all = balances.all
    return all.filter { $0.excessFen > 0 }.map { Finding(kind: .noDebt, words: "\($0)") }
      + all.filter(\.owesUnpaidMoney).map { Finding(kind: .takenBack, words: "\($0)") }
      + waiting.sorted().map { Finding(kind: .unfinished, words: $0) }
  }

  /// - Parameter knower: Leaves out the late facts that have not reached this chain.
  func balances(knownTo knower: MemoryChain? = nil) throws -> Balances {
    var balances = Balances(papers: papers)
    for chain in chains {
      let claims = try claims(on: chain, knownTo: knower)
      balances.claims += claims
      // A story may type a paper by itself.
      for key in claims.flatMap(\.facts.invoices) where papers.invoices[key] == nil {
        guard let fen = try chain.invoice(key)?.facts.amountFen else { continue }
        balances.papers.invoices[key] = StoryPapers.Invoice(treatment: key, totalFen: fen)
      }
      for settlement in papers.settlements where settlement.chain == chain.name {
        balances.states[settlement.name] = try (knower ?? chain).value(
          SettlementState.self, Settlements.asset(settlement.name))
      }
      for (name, statement) in try chain.records(StatementState.self, Statements.name) {
        balances.plans["\(Statements.asset(name))"] = statement.facts.lines.map(\.fen).sum
      }
    }
    for (key, invoice) in papers.invoices {
      let original = invoice.original ?? key
      let (own, other) = (try knower?.invoice(key), try knower?.invoice(original))
      if papers.reversed.contains(original), knower == nil || (own ?? other)?.status == .reversed {
        balances.reversed.insert(key)
      }
      guard knower != nil else { continue }
      if own == nil { balances.unseen.insert(key) }
      // A chain takes a paper for a bill of its own until it has both, or hears of the exchange.
      if key != original, papers.invoices[original] != nil, own == nil || other == nil,
        other?.hasPaper != true
      {
        balances.papers.invoices[key]?.treatment = key
      }
    }
    return balances
  }

  /// The chain's own claims, each with the money that its bank has moved for it.
  private func claims(on chain: MemoryChain, knownTo knower: MemoryChain?) throws
    -> [Balances.Claim]
  {
    var claims = try chain.records(ClaimState.self, Claims.name).filter { !$1.head.hasOrigin }
      .map { Balances.Claim(name: $0, chain: chain.name, state: $1) }
    let payments = try chain.records(FundPaymentState.self, Payments.name)
    // A claim that evens out a payment counts as a correction of that payment's claim.
    for (place, claim) in claims.enumerated() where claim.facts.corrects.isEmpty {
      let payment = payments.first { "\(claim.facts.basis).".hasPrefix("payment/\($0.name).") }
      guard let paid = claims.first(where: { $0.name == payment?.state.facts.claims.first }) else {
        continue
      }
      claims[place].state.facts.corrects = paid.name
      claims[place].state.facts.institution = paid.facts.institution
      claims[place].state.facts.fund = paid.facts.fund
    }
    let (words, own) = (chain.bankWords, filed.filter { $0.chain == chain.name })
    // Money that comes in is in no file.
    let told =
      payments
      .filter { name, _ in
        words[name]?.contains(.paid) == true && !restated.contains(name)
          && !own.contains { $0.name == name }
      }
      .map { Filed(chain: chain.name, name: $0, claims: $1.facts.claims, fen: $1.facts.amountFen) }
    for payment in own + told {
      let said = words[payment.name] ?? []
      let hasMoved =
        if knower == nil {
          said.last != .bounced
        } else if knower === chain {
          said.last ?? .paid == .paid
        } else {
          // Another chain may have heard any of the bank's words.
          payment.fen < 0 || said.allSatisfy { $0 == .paid }
        }
      let places = claims.indices.filter { hasMoved && payment.claims.contains(claims[$0].name) }
      var restFen = payment.fen
      for place in places {
        let fen = place == places.last ? restFen : claims[place].grantedFen
        claims[place].paidFen += fen
        restFen -= fen
      }
    }
    return claims
  }
}

extension MemoryChain {
  fileprivate func invoice(_ key: String) throws -> InvoiceState? {
    try value(InvoiceState.self, AssetID(namespace: InvoiceContract.name, key: key))
  }
}
