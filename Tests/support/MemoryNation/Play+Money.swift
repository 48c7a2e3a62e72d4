import BuiltinContracts
import LedgerClient
import LedgerModel
import LedgerStore

// The nation's judge finds what is too much. A play also knows who must be paid in the end.
extension Play {
  /// Whether a chain began before version 4.
  var hasOlderChain: Bool { nation.chains.contains { $0.ledger.genesis.settings.rulesVersion < 4 } }

  /// The lines that paid the patient.
  func paidLines(of matter: Matter) -> [Bureau.BankLine] { paidLines(to: matter.visit.account) }

  func judgeBalance(of matter: Matter) throws {
    let paid = try receipts(of: matter)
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
    // A share that does not fit the bill stays held. Before version 4 a partial recovery frees no
    // room on a copy (CL22).
    let keepsPosting = paid.patient > 0 && hasOlderChain
    let postedFen = max(paid.patient, keepsPosting ? paidLines(of: matter).last?.fen ?? 0 : 0)
    let fits = postedFen + Visit.shareFen + matter.visit.otherFundsFen <= Visit.totalFen
    if paid.hospital < Visit.shareFen, matter.isHospitalOwed, fits {
      note(.unfinished, "\(words): the hospital waits")
    }
    if matter.meets(.clearing), matter.home == "beijing", paid.province < Visit.shareFen,
      matter.isHospitalOwed, fits
    {
      note(.unfinished, "\(words): the province waits")
    }
  }

  /// The part of the patient's money that other funds paid too, by a settlement of that province.
  func lateFundsFen(of matter: Matter) throws -> Int64 {
    guard try settlements(of: matter).contains(where: { $0.0.chain.name == matter.home }) else {
      return 0
    }
    return try max(0, receipts(of: matter).patient + matter.visit.otherFundsFen - Visit.totalFen)
  }

  func receipts(of matter: Matter) throws -> Receipts {
    let balances = try nation.judge.balances()
    return Receipts(
      patient: balances.paidFen(toPerson: matter.visit.person),
      hospital: balances.paidFen(toInstitution: matter.visit.hospital),
      province: balances.paidFen(toInstitution: "460000"))
  }

  private func paidLines(to account: String) -> [Bureau.BankLine] {
    bureaus.flatMap(\.lines).filter { $0.account == account && $0.isPaid }
  }
}

/// The fen that banks have paid for one treatment, less those that came back.
struct Receipts {
  var patient: Int64
  var hospital: Int64
  var province: Int64
}

extension Matter {
  /// The least that the patient gets: the benefit after all that funds paid at the counter.
  var dueFen: Int64 {
    // A claim that staff have recovered or meddled with may stay at the former policy.
    let isRaised = meets(.higherBenefit) && !isRecovered && !meets(.meddler)
    let benefitFen = Play.benefitFen + (meets(.lowerBenefit) ? -1_000 : isRaised ? 1_000 : 0)
    return (share == nil ? benefitFen : afterFunds(benefitFen))
      - (isRecovered ? Play.recoveredFen : 0)
  }

  private func afterFunds(_ benefitFen: Int64) -> Int64 {
    min(benefitFen, Visit.totalFen - visit.otherFundsFen) - Visit.shareFen
  }

  /// Whether the patient must get money in the end. An invoice whose settlement has ended can only
  /// be reversed.
  var isOwed: Bool {
    hasPatient && !isRefused && !isCancelled && !has(.refund, .renumbering)
  }

  private var isCancelled: Bool {
    lacksInvoice && !hasPaper || has(.redInvoice) || visit.isSettled && has(.refund)
  }

  /// The most that the policy gives the patient.
  var mostFen: Int64 {
    guard hasPatient, !isRefused else { return 0 }
    let benefitFen = Play.benefitFen + (meets(.higherBenefit) ? 1_000 : 0)
    return visit.isSettled && !hasPaper ? afterFunds(benefitFen) : benefitFen
  }

  fileprivate var isHospitalOwed: Bool {
    share != nil && !isCancelled && !has(.refund) && cheat != .twoKeys
  }
}
