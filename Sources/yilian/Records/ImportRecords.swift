internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// Records what files say, of any size, in signed batches.
struct ImportRecords<Kind: RecordCommands>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "import",
      abstract: "Records what is in files: those of the field, or lines of JSON.",
      discussion: """
        A line of JSON is one record: {"name": "PLACE:NUMBER", "facts": {…}, "person": "…", \
        "unit": "…", "files": ["…"]}. 'show --json' prints facts in the same form. Bad records are \
        listed with the reason, the others recorded. Repeating is safe.
        """)
  }

  @Argument(help: "Files, ZIP archives, or folders with everything in them.")
  var paths: [String]
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var reading: Kind.Reading
  @Option(help: "The member who owns the records (default: the one who imports).")
  var owner: String?
  @Option(
    name: .customLong("operator"),
    help: "Who records them: a staff number or a desk, not a person's name.")
  var person: String?
  @Flag(help: "Record new versions of records that are on the ledger with other content.")
  var update = false
  @OptionGroup var options: CallOptions

  func validate() throws {
    guard !update || Kind.contract.method("update") != nil else {
      throw ValidationError(
        "Records of this kind have no new versions: end one and record another.")
    }
  }

  func run() async throws {
    let json = options.json
    var outcome = RecordImport<Kind>.Outcome()
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Kind.recorder)
      let list = try FileList(paths)
      guard !list.files.isEmpty else {
        throw Failure.usage("there is no file in \(paths.joined(separator: ", "))")
      }
      let submitter = RecordSubmitter<Kind>(
        ledger: ledger, identity: identity,
        owner: try await ledger.member(owner ?? identity.member),
        index: try await ledger.newestIndex(for: identity), person: person ?? "",
        updates: update, rehearses: options.rehearse)
      var records = RecordImport(submitter)
      if !json { records.show = { Terminal.print($0, $1) } }
      let reader = RecordReader<Kind>(reading: reading, names: list.names)
      for var files in list.files.portions {
        while !files.isEmpty {
          let findings = try await reader.read(files)
          for (file, found) in zip(files, findings) { try await records.add(found, in: file.name) }
          files.removeFirst(findings.count)
        }
      }
      outcome = try await records.finish()
    }
    if json { try Terminal.json(outcome) }
    let summary: Words =
      "\(outcome.recorded) recorded, \(outcome.known) already on the ledger, "
      + "\(outcome.refused.count) refused"
    json ? Terminal.error(summary) : Terminal.print(summary)
    if options.rehearse { Terminal.error("this was a rehearsal: nothing was submitted") }
    if outcome.withoutSubjects > 0 {
      Terminal.error(
        .withoutSubjects(
          outcome.withoutSubjects, until: "'yilian \(Kind.name) attribute' says so"))
    }
    guard outcome.recorded + outcome.known + outcome.refused.count > 0 else {
      throw Failure.refused("none of these files is about this kind of record")
    }
    guard outcome.refused.isEmpty else {
      throw Failure.refused("\(outcome.refused.count) were refused: see the reasons")
    }
  }
}

extension Words {
  /// That records are in no person's list, as who recorded them lacks the chain's index key, and
  /// what ends that.
  static func withoutSubjects(_ count: Int, until remedy: Words) -> Words {
    "\(count) were recorded without saying whom they concern, which takes the chain's index key: "
      + "no person's list has them until \(remedy)"
  }
}

/// Reads records, and has them submitted in batches while it reads more.
struct RecordImport<Kind: RecordCommands> {
  struct Outcome: Encodable {
    struct Refusal: Encodable {
      var place: String
      var reason: Words
    }

    var recorded = 0
    /// Those of them that say not yet whom they concern.
    var withoutSubjects = 0
    var known = 0
    /// Files of other kinds.
    var others = 0
    var refused: [Refusal] = []
    /// What was found besides, such as an invoice that differs.
    var findings: [String] = []
  }

  private typealias Batch = [(place: String, record: NewRecord)]

  /// Calls under one signature.
  private static var batchCount: Int { 1_024 }
  /// Bytes under one signature, well below what a node takes.
  private static var batchBytes: Int { 16 << 20 }

  let submitter: RecordSubmitter<Kind>
  var show: (_ subject: Words, _ fact: Words) -> Void = { _, _ in }

  private var batch: Batch = []
  /// The batch that is on its way. There is one at a time, which keeps the order of the files.
  private var sent: (batch: Batch, refusals: Task<[Receipt.Refused?], any Error>)?
  private var batched = (calls: 0, bytes: 0)
  private var outcome = Outcome()

  init(_ submitter: RecordSubmitter<Kind>) {
    self.submitter = submitter
  }

  /// Records what a file says.
  mutating func add(_ finding: RecordReader<Kind>.Finding, in file: String) async throws {
    switch finding {
    case .records(let records):
      for record in records { try await add(record, from: file) }
    case .lines(let source):
      do { try await add(lines: source, of: file) } catch let fault as DocumentFault {
        refuse(file, Failure(fault).message)
      }
    case .otherKind(let kind):
      outcome.others += 1
      show("other", "\(file): \(kind)")
    case .enclosure: outcome.others += 1
    case .refused(let reason): refuse(file, reason)
    }
  }

  private mutating func add(lines source: ByteSource, of file: String) async throws {
    var lines = try TextLines(source)
    var number = 0
    while let line = try lines.next() {
      number += 1
      guard !line.isEmpty else { continue }
      let place = "\(file):\(number)"
      do {
        let folder = URL(filePath: file).deletingLastPathComponent()
        try await add(try RecordLine<Kind>(line).record(in: folder), from: place)
      } catch let fault as RecordFault {
        refuse(place, fault.reason)
      }
    }
  }

  private mutating func add(_ record: NewRecord, from place: String) async throws {
    guard record.contents.count <= Limits.attachmentsPerCall,
      record.contents.allSatisfy({ $0.bytes.count <= SealedContent.bytesMax })
    else {
      return refuse(place, "a record has at most 4 files of 2 MiB each: divide it, or shrink them")
    }
    let (calls, bytes) = (1 + record.further.count, record.byteCount)
    if batched.calls + calls > Self.batchCount || batched.bytes + bytes > Self.batchBytes {
      try await submit()
    }
    batch.append((place, record))
    batched = (batched.calls + calls, batched.bytes + bytes)
  }

  /// Submits what is left.
  mutating func finish() async throws -> Outcome {
    try await submit()
    try await report()
    return outcome
  }

  private mutating func submit() async throws {
    try await report()
    guard !batch.isEmpty else { return }
    let records = batch.map(\.record)
    sent = (batch, Task { [submitter] in try await submitter.submit(records) })
    (batch, batched) = ([], (0, 0))
  }

  /// Waits for the batch that is on its way, and says what became of it.
  private mutating func report() async throws {
    guard let (batch, refusals) = sent.take() else { return }
    let ledger = submitter.ledger
    var rest = try await refusals.value[...]
    for (place, record) in batch {
      switch rest.first ?? nil {
      case nil:
        outcome.recorded += 1
        if submitter.index == nil, !record.persons.isEmpty { outcome.withoutSubjects += 1 }
      case let refused? where refused.isDoneAlready: outcome.known += 1
      case let refused?:
        if refused.code == "record.conflict",
          let known = try await ledger.record(Kind.asset(record.call.draft.name)).record,
          Kind.agrees(record.call, with: known)
        {
          outcome.known += 1
          show("agree", "\(place): the ledger has \(record.call.draft.name) from another file")
          break
        }
        refuse("\(place) \(record.call.draft.name)", Failure(LedgerClientFault(refused)).message)
      }
      for note in record.notes { show("note", note) }
      rest = rest.dropFirst(1 + record.further.count)
    }
    for finding in try await Kind.findings(of: batch.map(\.record), on: ledger) {
      outcome.findings.append("\(finding)")
      show("differ", finding)
    }
    Terminal.progress("\(outcome.recorded + outcome.known)")
  }

  private mutating func refuse(_ place: String, _ reason: Words) {
    outcome.refused.append(Outcome.Refusal(place: place, reason: reason))
    show("refused", "\(place): \(reason)")
  }
}

/// A record as other systems write it: one line of JSON.
struct RecordLine<Kind: RecordCommands> {
  private let object: [String: Any]

  init(_ line: [UInt8]) throws(RecordFault) {
    guard let object = try? JSONSerialization.jsonObject(with: Data(line)) as? [String: Any] else {
      throw RecordFault(reason: "the line is no JSON object")
    }
    let known: Set = ["name", "facts", "person", "unit", "files"]
    if let other = object.keys.sorted().first(where: { !known.contains($0) }) {
      throw RecordFault(
        reason: "'\(other)' is unknown: use \(known.sorted().joined(separator: ", "))")
    }
    self.object = object
  }

  /// - Parameter folder: Where its files are.
  func record(in folder: URL) throws(RecordFault) -> NewRecord {
    guard let name = Kind.isNamedByTag ? "" : object["name"] as? String, let facts = object["facts"]
    else {
      throw RecordFault(reason: "a record needs 'name' and 'facts'")
    }
    guard let type = Kind.beginning?.arguments as? any Recording.Type,
      let json = try? JSONSerialization.data(withJSONObject: ["facts": facts])
    else { throw RecordFault(reason: "'facts' is no JSON object") }
    var record: NewRecord
    do {
      record = NewRecord(call: try type.init(jsonUTF8Data: json))
    } catch {
      if case JSONDecodingError.unknownField(let field) = error {
        throw RecordFault(reason: "'facts' has no field '\(field)'")
      }
      throw RecordFault(reason: "'facts' cannot be read: \(error)")
    }
    record.call.draft.name = name
    for (key, part) in [("person", RecordSubject.Part.person), ("unit", .unit)] {
      if let identifier = object[key] as? String {
        record.persons.append(NewRecord.Person(part: part, identifier: identifier))
      }
    }
    for file in object["files"] as? [String] ?? [] {
      do {
        record.contents.append(
          PlainContent(
            schema: Kind.contentSchema ?? SealedContent.furtherFile,
            try Files.read(URL(filePath: file, relativeTo: folder))))
      } catch {
        throw RecordFault(reason: "\(file) cannot be read: \(error)")
      }
    }
    return record
  }
}
