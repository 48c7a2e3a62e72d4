internal import ArgumentParser
internal import Documents
internal import Foundation
internal import NetworkLayout
internal import Wording

struct DialectCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "dialect", abstract: "Helps to describe how a province writes e-invoices.",
    subcommands: [TryDialect.self])
}

/// Shows from which element of a file each field is read.
struct TryDialect: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "try",
    abstract:
      "Shows the source element of each field of an e-invoice, and the elements that are not read.")

  @Argument(help: "A file of XML or JSON, or an OFD or PDF file that has one.")
  var file: String

  @OptionGroup var dialects: DialectOptions

  @Flag(help: .json) var json = false

  /// A trace as shown.
  private struct View: Encodable {
    struct Entry: Encodable {
      var field: String?
      var place: String
      var value: String
    }

    var dialect: String
    var read: [Entry]
    var notRead: [Entry]
    var notes: [String]
    var fault: String?
  }

  func run() throws {
    let parser = try dialects.parser()
    let bytes = try Files.read(URL(filePath: file), atMost: Files.dataBytesMax)
    let trace: InvoiceTrace
    do {
      trace = try parser.trace(bytes)
    } catch {
      throw Failure(error)
    }
    let view = View(
      dialect: trace.dialectName,
      read: trace.taken.map { View.Entry(field: $0.field, place: $0.place, value: $0.value) },
      notRead: trace.others.map { View.Entry(place: $0.place, value: $0.value) },
      notes: trace.notes.map(\.description),
      fault: trace.fault.map { "\($0.code): \($0) \($0.remedy)" })
    if json { try Terminal.json(view) } else { Self.show(view) }
    if let fault = trace.fault { throw Failure(fault) }
  }

  private static func show(_ view: View) {
    Terminal.print("dialect \(view.dialect)")
    let read = view.read.map { ["\($0.field ?? "")", short($0.value), "\($0.place)"] }
    let others = view.notRead.map { ["", short($0.value), "\($0.place)"] }
    Terminal.print(table: [["FIELD", "VALUE", "READ FROM"]] + read)
    if !others.isEmpty {
      Terminal.print("")
      Terminal.print(table: [["", "VALUE", "NOT READ"]] + others)
    }
    for note in view.notes { Terminal.print("note: \(Words(finished: note))") }
  }

  private static func short(_ value: String) -> Words {
    value.count <= 40 ? "\(value)" : "\(value.prefix(40))…"
  }
}
