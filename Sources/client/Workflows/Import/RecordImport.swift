internal import BuiltinContracts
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

  private var batch: Batch = []
  /// The batch that is on its way. There is one at a time, which keeps the order of the files.
  private var sent: (batch: Batch, refusals: Task<[Receipt.Refused?], any Error>)?
  private var batched = (calls: 0, bytes: 0)
  private var outcome = Outcome()

  package init(_ submitter: RecordSubmitter<Kind>) {
    self.submitter = submitter
  }

  /// Records what the files say, in their order.
  package mutating func run(_ list: FileList, reading: Kind.Reading) async throws -> Outcome {
    let reader = RecordReader<Kind>(reading: reading, names: list.names)
    for var files in list.files.portions {
      while !files.isEmpty {
        let findings = try await reader.read(files)
        for (file, finding) in zip(files, findings) { try await add(finding, in: file.name) }
        files.removeFirst(findings.count)
      }
    }
    try await submit()
    try await report()
    return outcome
  }

  private mutating func add(_ finding: RecordReader<Kind>.Finding, in file: String) async throws {
    switch finding {
    case .records(let records):
      for record in records { try await add(record, from: file) }
    case .lines(let source):
      do { try await add(lines: source, of: file) } catch let fault as DocumentFault {
        refuse(file, FileFault(fault))
      }
    case .otherKind(let kind):
      outcome.others += 1
      judged(file, nil, .other)
      show("other", "\(file): \(kind)")
    case .enclosure: outcome.others += 1
    case .refused(let fault): refuse(file, fault)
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
        let folder = readsNamedFiles ? URL(filePath: file).deletingLastPathComponent() : nil
        try await add(try RecordLine<Kind>(line).record(in: folder), from: place)
      } catch let fault as RecordFault {
        refuse(place, FileFault(reason: fault.reason))
      }
    }
  }

  private mutating func add(_ record: NewRecord, from place: String) async throws {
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
    let verdicts = batch.map { _, record -> Receipt.Refused? in
      defer { rest = rest.dropFirst(1 + record.further.count) }
      return rest.first ?? nil
    }
    // Whether the ledger has each record already, be it from another file.
    var agreed = verdicts.map { $0?.isDoneAlready == true }
    for (index, (_, record)) in batch.enumerated() where verdicts[index]?.code == "record.conflict"
    {
      let known = try await ledger.record(Kind.asset(submitter.name(of: record))).record
      agreed[index] = known.map { Kind.agrees(record.call, with: $0) } ?? false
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
        guard !refused.isDoneAlready else { break }
        show("agree", "\(place): the ledger has \(name) from another file")
      case let refused?:
        let own = UpdatedPersons.codes.first { $0.name == refused.code }
        let fault = own.map(FileFault.init(ofPerson:)) ?? FileFault(refused)
        refuse(place, fault, record: record.call.draft.name)
      }
      for note in record.notes { show("note", note) }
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
    for finding in try await Kind.findings(of: batch.map(\.record), on: ledger) {
      outcome.findings.append("\(finding)")
      show("differ", finding)
    }
    progress(outcome.recorded + outcome.known)
  }

  private mutating func refuse(_ place: String, _ fault: FileFault, record: String? = nil) {
    judged(place, record, .refused(fault))
    let (place, reason) = (record.map { "\(place) \($0)" } ?? place, fault.reason)
    outcome.refused.append(Outcome.Refusal(place: place, reason: reason))
    show("refused", "\(place): \(reason)")
  }
}

extension FileFault {
  /// An identity number is not repeated.
  fileprivate init(ofPerson code: Refusal.Code) {
    self.init(
      code: code.name, place: "person", value: "", remedy: Words(remedy: code.remedy, of: code.name)
    )
  }
}
