package import BuiltinContracts
internal import Cryptography
package import Documents
internal import Foundation
package import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// Archives as packages of DA/T 48 and catalogues of DA/T 93 have them.
package enum Archives: RecordDomain {
  package static let contract = ArchiveContract.contract
  package static let recorder = "insurance"
  /// Schema 30: structured data.
  package static let contentSchema: UInt32? = 30
  /// The four qualities that a check asks for.
  package static let qualities = ["authentic", "complete", "usable", "secure"]

  /// The channel of a matter for which the import names none: the counter.
  package static let defaultChannel: String = "窗口"

  /// C52. A person or unit gets an account with their first archive.
  package static func companions(
    of records: [NewRecord], _ index: BlindIndex, with submitter: RecordSubmitter<Self>
  ) async throws -> [PreparedCall] {
    // After the index key was replaced, the account may be there under a former tag.
    guard index.generation == 0 else { return [] }
    var tags: Set<String> = []
    let accounts = records.flatMap { record in
      zip(record.persons, record.subjects(index).subjects).map { person, subject in
        let open = AccountOpen.with {
          $0.draft.name = subject.tag.octets.hex
          $0.facts.type = person.owner.documentType(stated: person.document)
          $0.facts.place = String(record.call.draft.name.prefix(6))
          $0.facts.insurance = person.insurance ?? ""
          $0.draft.tag(name: person.name, with: index)
        }
        return (open: open, profile: AccountProfile(of: person.owner, name: person.name))
      }
    }.filter { tags.insert($0.open.draft.name).inserted }
    let ledger = submitter.ledger
    let known = try await ledger.allValues(of: accounts.map { Accounts.asset($0.open.draft.name) })
    let isLater = try await ledger.standing().settings.rulesVersion > 1
    let method = isLater ? AccountMethods.openForRecord : AccountMethods.open
    return try zip(accounts, known).filter { $1 == nil }.map { account, _ in
      try ledger.prepare(
        method.name, of: Accounts.name, account.open, sealing: [account.profile.content],
        owner: submitter.owner, by: submitter.identity)
    }
  }

  /// Prints and scans, each by itself if the record has room for that.
  static func contents(of files: [[UInt8]]) -> [PlainContent] {
    let documents = files.map { bytes in
      PlainContent(schema: ["ofd": 31, "pdf": 32][FileForm(bytes).nameExtension] ?? 33, bytes)
    }
    return documents.count < Limits.attachmentsPerCall
      ? documents : [PlainContent(packing: documents)]
  }

  /// An import that states no channel contradicts none, such as the default of an earlier import.
  package static func isLaterState(_ record: any Recorded, of call: any Recording) -> Bool {
    guard var facts = (record as? ArchiveState)?.facts, facts.hasMatter else { return false }
    facts.matter.channel = ""
    return facts == (call as? ArchivePut)?.facts
  }

  package struct Reading: RecordReading {
    /// The place of the authority that gave the number (档号): six digits.
    package var place = ""
    /// The category: insured, contribution, transfer, change or matter.
    package var category = "matter"
    /// By which channel the matter was handled (办理渠道); empty for none, and `nil` for the
    /// default, with a note.
    package var channel: String?
    /// The identity number of the person whom the files are about.
    package var about: String?
    /// Check them for filing (四性检测), and record the outcome.
    package var checked = false

    /// They are in memory together, and many entries can name one file.
    private static let packageBytes = 256 << 20

    package init() {}

    package func records(in content: FileContent, beside folder: FileFolder) throws -> [NewRecord]?
    {
      let (files, created, creator): ([ArchivedFile], CalendarDate?, String?)
      switch content {
      case .archive(let package):
        (files, created, creator) = (package.files, package.created?.date, package.creator)
      case .transfer(let transfer):
        (files, created, creator) = (transfer.files, nil, transfer.sender)
      default: return nil
      }
      var bytes = 0
      return try files.map { file in
        var record = try record(file, or: created, creator)
        record.contents = Archives.contents(of: try file.enclosures(in: folder))
        bytes += record.byteCount
        guard bytes <= Self.packageBytes else {
          throw RecordFault(reason: "the documents of one package exceed 256 MiB: divide it")
        }
        let (name, count) = (record.call.draft.name, record.contents.flatMap(\.unpacked).count)
        record.notes = ["\(file.fullCode ?? "") is \(name), with \(count) documents"]
        if count < max(1, file.documents.count) {
          record.notes.append("documents of \(name) are missing: import the folder that has them")
        }
        if about == nil {
          record.notes.append("\(name) is in no person's list until 'yilian archive attribute'")
        }
        if channel == nil, category == "matter" {
          record.notes.append(
            "\(name) has the default channel \(defaultChannel): --channel names another")
        }
        if file.retention == nil {
          record.notes.append("\(name) is kept for ever: the file does not say \("保管期限")")
        }
        // A reader of one archive must not get the entries of the others.
        if files.count > 1 {
          let encoder = JSONEncoder()
          encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
          let entry = PlainContent(schema: 30, Array(try encoder.encode(file.entry)))
          record.contents.insert(entry, at: 0)
        }
        return record
      }
    }

    package func isEnclosure(_ file: String) -> Bool {
      !["", "xml", "eep", "jsonl", "zip"].contains(URL(filePath: file).pathExtension.lowercased())
    }

    private func record(
      _ file: ArchivedFile, or created: CalendarDate?, _ creator: String?
    ) throws(RecordFault) -> NewRecord {
      guard let code = file.fullCode else {
        throw RecordFault(reason: "the file does not say \("档号")")
      }
      guard let date = file.date?.date ?? created else {
        throw RecordFault(reason: "the file does not say \("日期")")
      }
      guard let category = ArchiveFacts.Category.allCases.first(where: { "\($0)" == category })
      else {
        throw RecordFault(
          reason:
            "--category is '\(category)': use insured, contribution, transfer, change or matter"
        )
      }
      guard !place.isEmpty else {
        throw RecordFault(reason: "the file does not say \("地区"): name it with \("--place")")
      }
      var put = ArchivePut()
      put.draft.name = "\(place):\(RecordNumber.of(code))"
      put.facts.category = category
      put.facts.date = date.number
      put.facts.institution = file.organisation ?? creator ?? file.fonds ?? place
      put.facts.years = UInt32(clamping: file.retention?.years ?? 0)
      if category == .matter { put.facts.matter.channel = channel ?? defaultChannel }
      var record = NewRecord(call: put)
      if let about { record.persons = [NewRecord.Person(part: .person, identifier: about)] }
      return record
    }
  }
}

extension ArchivedFile {
  /// The number of the file as a whole (档号), also where only its parts are written.
  fileprivate var fullCode: String? {
    if let code { return code }
    let term = retention.map { $0.years == 0 ? "Y" : "D\($0.years)" }
    let parts = [fonds, year.map { "\($0)" }, term, category ?? office, volume, piece]
      .compactMap(\.self)
    return parts.count > 2 ? parts.joined(separator: "-") : number
  }
}
