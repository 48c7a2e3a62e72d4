package import BuiltinContracts
internal import ChainWorkflows
package import Documents
package import LedgerClient
package import LedgerModel
internal import RecordWorkflows
internal import Wording

/// A hospital's charge for one code, on an invoice or before there is one.
package struct HospitalCharge: Sendable {
  let code: String
  let amount: Fen
  /// The number of units. Without it no price limit applies.
  let quantity: DecimalNumber?
  var name: String = ""

  package init(code: String, amount: Fen, quantity: DecimalNumber?) {
    self.code = code
    self.amount = amount
    self.quantity = quantity
  }
}

/// Charges as a catalogue divides them.
package struct DividedCharges: Sendable {
  /// One charge with its meaning in the catalogue, and its parts.
  package struct Line: Sendable {
    /// The catalogue's code, if the hospital's own stands for one.
    package let code: String
    /// `nil` if the catalogue is proven to lack the code on that day.
    package let meaning: PublicationCharge?
    package let parts: Deduction
    /// The publication that has the meaning; empty if none has.
    let catalogue: String
  }

  package let lines: [Line]
  /// The header that proves the catalogue's terms; `nil` without any charge.
  package let header: BlockHeader?

  package var sum: Deduction { lines.reduce(Deduction()) { $0 + $1.parts } }
}

extension RemoteLedger {
  /// Refuses a publication that would make every charge uncovered without a word.
  /// - Parameter sort: The publication's use. A catalogue serves for each, as it may have an
  ///   institution's codes.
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
    try await divide(charges, by: [catalogue], codes: codes.map { [$0] } ?? [], on: day)
  }

  /// Translates an institution's own codes, looks each code up in all catalogues, and divides its
  /// charge. The catalogue of the smallest region counts; two of one level must agree.
  func divide(
    _ charges: [HospitalCharge], by catalogues: [String], codes: [String], on day: CalendarDate
  ) async throws -> DividedCharges {
    var catalogueCodes = charges.map(\.code)
    for publication in codes {
      let meanings = try await publishedTerms(of: catalogueCodes, in: publication, on: day).terms
      catalogueCodes = zip(catalogueCodes, meanings).map { code, term in
        (term?.mapping.code).flatMap { $0.isEmpty ? nil : $0 } ?? code
      }
    }
    var listings = catalogueCodes.map { _ in (catalogue: String, meaning: PublicationCharge)?.none }
    var header: BlockHeader?
    let smallestRegionFirst = catalogues.sorted { ($1.regionDepth, $0) < ($0.regionDepth, $1) }
    for catalogue in smallestRegionFirst {
      let answer = try await publishedTerms(of: catalogueCodes, in: catalogue, on: day)
      header = answer.header
      for (index, term) in answer.terms.enumerated() {
        guard case .charge(let meaning) = term?.what else { continue }
        guard let known = listings[index] else {
          listings[index] = (catalogue, meaning)
          continue
        }
        if known.catalogue.regionDepth == catalogue.regionDepth,
          !known.meaning.agrees(with: meaning)
        {
          throw LedgerClientFault(
            ApplicationCause.ambiguous, "catalogue", "\(known.catalogue), \(catalogue)")
        }
      }
    }
    let lines = charges.enumerated().map { index, charge in
      let listing = listings[index]
      let quantity = charge.quantity.map { Int64(clamping: $0.tenThousandths) }
      return DividedCharges.Line(
        code: catalogueCodes[index], meaning: listing?.meaning,
        parts: Deduction(of: charge.amount.rawValue, quantity: quantity, by: listing?.meaning),
        catalogue: listing?.catalogue ?? "")
    }
    return DividedCharges(lines: lines, header: header)
  }
}

extension DecimalNumber {
  /// The number in 0.0001, the unit of a catalogue's price limits, shares and quantities.
  var tenThousandths: Int128 { millionths / 100 }
}

extension PublicationCharge {
  fileprivate func agrees(with other: PublicationCharge) -> Bool {
    (grade, firstSelfPaidBp, limit) == (other.grade, other.firstSelfPaidBp, other.limit)
  }
}
