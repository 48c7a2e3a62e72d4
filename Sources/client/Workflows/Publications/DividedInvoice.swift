package import BuiltinContracts
package import Documents
package import LedgerClient
package import LedgerModel
internal import Wording

/// A line of an invoice with the part of it that is eligible.
package struct DividedLine: Encodable, Sendable {
  package var code: String
  package var name: String
  package var yuan: String
  package var grade: String
  package var eligibleYuan: String
}

/// An invoice as a catalogue divides it, and what a policy pays of it.
package struct DividedInvoice: Encodable {
  package var lines: [DividedLine]
  package var overLimitYuan: String
  package var firstSelfPaidYuan: String
  package var uncoveredYuan: String
  package var eligibleYuan: String
  package var paidYuan: String?
  package var proven: ProvenState
}

extension RemoteLedger {
  /// Divides an invoice by a catalogue, and applies a policy if one is named.
  package func assess(
    _ invoice: Invoice, by catalogue: String, codes: String?, policy: String?
  ) async throws -> DividedInvoice? {
    let (lines, sum, header) = try await divide(invoice, by: catalogue, codes: codes)
    guard let header else { return nil }
    var paid: Fen?
    if let policy {
      paid = Fen(
        rawValue: try await benefit(policy, on: invoice.issueDate).paid(of: sum.eligibleFen))
    }
    return DividedInvoice(
      lines: lines, overLimitYuan: "\(Fen(rawValue: sum.overLimitFen))",
      firstSelfPaidYuan: "\(Fen(rawValue: sum.firstSelfPaidFen))",
      uncoveredYuan: "\(Fen(rawValue: sum.uncoveredFen))",
      eligibleYuan: "\(Fen(rawValue: sum.eligibleFen))", paidYuan: paid?.description,
      proven: ProvenState(header))
  }

  /// Divides the lines of an invoice by a catalogue, as it was on the invoice's day.
  /// - Parameter codes: The publication that says what the institution's own codes mean.
  func divide(
    _ invoice: Invoice, by catalogue: String, codes: String?
  ) async throws -> (lines: [DividedLine], sum: Deduction, header: BlockHeader?) {
    let items = invoice.auxiliaryItems
    guard !items.isEmpty else {
      throw Objection("the invoice has no breakdown (收费明细)")
    }
    let charges = items.map { item in
      HospitalCharge(
        code: item.code ?? item.name, amount: item.amount.nearestFen ?? .zero,
        quantity: item.quantity)
    }
    let divided = try await divide(charges, by: catalogue, codes: codes, on: invoice.issueDate)
    let lines = zip(items, divided.lines).map { item, line in
      DividedLine(
        code: line.code, name: item.name, yuan: item.amount.yuan,
        grade: line.meaning.map { "\($0.grade)" } ?? "none",
        eligibleYuan: "\(Fen(rawValue: line.parts.eligibleFen))")
    }
    return (lines, divided.sum, divided.header)
  }

  /// - Parameter policy: PLACE:NUMBER/CODE
  package func benefit(_ policy: String, on day: CalendarDate) async throws -> PublicationBenefit {
    let parts = policy.split(separator: "/").map(String.init)
    guard parts.count == 2,
      let term = try await publishedTerms(of: [parts[1]], in: parts[0], on: day).terms.first ?? nil,
      case .benefit(let benefit) = term.what
    else { throw Objection("there is no benefit \(policy) on \(day)") }
    return benefit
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
