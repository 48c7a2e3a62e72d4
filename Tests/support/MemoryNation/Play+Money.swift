import BuiltinContracts
import LedgerClient
import LedgerModel
import LedgerStore

@testable import Workflows

// The nation's judge finds what is too much. A play also knows who must be paid in the end.
extension Play {
  /// The lines that paid the patient.
  func paidLines(of matter: Matter) -> [Bureau.BankLine] { paidLines(to: matter.visit.account) }

  func judgeBalance(of matter: Matter) throws {
    let paid = receipts(of: matter)
    let words = "visit \(matter.visit.number) has \(paid)"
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
    let fits = paid.patient + Visit.shareFen + matter.visit.otherFundsFen <= Visit.totalFen
    if paid.hospital < Visit.shareFen, matter.isHospitalOwed, fits {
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

  /// The most that the policy gives the patient.
  var mostFen: Int64 { isRefused || !hasPatient ? 0 : visit.isSettled ? dueFen : Play.benefitFen }

  fileprivate var isHospitalOwed: Bool {
    share != nil && !isCancelled && !has(.refund) && cheat != .twoKeys
  }
}
