internal import ArgumentParser
internal import Audit
internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import Wording

/// An export that can be read more than once.
struct ExportSource {
  let genesis: Genesis
  /// Begins at the first byte. Its result gives the next piece, and an empty one at the end.
  let open: () throws -> () throws -> [UInt8]
}

/// How findings are shown.
struct AuditOutput: ParsableArguments {
  @Option(help: "Also write the report here: FILE.pdf, FILE.xlsx, or else as Markdown.")
  var report: String?
  @Flag(help: .json) var json: Bool = false

  private var isWorkbook: Bool { report.map { URL(filePath: $0).namesWorkbook } ?? false }

  /// Verifies an export.
  func view(of export: ExportSource) throws -> AuditView {
    try proving {
      try AuditView(
        reading: export.open(), genesis: export.genesis,
        listing: AuditView.entriesListed(inWorkbook: isWorkbook))
    }
  }

  func show(_ view: AuditView, of export: ExportSource) throws {
    if let report {
      try (isWorkbook ? view.longReport : view.report).write(to: report, isSecret: true)
    }
    guard json else { return view.show() }
    guard view.entries?.count != view.entryCount else { return try Terminal.json(view) }
    try proving { try showLongJSON(view, of: export) }
  }

  /// Reads a proven export again, and writes its entries as they come.
  private func showLongJSON(_ view: AuditView, of export: ExportSource) throws {
    var separator = ""
    Terminal.json(part: #"{"entries": ["#)
    let findings = try AuditFindings(
      reading: export.open(), genesis: export.genesis,
      lines: { portion in
        guard !portion.isEmpty else { return }
        let list = try Terminal.jsonText(portion.map(\.line))
        Terminal.json(part: separator + list.dropFirst().dropLast())
        separator = ","
      })
    guard findings.digest.hex == view.export else {
      throw Failure.refused("NOT PROVEN: the export changed while it was read")
    }
    var rest = view
    rest.entries = nil
    Terminal.json(part: "]," + (try Terminal.jsonText(rest)).dropFirst())
  }

  private func proving<Value>(_ check: () throws -> Value) throws -> Value {
    do { return try check() } catch let fault as AuditFault {
      throw Failure.refused("NOT PROVEN: \(fault)")
    }
  }
}
