internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Foundation
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Synchronization
internal import Wording
internal import Workflows

/// How files become records of a kind: `POST /v1/KIND`, as `yilian KIND import` does it.
struct Importer: Sendable {
  /// What became of a record, or of a file that gave none.
  struct Row {
    let file: String
    let key: String?
    let outcome: String
    var fault: FileFault?
    var notes: [String] = []
  }

  /// The operator needs one.
  let roles: [String]
  /// For what files leave out, each with its JSON Schema.
  var parameters: JSON = [:]
  var table: RecordTable?
  /// Whether a body has a catalogue, so that most of its files are documents and no records.
  var hasCatalogue: @Sendable (FileList) -> Bool = { _ in false }
  let record: @Sendable (FileList, RemoteLedger, Desk, Call) async throws -> [Row]

  func route(of kind: Kind) -> Route {
    let row = JSON.shape([
      "file": .string, "key": .string, "fault": .problem, "notes": .array(.string),
      "outcome": .choice(["recorded", "known", "filed", "refused", "other"]),
    ])
    return Route(
      method: "POST", path: "/v1/\(kind.name)", name: "\(kind.name)Import",
      summary: "Records a file as it is, or those in a ZIP archive. Repeating is safe.",
      roles: [roles], parameters: parameters + ["name": .string, "owner": .string], body: .file,
      answer: .shape(["records": .array(row), "receipts": .array(.shape(Desk.receiptFields))]),
      once: .answer
    ) { desk, call in try await answer(call, desk) }
  }

  private func answer(_ call: Call, _ desk: Desk) async throws -> WebResponse {
    if let owner = call.query["owner"]?.text, owner != desk.identity.member {
      // An owner can read.
      try call.user.need(.only(.keeper))
      try Problem.check(name: owner, of: "owner")
    }
    let ((rows, folder), receipts) = try await desk.importing(call, hasCatalogue: hasCatalogue) {
      list, ledger, folder in
      (try await record(list, ledger, desk, call), folder)
    }
    let records = rows.map { row in
      var json: JSON = [
        "file": "\(row.file.trimmingPrefix(folder.path + "/"))", "outcome": .text(row.outcome),
        "notes": .texts(row.notes.map { $0.replacing(folder.path + "/", with: "") }),
      ]
      json["key"] = row.key.map(JSON.text)
      json["fault"] = row.fault.map { Problem(fault: $0).json }
      return json
    }
    let answer: JSON = ["records": .list(records), "receipts": .list(receipts)]
    let refused = rows.first { $0.outcome == "refused" }
    guard refused != nil || rows.allSatisfy({ $0.outcome == "other" }) else {
      return WebResponse(answer)
    }
    return WebResponse(
      problem: (refused ?? rows.first)?.fault.map(Problem.init(fault:)) ?? .otherKind, answer)
  }
}

extension Desk {
  /// Of what a ZIP archive holds: the answer has a receipt for each record.
  static let most = (files: 1_024, bytes: 64 << 20)
  /// The same for the documents below a catalogue. Each counts as often as entries name it.
  static let mostDocuments: (files: Int, bytes: Int) = (65_536, 256 << 20)

  /// Runs an import on the files in a request's body.
  /// - Returns: Also the proven receipts of what `work` submitted through the ledger that it got.
  func importing<Value>(
    _ call: Call, hasCatalogue: @escaping @Sendable (FileList) -> Bool = { _ in false },
    _ work: (FileList, RemoteLedger, _ folder: URL) async throws -> Value
  ) async throws -> (Value, receipts: [JSON]) {
    // A folder of its own: a package reaches what lies beside it.
    let folder = incoming.appending(path: randomBytes(16).hex)
    let outcome: Result<(Value, receipts: [JSON]), any Error>
    do {
      // The folder has only a link to the body, so that a crash leaves no patient's file there.
      let body = try await blocking { try MemoryFile(call.body) }
      defer { withExtendedLifetime(body) {} }
      let list = FileList(
        try await blocking { try Self.unpack(call, body, in: folder, hasCatalogue) })
      outcome = .success(try await recording(call) { try await work(list, $0, folder) })
    } catch let objection as Objection {
      // The caller knows its files by their names in the body, and need not know the desk's home.
      let reason = "\(objection)".replacing(folder.path + "/", with: "")
      outcome = .failure(Objection("\(reason)"))
    } catch {
      outcome = .failure(error)
    }
    try? await blocking { try FileManager.default.removeItem(at: folder) }
    return try outcome.get()
  }

  /// Runs work that may submit several transactions.
  /// - Returns: Also the proven receipts of what `work` submitted through the ledger that it got.
  func recording<Value>(
    _ call: Call, _ work: (RemoteLedger) async throws -> Value
  ) async throws -> (Value, receipts: [JSON]) {
    let submitted = Mutex<[Digest]>([])
    var ledger = ledger
    ledger.submitting = { [self] (transaction, submit) async throws(LedgerClientFault) in
      log(transaction, by: call)
      let receipts = try await submit()
      if !receipts.isEmpty { submitted.withLock { $0.append(transaction.id) } }
      return receipts
    }
    let value = try await work(ledger)
    var receipts: [JSON] = []
    for id in submitted.withLock({ $0 }) { receipts.append(try await receipt(of: id, on: ledger)) }
    return (value, receipts)
  }

  private static func unpack(
    _ call: Call, _ body: MemoryFile, in folder: URL, _ hasCatalogue: (FileList) -> Bool
  ) throws -> FileList.Names {
    // Only this much of a name matters, and no path is the caller's to choose.
    let isLines =
      call.query["name"]?.text?.hasSuffix(".jsonl") ?? false
      || call.request.header("content-type")?.hasPrefix("application/jsonl") ?? false
    let file = folder.appending(path: isLines ? "body.jsonl" : "body")
    try FileManager.default.createDirectory(
      at: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
    try FileManager.default.createSymbolicLink(atPath: file.path, withDestinationPath: body.path)
    let list = try FileList([file.path], choices: call.tableChoices())
    let hasLines = list.files.contains { $0.name.hasSuffix(".jsonl") }
    let most = list.files.count > 1 && !hasLines && hasCatalogue(list) ? mostDocuments : most
    var (count, bytes) = (0, 0)
    for file in list.files {
      bytes += min(file.bytesCount, most.bytes + 1)
      count += 1
      if file.name.hasSuffix(".jsonl"), bytes <= most.bytes {
        var lines = try TextLines(list.source(of: file))
        _ = try lines.next()
        while count <= most.files, try lines.next() != nil { count += 1 }
      }
      guard count <= most.files, bytes <= most.bytes else {
        throw Problem(
          "request.too_large", status: 413, field: "body", value: "",
          remedy: "send at most \(most.files) files or lines, of \(most.bytes) bytes together")
      }
    }
    return list.names
  }
}

extension Importer {
  /// A parameter of an import, for what files leave out.
  struct Parameter<Reading>: Sendable {
    let name: String
    let description: String
    var isFlag = false
    let set: @Sendable (inout Reading, String) -> Void
  }

  /// For a kind on the common pattern.
  init<Domain: RecordDomain>(_: Domain.Type, _ options: [Parameter<Domain.Reading>] = []) {
    var parameters = JSON(
      options.map {
        ($0.name, ($0.isFlag ? JSON.boolean : .string) + ["description": .text($0.description)])
      })
    if Domain.contract.method("update") != nil { parameters["update"] = .boolean }
    self.init(roles: Domain.beginning?.roles ?? [], parameters: parameters) {
      list, ledger, desk, call in
      var reading = Domain.Reading()
      for option in options where try !option.isFlag || call.flag(option.name) {
        if let text = call.query[option.name]?.text, !text.isEmpty { option.set(&reading, text) }
        if option.name == "channel", let permit = call.permit {
          option.set(&reading, permit.station.channel)
        }
      }
      var rows: [Row] = []
      var records = RecordImport(
        try await RecordSubmitter<Domain>(
          ledger, as: desk.identity, owner: call.query["owner"]?.text, person: call.user.person,
          updates: call.flag("update")))
      (records.rowsLeft, records.clock) = (Desk.most.files, desk.session.clock)
      records.permit = call.permit
      records.documentBytesMax = Desk.mostDocuments.bytes
      // Notes on a table go with the next verdict.
      var tableNotes: [String] = []
      records.tableNoted = { tableNotes.append("\($1)") }
      records.judged = { file, key, verdict in
        switch verdict {
        case .recorded, .known, .other:
          rows.append(Row(file: file, key: key, outcome: "\(verdict)"))
        case .refused(let fault):
          rows.append(Row(file: file, key: key, outcome: "refused", fault: fault))
        }
        rows[rows.count - 1].notes = tableNotes
        tableNotes = []
      }
      // Notes follow the verdict on their record.
      records.show = { subject, note in
        if subject == "note" || subject == "fault", !rows.isEmpty {
          rows[rows.count - 1].notes.append("\(note)")
        }
      }
      _ = try await records.run(list, reading: reading)
      return rows
    }
  }
}

extension Problem {
  static let otherKind = Problem(
    "desk.other_kind", status: 422, field: "body", value: "",
    remedy: "this file holds no record of this kind: 'yilian read' shows its kind")
}
