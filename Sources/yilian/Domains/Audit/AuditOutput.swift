internal import ArgumentParser
internal import Audit
internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import Wording

/// An export that can be read more than once, and then has the same bytes.
final class ExportSource {
  typealias Pieces = () throws -> [UInt8]

  let genesis: Genesis
  private let begin: () throws -> Pieces
  /// The digests of the first reading's pieces.
  private var digests: [Digest] = []

  init(genesis: Genesis, begin: @escaping () throws -> Pieces) {
    self.genesis = genesis
    self.begin = begin
  }

  /// Begins at the first byte. Its result gives the next piece, and an empty one at the end.
  func open() throws -> Pieces {
    let next = try begin()
    var index = 0
    return { [self] in
      let piece = try next()
      let digest = genesis.suite.hash(piece.span)
      if index == digests.count { digests.append(digest) }
      guard digests[index] == digest else {
        throw Failure.refused("NOT PROVEN: the export changed while it was read")
      }
      index += 1
      return piece
    }
  }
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

  func writeReport(of view: AuditView) throws {
    guard let report else { return }
    try (isWorkbook ? view.longReport : view.report).write(to: report, isSecret: true)
  }

  func show(_ view: AuditView, of export: ExportSource) throws {
    try writeReport(of: view)
    guard json else { return view.show() }
    guard view.entries?.count != view.entryCount else { return try Terminal.json(view) }
    try proving { try showLongJSON(view, of: export) }
  }

  /// Reads a proven export again, and writes its entries as they come.
  private func showLongJSON(_ view: AuditView, of export: ExportSource) throws {
    var separator = ""
    Terminal.json(part: #"{"entries": ["#)
    _ = try AuditFindings(
      reading: export.open(), genesis: export.genesis,
      lines: { portion in
        guard !portion.isEmpty else { return }
        let list = try Terminal.jsonText(portion.map(\.line))
        Terminal.json(part: separator + list.dropFirst().dropLast())
        separator = ","
      })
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
