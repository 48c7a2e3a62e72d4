internal import ArgumentParser
internal import Documents
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

struct EnterPapers: AsyncParsableCommand {
  private struct Outcome: Encodable {
    let invoices: [PaperResult]
    let notes: [Words]
  }

  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "paper", abstract: "Enters paper and tax invoices from a table (纸质票据录入).",
    discussion: """
      Two handlers each type the originals into a table of their own, and run this. An invoice is \
      recorded once both agree, and is then claimed as any other. Repeating is safe.
      """)

  @Argument(help: "A table with one row for each invoice, or for each of its lines.")
  var file: String
  @OptionGroup var reading: TableOptions
  @Flag(help: "Write the empty table to this file, whose name ends with .xlsx.")
  var template: Bool = false
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var staff: StaffOption
  @Flag(help: .json) var json: Bool = false

  func validate() throws { if template { try Self.checkName(ofWorkbook: file) } }

  func run() async throws {
    guard !template else {
      return try Self.write(
        PaperInvoice.title, PaperInvoice.columns, to: file, for: "invoice paper")
    }
    let table = URL(filePath: file)
    try await connection.act(as: Claims.recorder) { session in
      var notes: [Words] = []
      let papers = try PaperInvoice.all(
        in: Files.read(table, atMost: Files.dataBytesMax), today: session.today,
        choices: reading.choices()
      ) { notes.append(Words(note: $0)) }
      for note in notes { Terminal.error("note: \(note)") }
      let results = try await session.enter(papers, by: staff.person) { paper in
        try paper.scan.map {
          try Files.read(
            table.deletingLastPathComponent().appending(path: $0), atMost: Files.dataBytesMax)
        }
      }
      if json {
        try Terminal.json(Outcome(invoices: results, notes: notes))
      } else {
        results.forEach(show)
      }
      let refused = results.count { $0.refusal != nil }
      guard refused == 0 else { throw Failure.refused("\(refused) were refused: see the reasons") }
    }
  }

  private func show(_ result: PaperResult) {
    switch result.entry {
    case .entered:
      Terminal.print("entered", "\(result.invoice): a second handler enters it from the original")
    case .recorded: Terminal.print("recorded", "\(result.invoice)")
    case .known: Terminal.print("known", "\(result.invoice)")
    case nil: Terminal.print("refused", "\(result.invoice): \(result.refusal ?? "")")
    }
  }
}
