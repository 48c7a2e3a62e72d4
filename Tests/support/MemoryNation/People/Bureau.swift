import BuiltinContracts
import Documents
import Foundation
import LedgerClient
import LedgerModel
import Wording

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// The decisions of a province's staff, and its bank.
final class Bureau {
  /// A line of a file that the bank has acted on.
  struct BankLine: Equatable {
    let name: String
    let account: String
    let fen: Int64
    let isPaid: Bool
  }

  static let fundAccount = "9900000000000009"

  let chain: MemoryChain
  private(set) var lines: [BankLine] = []
  /// The bank's next payment to each of these accounts fails.
  var closedAccounts: Set<String> = []
  /// The bank makes its next payment to each of these accounts, and reports a failure.
  var mistakenAccounts: Set<String> = []
  /// The payments of which it did so, by account.
  private var mistaken: [String: String] = [:]
  /// The files that the treasurer and the bank have written, by batch.
  private var orders: [String: [UInt8]] = [:]
  private var answers: [String: [UInt8]] = [:]
  /// The orders that the bank has paid, and the chain has lost.
  private(set) var lostOrders: [(name: String, bytes: [UInt8])] = []

  let hasEarlierRelease: Bool

  /// - Parameter hasEarlierRelease: Until the chain moves, its staff approve and order as an
  ///   earlier release did. That sets up work from before the move.
  init(_ chain: MemoryChain, hasEarlierRelease: Bool = false) {
    self.chain = chain
    self.hasEarlierRelease = hasEarlierRelease
  }

  /// The staff number of the person who works as a member.
  static func staff(_ member: String) -> String { ClaimWorker.staffPrefix + member }

  func claim(_ name: String) throws -> ClaimState? {
    try name.isEmpty ? nil : chain.value(ClaimState.self, Claims.asset(name))
  }

  /// Takes a step that needs nothing but a reason.
  func step(_ method: String, _ record: AssetID, as member: String) async throws {
    try await chain.step(method, record, as: member)
  }

  /// Takes a step by its workflow, for which an earlier release may stand in.
  func take(
    _ method: String, _ record: AssetID, as member: String, by workflow: () async throws -> Void
  ) async throws {
    guard hasEarlierRelease else { return try await workflow() }
    try await chain.attempt(workflow, orCall: method, on: record, as: member)
  }

  /// The first reviewer reads the payee in the application, and enters it again.
  func review(_ claim: String) async throws {
    let (session, asset) = (chain["review-1"], Claims.asset(claim))
    let use = try await session.open([asset], for: "初审", by: nil)
    let payee = try await Application(json: session.content(of: asset, under: use)).payee
    let entry = try PayeeEntry(claim: claim, name: payee.name, account: payee.account)
    try await session.submit(session.namePayee(entry, .of("review-1"), replaces: false).plan)
    try await step("review", asset, as: "review-1")
  }

  func decide(_ claim: String) async throws {
    try await take("decide", Claims.asset(claim), as: "review-2") {
      try await chain["review-2"].submit(chain["review-2"].decide(claim: claim, .of("review-2")))
    }
  }

  /// The treasurer makes a batch of approved claims.
  @discardableResult
  func pick(_ claims: [String]) async throws -> String {
    // A batch that takes the place of a lost one has that one's number.
    let start = lostOrders.last.map { "\($0.name)-again" } ?? chain.recordName("B")
    let batch = "\(start)\(chain.names(in: Funds.name).count + 1)"
    try await chain["treasurer"].generate(
      batch: batch, paying: claims,
      BatchTerms(bank: "bank", payer: Self.fundAccount, person: Self.staff("treasurer")))
    return batch
  }

  /// Claims a hospital's month, and takes it through both reviews. `pick` then pays it.
  /// - Returns: The claim's name.
  @discardableResult
  func approveMonth(of visit: Visit, _ period: UInt32 = 202_507) async throws -> String {
    let name = chain.recordName("M\(chain.names(in: Claims.name).count + 1)")
    try await claimMonth(of: visit, period, as: name)
    try await assessAsAsked(name)
    try await reviewMonth(name, of: visit)
    try await approve(name)
    return name
  }

  func claimMonth(of visit: Visit, _ period: UInt32, as name: String) async throws {
    let handler = chain["insurance"]
    let month = try await handler.claimMonth(
      name, institution: visit.hospital, insurance: "310", period: period, updates: false)
    try await handler.submit(month.plan)
  }

  /// Two members enter the hospital's account, and the second takes the first review.
  func reviewMonth(_ claim: String, of visit: Visit) async throws {
    let entry = try PayeeEntry(
      claim: claim, name: Visit.hospitalName, account: visit.hospitalAccount)
    for member in ["insurance", "review-1"] {
      try await chain[member].submit(
        chain[member].namePayee(entry, .of(member), replaces: false).plan)
    }
    try await step("review", Claims.asset(claim), as: "review-1")
  }

  /// Approves a claim that needs no postings.
  func approve(_ claim: String) async throws {
    try await take("approve", Claims.asset(claim), as: "review-2") {
      try await chain["review-2"].submit(chain["review-2"].approve(claim: claim, .of("review-2")))
    }
  }

  /// Accepts a claim without invoices, and grants what it asks.
  func assessAsAsked(_ name: String) async throws {
    if try claim(name)?.status == .submitted {
      try await step("accept", Claims.asset(name), as: "insurance")
    }
    var assessing = AssessClaim(name)
    assessing.decision = .of("insurance")
    try await chain["insurance"].submit(assessing.prepare(in: chain["insurance"]).plan)
  }

  /// Takes the next decision on any batch, up to the bank's answer.
  /// - Returns: Whether one was due.
  func carryOn() async throws -> Bool {
    for (name, batch) in try chain.records(FundState.self, Funds.name) {
      guard let step = nextStep(with: name, batch) else { continue }
      try await step()
      return true
    }
    return false
  }

  func nextStep(with name: String, _ batch: FundState) -> (() async throws -> Void)? {
    switch batch.status {
    case .accepted: { try await self.review(name, "review", as: "review-1") }
    case .reviewed: { try await self.review(name, "recheck", as: "review-2") }
    case .rechecked: { try await self.review(name, "approve", as: "review-3") }
    case .approved: { try await self.order(name) }
    // Money that comes in is in no file.
    case .ordered where batch.waiting.fen <= 0: { try await self.collect(name) }
    case .ordered: { try await self.answer(name) }
    default: nil
    }
  }

  /// The bank pays nothing of an order that the ledger does not let it take, and will say so.
  /// - Returns: `false` if it has acted on the order before.
  func decline(_ batch: String) throws -> Bool {
    guard answers[batch] == nil, let file = orders[batch] else { return false }
    try act(on: file, of: batch, pays: false)
    return true
  }

  func loseBatches() {
    lostOrders = answers.keys.sorted().map { ($0, orders[$0] ?? []) }
  }

  func mistakenPayment(to account: String) throws -> (name: String, state: FundPaymentState)? {
    guard let name = mistaken[account] else { return nil }
    return try chain.value(FundPaymentState.self, Payments.asset(name)).map { (name, $0) }
  }

  func correctToPaid(_ payment: String, in batch: String) async throws {
    let bank = chain["bank"]
    try await bank.submit(bank.correct((payment, .paid, "E-1", ""), in: batch, .of("bank")))
  }

  func withdraw(_ claim: String) async throws {
    try await step("annulReview", Claims.asset(claim), as: "review-3")
  }

  /// The handler hands in a line of `claim import`.
  func importClaim(_ fields: [String: Any], updates: Bool, as member: String = "insurance")
    async throws
  {
    let (handler, line) = (chain[member], try JSONSerialization.data(withJSONObject: fields))
    let submitter = try await RecordSubmitter<Claims>(
      handler.ledger, as: handler.identity, owner: member == "insurance" ? nil : "insurance",
      person: Self.staff(member),
      updates: updates)
    let record = try RecordLine<Claims>(Array(line)).record { _ in [] }
    if case let refused?? = try await submitter.submit([record]).first {
      throw LedgerClientFault(refused)
    }
  }

  /// A handler asks a part of a paid claim back (追回), and two reviewers approve that.
  func recover(_ fen: Int64, of claim: String, from person: String, as name: String) async throws {
    let handler = chain["insurance"]
    let facts: [String: Any] = [
      "business": "RECOVERY", "agency": "bureau", "insurance": "310", "date": handler.today.number,
      "askedFen": -fen, "corrects": claim,
    ]
    try await importClaim(["name": name, "person": person, "facts": facts], updates: false)
    try await assessAsAsked(name)
    try await step("review", Claims.asset(name), as: "review-1")
    try await decide(name)
  }

  func review(_ batch: String, _ step: String, as member: String) async throws {
    try await take(step, Funds.asset(batch), as: member) {
      try await chain[member].submit(chain[member].review(batch: batch, step: step, .of(member)))
    }
  }

  private func order(_ batch: String) async throws {
    try await take("order", Funds.asset(batch), as: "treasurer") { try await write(batch) }
    if hasEarlierRelease, orders[batch] == nil, try await chain.ledger.settings().needsUpgrade {
      try await write(batch)
    }
  }

  private func write(_ batch: String) async throws {
    try await chain["treasurer"].order(
      batch: batch, as: .text, from: Self.fundAccount, over: nil, .of("treasurer"),
      checksPayees: true
    ) { file, _ in orders[batch] = file }
  }

  private func collect(_ batch: String) async throws {
    try await chain["bank"].reportAllPaid(batch: batch)
    chain.backUp()
  }

  /// The bank takes the order and pays in one turn, and reports in the next.
  private func answer(_ batch: String) async throws {
    let bank = chain["bank"]
    if let answer = answers[batch] {
      return try await bank.report(.file(answer, name: "answer"), to: batch, needsNumber: true)
    }
    if orders[batch] == nil, !lostOrders.isEmpty {
      // A batch that takes the place of a lost one has no file.
      try await bank.compare(orders: lostOrders)
      chain.judge?.restated.insert("\(batch)-1")
      return try await bank.report(
        .one(("\(batch)-1", .paid, "", "")), to: batch, needsNumber: true)
    }
    guard let file = orders[batch] else { throw Objection("the bank has no order of \(batch)") }
    try await bank.submit(bank.receive(order: file, of: batch, .of("bank")))
    try act(on: file, of: batch, pays: true)
  }

  private func act(on file: [UInt8], of batch: String, pays: Bool) throws {
    guard case .payments(let order) = try FileReader().read(ByteSource(file)).content else {
      throw Objection("the file of \(batch) is no order")
    }
    // No restore goes behind money that has left.
    chain.backUp()
    let new = order.payments.map { payment in
      BankLine(
        name: payment.name ?? "", account: payment.account ?? "",
        fen: payment.amount?.rawValue ?? 0,
        isPaid: pays && closedAccounts.remove(payment.account ?? "") == nil)
    }
    lines += new
    try chain.judge?.see(new, of: batch, on: chain)
    let sum = Fen(rawValue: new.reduce(0) { $0 + $1.fen })
    let head =
      "\(order.number ?? "")|\(chain["bank"].today.number)|\(Self.fundAccount)|\(new.count)|\(sum)\n"
    let results = zip(1..., new).map { number, line in
      let isMistaken = line.isPaid && mistakenAccounts.remove(line.account) != nil
      if isMistaken { mistaken[line.account] = "\(batch)-\(number)" }
      return "\(number)|\(line.account)|\(line.name)|\(Fen(rawValue: line.fen))||"
        + (line.isPaid && !isMistaken ? "0000|\n" : "E001|账户已销户\n")
    }
    answers[batch] = Array((head + results.joined()).utf8)
  }
}

extension Decision {
  /// Signed with the staff number of the person who works as this member.
  static func of(_ member: String) -> Decision { Decision(reason: "审核", by: Bureau.staff(member)) }
}
