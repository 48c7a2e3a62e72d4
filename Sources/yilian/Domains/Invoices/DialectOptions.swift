internal import ArgumentParser
internal import Documents
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

/// Dialects of e-invoice files besides those that every parser knows.
struct DialectOptions: ParsableArguments {
  @Option(
    help:
      """
      JSON file that describes how a province writes e-invoices, as in \
      docs/spec/13-e-invoice-files.md.
      """
  )
  var dialect: [String] = []

  /// A parser that tries these dialects before the national one.
  func parser() throws -> InvoiceParser {
    do {
      return InvoiceParser(
        dialects: try dialect.map { try Dialect(file: URL(filePath: $0)) }, today: today())
    } catch let objection as Objection {
      throw Failure.usage(objection.reason)
    }
  }
}
