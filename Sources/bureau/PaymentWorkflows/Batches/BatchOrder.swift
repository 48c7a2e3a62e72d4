package import BuiltinContracts
package import ChainWorkflows
internal import Clocks
internal import Cryptography
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

// The order of an approved batch: its last checks, the bank's file, and the packet that carries it.

extension Session {
  /// Orders an approved batch (下达), and makes the bank's file. Until the bank answers, repeating it
  /// makes the same file, but for the time that a profile adds.
  /// - Parameters:
  ///   - profile: The bank's fixed elements. Without it the file lacks them, and the payees' banks.
  ///     The format `cmb` needs one.
  ///   - payer: The fund's account.
  ///   - crossing: The bank's channel, if the file is sent as a packet.
  ///   - write: Receives the file once the batch is ordered, unless it has no payment.
  package func order(
    batch name: String, as format: BankOrder.Format, profile: BankProfile? = nil,
    from payer: String, over crossing: Crossing?, _ decision: Decision, checksPayees: Bool,
    write: ([UInt8], BankOrder) throws -> Void
  ) async throws {
    let batch = try await WholeBatch(name, on: ledger)
    // A second file of a batch that the bank works on could be paid a second time.
    let isUnanswered = batch.ordered.allSatisfy { $0.state.status == .waiting }
    guard [.approved, .ordered].contains(batch.state.status), isUnanswered else {
      throw LedgerClientFault.foreseen(
        "record.wrong_status", "status", isUnanswered ? batch.state.statusName : "answered")
    }
    guard format != .cmb || profile != nil else {
      throw Objection(
        "fund.no_profile: without a bank profile, an order in the format cmb means salaries "
          + "(代发工资): give --profile, or have a manager store one at the desk")
    }
    try await checkNotSentElsewhere(batch, over: crossing)
    try await checkOrder(of: batch, by: decision.person)
    let isTied = try await ledger.standing().settings.rulesVersion > 1
    let table = try await batch.table(for: "fund order", by: decision.person, in: self)
    let order = try batch.order(by: table, today: today)
    let profile = profile?.stamped(atMs: clock.nowMs())
    let file = try order.file(format, from: payer, profile: profile)
    guard batch.state.account.isEmpty || batch.state.account == payer else {
      throw LedgerClientFault.foreseen(
        "fund.other_account", "account", "\(payer), the batch has \(batch.state.account)")
    }
    let content = isTied ? try batch.parcel(table, format, profile).encoded : file
    guard crossing == nil || max(file.count, content.count) <= SealedContent.bytesMax else {
      throw Objection.usage("the order is too large for a packet: use --format text")
    }
    if try await orderAsMissing(batch, decision) { return }
    let earlierCopies = batch.state.status == .ordered ? try await copies(of: name) : nil
    var decision = decision
    // The money of a batch that was ordered without a file leaves only now.
    if batch.state.status == .ordered, earlierCopies == nil, !order.payees.isEmpty {
      decision = try await heedingSilence(decision, of: name, batch.state)
    }
    var plans: [Plan] = []
    if batch.state.status == .approved {
      try await checkPayees(of: batch, decision, overrides: !checksPayees)
      plans.append(try await self.order(batch: name, batch.state, decision, needsOwner: true))
    }
    if isTied, !order.payees.isEmpty {
      let copy = batch.describe(file, format, from: payer, table, decision, suite: ledger.suite)
      plans.append(FundMethods.write { $0 = copy })
    }
    if let first = plans.first { try await submit(plans.dropFirst().reduce(first, +)) }
    if !order.payees.isEmpty {
      try write(file, order)
      if let earlierCopies { notify(earlierCopies.warning(of: name)) }
      if profile == nil { notify(format.warningWithoutProfile) }
      if let crossing { try await send(order: content, of: name, isTied: isTied, over: crossing) }
    }
    for (value, payment) in batch.payments
    where payment.status == .waiting && payment.facts.amountFen < 0 {
      notify(
        "\(value.asset.key) is incoming money, and is not in the file: the bank reports it "
          + "with 'fund report --payment'")
    }
  }

  /// Orders an approved batch, and writes no file.
  /// - Parameter overrides: Pays payees who are suspended.
  package func order(batch name: String, _ decision: Decision, overrides: Bool = false) async throws
    -> Plan
  {
    let state = try await ledger.existing(FundState.self, Funds.asset(name))
    let member = try await member()
    if state.status == .approved, member.roles.contains(FundContract.treasurer) {
      let batch = try await WholeBatch(name, on: ledger)
      try await checkOrder(of: batch, by: decision.person)
      // The bank has a missing order already, and the batch only puts it on record.
      if try await comparison().missingOrder(like: state, named: name) == nil {
        try await checkPayees(of: batch, decision, overrides: overrides)
      }
    }
    return try await order(batch: name, state, decision, needsOwner: false)
  }

  /// Records that payments go on although their payees were suspended (特批).
  package func override(_ payments: [String], of batch: String, _ decision: Decision) async throws {
    let portions = payments.map { $0.inPlace(of: batch) }.chunks(of: FundContract.Limit.perCall)
    for portion in portions.isEmpty ? [[]] : portions {
      let plan = FundMethods.override {
        decision.explain(&$0)
        $0.record = batch
        $0.payments = portion
      }
      try await submit(plan)
    }
  }

  /// The order, and the right of the bank's members to read the payee table. Without that right
  /// the bank could never answer.
  /// - Parameter needsOwner: Only the batch's owner can give that right. If `false`, another member
  ///   orders with the readers that the owner named before.
  package func order(
    batch name: String, _ batch: FundState, _ decision: Decision, needsOwner: Bool
  ) async throws -> Plan {
    var decision = decision
    if batch.status == .approved {
      try await requireUpgraded(toPay: name)
      if try await member().roles.contains(FundContract.treasurer) {
        decision = try await heedingSilence(decision, of: name, batch)
      }
    }
    var plan = FundMethods.order { decision.fill(&$0, name, batch.head) }
    guard batch.status == .approved, needsOwner || batch.head.owner == identity.member else {
      return plan
    }
    let registers = try await ledger.registers().registers
    for member in try await ledger.members()
    where member.roles.contains(FundContract.bank) && batch.head.reader(member.id) == nil
      && registers.speaks(member.organisation, for: batch.facts.bank)
      && !batch.custody.bank.contains(where: { $0.member == member.id })
    {
      // The contract refuses an order that no member of the bank can answer yet.
      plan = try await addReader(member.id, to: Funds.asset(name)) + plan
    }
    return plan
  }

  /// The checks of a batch's claims, with or without a file.
  private func checkOrder(of batch: WholeBatch, by person: String?) async throws {
    try await requireUpgraded(toPay: batch.name)
    try await checkNeighbours(of: batch)
    try await checkClaims(of: batch)
    guard batch.state.status == .approved else { return }
    try await EarlierApprovals(inBatch: batch.name, in: self)?.checkOrder(by: person)
  }

  private func send(order content: [UInt8], of batch: String, isTied: Bool, over crossing: Crossing)
    async throws
  {
    // Always version 1: the chain then lets one order of a batch through, however often it is sent.
    var document = RelayDocument()
    document.key = batch
    document.version = 1
    var packet = try await address(
      RelayPacket(FundContract.orderType, document, isDocument: true), crossing)
    if isTied { packet.schema = FundContract.orderSchema }
    let plan = try await plan(packet, content: content)
    let key = plan.packet?.businessKey ?? ""
    guard let use = try await ledger.sentPacket(of: packet.messageType, key: key), !use.released
    else {
      let sent = try await send(plan)
      return notify("sent packet \(sent.name) at height \(sent.height)")
    }
    // Under version 1 any sender could have taken the batch's name.
    let sender =
      try await ledger.message(
        RelaySentPacket.self, of: RelayContract.sent(use.channel, use.sequence)
      ).message?.packet.sender ?? ""
    guard try await ledger.member(sender).roles.contains(FundContract.treasurer) else {
      throw Objection(
        "fund.other_order: \(sender), who is no treasurer, sent packet \(use.channel):"
          + "\(use.sequence) as the order of \(batch): tell the bank not to pay it")
    }
    notify("the order of \(batch) was sent before")
  }

  /// The contract only marks who is suspended when a payment is added. A batch has more payees
  /// than one call can look up, so the client checks them at the order.
  private func checkPayees(of batch: WholeBatch, _ decision: Decision, overrides: Bool) async throws
  {
    guard let barred = try await suspendedPayments(of: batch) else {
      throw Objection(
        "only an index-key holder can check whether payees are suspended: order the batch as a "
          + "treasurer who has that key")
    }
    guard !barred.isEmpty else { return }
    let names = barred.map(\.value.asset.key)
    guard overrides else {
      throw Objection(
        "fund.payee_suspended: the payees of \(names.joined(separator: " ")) are suspended: use "
          + "'fund stop' for them, or --despite-suspensions")
    }
    let unreviewed = barred.filter(\.state.overrideReviewer.isEmpty).map(\.value.asset.key)
    guard unreviewed.isEmpty else {
      throw Objection(
        "fund.payee_suspended: the payees of \(unreviewed.joined(separator: " ")) are suspended: a "
          + "reviewer must agree with 'fund override' first")
    }
    try await override(names, of: batch.name, decision)
  }

  /// The payments to persons who are suspended today.
  /// - Returns: `nil` if the member cannot tell whom the payments concern.
  private func suspendedPayments(of batch: WholeBatch) async throws -> [(
    value: ProvenValue, state: FundPaymentState
  )]? {
    let persons = batch.ordered.filter { $0.state.facts.institution.isEmpty }
    let tags = persons.compactMap { $0.value.subjects?.subjects.first?.tag.octets.hex }
    guard tags.count == persons.count else { return nil }
    let tagged = try await ledger.messages(AccountTagged.self, of: tags.map(AccountContract.tagged))
    let accounts = Set(tags + tagged.compactMap { $0?.account }).subtracting([""]).sorted()
    let states = try await ledger.messages(AccountState.self, of: accounts.map(Accounts.asset))
    let standings = Dictionary(
      uniqueKeysWithValues: zip(accounts, states.map { $0?.standings ?? [] }))
    let day = today.number
    return persons.indices.filter { index in
      let region = persons[index].state.facts.claims.first?.placeOfRecord ?? ""
      return [tags[index], tagged[index]?.account ?? ""].flatMap { standings[$0] ?? [] }
        .contains { $0.bars(in: region, on: day) }
    }.map { persons[$0] }
  }
}

extension BankOrder.Format {
  fileprivate var warningWithoutProfile: Words {
    let names = lackingWithoutProfile.joined(separator: " ")
    return switch self {
    case .icbc, .cmb:
      "warning: without a bank profile the order lacks \(names), and the bank may refuse it: "
        + "use --profile"
    case .text:
      "warning: the format text has no bank profile, and lacks \(names): ask the bank whether it "
        + "takes this file, or use icbc or cmb with --profile"
    }
  }
}

extension WholeBatch {
  /// The parcel from which a bank on another chain makes the file itself.
  func parcel(_ table: Table, _ format: BankOrder.Format, _ profile: BankProfile? = nil) throws
    -> FundOrderParcel
  {
    var parcel = FundOrderParcel()
    parcel.table = table.file.data
    parcel.blinding = table.blinding.data
    parcel.format = profile?.text ?? "\(format)"
    parcel.rows = try rows(of: ordered, in: table).map { UInt32($0) }
    parcel.stopped = payments.filter { $0.state.stopNumber > 0 }
      .sorted { $0.state.stopNumber < $1.state.stopNumber }.map(\.value.asset.key)
    return parcel
  }
}
