import BuiltinContracts
import ChainWorkflows
import Documents
import LedgerClient
import LedgerModel
import PaymentWorkflows
import RecordWorkflows
import TestSupport

@testable import MemoryNation

// The work with batches, from the payee table to the bank's file.
extension History {
  /// A line of a payee table.
  struct Row {
    let payment: String
    var claims: [String]
    var holder: Holder
    var fen: Int64
  }

  static let toBank = Crossing(over: Network.payments, to: "teller")

  func batchSteps() throws -> [Step] {
    let approved = try records(ClaimState.self, Claims.name).filter {
      $0.state.status == .approved && $0.state.grantedFen > 0
    }
    let payable = approved.filter { name, claim in
      (try? claim.checkPayable(named: name, underPayees: rules > 1, isPaid: true)) != nil
    }
    var steps = try records(FundState.self, Funds.name).flatMap(advancing)
    for treasurer in ["treasurer", "treasurer-2"] {
      let claims = treasurer == dishonest ? approved : payable
      guard !claims.isEmpty else { continue }
      let names = claims.map { "\($0.name) v\($0.state.head.version)" }.joined(separator: ", ")
      // A treasurer mostly waits for the claims that are under way.
      steps.append(
        Step(
          member: treasurer, label: "generates for \(names)", weight: treasurer == dishonest ? 3 : 1
        ) { [self] in
          guard !cheats(treasurer) else { return try await forgeBatch(of: rows(for: claims)) }
          try await network[treasurer].generate(
            batch: newName("B"), from: Array(table(rows(for: claims)).utf8),
            BatchTerms(bank: "bank", payer: rules > 1 ? Holder.fundAccount : nil))
        })
    }
    return steps
  }

  /// The true payees of claims. A claim without one is left out.
  func rows(for claims: [(name: String, state: ClaimState)]) -> [Row] {
    claims.compactMap { name, claim in
      Holder(of: claim.facts).map {
        Row(payment: newName("P"), claims: [name], holder: $0, fen: claim.grantedFen)
      }
    }
  }

  func table(_ rows: [Row]) -> String {
    "payment,claims,name,account,amount\n"
      + rows.map { row in
        "\(row.payment),\(row.claims.joined(separator: " ")),\(row.holder.name),"
          + "\(row.holder.account),\(Fen(rawValue: row.fen))\n"
      }.joined()
  }

  /// Orders a batch. Its file goes to the bank as a packet or by hand.
  func order(_ name: String, by treasurer: String) async throws {
    let sends = network.roles(of: treasurer).contains(RelayContract.sender) && random.chance(50)
    let forges = cheats(treasurer)
    var written: [UInt8]?
    // The format cmb needs the payees' banks, which these tables lack.
    let format = pick(BankOrder.Format.allCases.map { $0 == .cmb ? .icbc : $0 }) ?? .text
    try await network[treasurer].order(
      batch: name, as: format, from: Holder.fundAccount,
      over: sends && !forges ? Self.toBank : nil, Decision(), checksPayees: true
    ) { file, _ in written = file }
    if forges {
      try await forgeOrder(of: name, asPacket: sends)
    } else if let written, !sends {
      world.carried.append((name, written))
    }
  }

  /// A reviewer whose client objects to the table returns the batch.
  private func review(_ name: String, _ method: String, by member: String) async throws {
    guard member != dishonest, canary != .reviewersSkipTable else {
      return try await province.step(method, Funds.asset(name), as: member)
    }
    let session = network[member]
    do {
      try await session.submit(session.review(batch: name, step: method, .of(member)))
    } catch let objection as Objection {
      try await session.end(batch: name, with: "return", Decision(reason: "the table differs"))
      throw objection
    }
  }

  private func advancing(_ name: String, _ batch: FundState) -> [Step] {
    let (owner, state) = (batch.head.owner, "\(name) v\(batch.head.version)")
    func reviews(_ method: String) -> [Step] {
      ["review-1", "review-2", "review-3"].filter { !batch.head.hands.contains($0) }.map { member in
        Step(member: member, label: "\(method)s \(state)") { [self] in
          try await review(name, method, by: member)
        }
      }
    }
    switch batch.status {
    case .generated:
      return [
        Step(member: owner, label: "accepts \(state)") { [self] in
          try await province.step("accept", Funds.asset(name), as: owner)
        }
      ]
    case .accepted: return reviews("review")
    case .reviewed: return reviews("recheck")
    case .rechecked: return reviews("approve")
    case .approved:
      return [
        Step(member: owner, label: "orders \(state)") { [self] in try await order(name, by: owner) }
      ]
    case .returned where batch.waiting.count > 0, .revoked where batch.waiting.count > 0:
      return [
        Step(member: "review-3", label: "releases \(state)") { [self] in
          try await network["review-3"].releasePayments(of: name, Decision())
        }
      ]
    default: return []
    }
  }
}
