import BuiltinContracts
import LedgerClient
import LedgerModel
import LedgerStore

@testable import Workflows

// A treatment's money is judged by the banks' lines and the papers. A ledger is asked only what it
// knew when money left, and which debts it shows.
extension Play {
  /// The lines that paid the patient.
  func paidLines(of matter: Matter) -> [Bureau.BankLine] { paidLines(to: matter.visit.account) }

  func judge(_ line: Bureau.BankLine, of bureau: Bureau) throws {
    guard line.isPaid else { return }
    let isPatients = line.name == Visit.patientName
    guard isPatients || line.name == Visit.hospitalName,
      let matter = matters.first(where: {
        line.account == (isPatients ? $0.visit.account : $0.visit.hospitalAccount)
      })
    else { return note(.otherPayee, "\(line)") }
    let after = receipts(of: matter)
    var before = after
    if isPatients { before.patient -= line.fen } else { before.hospital -= line.fen }
    guard matter.excessFen(of: after) > matter.excessFen(of: before),
      try !isBehind(bureau, on: matter)
    else { return }
    note(
      .overpaid, "\(bureau.chain.name) pays \(line.fen) for visit \(matter.visit.number): \(after)")
  }

  /// Once all is at rest, everybody has what is due, and what is more is a debt.
  func judgeBalance(of matter: Matter) async throws {
    let paid = receipts(of: matter)
    let words = "visit \(matter.visit.number) has \(paid)"
    let (excess, owed) = (matter.excessFen(of: paid), try await debtFen(of: matter))
    if excess > owed { note(.noDebt, "\(words): \(excess) too much, and a debt of \(owed)") }
    if case let fen = try lateFundsFen(of: matter), fen > owed {
      note(.noDebt, "\(words): other funds paid \(fen) of it, and the debt is \(owed)")
    }
    if matter.isOwed, paid.patient < matter.dueFen {
      note(.unfinished, "\(words): the patient waits")
    }
    if matter.cheat == .plainPosting {
      // A unit pays by its own bank what the origin lets it post.
      let posted =
        try nation["finance"].value(InvoiceState.self, matter.visit.invoice)?.postedFen ?? 0
      if posted + Visit.shareFen + matter.visit.otherFundsFen > Visit.totalFen {
        note(.overpaid, "\(words), and a posting of \(posted)")
      }
    }
    // A share that no longer fits the bill stays held.
    let whole = Receipts(patient: paid.patient, hospital: Visit.shareFen)
    if paid.hospital < whole.hospital, matter.excessFen(of: whole) == 0 {
      note(.unfinished, "\(words): the hospital waits")
    }
  }

  /// The part of the patient's money that other funds paid too, by a settlement of that province.
  func lateFundsFen(of matter: Matter) throws -> Int64 {
    guard try settlements(of: matter).contains(where: { $0.0.chain.name == matter.home }) else {
      return 0
    }
    return max(0, receipts(of: matter).patient + matter.visit.otherFundsFen - Visit.totalFen)
  }

  func receipts(of matter: Matter) -> Receipts {
    let fen = [matter.visit.account, matter.visit.hospitalAccount]
      .map { paidLines(to: $0).reduce(0) { $0 + $1.fen } }
    return Receipts(patient: fen[0], hospital: fen[1])
  }

  private func paidLines(to account: String) -> [Bureau.BankLine] {
    bureaus.flatMap(\.lines).filter { $0.account == account && $0.isPaid }
  }

  /// Whether something has happened of which a province's ledger knows nothing yet.
  private func isBehind(_ bureau: Bureau, on matter: Matter) throws -> Bool {
    let (chain, visit) = (bureau.chain, matter.visit)
    if matter.has(.redInvoice, .reissue) {
      return try chain.value(InvoiceState.self, visit.invoice)?.status != .reversed
    }
    if matter.has(.refund, .renumbering) {
      return try chain.value(SettlementState.self, visit.settlement)?.isInForce ?? true
    }
    if matter.cheat == .twoKeys { return try chain.stored.asset(visit.invoice) == nil }
    guard let mistaken = try self.bureau(matter.home).mistakenPayment(to: visit.account) else {
      return false
    }
    return chain.name != matter.home || mistaken.state.status != .paid
  }

  private func debtFen(of matter: Matter) async throws -> Int64 {
    var fen: Int64 = 0
    for bureau in bureaus {
      for debt in try await bureau.chain.ledger.debts(of: "bureau")
      where debt.institution == matter.visit.hospital
        || !debt.claim.isEmpty && matter.requests.contains(where: { $0.claim == debt.claim })
      { fen += debt.fen }
    }
    return fen
  }
}

/// The fen that banks have paid for one treatment.
struct Receipts {
  var patient: Int64
  var hospital: Int64
}

extension Matter {
  /// The least that the patient gets: the benefit after all that funds paid at the counter.
  var dueFen: Int64 {
    guard share != nil else { return Play.benefitFen }
    return min(Play.benefitFen, Visit.totalFen - visit.otherFundsFen) - Visit.shareFen
  }

  /// Whether the patient must get money in the end. An invoice whose settlement has ended can only
  /// be reversed.
  var isOwed: Bool {
    hasPatient && !isRefused && !isCancelled && !has(.refund, .renumbering)
  }

  private var isCancelled: Bool {
    lacksInvoice || has(.redInvoice) || visit.isSettled && has(.refund)
  }

  /// The part that is above the bill, or above what the papers give to either payee.
  fileprivate func excessFen(of paid: Receipts) -> Int64 {
    guard !isCancelled else { return paid.patient + paid.hospital }
    let benefit = isRefused || !hasPatient ? 0 : visit.isSettled ? dueFen : Play.benefitFen
    let pooled = share == nil || has(.refund) || cheat == .twoKeys ? 0 : Visit.shareFen
    // The other funds pay with the pooled one, through other banks.
    let others = paid.hospital > 0 ? visit.otherFundsFen : 0
    return max(
      max(0, paid.patient - benefit) + max(0, paid.hospital - pooled),
      paid.patient + paid.hospital + others - Visit.totalFen)
  }
}
