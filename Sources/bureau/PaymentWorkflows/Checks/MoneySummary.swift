internal import BuiltinContracts
internal import ClaimWorkflows
internal import Cryptography
internal import Documents
internal import LedgerModel
package import LightVerifier
internal import Wire
package import Wording

/// The money of an invoice or a claim, with which certificates and `verify` begin.
///
/// The checker's `money.js` says the same, and the client libraries give the same figures.
package struct MoneySummary: Encodable, Sendable {
  package struct Figure: Encodable, Sendable {
    /// The figure's name for programs.
    package let name: String
    package let label: Words
    package let fen: Int64

    package var yuan: String { "\(Fen(rawValue: fen))" }
  }

  package let record: String
  package private(set) var figures: [Figure] = []
  /// The postings, and all else that decides a payment.
  package private(set) var lines: [Words] = []
  /// Those of the lines that speak against paying what the figures leave.
  package private(set) var cautions: [Words] = []

  /// - Parameters:
  ///   - nowMs: The time of the proof.
  ///   - organisations: The names of this chain's organisations, by id.
  /// - Returns: `nil` for a record of another kind.
  package init?(
    _ value: ProvenValue, atMs nowMs: UInt64, organisations: [String: String],
    time: (UInt64) -> String
  ) {
    self.init(
      BuiltinContracts.record(value.value, in: value.asset.namespace), named: "\(value.asset)",
      atMs: nowMs, organisations: organisations, time: time)
  }

  init?(
    _ state: (any Recorded)?, named name: String, atMs nowMs: UInt64,
    organisations: [String: String], time: (UInt64) -> String
  ) {
    record = name
    switch state {
    case let invoice as InvoiceState:
      add(invoice, organisations)
      let heldMs = max(invoice.hold(atMs: nowMs)?.expiresMs ?? 0, invoice.use.lockedUntilMs)
      addState(of: invoice, lockedUntil: heldMs > nowMs ? time(heldMs) : nil)
    case let claim as ClaimState: add(claim)
    default: return nil
    }
    if let origin = state?.originWords { lines.append(origin) }
  }

  private mutating func caution(_ line: Words) {
    lines.append(line)
    cautions.append(line)
  }

  private mutating func add(_ invoice: InvoiceState, _ organisations: [String: String]) {
    figures = [
      Figure(name: "amount", label: "amount of the invoice", fen: invoice.facts.amountFen),
      Figure(name: "funds", label: "paid by the funds at the hospital", fen: invoice.fundFen),
      Figure(name: "reimbursed", label: "reimbursed since", fen: invoice.reimbursedFen),
      Figure(name: "remaining", label: "can still be reimbursed", fen: invoice.openFen),
    ]
    if invoice.lacksShare, !invoice.hasEnded {
      figures.removeAll { ["funds", "remaining"].contains($0.name) }
      caution("The funds' share is not recorded, so the remaining amount is unknown.")
    }
    for posting in invoice.postings {
      let day = "\(CalendarDate(atMs: posting.timeMs))"
      let yuan = "\(Fen(rawValue: posting.amountFen))"
      let unitName = organisations[posting.unit] ?? posting.unit
      let chain = posting.chain.octets.prefix(4).hex
      let unit: Words = chain.isEmpty ? "\(unitName)" : "\(posting.unit) of chain \(chain)"
      lines.append("\(day): \(unit) reimbursed \(yuan) yuan, as \(posting.postingID).")
    }
    let elsewhere = invoice.reimbursedFen - invoice.postedFen
    if elsewhere > 0 {
      lines.append("Units of other chains reimbursed \(Fen(rawValue: elsewhere)) yuan.")
    }
  }

  private mutating func addState(of invoice: InvoiceState, lockedUntil: String?) {
    if invoice.status == .annulled || invoice.use.annulled {
      caution("It is annulled, and cannot be used.")
    } else if invoice.status == .reversed || !invoice.use.redNumber.isEmpty {
      caution("A red invoice has reversed it, and it cannot be used.")
    } else if invoice.isRed {
      caution("It is a red invoice, and cannot be used.")
    } else if invoice.link.ended {
      caution("Its settlement was revoked or refunded, and it cannot be used.")
    } else if let lockedUntil {
      caution("It is locked for a reimbursement until \(lockedUntil).")
    } else {
      lines.append("It is neither reversed nor locked.")
    }
    if !invoice.link.differing.isEmpty { caution("It differs from its settlement.") }
    if invoice.hasPaper {
      lines.append("The paper \(invoice.paper.code):\(invoice.paper.number) was given for it.")
    }
    if invoice.awaitsReport {
      caution("A province may have claimed it as a paper, for an unknown amount.")
    }
  }

  private mutating func add(_ claim: ClaimState) {
    let isPaid = [.paid, .recovered].contains(claim.status)
    let paidFen = claim.grantedFen * Int64(claim.overpaid.count + (isPaid ? 1 : 0))
    figures = [
      Figure(name: "asked", label: "asked for", fen: claim.facts.askedFen),
      Figure(
        name: "granted", label: "granted by the final review",
        fen: claim.isGranted ? claim.grantedFen : 0),
      Figure(name: "paid", label: "paid by the bank", fen: paidFen),
    ]
    if [.refused, .withdrawn, .annulled].contains(claim.status) {
      caution("The claim has ended without a grant.")
    } else if !claim.isGranted {
      lines.append("The claim is not approved yet: its assessment may change.")
    }
    if !claim.facts.invoices.isEmpty {
      let invoices = claim.facts.invoices.joined(separator: " ")
      lines.append("What remains of each invoice is in its own proof: \(invoices).")
    }
    if claim.status == .recovered {
      caution("The payment was recovered.")
    } else if claim.recovery.paidFen != 0 {
      lines.append("\(Fen(rawValue: claim.recovery.paidFen)) yuan of the payment have come back.")
    }
  }
}

extension InvoiceState {
  /// The postings of all units. A copy also knows those on the invoice's own chain.
  package var reimbursedFen: Int64 { max(postedFen, postedAtOriginFen) }

  /// The amount that can still be reimbursed; nothing of an invoice that has ended.
  package var openFen: Int64 {
    let isTypedWithZeroLimit = hasBill && bill.limitFen == 0 && hasTyped
    return hasEnded || awaitsReport || isTypedWithZeroLimit ? 0 : InvoiceRoom(self).postableFen
  }

  var hasEnded: Bool { !counts || isRed || use.annulled || !use.redNumber.isEmpty }
}
