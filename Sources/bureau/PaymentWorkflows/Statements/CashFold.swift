internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire

/// The money that banks moved for one insurance in some months, folded from the payments' trails.
/// - Source: docs/spec/34-statements.md, rule ST7.
struct CashFold: Sendable {
  /// A payment that its bank has answered.
  struct Payment: Sendable {
    let facts: FundPayment
    /// The bank's last word.
    let status: FundPaymentState.Status
    let claims: [ClaimMoney]
    /// The money that counts in these months. A bounce has the opposite sign.
    var counted: [ClaimMoney] = []
    /// The money of these months that came after their final report, and so counts later.
    var late: [ClaimMoney] = []
  }

  /// Payments that are held in memory.
  static let paymentsAtOnce: Int = 4_096

  let session: Session
  let insurance: String
  let months: ClosedRange<LedgerMonth>
  let upTo: LedgerCut
  /// The one region whose figures are needed; `nil` for all.
  var region: String?
  /// The person who opens the final reports.
  var person: String?

  private var ledger: RemoteLedger { session.ledger }

  /// Hands over each answered payment that may count in these months. The batches are those dated
  /// from January of the year before on.
  /// - Returns: For each region that has one, the final reports right before these months.
  @discardableResult
  func run(each take: (Payment) -> Void) async throws -> [String: FinalReports] {
    let first = LedgerMonth.january(of: months.lowerBound.year - 1)
    let batches = try await session.batches(of: insurance, in: first...months.upperBound)
      .filter { [.ordered, .answered, .reconciled].contains($1.status) }
    let provinces = Set(batches.map(\.name.placeOfRecord.province)).sorted()
    let regions = region.map { [$0] } ?? provinces.flatMap(ClaimMoney.regions(in:))
    let before = try await finalReports(of: regions, before: months.lowerBound, from: first)
    let through = try await finalReports(of: regions, before: months.upperBound.next, from: first)
    let cuts = before.values.flatMap(\.cuts)
    let names = try await session.each(of: batches) { session, batch in
      try await payments(of: batch, on: session.ledger, after: cuts)
    }
    for names in names.flatMap(\.self).chunks(of: Self.paymentsAtOnce) {
      let payments = try await session.each(of: names) { session, name in
        try await payment(name, in: session, before: before, through: through)
      }
      for case let payment? in payments { take(payment) }
    }
    return before
  }

  /// The payments of a batch of which a word may count in these months.
  private func payments(
    of batch: (name: String, value: FundState), on ledger: RemoteLedger, after cuts: [LedgerCut]
  ) async throws -> [String] {
    var names: Set<String> = []
    for event in try await ledger.events(of: Funds.asset(batch.name), since: 0) {
      let limit = Limits.argumentBytes
      let results =
        switch event.operation {
        case "report": try FundReport(strict: event.details, limit: limit).results
        case "correct": [try FundCorrect(strict: event.details, limit: limit).result]
        default: [FundResult]()
        }
      let isLate = !results.isEmpty && cuts.contains { !$0.has(event, on: ledger) }
      for result in results
      where isLate || max(batch.value.facts.day.month, result.month(event)) >= months.lowerBound {
        names.insert(result.payment)
      }
    }
    return names.sorted()
  }

  /// Follows the bank's words on a payment. Each word that turns it paid or unpaid moves its money,
  /// also where the ledger keeps that word without effect. The money counts in the month of the
  /// bank's date, but never before the month of the payment or of an earlier word.
  /// - Parameters:
  ///   - before: The final reports before these months. Money that they missed counts here.
  ///   - through: The final reports up to the last of these months. Money that they missed is late.
  private func payment(
    _ name: String, in session: Session, before: [String: FinalReports],
    through: [String: FinalReports]
  ) async throws -> Payment? {
    let ledger = session.ledger
    let asset = Payments.asset(name)
    let events = try await ledger.events(of: asset, since: 0)
    let words = try events.filter {
      ["report", "correct"].contains($0.operation) && upTo.has($0, on: ledger)
    }.map { (event: $0, result: try FundResult(strict: $0.details, limit: Limits.argumentBytes)) }
    guard let last = words.last?.result else { return nil }
    let state = try await ledger.existing(FundPaymentState.self, asset)
    var payment = Payment(
      facts: state.facts, status: last.status,
      claims: try await session.money(of: state, named: name, added: events.first))
    var isPaid = false
    var month = state.facts.day.month
    for (event, result) in words where (result.status == .paid) != isPaid {
      isPaid.toggle()
      month = max(month, result.month(event))
      guard month <= months.upperBound else { break }
      for claim in payment.claims {
        var counted = claim
        counted.parts = []
        var late = claim
        late.parts = []
        if !isPaid { counted.line += ".returned" }
        for var part in claim.parts {
          let region = claim.region(of: part)
          if !isPaid { part.fen = 0 &- part.fen }
          if through[region]?.passOn(event, of: month, on: ledger) == true {
            late.parts.append(part)
          } else if month >= months.lowerBound
            || before[region]?.passOn(event, of: month, on: ledger) == true
          {
            counted.parts.append(part)
          }
        }
        payment.counted.append(counted)
        payment.late.append(late)
      }
    }
    return payment
  }
}

extension FundResult {
  /// The month of the bank's date, which is never after its word; 0 if it gave none.
  fileprivate func month(_ event: AssetEvent) -> LedgerMonth {
    timeMs == 0 ? LedgerMonth(0) : LedgerDay(atMs: min(timeMs, event.timeMs)).month
  }
}

extension Session {
  /// The batches of all banks that are dated in some months.
  func batches(of insurance: String, in months: ClosedRange<LedgerMonth>) async throws
    -> Named<FundState>
  {
    let standing = try await ledger.standing()
    let tellers = try await ledger.members().filter { $0.roles.contains(FundContract.bank) }
    let banks = (standing.roster.active + standing.roster.suspended).filter { bank in
      tellers.contains { standing.registers.speaks($0.organisation, for: bank) }
    }
    let days = sequence(first: months.lowerBound, next: \.next).prefix(while: months.contains)
      .flatMap { month in (1...31).map { (day: UInt32) in LedgerDay(month: month, ordinal: day) } }
    let lists = banks.flatMap { bank in
      days.map { Funds.list(of: "bank", bank, insurance, "\($0.number)") }
    }
    // An annulled batch's name may have gone to another.
    return try await ledger.read(FundState.self, ledger.listed(in: lists).map(Funds.asset))
      .filter { $1.facts.insurance == insurance && months.contains($1.facts.day.month) }
  }
}
