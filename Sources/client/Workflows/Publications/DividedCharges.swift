package import BuiltinContracts
package import Documents
package import LedgerClient
package import LedgerModel
internal import Wording

/// A hospital's charge for one code, on an invoice or before there is one.
package struct HospitalCharge: Sendable {
  let code: String
  let amount: Fen
  /// Without it no price limit applies.
  let quantity: DecimalNumber?

  package init(code: String, amount: Fen, quantity: DecimalNumber?) {
    self.code = code
    self.amount = amount
    self.quantity = quantity
  }
}

/// Charges as a catalogue divides them.
package struct DividedCharges: Sendable {
  package struct Line: Sendable {
    /// The catalogue's code, if the hospital's own stands for one.
    package let code: String
    /// `nil` if the catalogue is proven to lack the code on that day.
    package let meaning: PublicationCharge?
    package let parts: Deduction
  }

  package let lines: [Line]
  /// The header that proves the catalogue's terms; `nil` without any charge.
  package let header: BlockHeader?

  package var sum: Deduction { lines.reduce(Deduction()) { $0 + $1.parts } }
}

extension RemoteLedger {
  /// Refuses a publication that would make every charge uncovered without a word.
  /// - Parameter sort: Its use. A catalogue serves for each, as it may have an institution's codes.
  package func check(_ name: String, is sort: PublicationFacts.Sort, on day: CalendarDate)
    async throws
  {
    let facts = try await existing(PublicationState.self, Publications.asset(name)).facts
    guard [sort, .catalogue].contains(facts.sort) else {
      throw Objection("\(name) is of the sort \(facts.sort): name one of the sort \(sort)")
    }
    guard facts.fromDate <= day.number else {
      throw Objection("\(name) begins on \(facts.fromDate), after \(day): name the one of that day")
    }
  }

  /// Divides charges by a catalogue, as it was on a day.
  /// - Parameter codes: The publication that says what the institution's own codes mean.
  package func divide(
    _ charges: [HospitalCharge], by catalogue: String, codes: String?, on day: CalendarDate
  ) async throws -> DividedCharges {
    var meant = charges.map(\.code)
    if let codes {
      let meanings = try await publishedTerms(of: meant, in: codes, on: day).terms
      meant = zip(meant, meanings).map { code, term in
        (term?.mapping.code).flatMap { $0.isEmpty ? nil : $0 } ?? code
      }
    }
    let (terms, header) = try await publishedTerms(of: meant, in: catalogue, on: day)
    let lines = zip(charges, zip(meant, terms)).map { charge, found in
      let meaning = found.1.flatMap { $0.what == nil ? nil : $0.charge }
      let quantity = charge.quantity.map { Int64(clamping: $0.millionths / 100) }
      return DividedCharges.Line(
        code: found.0, meaning: meaning,
        parts: Deduction(of: charge.amount.rawValue, quantity: quantity, by: meaning))
    }
    return DividedCharges(lines: lines, header: header)
  }
}
