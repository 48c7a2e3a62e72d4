import BuiltinContracts
import Clocks
import Documents
import LedgerClient
import LedgerModel
import SwiftProtobuf
import TestSupport
import Wording

@testable import ChainWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

// What the dishonest member does with its roles.
extension History {
  func mischiefSteps() throws -> [Step] {
    let roles = network.roles(of: dishonest)
    var steps = try rawSteps()
    func add(
      _ role: String, _ label: String, weight: Int = 4, _ run: @escaping () async throws -> Void
    ) {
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
    if let settlement = pick(province.names(in: Settlements.name)) {
      add("sender", "forwards \(settlement)", weight: 2) {
        let plan = try await session.forward(Settlements.asset(settlement), over: Self.toBank)
        if let plan { try await session.submit(plan) }
      }
    }
    if let (claim, state) = pick(claims) {
      add("treasurer", "pays \(claim)", weight: 2) { [self] in
        let holder = Holder(of: state.facts) ?? .thief
        try await forgeBatch(
          of: [Row(payment: newName("P"), claims: [claim], holder: holder, fen: state.grantedFen)])
      }
      if rules > 1 {
        add("handler", "names the thief in \(claim), and confirms that") { [self] in
          for _ in 1...2 { try await name(.thief, asPayeeOf: claim, by: member) }
          try await confirmBasis(of: claim, by: member)
        }
      }
    }
    if let (name, payment) = try pick(records(FundPaymentState.self, Payments.name)) {
      let status: FundPaymentState.Status = payment.status == .paid ? .bounced : .paid
      for role in ["treasurer", "bank"] {
        add(role, "corrects \(name) to \(status)", weight: payment.hasResult ? 12 : 1) { [self] in
          try await correct(name, of: payment.facts.batch, to: status, by: member)
        }
      }
      add("treasurer", "stops \(name)", weight: payment.hasResult ? 1 : 4) {
        try await session.stop([name], of: payment.facts.batch, Decision(reason: "doubt"))
      }
      add("bank", "reports \(name) as failed") {
        try await session.report(
          .one((name, .failed, "", "F")), to: payment.facts.batch, needsNumber: false)
      }
    }
    return steps
  }
}
