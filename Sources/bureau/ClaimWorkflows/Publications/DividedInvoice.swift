package import BuiltinContracts
package import ChainWorkflows
package import Documents
package import LedgerClient
package import LedgerModel
internal import RecordWorkflows
internal import Wording

/// A line of an invoice with the part of it that is eligible.
package struct DividedLine: Encodable, Sendable {
  package var code: String
  package var name: String
  package var yuan: String
  package var grade: String
  package var eligibleYuan: String
}

extension DividedLine {
  init(_ charge: HospitalCharge, _ line: DividedCharges.Line) {
    self.init(
      code: line.code, name: charge.name, yuan: "\(charge.amount)",
      grade: line.meaning.map { "\($0.grade)" } ?? "none",
      eligibleYuan: "\(Fen(rawValue: line.parts.eligibleFen))")
  }
}

/// An invoice as a catalogue divides it, and what a policy pays of it.
package struct DividedInvoice: Encodable {
  package var lines: [DividedLine]
  package var overLimitYuan: String
  package var firstSelfPaidYuan: String
  package var uncoveredYuan: String
  package var eligibleYuan: String
  package var paidYuan: String?
  package var steps: [ExplainedStep]?
  package var proven: ProvenState
}

extension RemoteLedger {
  /// Divides an invoice by a catalogue as of its day of care, and applies a policy if one is named.
  package func assess(
    _ invoice: Invoice, _ visit: InvoiceVisit, by catalogue: String, codes: String?,
    policy: PolicyQuestion?
  ) async throws -> DividedInvoice? {
    guard !invoice.auxiliaryItems.isEmpty else {
      throw Objection("the invoice has no breakdown (收费明细)")
    }
    if let text = visit.unreadDay {
      throw Objection(
        "the invoice's day of care '\(text.asFact)' is unreadable: assess a claim on it")
    }
    var bill = ClaimBill()
    bill.setDay(of: invoice, visit, nil)
    let day = bill.careDay.date ?? invoice.issueDate
    let withoutLinesFen = invoice.itemsWithoutLines.map { $0.amount.nearestFen?.rawValue ?? 0 }.sum
    let charges = try BillLine.charges(
      of: invoice.billLines, making: invoice.totalAmount.rawValue - withoutLinesFen, in: "invoice")
    let divided = try await divide(charges, by: catalogue, codes: codes, on: day)
    guard let header = divided.header, case let sum = divided.sum else { return nil }
    var question = policy
    if policy?.conditions.care == .unstated {
      question?.conditions.care = RecordCare(written: invoice.medicalType)
    }
    let steps = try await question?.steps(
      eligibleFen: sum.eligibleFen, classBFen: sum.firstSelfPaidFen, on: day, self)
    return DividedInvoice(
      lines: zip(charges, divided.lines).map(DividedLine.init),
      overLimitYuan: "\(Fen(rawValue: sum.overLimitFen))",
      firstSelfPaidYuan: "\(Fen(rawValue: sum.firstSelfPaidFen))",
      uncoveredYuan: "\(Fen(rawValue: sum.uncoveredFen))",
      eligibleYuan: "\(Fen(rawValue: sum.eligibleFen))",
      paidYuan: steps.map { "\(Fen(rawValue: $0.map(\.dueFen).sum))" }, steps: steps,
      proven: ProvenState(header))
  }

  /// The terms of codes. The publication must be there: a misspelt one would have no codes.
  package func publishedTerms(
    of codes: [String], in publication: String, on day: CalendarDate
  ) async throws -> (terms: [PublicationTerm?], header: BlockHeader?) {
    let record = try await existingRecord(Publications.asset(publication)).record
    guard let state = record as? PublicationState, state.status == .inForce else {
      throw Objection("\(publication) is not in force: it is \(record.statusName)")
    }
    let facts = state.facts
    guard facts.untilDate == 0 || day.number <= facts.untilDate else {
      throw Objection("\(publication) ended on \(facts.untilDate), before \(day)")
    }
    return try await terms(of: codes, in: publication, on: day)
  }
}
