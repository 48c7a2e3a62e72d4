internal import ArgumentParser
internal import BuiltinContracts
internal import Clocks
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

/// Shows any version of an archive; with a member, its description and documents too.
struct ShowArchive: LedgerCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "show",
    abstract: "Shows an archive, proven; with --as MEMBER its description and documents as well.",
    discussion: """
      A failed check stands first. Each access to sealed contents is an event in the archive's \
      trail, with --purpose and --operator.
      """)

  @OptionGroup var name: RecordName<Archives>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var opening: OpeningOptions
  @Option(help: "Write the contents to this folder; encrypted ones with --as.")
  var files: String?
  @Option(help: "Show the archive as it was at this version. (default: the newest)")
  var atVersion: UInt32?
  @Option(help: "Write the file with which 'yilian verify' compares documents with each version.")
  var digests: String?
  @Flag(help: "Show only the unencrypted fields, and leave the encrypted contents closed.")
  var facts: Bool = false
  @Flag(help: .json) var json: Bool = false

  func run(on ledger: RemoteLedger) async throws {
    let name = try await name.filed(on: ledger)
    let (record, header) = try await ledger.existingRecord(name.asset)
    let opens = connection.namesMember && !facts
    let hasHistory = atVersion != nil || opens && record.head.version > record.head.after + 1
    let history = hasHistory ? try await ledger.history(ofArchive: name.record) : nil
    let earlier = try atVersion.flatMap { try history?.earlier($0) }
    let shown: any Recorded = earlier.flatMap { history?.state(at: $0) } ?? record
    var view = try RecordView(name.record, shown, at: header, json ? .json : .people)
    view.news = try await connection.news(of: shown.head, on: ledger)
    if earlier != nil {
      view.notices.insert(
        "this version is replaced: the archive is now version \(record.head.version)", at: 0)
    }
    var refusal: (any Error)?
    if opens, !shown.head.contents.isEmpty {
      let session = Session(ledger, as: try connection.identity(), clock: .system)
      do { try await open(name.asset, earlier, history, into: &view, in: session) } catch
        where !error.isOutage
      {
        refusal = error
      }
    } else if shown.head.contents.last?.schema == DocumentList.schema {
      view.notices.append(
        "only its sealed list says which documents the ledger holds: open it with --as")
    }
    if !opens { opening.warn(unwritten: [files, digests]) }
    if json { try Terminal.json(view) } else { view.show(Archives.name) }
    if let refusal {
      throw Failure.refused("the sealed content stays closed: \(Failure(refusal).reason)")
    }
  }

  private func open(
    _ asset: AssetID, _ earlier: ArchiveHistory.Version?, _ history: ArchiveHistory?,
    into view: inout RecordView, in session: Session
  ) async throws {
    let reason = opening.reason("\(Archives.name) show", by: session.identity)
    let use = try await session.ledger.open([asset], because: reason, by: session.identity)
    let opened = try await session.contents(of: asset, at: earlier, in: history, under: use)
    view.contents = opened.files.compactMap {
      Outline(of: $0.bytes, in: asset, reader: FileReader())
    }
    view.documents = opened.documentRows
    if let history {
      view.changes = try await session.changes(of: opened, at: earlier, in: history, under: use)
    }
    if let files { try opened.save(in: URL(filePath: files)) }
    guard let digests else { return }
    let newest =
      earlier == nil ? opened : try await session.contents(of: asset, at: nil, in: nil, under: use)
    let text = try await Disclosure.text(of: session.disclosures(of: newest, under: use))
    try Files.write(Array(text.utf8), to: URL(filePath: digests), isSecret: true)
  }
}

extension OpenedRecord {
  /// Writes its files, and names the documents that the folder therefore lacks.
  func save(in folder: URL) throws {
    for (path, bytes) in savedFiles {
      try Files.write(bytes, to: folder.appending(path: path), isSecret: true)
    }
    let absent = (documentRows ?? []).filter { $0.place != .ledger }.map(\.name)
    guard !absent.isEmpty else { return }
    Terminal.error(
      "note: the ledger does not hold these documents, so they are not written: \(absent.listed)")
  }
}

extension Terminal {
  static func show(documents: [OpenedRecord.DocumentRow]) {
    let rows = documents.map { document -> [Words] in
      let keeper: Words =
        switch document.place {
        case .ledger: "on the ledger"
        case .elsewhere: "in the archive system: the ledger has only its digest"
        case .missing: "MISSING when it was filed"
        }
      return ["\(document.name)", "\(document.size.map { "\($0)" } ?? "")", keeper]
    }
    Terminal.print(table: [["DOCUMENT", "BYTES", "KEPT"]] + rows)
  }
}
