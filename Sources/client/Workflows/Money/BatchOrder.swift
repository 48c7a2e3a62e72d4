package import BuiltinContracts
internal import Cryptography
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire
internal import Wording

extension Session {
  /// Orders an approved batch (下达), and makes the bank's file. Until the bank answers, repeating it
  /// makes the same file.
  /// - Parameters:
  ///   - payer: The fund's account.
  ///   - crossing: The bank's channel, if the file is sent as a packet.
  ///   - write: Receives the file once the batch is ordered, unless it has no payment.
  package func order(
    batch name: String, as format: BankOrder.Format, from payer: String, over crossing: Crossing?,
    _ decision: Decision, checksPayees: Bool, write: ([UInt8], BankOrder) throws -> Void
  ) async throws {
    let batch = try await WholeBatch(name, on: ledger)
    // A second file of a batch that the bank works on could be paid a second time.
    let isUnanswered = batch.ordered.allSatisfy { $0.state.status == .waiting }
    guard [.approved, .ordered].contains(batch.state.status), isUnanswered else {
      throw LedgerClientFault.foreseen(
        "record.wrong_status", "status", isUnanswered ? batch.state.statusName : "answered")
    }
    let order = try await batch.order(for: "fund order", by: decision.person, in: self)
    let file = try order.file(format, from: payer)
    guard crossing == nil || file.count <= SealedContent.bytesMax else {
      throw Objection.usage("the order is too large for a packet: use --format text")
    }
    if batch.state.status == .approved {
      if checksPayees { try await checkPayees(of: batch) }
      try await submit(self.order(batch: name, batch.state, decision, needsOwner: true))
    }
    if !order.payees.isEmpty {
      try write(file, order)
      if let crossing { try await send(order: file, of: name, over: crossing) }
    }
    for (value, payment) in batch.payments
    where payment.status == .waiting && payment.facts.amountFen < 0 {
      notify(
        "\(value.asset.key) is incoming money, and is not in the file: the bank reports it "
          + "with 'fund report --payment'")
    }
  }

  /// The order, and the right of the bank's members to read the payee table. Without that right
  /// the bank could never answer.
  /// - Parameter needsOwner: Only the batch's owner can give that right. If `false`, another member
  ///   orders without it, and the owner adds the readers later.
  package func order(
    batch name: String, _ batch: FundState, _ decision: Decision, needsOwner: Bool
  ) async throws -> Plan {
    var plan = FundMethods.order { decision.fill(&$0, name, batch.head) }
    guard batch.status == .approved, needsOwner || batch.head.owner == identity.member else {
      return plan
    }
    let registers = try await ledger.registers().registers
    for member in try await ledger.members()
    where member.roles.contains(FundContract.bank) && batch.head.reader(member.id) == nil
      && registers.speaks(member.organisation, for: batch.facts.bank)
    {
      plan = try await plan + addReader(member.id, to: Funds.asset(name))
    }
    return plan
  }

  private func send(order file: [UInt8], of batch: String, over crossing: Crossing) async throws {
    // Always version 1: the chain then lets one order of a batch through, however often it is sent.
    guard
      let plan = try await document(file, "payment.order", key: batch, version: 1, over: crossing)
    else { return notify("the order of \(batch) was sent before") }
    let sent = try await send(plan)
    notify("sent packet \(sent.name) at height \(sent.height)")
  }

  /// The contract marks who is suspended when a payment is added, and reviewers see that. Nobody
  /// has seen a suspension that came later.
  private func checkPayees(of batch: WholeBatch) async throws {
    let persons = batch.ordered.filter { $0.state.facts.institution.isEmpty && !$0.state.suspended }
    let tags = persons.compactMap { $0.value.subjects?.subjects.first?.tag.octets.hex }
    guard tags.count == persons.count else {
      throw Objection(
        "only an index-key holder can check whether payees are suspended: use one, or "
          + "--despite-suspensions")
    }
    let led = try await ledger.messages(AccountTagged.self, of: tags.map(AccountContract.tagged))
    let accounts = Set(tags + led.compactMap { $0?.account }).subtracting([""]).sorted()
    let states = try await ledger.messages(AccountState.self, of: accounts.map(Accounts.asset))
    let standings = Dictionary(
      uniqueKeysWithValues: zip(accounts, states.map { $0?.standings ?? [] }))
    let day = today.number
    let barred = persons.indices.filter { index in
      let place = persons[index].state.facts.claims.first?.placeOfRecord ?? ""
      return [tags[index], led[index]?.account ?? ""].flatMap { standings[$0] ?? [] }
        .contains { $0.bars(in: place, on: day) }
    }.map { persons[$0].value.asset.key }
    guard barred.isEmpty else {
      throw Objection(
        "fund.payee_suspended: the payees of \(barred.joined(separator: " ")) were suspended after "
          + "the batch was made: use 'fund stop' for them, or --despite-suspensions")
    }
  }
}
