import BuiltinContracts
import Clocks
import Documents
import LedgerClient
import LedgerModel
import SwiftProtobuf
import TestSupport
import Wording

@testable import Workflows

// What the dishonest member makes with its roles: tables, files, packets and records.
extension History {
  func mischiefSteps() throws -> [Step] {
    let roles = network.roles(of: dishonest)
    var steps = try rawSteps()
    func add(_ role: String, _ label: String, weight: Int = 4, _ run: @escaping () async throws -> Void) {
      guard roles.contains(role) else { return }
      steps.append(Step(member: dishonest, label: label, weight: weight, run: run))
    }
    let (member, session) = (dishonest, network[dishonest])
    if let treatment = pick(world.treatments) {
      add("settler", "settles \(treatment.number) once more") { [self] in
        let share: Int64 = pick([treatment.shareFen, treatment.fen, treatment.fen * 2]) ?? 0
        try await settle(treatment, as: newName("S"), shareFen: share)
      }
      add("handler", "claims \(treatment.number) once more", weight: 2) { [self] in
        try await submitClaim(for: treatment, by: member)
      }
      add("reimburser", "posts or unposts \(treatment.number)") { [self] in
        let posting = pick(province.names(in: Claims.name) + ["V1", "V2"]) ?? ""
        let fen: Int64 = pick([1, treatment.fen - treatment.shareFen, treatment.fen]) ?? 0
        try await act(
          random.chance(50) ? .post(fen: fen, posting: posting) : .unpost(posting: posting),
          on: treatment, by: member)
      }
      if member == "platform" {
        add("sender", "shares \(treatment.number) with an insurer", weight: 8) { [self] in
          try await share(treatment, random.chance(50) ? .file : .fileAgain, with: "insurer")
        }
      }
    }
    guard network.chain(of: member) === province else { return steps }
    add("handler", "invents an allowance", weight: 2) { [self] in
      try await submitAllowance(basis: "filing/\(newName("F"))", by: member)
    }
    let batch = pick(province.names(in: Funds.name)) ?? "460000:B99"
    add("sender", "sends an order of \(batch)") { [self] in
      try await forgeOrder(of: batch, asPacket: true)
    }
    add("treasurer", "carries an order of \(batch)", weight: 2) { [self] in
      try await forgeOrder(of: batch, asPacket: false)
    }
    add("treasurer", "orders \(batch) again", weight: 2) { [self] in
      try await order(batch, by: member)
    }
    let claims = try records(ClaimState.self, Claims.name)
    if let claim = pick(claims) {
      add("sender", "forwards \(claim.name)", weight: 2) {
        guard let plan = try await session.forward(Claims.asset(claim.name), over: Self.toBank)
        else { throw Objection("no packet carries it") }
        try await session.submit(plan)
      }
      add("treasurer", "pays \(claim.name)", weight: 2) { [self] in
        let row = Row(
          payment: newName("P"), claims: [claim.name],
          holder: Holder(of: claim.state.facts) ?? .thief, fen: claim.state.grantedFen)
        try await generate(crafted([row]), by: member)
      }
    }
    if let (name, payment) = try pick(records(FundPaymentState.self, Payments.name)) {
      let status: FundPaymentState.Status = payment.status == .paid ? .bounced : .paid
      for role in ["treasurer", "bank"] {
        add(role, "corrects \(name) to \(status)", weight: payment.hasResult ? 12 : 1) { [self] in
          try await correct(name, of: payment.facts.batch, to: status, by: member)
        }
      }
      add("bank", "reports \(name) as failed") {
        try await session.report(
          .one((name, .failed, "", "F")), to: payment.facts.batch, needsNumber: false)
      }
    }
    return steps
  }

  /// A payee table that sends money elsewhere.
  func crafted(_ rows: [Row]) -> String {
    guard let place = pick(Array(rows.indices)) else { return table(rows) }
    var rows = rows
    let (row, other) = (rows[place], (place + 1) % rows.count)
    switch random.number(0..<5) {
    case 0: rows[place].holder = .thief
    case 1: rows[place].holder = Holder(name: row.holder.name, account: Holder.thief.account)
    case 2 where other != place:
      rows[place].holder = rows[other].holder
      rows[other].holder = row.holder
    case 3 where other != place:
      rows[place].claims += rows[other].claims
      rows[place].fen += rows[other].fen
      rows.remove(at: other)
    default:
      // A reader of banks' files would show the true payee, from the column of notes.
      return "payment,claims,note,name,account,amount,1,\(Fen(rawValue: row.fen))\n"
        + "\(row.payment),\(row.claims[0]),\(row.holder.account),\(row.holder.name),"
        + "\(Holder.thief.account),\(Fen(rawValue: row.fen))\n"
    }
    return table(rows)
  }

  /// Gives the bank a file that no workflow wrote, under a batch's name.
  func forgeOrder(of batch: String, asPacket: Bool) async throws {
    let claims = try records(ClaimState.self, Claims.name)
    var rows = try records(FundPaymentState.self, Payments.name)
      .filter { $0.state.facts.batch == batch }.map { name, payment in
        let claim = claims.first { payment.facts.claims.contains($0.name) }
        return Row(
          payment: name, claims: payment.facts.claims,
          holder: claim.flatMap { Holder(of: $0.state.facts) } ?? .thief,
          fen: payment.facts.amountFen)
      }
    if rows.isEmpty { rows = [Row(payment: "P0", claims: ["C0"], holder: .thief, fen: 99_999_900)] }
    let raises = random.chance(25)
    if raises { rows[0].fen += 100 }
    let table = Array((raises ? table(rows) : crafted(rows)).utf8)
    let session = network[dishonest]
    let file = try BankOrder(
      number: String(batch.dropFirst(7)), date: session.today, payees: PayeeTable(table).payees
    ).file(.text, from: Holder.fundAccount)
    world.forged.insert(file)
    guard asPacket else { return world.carried.append((batch, file)) }
    try await session.submit(session.document(file, "payment.order", key: batch, over: Self.toBank))
  }
}
