package import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import Wording

// A bank's part in the comparison of a chain that may have lost records (funds.FU18).
extension Session {
  /// The employees' and the residents' insurance. A file names none, so batches of earlier rules
  /// are looked for under these.
  private static let mainInsurances: [String] = ["310", "390"]

  /// The holds of the chain. There are none before version 3 of the rules.
  package func comparison() async throws -> FundComparison {
    guard try await ledger.settings().has(.successorChecks) else { return FundComparison() }
    return try await ledger.message(FundComparison.self, of: FundContract.comparison).message
      ?? FundComparison()
  }

  /// Holds all orders if the member is a treasurer or a bank, and has seen the chain lose records.
  package func holdOrdersAfterLoss() async throws {
    let standing = try await ledger.standing()
    let member = try await member()
    guard standing.settings.has(.successorChecks) else { return }
    if member.roles.contains(FundContract.bank) {
      try await hold([member.organisation], as: \.banks)
    }
    guard member.roles.contains(FundContract.treasurer),
      standing.registers.letHold(member.organisation)
    else { return }
    try await holdBanks()
  }

  func holdBanks() async throws {
    let tellers = try await ledger.members().filter { $0.roles.contains(FundContract.bank) }
    try await hold(tellers.map(\.organisation), as: \.banks)
  }

  func hold(_ names: [String], as field: WritableKeyPath<FundHold, [String]>) async throws {
    for portion in Set(names).sorted().chunks(of: FundContract.holdsPerCall) {
      try await submit(FundMethods.hold { $0[keyPath: field] = portion })
    }
  }

  /// States, as the bank, all orders that it got in the time that the chain may have lost. An order
  /// is recorded as missing unless an ordered batch has its accounts and amounts.
  package func compare(orders files: [(name: String, bytes: [UInt8])]) async throws {
    let state = try await comparison()
    guard state.round > 0 else {
      throw Objection("this chain has begun no comparison: see 'yilian chain compare --help'")
    }
    var orders: [FundStatedOrder] = []
    for (name, bytes) in files {
      guard
        case .payments(let file) = try FileReader().read(ByteSource(bytes, choices: TableChoices()))
          .content,
        let number = file.number, Records.isNumber(number), !file.isResult
      else { throw Objection("\(name) is no order with a batch number: name the order files") }
      var order = FundStatedOrder()
      order.number = number
      order.lines = FundTally(
        count: UInt64(file.payments.count),
        fen: file.payments.reduce(0) { $0 &+ ($1.amount?.rawValue ?? 0) })
      let remade = state.missing.filter { $0.number == number && !$0.batch.isEmpty }
      order.batch = try await batch(of: file, numbered: number, or: remade.map(\.batch)) ?? ""
      orders.append(order)
    }
    try await submit(orders) { portion in FundMethods.compare { $0.orders = portion } }
    try await submit(FundMethods.compare { $0.complete = true })
  }

  /// Orders an approved batch that takes the place of a missing order. It gets no file.
  /// - Returns: `false` for any other batch.
  func orderAsMissing(_ batch: WholeBatch, _ decision: Decision) async throws -> Bool {
    guard batch.state.status == .approved,
      try await comparison().missingOrder(like: batch.state, named: batch.name) != nil
    else { return false }
    try await submit(order(batch: batch.name, batch.state, decision, needsOwner: true))
    notify(
      "the bank has the order of \(batch.name) already, so no file is made: the bank runs 'fund "
        + "compare' again, and reports the results")
    return true
  }

  /// The ordered batch that has a file's accounts and amounts.
  private func batch(of file: PaymentBatch, numbered number: String, or remade: [String])
    async throws -> String?
  {
    var facts = FundFacts()
    facts.bank = try await member().organisation
    facts.date = (file.date ?? today).number
    var regions: Set<String> = []
    for insurance in Self.mainInsurances {
      facts.insurance = insurance
      regions.formUnion(try await self.regions(around: facts))
    }
    let lines = file.payments.map { "\($0.account ?? "") \($0.amount ?? .zero)" }.sorted()
    for name in try await remade + batches(numbered: number, in: regions).map(\.name) {
      let batch = try await WholeBatch(name, on: ledger)
      guard batch.state.wasOrdered, batch.state.mayBePaid(from: file.account) else { continue }
      let table = try await batch.table(for: "fund compare", by: nil, in: self)
      let payees = try batch.order(by: table, today: today).payees
      if payees.map({ "\($0.account) \($0.amount)" }).sorted() == lines { return name }
    }
    return nil
  }
}
