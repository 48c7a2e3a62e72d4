internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import Foundation
internal import Importing
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wording

struct PublicationCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "publication",
    abstract: "Publishes and looks up policies, catalogues, codes and rules (公布件).",
    subcommands: [Publish.self, SetPublicationItems.self, LookUpCode.self, DivideInvoice.self]
      + Publications.commands, defaultSubcommand: StepRecord<Publications>.self)
}

/// Publishes something, or its next version.
struct Publish: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "publish",
    abstract: "Publishes a policy, a catalogue or the like, or a new version of it.",
    discussion: """
      Rules and plans need the approval of another member: 'yilian publication approve NAME'. They \
      do not change after that.
      """)

  @OptionGroup var name: RecordName<Publications>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "What it is: policy, catalogue, style, rule, codes or plan.")
  var sort: String
  @Option(help: "The title (标题).")
  var title: String
  @Option(help: "The number of the document (文号).")
  var document = ""
  @Option(help: "The first day on which it holds, yyyymmdd.")
  var from: UInt32
  @Option(help: "The last day, yyyymmdd. (default: no end)")
  var to: UInt32 = 0
  @Option(help: "The document itself; everybody can read it.")
  var file: [String] = []
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Publications.recorder)
      let sort = try choice(sort, "--sort", of: PublicationFacts.Sort.allCases)
      var put = PublicationPut()
      put.draft.name = name.record
      put.facts.sort = sort
      put.facts.title = title
      put.facts.document = document
      put.facts.fromDate = from
      put.facts.untilDate = to
      let known = try await ledger.record(name.asset).record
      put.draft.version = known?.head.version ?? 0
      let documents = try file.map {
        PlainContent(schema: 0, try Files.read(URL(filePath: $0)))
      }
      try await options.run(
        ledger.preparePublic(
          known == nil ? "put" : "update", of: Publications.name, put, documents: documents),
        by: identity, on: ledger, done: "published \(name.record)")
    }
  }
}

/// Sets what the codes of a publication mean, from catalogues of any size.
struct SetPublicationItems: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "items",
    abstract: "Sets the codes of a publication from catalogues (1301 to 1319).",
    discussion: """
      Of a code that comes again the newest version counts. A code has one meaning on each day: a \
      new one ends the one before it. Repeating is safe.
      Benefits, mappings and thresholds are lines of JSON in a file FILE.jsonl, such as \
      {"code": "310", "term": {"fromDate": 20260101, "benefit": {"tiers": [{"ratioBp": 8000}]}}}.
      """)

  /// Codes of one call, and calls under one signature: a block has room for two such batches.
  private static let (itemsOfCall, callsAtOnce) = (PublicationContract.Limit.items, 64)

  @OptionGroup var name: RecordName<Publications>
  @Argument(help: "Catalogues: files, ZIP archives or folders.")
  var paths: [String]
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "From when on entries hold that do not say, yyyymmdd. (default: the publication's)")
  var from: UInt32?
  @Option(help: "What the person pays first of class B, in percent, where entries do not say.")
  var classB: UInt32 = 0

  func validate() throws {
    guard classB <= 100 else { throw ValidationError("--class-b is \(classB): use 0 to 100.") }
  }

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Publications.recorder)
      let (record, _) = try await ledger.existingRecord(name.asset)
      let first = from ?? (record as? PublicationState)?.facts.fromDate ?? 0
      guard let first = CalendarDate(number: first) else {
        throw Failure.usage("--from is \(first): write the day as yyyymmdd")
      }
      let list = try FileList(paths)
      var (items, count): ([PublicationItem], Int) = ([], 0)
      var sent: [(codes: Set<String>, done: Task<Void, any Error>)] = []
      func add(_ entry: CatalogueEntry) async throws {
        guard let item = PublicationItem(entry, from: first, classB: classB * 100) else { return }
        try await add(item: item)
      }
      func add(item: PublicationItem) async throws {
        items.append(item)
        if items.count == Self.itemsOfCall * Self.callsAtOnce { try await send() }
      }
      func send() async throws {
        guard !items.isEmpty else { return }
        // Nodes execute one batch while they write another. The periods of a code keep their order.
        let codes = Set(items.map(\.code))
        while sent.count == 2 || sent.contains(where: { !$0.codes.isDisjoint(with: codes) }) {
          try await sent.removeFirst().done.value
        }
        Terminal.progress("\(count) codes")
        sent.append((codes, Task { [items] in try await set(items, by: identity, on: ledger) }))
        count += items.count
        items = []
      }
      for file in list.files where file.name.hasSuffix(".jsonl") {
        var lines = try TextLines(list.source(of: file))
        var number = 0
        while let line = try lines.next() {
          number += 1
          if !line.isEmpty { try await add(item: item(line, at: "\(file.name):\(number)")) }
        }
        try await send()
      }
      for file in list.files where !file.name.hasSuffix(".jsonl") {
        switch try FileReader().read(list.source(of: file)).content {
        case .catalogue(let catalogue):
          let index = try CatalogueIndex(catalogue)
          var entries = try catalogue.entries()
          var place = 0
          while let entry = try entries.next() {
            if index.isNewest(entry, at: place) { try await add(entry) }
            place += 1
          }
        case .cataloguePage(let entries):
          for entry in entries { try await add(entry) }
        case let other:
          throw Failure.refused("\(file.name) is a \(Words(finished: other.kind.words))")
        }
        try await send()
      }
      for batch in sent { try await batch.done.value }
      Terminal.progress("")
      Terminal.print("\(name.record) has what \(count) entries say")
    }
  }

  private func item(_ line: [UInt8], at place: String) throws -> PublicationItem {
    do {
      var item = try PublicationItem(jsonUTF8Bytes: line)
      item.code = RecordNumber.of(item.code)
      return item
    } catch {
      throw Failure.refused("\(place) cannot be read: \(error)")
    }
  }

  private func set(
    _ items: [PublicationItem], by identity: Identity, on ledger: RemoteLedger
  ) async throws {
    var groups: [[PublicationItem]] = []
    for item in items {
      // A call has each code once, and a file may have several periods of it.
      if let last = groups.last, last.count < Self.itemsOfCall,
        !last.contains(where: { $0.code == item.code })
      {
        groups[groups.count - 1].append(item)
      } else {
        groups.append([item])
      }
    }
    let calls = groups.map { items in
      let call = PublicationSetItems.with { ($0.record, $0.items) = (name.record, items) }
      return ledger.prepare(Publications.name, "setItems", call).call
    }
    let receipts = try await ledger.submit(calls, by: identity)
    for outcome in receipts.map({ ReceiptOutcome($0) }) where !outcome.done {
      throw Failure.refused(outcome.sentence)
    }
  }
}
