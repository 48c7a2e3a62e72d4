internal import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

extension FundFile: Explained {}

/// A batch with all its payments, proven to be complete.
struct WholeBatch {
  /// The sealed payee table, opened.
  struct Table {
    let file: [UInt8]
    /// The blinding of the batch's commitment to it.
    let blinding: [UInt8]
    let payees: [Payee]
  }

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

  /// The lines of the bank's file. From the order on, only the bank takes one out (FU14).
  /// A bank's file has no place for payments of 0, nor for money that comes in.
  var ordered: [(value: ProvenValue, state: FundPaymentState)] {
    payments.filter { $0.state.status != .stopped && $0.state.facts.amountFen > 0 }
  }

  /// The payments with which money is to come in.
  var collected: [(value: ProvenValue, state: FundPaymentState)] {
    payments.filter { $0.state.status != .stopped && $0.state.facts.amountFen < 0 }
  }

  /// Opens the sealed payee table.
  func table(for purpose: String, by person: String?, in session: Session) async throws -> Table {
    let asset = Funds.asset(name)
    let use = try await session.open([asset], for: purpose, by: person)
    let opened = try await session.ledger.contents(
      of: asset, under: use, by: session.identity, timeMs: session.clock.nowMs())
    guard opened.files.count == 1, let blinding = opened.files[0].blinding else {
      throw Objection("fund.other_table: \(name) must have one sealed file: revoke the batch")
    }
    let file = opened.files[0].bytes
    return Table(file: file, blinding: blinding, payees: try PayeeTable(file).payees)
  }

  /// The table's row of each of these payments.
  /// - Throws: If a row differs from its payment. No contract can see that.
  func rows(of payments: [(value: ProvenValue, state: FundPaymentState)], in table: Table) throws
    -> [Int]
  {
    let rows = Dictionary(
      table.payees.enumerated().map { ($1.payment.inPlace(of: name), $0) }
    ) { first, _ in first }
    return try payments.map { value, payment in
      guard let row = rows[value.asset.key], case let payee = table.payees[row],
        payee.amount.rawValue == payment.facts.amountFen,
        payee.claims.map({ $0.inPlace(of: name) }) == payment.facts.claims
      else {
        throw Objection(
          "fund.other_table: the sealed table does not have \(value.asset.key) as the ledger has "
            + "it: stop this payment, or revoke the batch")
      }
      return row
    }
  }

  /// The bank's order: `ordered`, with the table's names and accounts.
  func order(by table: Table, today: CalendarDate) throws -> BankOrder {
    BankOrder(
      batch: name, date: CalendarDate(number: state.facts.date) ?? today,
      payees: try rows(of: ordered, in: table).map { table.payees[$0] })
  }

  /// The record of one copy of the bank's file.
  func describe(
    _ file: [UInt8], _ format: BankOrder.Format, from payer: String, _ table: Table,
    _ decision: Decision, suite: any CryptoSuite
  ) -> FundFile {
    var call = FundFile()
    decision.explain(&call)
    call.record = name
    call.account = payer
    call.format = "\(format)"
    let key = SecretBytes(copying: table.blinding, in: .ordinary)
    call.commitment = suite.authenticate(file.span, key: key).bytes.data
    return call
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
