internal import BuiltinContracts
package import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording

/// A business archive made of prints or scans, which a person describes.
package struct ArchiveScan: Sendable {
  /// The key of the archive that gets a new version, and the version that the person saw.
  package var updated: (record: String, version: UInt32)?
  /// The region code of the authority that gave the number: six digits. A new archive needs it.
  package var place: String = ""
  /// The day as yyyymmdd.
  package var date: UInt32 = 0
  package var institution: String = ""
  /// The years for which the archive is kept; 0 for ever.
  package var years: UInt32 = 0
  /// The channel of the matter (办理渠道); empty if nobody states one.
  package var channel: String = ""
  /// The identity number of the person whom it is about.
  package var about: String?
  /// The texts that are sealed, by the names in `sealedFields`. A new archive needs a `code`.
  package var texts: [String: String] = [:]
  package var files: [[UInt8]] = []
  /// The names of the files, in their order. A file without one is called after its number.
  package var names: [String] = []
  /// Whether an archive system keeps the files, so that the ledger need not hold all of them.
  package var areKeptElsewhere: Bool = false

  /// 档号, 题名, 人名, 文件编号 and 备注, named as in the entries of a package. They may name a
  /// person, so they are no facts.
  package static let sealedFields: [String] = ["code", "title", "person", "reference", "remark"]

  package init() {}

  /// The record that an import submits. An update keeps the facts that the form does not have.
  package func record(on session: Session) async throws -> NewRecord {
    var put = ArchivePut()
    if let updated {
      let known = try await session.ledger.existingRecord(Archives.asset(updated.record)).record
      put.facts = (known as? ArchiveState)?.facts ?? ArchiveFacts()
      put.draft.name = updated.record
    } else {
      put.draft.name = "\(place):\(RecordNumber.of(texts["code"] ?? ""))"
    }
    put.facts.category = .matter
    put.facts.date = date
    put.facts.institution = institution
    put.facts.years = years
    put.facts.matter.channel = channel
    var entry = texts
    // A layout file prints the fields that packages do not have under their own names.
    entry["备注"] = entry.removeValue(forKey: "remark")
    // Another chain finds the person by the number in the content.
    entry["证件号码"] = about
    var record = NewRecord(call: put)
    record.version = updated?.version
    let main = try entry.sortedJSON()
    let algorithm = DocumentList.algorithm(of: session.ledger.suite)
    record = try await onThread { [record] in
      Result { try adding(main: main, to: record, algorithm: algorithm) }
    }.get()
    if let about {
      record.persons = [NewRecord.Person(part: .person, identifier: about, name: texts["person"])]
    }
    return record
  }

  private func adding(main: [UInt8], to new: NewRecord, algorithm: String) throws -> NewRecord {
    let documents = files.indices.map { index -> (String, CaseFile?) in
      let numbered = "\(index + 1).\(FileForm.savedEnding(of: files[index]))"
      let name = names.indices.contains(index) ? names[index] : numbered
      return (name, CaseFile(name: name, files[index], digest: FileList.digest))
    }
    let contents = try ArchiveContents(main: main, documents: documents, algorithm: algorithm)
    guard contents.notHeld.isEmpty || areKeptElsewhere else {
      throw Objection(
        "archive.too_large: the ledger has no room for \(contents.notHeld.listed): keep the "
          + "files in the archive system and say so, and their digests are filed",
        cause: "archive.too_large"
      )
    }
    var record = new
    record.take(contents, numbered: texts["code"] ?? "")
    record.released = NewRecord.Released(name: new.call.draft.name) {
      (ArchiveContents.released(main: main, files: files), true)
    }
    return record
  }
}
