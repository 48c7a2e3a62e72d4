package import BuiltinContracts
package import ChainWorkflows
internal import Clocks
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wording

extension FundReconcile: StepArguments {}
extension FundCorrect: Explained {}

/// The bank's word about one payment, without a file.
package typealias BankResult = (
  payment: String, status: FundPaymentState.Status, entry: String, code: String
)

/// The bank's answer to an ordered batch (回盘).
package enum BankAnswer: Sendable {
  case file([UInt8], name: String)
  /// A `payment.result` that has the file.
  case packet(PacketName)
  case one(BankResult)
}

extension Session {
  /// Records the bank's answer. A file is compared with the order and with earlier answers first,
  /// so that a refused file changes nothing.
  /// - Parameter needsNumber: Refuses a file that names no batch.
  /// - Parameter final: The unknown reasons of failures that the bank calls final in this file.
  package func report(
    _ answer: BankAnswer, to batch: String, needsNumber: Bool,
    choices: TableChoices = TableChoices(), final: [String] = []
  ) async throws {
    let results: [FundResult]
    var waiting: [WaitingLines] = []
    switch answer {
    case .one(let one): results = [try await result(one, in: batch)]
    case .file(let bytes, let name):
      (results, waiting) = try await newResults(
        in: ByteSource(bytes, choices: choices), named: name, of: batch, needsNumber: needsNumber,
        final: final)
    case .packet(let packet):
      let (type, bytes, _) = try await ledger.document(
        in: packet, for: identity, timeMs: clock.nowMs())
      guard type == "payment.result" else { throw Objection("\(packet) is a \(type)") }
      (results, waiting) = try await newResults(
        in: ByteSource(bytes, choices: choices), named: "\(packet)", of: batch,
        needsNumber: needsNumber, final: final)
    }
    try await record(results, of: answer, in: batch)
    for lines in waiting { notify(lines.note) }
  }

  /// Reports each waiting payment of a batch as paid, as the bank of a trial does.
  package func reportAllPaid(batch name: String) async throws {
    for (value, payment) in try await WholeBatch(name, on: ledger).payments
    where payment.status == .waiting {
      try await report(.one((value.asset.key, .paid, "", "")), to: name, needsNumber: true)
    }
  }

  /// The results that `report` would record from a file. Nothing changes but the reading log.
  package func results(
    in file: [UInt8], for batch: String, needsNumber: Bool, choices: TableChoices = TableChoices(),
    final: [String] = []
  ) async throws -> (results: [FundResult], waiting: [WaitingLines]) {
    try await newResults(
      in: ByteSource(file, choices: choices), named: "the file", of: batch,
      needsNumber: needsNumber, final: final)
  }

  /// Takes an order file that came by hand (签收), as the bank. The ledger takes each batch once.
  /// - Throws: If the reviewed table does not make these very bytes.
  package func receive(order file: [UInt8], of name: String, _ decision: Decision) async throws
    -> Plan
  {
    try await ledger.require(.decidedPackets)
    let batch = try await WholeBatch(name, on: ledger)
    guard batch.state.status == .ordered else {
      throw LedgerClientFault.foreseen("record.wrong_status", "status", batch.state.statusName)
    }
    try await checkReplaced(in: batch)
    let table = try await batch.table(for: "fund receive", by: decision.person, in: self)
    let order = try batch.order(by: table, today: today)
    let payer = batch.state.account
    let profile = BankProfile(inOrder: file)
    let format = BankOrder.Format.allCases.first {
      (try? order.file($0, from: payer, profile: profile)) == file
    }
    guard let format, !payer.isEmpty else {
      throw Objection(
        "fund.other_file: the file is not the order of \(name) that was reviewed: pay nothing, and "
          + "ask for the file that 'fund order' writes")
    }
    if let profile { notify("the treasurer chose the bank profile \(profile.text)") }
    if batch.state.accountUnreviewed { notify("no reviewer has seen the paying account \(payer)") }
    return FundMethods.receive {
      $0 = batch.describe(file, format, from: payer, table, decision, suite: ledger.suite)
    }
  }

  /// Whether a correction by this member only waits for the bank's.
  package func proposesCorrections() async throws -> Bool {
    guard try await member().roles.contains(FundContract.treasurer) else { return false }
    return try await ledger.standing().settings.has(.bankCorrections)
  }

  /// Records that a paid payment bounced (退票), or that a failed one was paid.
  /// - Parameter day: The day of the bank's entry, which decides the month of a report (ST7).
  package func correct(
    _ one: BankResult, in batch: String, on day: CalendarDate? = nil, _ decision: Decision
  ) async throws -> Plan {
    var result = try await result(one, in: batch)
    if let day {
      guard day <= today, day.year >= 2_000 else {
        throw Objection.usage("the bank's day is \(day): give one from 2000 to today")
      }
      result.timeMs = day.endMs
    }
    try await checkOrderSettled(before: result, in: batch)
    return FundMethods.correct {
      decision.explain(&$0)
      $0.record = batch
      $0.result = result
    }
  }

  /// Warns if the ledger keeps the bank's word on a payment without effect.
  package func warnIfUnapplied(_ name: String) async throws {
    let payment = try await ledger.existing(FundPaymentState.self, Payments.asset(name))
    guard payment.hasUnapplied else { return }
    notify(
      "warning: \(name) stays paid on the ledger, because a recovery or a set-off rests on it: the "
        + "agency evens that out with 'claim correct', and its treatment is stopped until then")
  }

  /// Compares an answered batch with the figures of the bank's statement (对账).
  package func reconcile(
    batch name: String, paid: (count: UInt64, fen: Int64), unpaid: (count: UInt64, fen: Int64),
    _ decision: Decision
  ) async throws -> Plan {
    let batch = try await ledger.existing(FundState.self, Funds.asset(name))
    return FundMethods.reconcile {
      decision.fill(&$0, name, batch.head, isTaken: batch.status == .reconciled)
      $0.paid = FundTally(count: paid.count, fen: paid.fen)
      $0.unpaid = FundTally(count: unpaid.count, fen: unpaid.fen)
    }
  }

  private func result(_ one: BankResult, in batch: String) async throws -> FundResult {
    var result = FundResult()
    result.payment = one.payment.inPlace(of: batch)
    let known = try await ledger.existing(FundPaymentState.self, Payments.asset(result.payment))
    result.amountFen = known.facts.amountFen
    result.status = one.status
    result.entry = one.entry
    result.code = one.code
    return result
  }

  /// The results of a file that the ledger does not have yet.
  private func newResults(
    in file: ByteSource, named fileName: String, of name: String, needsNumber: Bool, final: [String]
  ) async throws -> (results: [FundResult], waiting: [WaitingLines]) {
    let answer = try PaymentBatch(answer: file, named: fileName) {
      notify("note: \(Words(note: $0))")
    }
    let batch = try await WholeBatch(name, on: ledger)
    guard [.ordered, .answered, .reconciled].contains(batch.state.status) else {
      throw LedgerClientFault.foreseen("record.wrong_status", "status", batch.state.statusName)
    }
    let table = try await batch.table(for: "fund report", by: nil, in: self)
    let order = try batch.order(by: table, today: today)
    let ordered = batch.ordered
    var results: [FundResult] = []
    var notes: [Words] = []
    let payer = batch.state.account
    // A text file has no headings, so the number that was found may be another one.
    if let account = answer.account, !payer.isEmpty, account != payer {
      notes.append("the answer names the paying account \(account), not \(payer): ask the bank")
    }
    let lines = try order.answers(in: answer, needsNumber: needsNumber).failing(for: final)
    if needsNumber, lines.contains(where: { ordered[$0.index].state.status == .waiting }) {
      try await checkOnly(batch, fits: answer, at: lines)
    }
    for line in lines {
      let payment = ordered[line.index].value.asset.key
      let known = ordered[line.index].state
      guard known.status == .waiting else {
        guard line.status.agrees(with: known.status) else {
          throw LedgerClientFault.foreseen("fund.contradicts", payment, known.statusName)
        }
        continue
      }
      let code = line.code ?? ""
      guard line.status != .pending else {
        let reason = line.reason == line.code ? "" : line.reason ?? ""
        notes.append(
          "\(payment) waits, since the answer has no result that is final and understood: "
            + "\(code) \(reason)"
        )
        continue
      }
      var result = FundResult()
      result.payment = payment
      result.amountFen = known.facts.amountFen
      result.status = line.status == .paid ? .paid : .failed
      if Records.isNumber(code), code.utf8.count <= Records.Limit.codeBytes { result.code = code }
      results.append(result)
      if line.status != .paid { notes.append("\(payment) failed: \(code) \(line.reason ?? "")") }
    }
    for note in notes { notify(note) }
    let waiting = lines.filter {
      $0.status == .pending && ordered[$0.index].state.status == .waiting
    }
    return (results, WaitingLines.all(waiting, of: order))
  }
}

extension Payment.Status {
  /// Whether a line repeats what the ledger has. A payment that bounced had been paid.
  fileprivate func agrees(with status: FundPaymentState.Status) -> Bool {
    switch self {
    case .paid: status == .paid || status == .bounced
    case .refused, .returned: status == .failed || status == .bounced
    case .pending: true
    }
  }
}

extension PaymentBatch {
  /// Reads a bank's answer in any of its forms.
  init(answer file: ByteSource, named name: String, noted: (Note) -> Void) throws {
    let reading: FileReading
    do { reading = try FileReader().read(file) } catch {
      throw error.explained(in: file, as: .bankAnswer)
    }
    reading.notes.forEach(noted)
    guard case .payments(let answer) = reading.content else {
      throw Objection("\(name) is a \(Words(finished: reading.content.kind.words))")
    }
    self = answer
  }
}
