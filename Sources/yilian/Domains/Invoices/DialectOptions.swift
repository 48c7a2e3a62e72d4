internal import ArgumentParser
internal import Documents
internal import Foundation
internal import Importing
internal import NetworkLayout
internal import Wording

/// Dialects of e-invoice files besides those that every parser knows.
struct DialectOptions: ParsableArguments {
  @Option(
    help:
      "JSON file that says how a province writes e-invoices, as in docs/spec/13-e-invoice-files.md."
  )
  var dialect: [String] = []

  /// A parser that tries these dialects before the national one.
  func parser() throws -> InvoiceParser {
    var dialects: [Dialect] = []
    for file in dialect {
      let text = String(decoding: try Files.read(URL(filePath: file)), as: UTF8.self)
      do {
        dialects.append(try Dialect.load(json: text))
      } catch {
        throw Failure.usage("\(file) is not a dialect: \(error) \(Words(finished: error.remedy))")
      }
    }
    return InvoiceParser(dialects: dialects, today: Self.today())
  }

  /// The day in China.
  private static func today() -> CalendarDate {
    let hour: UInt64 = 3_600_000
    return CalendarDate(daysSince1970: Int((nowMs() + 8 * hour) / (24 * hour)))
  }
}
