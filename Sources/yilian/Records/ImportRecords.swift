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
      var records = RecordImport<Kind>(
        ledger: ledger, identity: identity,
        owner: try await ledger.member(owner ?? identity.member),
        index: try await ledger.newestIndex(for: identity), person: person ?? "",
        reading: reading)
      (records.updates, records.rehearses) = (update, options.rehearse)
      if !json { records.show = { Terminal.print($0, $1) } }
      for file in list.files { try await records.add(file, of: list) }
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

/// Seals records and submits them in batches, while more are read.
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

  /// Calls under one signature: one receipt page of proofs.
  private static var batchCount: Int { 64 }
  /// Bytes under one signature, well below what a node takes.
  private static var batchBytes: Int { 16 << 20 }

  let ledger: RemoteLedger
  let identity: Identity
  let owner: Member
  /// Says whom records concern; `nil` for a member without the chain's index key.
  let index: BlindIndex?
  /// Who records, at the member.
  let person: String
  let reading: Kind.Reading
  /// Whether records that are there get a new version.
  var updates = false
  var rehearses = false
  var show: (_ subject: Words, _ fact: Words) -> Void = { _, _ in }

  private var batch: [(place: String, record: NewRecord)] = []
  private var batchedBytes = 0
  private var outcome = Outcome()

  init(
    ledger: RemoteLedger, identity: Identity, owner: Member, index: BlindIndex?, person: String,
    reading: Kind.Reading
  ) {
    self.ledger = ledger
    self.identity = identity
    self.owner = owner
    self.index = index
    self.person = person
    self.reading = reading
  }

  /// Records what a file says.
  mutating func add(_ file: OriginalFile, of list: FileList) async throws {
    do {
      let source = try list.source(of: file)
      if file.name.hasSuffix(".jsonl") { return try await add(lines: source, of: file.name) }
      let folder = list.folder(of: file)
      let content = try FileReader().read(source, in: folder).content
      guard var records = try reading.records(in: content, beside: folder) else {
        outcome.others += 1
        return show("other", "\(file.name): \(Words(finished: content.kind.words))")
      }
      // A file with one record is its main content.
      if records.count == 1, let schema = Kind.contentSchema {
        let bytes = try OriginalFiles().read(file)
        records[0].contents.insert(PlainContent(schema: schema, bytes), at: 0)
      }
      for record in records { try await add(record, from: file.name) }
    } catch let fault as DocumentFault {
      // Scans and prints beside a package are read as its documents.
      guard !reading.isEnclosure(file.name) else {
        outcome.others += 1
        return
      }
      refuse(file.name, Failure(fault).message)
    } catch let fault as RecordFault {
      refuse(file.name, fault.reason)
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
    let bytes = record.contents.reduce(0) { $0 + $1.bytes.count }
    let calls = batch.reduce(0) { $0 + 1 + $1.record.further.count } + 1 + record.further.count
    if !batch.isEmpty, calls > Self.batchCount || batchedBytes + bytes > Self.batchBytes {
      try await submit()
    }
    batch.append((place, record))
    batchedBytes += bytes
  }

  /// Submits what is left.
  mutating func finish() async throws -> Outcome {
    try await submit()
    return outcome
  }

  private mutating func submit() async throws {
    guard !batch.isEmpty else { return }
    let batch = batch
    self.batch = []
    batchedBytes = 0
    var (calls, attachments) = ([Transaction.Call](), [[UInt8]]())
    let records = batch.map(\.record)
    for (record, prepared) in zip(records, try await prepare(records)) {
      calls += [prepared.call] + record.further
      attachments += prepared.attachments
    }
    if let index { calls += try await Kind.companions(of: records, index, on: ledger) }
    var rest = try await refusals(of: calls, attachments)[...]
    for (place, record) in batch {
      switch rest.first ?? nil {
      case nil:
        outcome.recorded += 1
        if index == nil, !record.persons.isEmpty { outcome.withoutSubjects += 1 }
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
    for finding in try await Kind.findings(of: records, on: ledger) {
      outcome.findings.append("\(finding)")
      show("differ", finding)
    }
    Terminal.progress("\(outcome.recorded + outcome.known)")
  }

  /// Seals the records, on all cores.
  private func prepare(_ records: [NewRecord]) async throws -> [PreparedCall] {
    let names = updates ? records.map { Kind.asset($0.call.draft.name) } : []
    let versions = try await ledger.allValues(of: names).map { value in
      value.flatMap { BuiltinContracts.record($0.value, in: $0.asset.namespace) }
        .flatMap { $0.isAnnulled ? nil : $0.head.version }
    }
    return try await Array(records.indices).mapOnAllCores {
      [ledger, identity, owner, index, person, updates] place in
      let (record, version) = (records[place], updates ? versions[place] : nil)
      var call = record.call
      (call.draft.operator, call.draft.version) = (person, version ?? 0)
      if let subjects = index.map(record.subjects), version == nil, !Kind.isPublic {
        if Kind.isNamedByTag {
          call.draft.name = subjects.subjects.first?.tag.octets.hex ?? ""
        } else {
          call.draft.subjects = subjects
        }
      }
      let method = version == nil ? Kind.beginning?.name ?? "" : "update"
      return try Kind.isPublic
        ? ledger.preparePublic(method, of: Kind.name, call, documents: record.contents)
        : ledger.prepare(
          method, of: Kind.name, call, sealing: record.contents, owner: owner, by: identity)
    }
  }

  /// Why each call is refused; `nil` for one that is carried out.
  private func refusals(
    of calls: [Transaction.Call], _ attachments: [[UInt8]]
  ) async throws -> [Receipt.Refused?] {
    guard rehearses else {
      return try await ledger.submit(calls, attachments: attachments, by: identity).map {
        if case .refused(let refused) = $0.outcome { refused } else { nil }
      }
    }
    var rehearsal = try await Rehearsal(on: ledger, as: identity.member, timeMs: nowMs())
    var refusals: [Receipt.Refused?] = []
    for call in calls { refusals.append(try await rehearsal.run(call)) }
    return refusals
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
