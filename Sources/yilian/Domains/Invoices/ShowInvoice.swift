internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LightVerifier
internal import NetworkLayout
internal import Wording
internal import Workflows

/// Shows an invoice as proven now; with a member, its sealed content too.
struct ShowInvoice: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "show",
    abstract: "Shows an invoice, proven; with --as MEMBER its encrypted content as well.",
    discussion: """
      Each access to the sealed content is an event in the invoice's trail, with --purpose and \
      --operator.
      """)

  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions

  @OptionGroup var opening: OpeningOptions
  @OptionGroup var dialects: DialectOptions
  @OptionGroup var foreign: EvidenceOptions

  @Option(help: "Write the original file here (with --as).")
  var original: String?

  @Option(help: "Write the invoice here in the standard form: XML with the national names.")
  var standard: String?

  @Option(help: "Write its further files, such as prints, to this folder (with --as).")
  var files: String?

  @Flag(help: "Show only the unencrypted fields, and leave the encrypted content closed.")
  var facts = false

  @Flag(help: .json) var json = false

  func run(on ledger: RemoteLedger) async throws {
    let parser = try dialects.parser()
    let (state, answer) = try await ledger.invoice(code: invoice.code, number: invoice.number)
    guard let state else {
      throw Failure.refused(
        "there is no invoice \(invoice.text): its absence is proven at "
          + "\(answer.header.stateInWords)")
    }
    guard state.status != .annulled else {
      throw Failure.refused(
        """
        \(invoice.text) was annulled by governance proposal: proven at \
        \(answer.header.stateInWords)
        """)
    }
    var view = InvoiceView(state, at: answer.header)
    if state.hasEvidence { view.verifiedBy = state.evidence.verifiedBy }
    view.news = try await connection.news(of: state.head, on: ledger)
    var refusal: (any Error)?
    if connection.namesMember, !facts {
      do {
        let identity = try connection.identity()
        let use = try await ledger.open(
          [invoice.asset], because: opening.reason("invoice show", by: identity), by: identity)
        let main = try await ledger.mainFile(
          of: invoice.asset, under: use, by: identity, timeMs: nowMs())
        let (sealed, file) = (try ledger.invoiceState(main.value.value), main.original)
        if let original { try Files.write(file, to: URL(filePath: original), isSecret: true) }
        view.provenBy = main.foreign?.grade
        try await foreign.save(main.foreign, on: ledger, by: identity)
        if let standard {
          let form = try main.standard ?? InvoiceFiles(main).invoice(readBy: parser).standardForm
          try Files.write(form, to: URL(filePath: standard), isSecret: true)
        }
        if let files {
          let further = try await ledger.furtherFiles(
            of: sealed, under: use, by: identity, timeMs: nowMs())
          try save(further, to: URL(filePath: files))
        }
        let further = sealed.head.contents.count { $0.schema != SealedContent.standardForm } - 1
        view.sealed = try SealedView(file, parser, standard: main.standard, furtherFiles: further)
      } catch  where !error.isOutage {
        refusal = error
      }
    } else {
      opening.warn(unwritten: [original, standard, files, foreign.evidence])
    }
    if json { try Terminal.json(view) } else { view.show() }
    if let refusal {
      throw refusal is DocumentFault
        ? Failure.refused(
          "the sealed content was opened but cannot be shown: \(refusal) Name its dialect with "
            + "--dialect, or save the file with --original")
        : Failure.refused("the sealed content stays closed: \(Failure(refusal).reason)")
    }
  }
}

extension ShowInvoice {
  /// Writes the further files as `1.pdf`, `2.ofd` and so on.
  private func save(_ files: [[UInt8]], to folder: URL) throws {
    for (index, file) in files.enumerated() {
      let name = "\(index + 1).\(FileForm.openedEnding(of: file) { FileForm($0).nameExtension })"
      try Files.write(file, to: folder.appending(path: name), isSecret: true)
    }
  }
}

/// Checks an invoice that somebody presents by its five elements (五要素).
struct AuthenticateInvoice: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "authenticate",
    abstract: "Checks code, number, check code, date and amount against the ledger.")

  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions

  @Option(help: "The check code (校验码).")
  var checkCode: String

  @Option(help: "The date of issue (开票日期), yyyymmdd.")
  var date: UInt32

  @Option(help: "The amount (金额) in yuan.")
  var amount: String

  @Option(help: """
    The member to ask if this one lacks the chain's index key, which compares check codes. \
    (default: the owner)
    """)
  var keeper: String?

  @OptionGroup var opening: OpeningOptions

  @Flag(help: .json) var json = false

  func run() async throws {
    let fen = try fen(amount)
    try await connection.act(as: "finance") { session in
      let (result, state, header) = try await session.authenticate(
        invoice.value, checkCode: checkCode, date: date, fen: fen, keeper: keeper,
        for: opening.purpose ?? "invoice authenticate", by: opening.person.name)
      if json { try Terminal.json(result) }
      guard result.authentic else {
        throw Failure.refused(
          "not authentic: these differ from the ledger: "
            + "\(result.differs.listed) "
            + "(proven at \(header.stateInWords))")
      }
      if let state, state.status == .reversed {
        throw Failure.refused(
          "authentic, but reversed by \(state.relatedCode) \(state.relatedNumber): it can no "
            + "longer be used (proven at \(header.stateInWords))")
      }
      if !json {
        Terminal.print(
          "authentic: all five elements agree with the ledger, proven at "
            + "\(header.stateInWords)")
        Terminal.print(table: [
          ["red-flushed", "no"], ["posted", "\(result.postedYuan ?? "0.00") yuan"],
        ])
      }
    }
  }
}
