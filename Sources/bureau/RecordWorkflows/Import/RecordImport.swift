internal import BuiltinContracts
internal import ChainWorkflows
package import Clocks
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import Wire
package import Wording

/// Reads records, and has them submitted in batches while it reads more.
package struct RecordImport<Kind: RecordDomain> {
  package struct Outcome: Encodable {
    package struct Refusal: Encodable {
      var place: String
      var reason: Words
    }

    package var recorded = 0
    /// Those of them that say not yet whom they concern.
    package var withoutSubjects = 0
    package var known = 0
    /// Files of other kinds.
    var others = 0
    package var refused: [Refusal] = []
    /// What was found besides, such as an invoice that differs.
    package var findings: [String] = []
    /// The faults that refuse no record, such as a failed check or a stray file.
    package var flaws: [Words]?
    /// For each record, the documents of which the ledger has only the digests.
    var notHeld: [String: [String]]?
    /// For tables: their columns, and what was left out.
    package var notes: [Words]?

    package init() {}
  }

  /// What became of one record or file.
  package enum Verdict {
    case recorded, known, other
    case refused(FileFault)
  }

  private typealias Batch = [(place: String, record: NewRecord)]

  /// Calls under one signature.
  private static var batchCount: Int { 1_024 }
  /// Bytes under one signature, well below what a node takes.
  private static var batchBytes: Int { 16 << 20 }

  let submitter: RecordSubmitter<Kind>
  package var show: (_ subject: Words, _ fact: Words) -> Void = { _, _ in }
  /// Told how many are on the ledger.
  package var progress: (Int) -> Void = { _ in }
  /// Told of each record, or of a file that gave none.
  package var judged: (_ place: String, _ record: String?, Verdict) -> Void = { _, _, _ in }
  /// Whether lines of JSON may name files of this machine: not if somebody else sent them.
  package var readsNamedFiles = false
  /// Told how a table is read, and of unknown codes, before the records are judged.
  package var tableNoted: (_ file: String, Words) -> Void = { _, _ in }
  /// Most rows of all tables.
  package var rowsLeft = Int.max
  /// Most bytes of the documents that catalogues name: many entries can name one file.
  package var documentBytesMax: Int = .max
  /// Needed for tables that are checked against the ledger, which tell how far they are.
  package var clock: ProgramClock?
  package var checked: (Words) -> Void = { _ in }
  /// Limits the records to those of a station's persons.
  package var permit: Permit?

  private var batch: Batch = []
  /// The batch that is on its way. There is one at a time, which keeps the order of the files.
  private var sent: (batch: Batch, refusals: Task<[Receipt.Refused?], any Error>)?
  private var batched = (calls: 0, bytes: 0)
  private var outcome = Outcome()
  private var reading: Kind.Reading = Kind.Reading()
  /// The entries that rows have set: a second row would overwrite the first.
  private var entries: Set<String> = []
  private var unknownCodes: Set<String> = []
  /// Files that add to a record. They come last, as their record may be in a later file.
  private var additions: [OriginalFile] = []

  package init(_ submitter: RecordSubmitter<Kind>) {
    self.submitter = submitter
  }

  /// Records what the files say, in their order.
  package mutating func run(_ list: FileList, reading: Kind.Reading) async throws -> Outcome {
    self.reading = reading
    let reader = RecordReader<Kind>(reading: reading, names: list.names)
    let named = list.filesNamedByLines(of: Kind.self)
    var own = list.files.filter { file in
      !named.contains(file.name) || readsNamedFiles && !reading.isEnclosure(file.name)
    }
    let suite = submitter.ledger.suite
    if var gathering = reading.gathering(own, in: list, suite: suite, bytesMax: documentBytesMax) {
      while let findings = try await gathering.next() {
        for finding in findings { try await add(finding) }
      }
      own = gathering.rest
    }
    outcome.others += list.files.count - own.count
    for var files in own.portions {
      while !files.isEmpty {
        let findings = try await reader.read(files)
        for (file, finding) in zip(files, findings) {
          try await add(finding, in: file, of: list, region: reading.region)
        }
        files.removeFirst(findings.count)
      }
    }
    try await submit()
    try await report()
    try await attach(with: reader)
    return outcome
  }

  /// Records one that a person has entered.
  package mutating func run(_ record: NewRecord) async throws -> Verdict {
    var verdict = Verdict.other
    judged = { verdict = $2 }
    try await add(record, from: record.call.draft.name)
    try await submit()
    try await report()
    return verdict
  }

  private mutating func add(_ finding: Gathered) async throws {
    switch finding {
    case .record(let record, let file): try await add(record, from: file)
    case .refused(let fault, let file, let record): refuse(file, fault, record: record)
    case .note(let note, let file):
      tableNoted(file, note)
      outcome.notes = (outcome.notes ?? []) + ["\(file): \(note)"]
    case .flaw(let flaw):
      try await submit()
      try await report()
      add(flaw: flaw)
    }
  }

  private mutating func add(flaw: Words) {
    if outcome.flaws == nil { outcome.flaws = [] }
    outcome.flaws?.append(flaw)
    show("fault", flaw)
  }

  /// Reads the additions again, in portions that fit in memory.
  private mutating func attach(with reader: RecordReader<Kind>) async throws {
    for var files in additions.portions {
      while !files.isEmpty {
        let findings = try await reader.read(files)
        var found: [(place: String, addition: RecordAddition, file: [UInt8])] = []
        for (file, finding) in zip(files, findings) {
          guard case .addition(let addition, let bytes) = finding else {
            refuse(file.name, FileFault(reason: "the file changed while it was read: repeat"))
            continue
          }
          found.append((file.name, addition, bytes))
        }
        files.removeFirst(findings.count)
        let session = Session(submitter.ledger, as: submitter.identity, clock: clock ?? .system)
        let verdicts = try await submitter.attach(found.map { ($0.addition, $0.file) }, in: session)
        for ((place, addition, _), verdict) in zip(found, verdicts) {
          if case .refused(let fault) = verdict {
            refuse(place, fault, record: addition.record)
            continue
          }
          if case .known = verdict { outcome.known += 1 } else { outcome.recorded += 1 }
          judged(place, addition.record, verdict)
        }
      }
    }
  }

  private mutating func add(
    _ finding: RecordReader<Kind>.Finding, in original: OriginalFile, of list: FileList,
    region: String?
  ) async throws {
    let file = original.name
    switch finding {
    case .records(let records):
      for record in records { try await add(record, from: file) }
    case .lines(let source):
      do { try await add(lines: source, of: original, in: list) } catch let fault as DocumentFault {
        refuse(file, FileFault(fault))
      }
    case .line(let line): try await add(line: line, at: file, of: original, in: list)
    case .addition where permit != nil: refuse(file, FileFault(Station.noRight, "body"))
    case .addition: additions.append(original)
    case .tables(let tables):
      let defaults = RecordTable.Defaults(
        organisation: submitter.owner.organisation, region: region)
      do { try await add(tables, of: file, defaults) } catch let fault as DocumentFault {
        refuse(file, FileFault(fault))
      } catch let fault as FileFault {
        refuse(file, fault)
      }
    case .whole(let table):
      do { try await add(table, of: file) } catch let fault as DocumentFault {
        refuse(file, FileFault(fault))
      } catch let fault as FileFault {
        refuse(file, fault)
      }
    case .otherKind(let kind):
      outcome.others += 1
      judged(file, nil, .other)
      show("other", "\(file): \(kind)")
    case .enclosure: outcome.others += 1
    case .refused(let fault): refuse(file, fault)
    }
  }

  private mutating func add(
    lines source: ByteSource, of file: OriginalFile, in list: FileList
  ) async throws {
    var lines = try TextLines(source)
    var number = 0
    while let line = try lines.next() {
      number += 1
      guard !line.isEmpty else { continue }
      try await add(line: line, at: "\(file.name):\(number)", of: file, in: list)
    }
  }

  private mutating func add(
    line: [UInt8], at place: String, of file: OriginalFile, in list: FileList
  ) async throws {
    do {
      var record = try RecordLine<Kind>(line).record { [readsNamedFiles] path in
        try list.bytes(at: path, namedIn: file, onDisk: readsNamedFiles)
      }
      try reading.finish(&record)
      try await add(record, from: place)
    } catch let fault as RecordFault {
      refuse(place, FileFault(reason: fault.reason))
    } catch let fault as DocumentFault {
      refuse(place, FileFault(fault))
    }
  }

  private mutating func add(
    _ found: RecordTable.File, of file: String, _ defaults: RecordTable.Defaults
  ) async throws {
    guard let form = Kind.table else { return }
    let reading = try form.survey(found, defaults, rowsMax: rowsLeft)
    rowsLeft -= reading.count ?? 0
    for note in reading.lines { tableNoted(file, note) }
    outcome.notes = (outcome.notes ?? []) + reading.lines.map { "\(file): \($0)" }
    for table in found.tables {
      var rows = try table.rows()
      while let row = try rows.next() {
        let place = "\(file), \(row.place)"
        do { try await add(form.record(row, defaults), from: place) } catch let bad as DocumentFault
        {
          refuse(place, FileFault(bad))
        }
      }
    }
  }

  private mutating func add(_ table: WholeTable, of file: String) async throws {
    guard let clock else { throw FileFault(reason: "this import takes no such table") }
    // The table's records depend on those of the files before it.
    try await submit()
    try await report()
    var session = Session(submitter.ledger, as: submitter.identity, clock: clock)
    if submitter.rehearsalMs != nil { session.dryRun = .writesNothing }
    let (records, leftOut) = try await table.records(session, submitter.person, checked)
    let notes = table.notes.map(Words.init(note:)) + leftOut
    for note in notes { tableNoted(file, note) }
    outcome.notes = (outcome.notes ?? []) + notes.map { "\(file): \($0)" }
    for record in records {
      show("record", "\(file): \(record.call.draft.name)")
      try await add(record, from: file)
    }
  }

  private mutating func add(_ new: NewRecord, from place: String) async throws {
    var record = new
    let name = new.entry == nil ? "" : submitter.name(of: new)
    do { try new.check(named: name, after: &entries) } catch { return refuse(place, error) }
    record.further += new.entry?.calls(name) ?? []
    guard record.contents.count <= Limits.attachmentsPerCall,
      record.contents.allSatisfy({ $0.bytes.count <= SealedContent.bytesMax })
    else {
      return refuse(
        place,
        FileFault(reason: "a record has at most 4 files of 2 MiB each: divide it, or shrink them"))
    }
    // A node would refuse the whole batch. Sealing adds some keys.
    guard record.call.encoded.count <= Limits.argumentBytes - 4_096 else {
      return refuse(place, FileFault(reason: "its facts are too long: keep details in a file"))
    }
    let (calls, bytes) = (1 + record.further.count, record.byteCount)
    if batched.calls + calls > Self.batchCount || batched.bytes + bytes > Self.batchBytes {
      try await submit()
    }
    batch.append((place, record))
    batched = (batched.calls + calls, batched.bytes + bytes)
  }

  private mutating func submit() async throws {
    try await report()
    try await screen()
    guard !batch.isEmpty else { return }
    var records = batch.map(\.record)
    for unknown in try await Kind.applyMeanings(to: &records, on: submitter.ledger)
    where unknownCodes.insert("\(unknown)").inserted {
      tableNoted(Kind.name, "\(unknown)")
    }
    records = try await submitter.recognised(records)
    batch = zip(batch, records).map { ($0.place, $1) }
    sent = (batch, Task { [submitter, records] in try await submitter.submit(records) })
    (batch, batched) = ([], (0, 0))
  }

  /// Takes the records that the permit refuses out of the batch.
  private mutating func screen() async throws {
    guard let permit else { return }
    let (places, results) = (batch.map(\.place), try await permit.screen(batch.map(\.record)))
    (batch, batched) = ([], (0, 0))
    for (place, result) in zip(places, results) {
      switch result {
      case .success(let record): batch.append((place, record))
      case .failure(let fault): refuse(place, fault)
      }
    }
  }

  /// Waits for the batch that is on its way, and says what became of it.
  private mutating func report() async throws {
    guard let (batch, refusals) = sent.take() else { return }
    let ledger = submitter.ledger
    var rest = try await refusals.value[...]
    let verdicts = batch.map { _, record -> Receipt.Refused? in
      defer { rest = rest.dropFirst(1 + record.further.count) }
      return record.verdict(of: rest.prefix(1 + record.further.count))
    }
    // Whether the ledger has each record already, be it from another file.
    var agreed = verdicts.map { $0?.isDoneAlready == true }
    for (index, (_, record)) in batch.enumerated() where verdicts[index]?.code == "record.conflict"
    {
      agreed[index] = try await submitter.agrees(record)
    }
    let ofOthers = try await submitter.concernOthers(
      zip(batch, agreed).map { $1 ? $0.record : nil })
    for (index, (place, record)) in batch.enumerated() {
      let name = submitter.name(of: record)
      switch verdicts[index] {
      case nil:
        judged(place, name, .recorded)
        outcome.recorded += 1
        if submitter.index == nil, !record.persons.isEmpty { outcome.withoutSubjects += 1 }
      case _? where ofOthers[index]:
        refuse(place, FileFault(ofPerson: UpdatedPersons.other), record: name)
      case let refused? where agreed[index]:
        outcome.known += 1
        judged(place, name, .known)
        guard !refused.isDoneAlready, Kind.table == nil else { break }
        show("agree", "\(place): the ledger has \(name) from another file")
      case let refused?:
        let own = UpdatedPersons.codes.first { $0.name == refused.code }
        let fault = own.map(FileFault.init(ofPerson:)) ?? FileFault(refused)
        refuse(place, fault, record: record.call.draft.name, label: record.label)
      }
      let isThere = !ofOthers[index] && (verdicts[index] == nil || agreed[index])
      // Nothing that is said of a case's documents holds if the ledger has refused them.
      if isThere || record.released == nil || record.standing == .contradicted {
        for note in record.notes { show("note", note) }
      }
      if isThere { for flaw in record.flaws + record.furtherFlaws { add(flaw: flaw) } }
      if isThere, !record.notHeld.isEmpty {
        outcome.notHeld = (outcome.notHeld.take() ?? [:]).merging([name: record.notHeld]) { $1 }
      }
      for person in record.persons where person.part != .unit {
        if let note = person.identifier.checkDigitNote { show("note", "\(place): \(note)") }
      }
    }
    if submitter.rehearsalMs == nil {
      let there = batch.indices.filter { verdicts[$0] == nil || agreed[$0] }.map {
        batch[$0].record
      }
      try await Kind.share(
        there.map(submitter.name), on: ledger, by: submitter.identity)
    }
    let recorded = batch.indices.filter { verdicts[$0] == nil }.map { batch[$0].record }
    for note in try await submitter.findPersons(of: recorded) { show("note", note) }
    for finding in try await Kind.findings(of: batch.map(\.record), on: ledger) {
      outcome.findings.append("\(finding)")
      show("differ", finding)
    }
    progress(outcome.recorded + outcome.known)
  }

  private mutating func refuse(
    _ place: String, _ fault: FileFault, record: String? = nil, label: String? = nil
  ) {
    judged(place, record, .refused(fault))
    let place = (label ?? record).map { "\(place) \($0)" } ?? place
    let reason = fault.reason
    outcome.refused.append(Outcome.Refusal(place: place, reason: reason))
    show("refused", "\(place): \(reason)")
  }
}

extension FileFault {
  /// An identity number is not repeated.
  fileprivate init(ofPerson code: Refusal.Code) { self.init(code, "person") }
}

extension NewRecord {
  /// Refuses a number that identifies nobody, and an entry that an earlier row has set.
  func check(named name: String, after entries: inout Set<String>) throws(FileFault) {
    for person in persons {
      do { try person.owner.checkNumber(at: "\(person.part)") } catch { throw FileFault(error) }
    }
    guard let entry, !entries.insert("\(name) \(entry.name)").inserted else { return }
    throw FileFault(reason: "an earlier row sets \(entry.name) too: keep one")
  }
}
