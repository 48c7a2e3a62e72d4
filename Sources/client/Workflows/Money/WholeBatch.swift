internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wording

/// A batch with all its payments, proven to be complete.
struct WholeBatch {
  let name: String
  let state: FundState
  /// In the order in which they were added.
  let payments: [(value: ProvenValue, state: FundPaymentState)]

  init(_ name: String, on ledger: RemoteLedger) async throws {
    self.name = name
    state = try await ledger.existing(FundState.self, Funds.asset(name))
    let list = FundContract.payments(of: name, bank: state.facts.bank)
    payments = try await ledger.records(of: Payments.name, in: [list]).records
      .compactMap { value in
        (BuiltinContracts.record(value.value, in: Payments.name) as? FundPaymentState)
          .map { (value, $0) }
      }.sorted { $0.1.facts.line < $1.1.facts.line }
  }

  /// The lines of the bank's file. They are fixed from the order on, since nothing is stopped then.
  /// A bank's file has no place for payments of 0, nor for money that comes in.
  var ordered: [(value: ProvenValue, state: FundPaymentState)] {
    payments.filter { $0.state.status != .stopped && $0.state.facts.amountFen > 0 }
  }

  /// Opens the sealed payee table, and takes from it the names and accounts of `ordered`.
  func order(
    for purpose: String, by person: String?, in session: Session
  ) async throws -> BankOrder {
    let asset = Funds.asset(name)
    let use = try await session.open([asset], for: purpose, by: person)
    let file = try await session.content(of: asset, under: use)
    let table = Dictionary(
      try PayeeTable(file).payees.map { ($0.payment.inPlace(of: name), $0) }
    ) { first, _ in first }
    // No contract can see whether the sealed table says what was reviewed.
    let payees = try ordered.map { value, payment in
      guard let payee = table[value.asset.key], payee.amount.rawValue == payment.facts.amountFen,
        payee.claims.map({ $0.inPlace(of: name) }) == payment.facts.claims
      else {
        throw Objection(
          "fund.other_table: the sealed table does not have \(value.asset.key) as the ledger has "
            + "it: stop this payment, or revoke the batch")
      }
      return payee
    }
    return BankOrder(
      number: String(name.drop { $0 != ":" }.dropFirst()),
      date: CalendarDate(number: state.facts.date) ?? session.today, payees: payees)
  }
}

extension Session {
  /// Calls under one signature: about as many as the assets of one block allow an organisation.
  private static let portionsAtOnce = 64
  /// Blocks in a row that others may use up before the command gives up.
  private static let blocksMax = 50

  /// Calls a method of `fund` for any number of payments, in portions that the contract takes.
  /// Portions that the ledger has from before count as done.
  /// - Throws: The first refusal. What was done before it stays.
  func submit<Element>(
    _ elements: [Element], inPortions plan: ([Element]) -> Plan
  ) async throws {
    var waiting = elements.chunks(of: FundContract.Limit.perCall).flatMap { plan($0).calls }
    var fullBlocks = 0
    while !waiting.isEmpty {
      let calls = Array(waiting.prefix(Self.portionsAtOnce))
      var again: [Transaction.Call] = []
      for (call, receipt) in zip(calls, try await ledger.submit(calls, by: identity)) {
        guard case .refused(let refused) = receipt.outcome, !refused.isDoneAlready else { continue }
        guard refused.code == Refusal.Code.assetsUsed.name, fullBlocks < Self.blocksMax else {
          throw LedgerClientFault(refused)
        }
        again.append(call)
      }
      fullBlocks = again.count == calls.count ? fullBlocks + 1 : 0
      waiting = again + waiting.dropFirst(calls.count)
    }
  }
}
