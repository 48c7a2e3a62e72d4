internal import BuiltinContracts
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Workflows

extension Kind {
  /// The name of the filter by what comparing invoice and settlement gave.
  static let comparison: String = "comparison"
  static let pairsSchema: JSON = .shape(["agree": .whole, "differ": .whole, "notCompared": .whole])

  var hasComparison: Bool { [InvoiceContract.name, Settlements.name].contains(name) }

  /// The verdict that a search asks for; `nil` if it asks for none.
  func comparison(of call: Call) throws(Problem) -> InvoiceVerdict? {
    guard hasComparison, let text = call.query[Self.comparison]?.text else { return nil }
    guard let verdict = InvoiceVerdict(rawValue: text) else {
      throw .invalid(Self.comparison, .text(text), oneOf: InvoiceVerdict.allCases.map(\.rawValue))
    }
    return verdict
  }
}

extension ProvenValue {
  var comparison: InvoiceVerdict? {
    switch BuiltinContracts.record(value, in: asset.namespace) {
    case let invoice as InvoiceState: InvoiceVerdict(invoice)
    case let settlement as SettlementState: InvoiceVerdict(settlement)
    default: nil
    }
  }
}

extension [ProvenValue] {
  /// How many of these invoices or settlements agree, differ, or are not compared.
  var pairs: JSON {
    let counts = ComparisonCounts(compactMap(\.comparison))
    return [
      "agree": .number(counts.agree), "differ": .number(counts.differ),
      "notCompared": .number(counts.notCompared),
    ]
  }
}
