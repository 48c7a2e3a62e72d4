import BuiltinContracts
import ChainWorkflows
import Documents
import LedgerClient
import LedgerModel
import PaymentWorkflows
import RecordWorkflows
import TestSupport
import Testing
import Wording

@testable import BureauStories
@testable import MemoryNation

@Suite struct BatchTests {
  private static let name = "460000:B1"
  private let chain: MemoryChain

  init() async throws {
    chain = try MemoryChain()
    try await chain.approveAllowances(2)
  }

  @Test("A payee table that differs from its claims is refused before anything is submitted")
  func wrongTable() async throws {
    let height = chain.height
    #expect(try await refusal { try await generate(secondYuan: "102.01") } == "fund.other_amount")
    #expect(chain.height == height)
  }

  @Test("A batch has the clock's day and the sum of its table, also when it is made twice")
  func generated() async throws {
    for _ in 1...2 { try await generate() }
    let batch = try await state()
    #expect(batch.facts.date == 20_251_010)
    #expect(batch.waiting == FundTally(count: 2, fen: 20_300))
  }

  @Test(
    "An ended batch frees its claims for another",
    arguments: [("return", "review-1"), ("revoke", "treasurer")])
  func ended(step: String, member: String) async throws {
    try await generate()
    #expect(
      try await refusal { try await generate("B2", prefix: "Q") } == "fund.not_approved")
    for _ in 1...2 { try await chain[member].end(batch: Self.name, with: step, .of(member)) }
    try await generate("B2", prefix: "Q")
    #expect(try await state().stopped.count == 2)
  }

  @Test(
    "The order alone lets the bank read, so that its file can answer",
    .enabled(if: TestRules.isNewest))
  func orderWithoutFile() async throws {
    try await approve()
    let treasurer = chain["treasurer"]
    try await treasurer.submit(
      treasurer.order(batch: Self.name, state(), .of("treasurer"), needsOwner: true))
    try await report(codes: ["0000", "0000"])
    #expect(try await state().paid == FundTally(count: 2, fen: 20_300))
  }

  @Test(
    "Another treasurer than the owner orders, because the bank holds the table in custody",
    .enabled(if: TestRules.isNewest))
  func orderByAnother() async throws {
    try await approve()
    let other = chain["treasurer-2"]
    try await other.submit(
      other.order(batch: Self.name, state(), .of("treasurer-2"), needsOwner: true))
    try await report(codes: ["0000", "0000"])
    #expect(try await state().paid == FundTally(count: 2, fen: 20_300))
  }

  @Test("The bank's file is the same until the bank answers, and is refused afterwards")
  func bankFile() async throws {
    try await approve()
    try await chain.orderBeforeUpgrade("B1")
    let file = try await order()
    #expect(try await order() == file)
    guard case .payments(let read) = try FileReader().read(ByteSource(file)).content else {
      throw Objection("the file is no order")
    }
    #expect(read.payments.map(\.account) == ["9900000000000101", "9900000000000102"])
    try await report(codes: ["0000", "0099"])
    #expect(try await state().failed.count == 0, "an unknown code waits")
    try await report(codes: ["S", "F"])
    #expect(try await state().failed == FundTally(count: 1, fen: 10_200))
    #expect(try await refusal { try await report(codes: ["F", "F"]) } == "fund.contradicts")
    #expect(try await refusal { _ = try await order() } == "record.wrong_status")
  }

  @Test(
    "A payee who was suspended before or after the reviews stops the order, until two insist",
    .enabled(if: TestRules.isNewest), arguments: [true, false])
  func suspendedPayee(isReviewed: Bool) async throws {
    if isReviewed { try await approve() }
    let changes: [AccountChange] = [
      .open(region: "460000", insurance: ""),
      .set(
        (.suspension, "S1"), region: "460000", from: 20_250_101, until: 0, scope: "",
        institution: "", isChosen: false),
    ]
    let registrar = chain["insurance"]
    for change in changes {
      try await registrar.submit(registrar.change(accountOf: .person("Y1"), change))
    }
    if !isReviewed { try await approve() }
    let objection = await #expect(throws: Objection.self) { _ = try await order() }
    #expect(objection?.description.contains("fund.payee_suspended") == true)
    #expect(try await state().status == .approved)
    try await chain["review-2"].override(["P1"], of: Self.name, .of("review-2"))
    _ = try await order(checksPayees: false)
    #expect(try await state().status == .ordered)
  }

  @Test("A reason that the bank calls final fails no pending or paid line")
  func finalReason() async throws {
    try await approve()
    try await chain.orderBeforeUpgrade("B1")
    _ = try await order()
    let bank = chain["bank"]
    func file(second: String) -> [UInt8] {
      let rows = "B1,9900000000000101,101.00,失败,已清户\nB1,9900000000000102,102.00,\(second),已清户\n"
      return Array("批次号,收款账号,金额,处理结果,失败原因\n\(rows)".utf8)
    }
    func report(_ second: String, final: String) async throws {
      try await bank.report(
        .file(file(second: second), name: "answer"), to: Self.name, needsNumber: true,
        final: [final])
    }
    let waiting = try await bank.results(in: file(second: "失败"), for: Self.name, needsNumber: true)
      .waiting
    #expect(
      waiting.map { "\($0.reason) \($0.count) \($0.amountFen) \($0.mayBeFinal)" } == [
        "已清户 2 20300 true"
      ])
    await #expect(throws: DocumentFault.self) { try await report("失败", final: "清户") }
    for _ in 1...2 { try await report("处理中", final: "已清户") }
    #expect(try await state().waiting == FundTally(count: 1, fen: 10_200))
    try await bank.report(.one(("P2", .paid, "", "")), to: Self.name, needsNumber: true)
    #expect(try await refusal { try await report("失败", final: "已清户") } == "fund.contradicts")
    #expect(try await state().failed == FundTally(count: 1, fen: 10_100))
  }

  private func state() async throws -> FundState {
    try await chain.ledger.existing(FundState.self, Funds.asset(Self.name))
  }

  private func generate(_ batch: String = "B1", prefix: String = "P", secondYuan: String = "102.00")
    async throws
  {
    let second = "\(prefix)2,C2,N2,9900000000000102,\(secondYuan)"
    try await chain.generate(batch, [MemoryChain.row(1, payment: prefix), second])
  }

  private func approve() async throws {
    try await generate()
    try await chain.approve(batch: "B1")
  }

  private func order(checksPayees: Bool = true) async throws -> [UInt8] {
    try await chain.order("B1", checksPayees: checksPayees)
  }

  private func report(codes: [String]) async throws {
    let file = """
      B1|20251010|9900000000000009|2|203.00
      000001|9900000000000101|N1|101.00||\(codes[0])|
      000002|9900000000000102|N2|102.00||\(codes[1])|

      """
    try await chain["bank"].report(
      .file(Array(file.utf8), name: "answer"), to: Self.name, needsNumber: true)
  }
}
