package import BuiltinContracts
package import Cryptography
package import Documents
package import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// Archives as packages of DA/T 48 and catalogues have them.
package enum Archives: RecordDomain {
  package static let contract = ArchiveContract.contract
  package static let recorder = "insurance"
  /// Schema 30: structured data.
  static let mainSchema: UInt32 = 30
  package static let contentSchema: UInt32? = mainSchema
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

  package static func meets(_ record: inout NewRecord, _ known: any Recorded) {
    guard let state = known as? ArchiveState, let facts = (record.call as? ArchivePut)?.facts else {
      return
    }
    let name = record.label
    let changes = state.facts.changes(to: facts).map { change -> Words in "\(name): \(change)" }
    switch record.standing {
    case .open:
      record.notes += ["\(name) gets a new version, which replaces all its documents"] + changes
    case .contradicted
    where changes.isEmpty && state.head.contents.last?.schema != DocumentList.schema:
      let sealer = state.head.contents.first?.sealer ?? state.head.owner
      record.notes = [
        "\(name) has no list of its documents, so only \(sealer) recognises the same files. "
          + "--update files a new version"
      ]
    case .contradicted:
      record.notes = ["\(name) differs from the ledger's: --update files a new version"] + changes
    case .held:
      // A repeated import records no second check, and so cannot hide the outcome of a later one.
      guard !record.further.isEmpty, state.isChecked || !state.custodian.isEmpty else { return }
      record.dropFurther()
      if let failure = state.failure { record.flaws.append("\(name): \(failure)") }
    }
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
    /// The person has opened the documents that no reader here examines.
    package var viewed: Bool = false

    package init() {}

    /// Packages and catalogues are read by `gathering`.
    package func records(in content: FileContent) -> [NewRecord]? { nil }

    package func gathering(
      _ files: [OriginalFile], in list: FileList, suite: any CryptoSuite, bytesMax: Int
    ) -> (any RecordGathering)? {
      ArchiveSurvey(
        self, files, in: list, algorithm: DocumentList.algorithm(of: suite), bytesMax: bytesMax)
    }

    package func isEnclosure(_ file: String) -> Bool {
      !["", "xml", "eep", "jsonl", "zip"].contains(DocumentPath(file).ending)
    }

    func name(of code: String) -> String { "\(place):\(RecordNumber.of(code))" }

    /// The record of an entry, without its contents.
    func record(of file: ArchivedFile, in description: ArchiveDescription) throws(RecordFault)
      -> NewRecord
    {
      guard let code = file.fullCode else {
        throw RecordFault(reason: "the file does not say \("档号")")
      }
      guard let date = file.date?.date ?? description.created else {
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
      put.draft.name = name(of: code)
      put.facts.category = category
      put.facts.date = date.number
      put.facts.institution = file.organisation ?? description.creator ?? file.fonds ?? place
      put.facts.years = UInt32(clamping: file.retention?.years ?? 0)
      if category == .matter { put.facts.matter.channel = channel ?? defaultChannel }
      var record = NewRecord(call: put)
      record.writtenName = "\(place):\(code)"
      if let about, let own = file.personNumber, about.uppercased() != own.uppercased() {
        // An identity number is not repeated.
        throw RecordFault(reason: "its \("身份证号") is not that of --about: leave out --about")
      }
      if let person = about ?? file.personNumber {
        record.persons = [NewRecord.Person(part: .person, identifier: person)]
      }
      record.notes = notes(on: put, isAttributed: !record.persons.isEmpty, file)
      return record
    }

    /// Says what is assumed for what the file and the options leave out.
    private func notes(on put: ArchivePut, isAttributed: Bool, _ file: ArchivedFile) -> [Words] {
      let name = put.draft.name
      var notes: [Words] = []
      if !isAttributed {
        notes.append("\(name) is in no person's list until 'yilian archive attribute'")
      }
      if channel == nil, put.facts.hasMatter {
        notes.append("\(name) has the default channel \(defaultChannel): --channel names another")
      }
      if file.retention == nil {
        notes.append("\(name) is kept for ever: the file does not say \("保管期限")")
      }
      return notes
    }
  }
}
