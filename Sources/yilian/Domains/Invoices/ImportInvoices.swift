internal import ArgumentParser
internal import CMalloc
internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Wording
internal import Workflows

/// Records e-invoices from files of any form. Blue ones come first, because a red one needs its
/// blue, and prints last, because they are added to an invoice.
struct ImportInvoices: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "import",
    abstract: "Records the e-invoices in files and folders: XML, JSON, OFD, PDF, ZIP, pictures.",
    discussion: """
      Bad files are listed with the reason, the others recorded. Repeating is safe. A print \
      without data, such as most PDF files, is added to the invoice that it names.
      """
  )

  @Argument(help: "Files, ZIP archives, or folders with everything in them.")
  var paths: [String]

  @OptionGroup var connection: ConnectionOptions

  @Option(help: "The member who owns the invoices (default: the importing member).")
  var owner: String?

  @OptionGroup var dialects: DialectOptions

  @Option(help: "Certificates that lead from signers to those that the chain trusts: PEM or DER.")
  var certificate: [String] = []

  @Option(help: "Write a line for each refused file here: FILE.xlsx, or else as CSV.")
  var report: String?

  @Flag(help: .json) var json = false

  func run() async throws {
    yilian_keep_freed_memory()
    var rows: [ImportRow] = []
    var saysSubjects = true
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: "finance")
      let files = try FileList(paths).files
      guard !files.isEmpty else {
        throw Failure.usage("there is no file in \(paths.joined(separator: ", "))")
      }
      let recorder = try await InvoiceRecorder(
        ledger, as: identity, owner: owner, person: identity.member, parser: try dialects.parser(),
        signers: try await ledger.invoiceSigners(
          and: certificate.flatMap { try CertificateFile.read($0) }), nowMs: nowMs)
      saysSubjects = recorder.index != nil
      let start = ContinuousClock.now
      Terminal.progress(progress(0, of: files.count, after: .zero))
      defer { Terminal.progress("") }
      try await recorder.record(files) { done in
        Terminal.progress("")
        if !json { Terminal.together { done.forEach { $0.show() } } }
        rows += done
        Terminal.progress(progress(rows.count, of: files.count, after: .now - start))
      }
    }
    try finish(rows, saysSubjects: saysSubjects)
  }

  private func progress(_ done: Int, of count: Int, after time: Duration) -> Words {
    guard done > 0, time >= .seconds(1) else { return "\(done) of \(count) files" }
    let rate = Double(done) / time.seconds
    return "\(done) of \(count) files, \(Int(rate)) a second, "
      + "\(Int(Double(count - done) / rate)) s left"
  }

  private func finish(_ rows: [ImportRow], saysSubjects: Bool) throws {
    if let report { try ImportRow.writeReport(rows, to: URL(filePath: report)) }
    if json { try Terminal.json(rows) }
    let summary = ImportRow.summary(rows)
    json ? Terminal.error(summary) : Terminal.print(summary)
    let recorded = rows.count { $0.outcome == .recorded }
    if recorded > 0, !saysSubjects {
      Terminal.error(
        .withoutSubjects(
          recorded, until: "'yilian keeper serve' or 'yilian invoice attribute' links them"))
    }
    let refused = rows.count { $0.outcome == .refused }
    if refused > 0 {
      throw Failure.refused(
        report.map { "\(refused) files were refused: the reasons are in \($0)" }
          ?? "\(refused) files were refused: see their reasons")
    }
    guard rows.contains(where: { $0.outcome != .other }) else {
      throw Failure.refused("none of these files is an e-invoice: see the reasons")
    }
  }
}

extension ImportRow {
  fileprivate func show() {
    let name = Terminal.pad(String(file.split(separator: "/").last ?? ""), to: 40)
    let count: Words =
      notes.count == 1 ? "(1 note: see --json)" : "(\(notes.count) notes: see --json)"
    let notes: Words = notes.isEmpty ? "" : "  \(count)"
    switch outcome {
    case .recorded, .filed:
      Terminal.print(outcome.word, "\(name)  \(invoice ?? "")  height \(height ?? 0)\(notes)")
    case .known: Terminal.print(outcome.word, "\(name)  \(invoice ?? "")\(notes)")
    case .refused, .other: Terminal.print(outcome.word, "\(name)  \(fault?.reason ?? "")")
    }
    if let difference { Terminal.print("differs", "\(name)  \(difference)") }
  }
}
