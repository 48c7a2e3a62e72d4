internal import BuiltinContracts
package import Documents
package import LedgerClient
internal import SwiftProtobuf
internal import Wording

/// Sets what the codes of a publication mean, from catalogues of any size. Repeating is safe.
package struct CatalogueImport {
  /// Codes of one call, and calls under one signature: a block has room for two such batches.
  private static let (itemsOfCall, callsAtOnce) = (PublicationContract.Limit.items, 64)

  /// Told how many entries were sent.
  package var progress: (Int) -> Void = { _ in }

  private let publication: String
  private let first: CalendarDate
  private let classBPercent: UInt32
  private let ledger: RemoteLedger
  private let identity: Identity
  private var items: [PublicationItem] = []
  private var count = 0
  private var sent: [(codes: Set<String>, done: Task<Void, any Error>)] = []

  /// - Parameters:
  ///   - first: The first day of entries that name none.
  ///   - classBPercent: What the person pays first of class B where entries do not say, 0 to 100.
  package init(
    into publication: String, from first: CalendarDate, classBPercent: UInt32,
    on ledger: RemoteLedger, by identity: Identity
  ) {
    (self.publication, self.first, self.classBPercent) = (publication, first, classBPercent)
    (self.ledger, self.identity) = (ledger, identity)
  }

  /// Reads national catalogues (1301 to 1319), and lines of JSON in files named `.jsonl`.
  /// - Returns: The number of entries.
  /// - Throws: At the first file or batch that is refused; batches before it stay on the ledger.
  package mutating func run(_ list: FileList) async throws -> Int {
    for file in list.files where file.name.hasSuffix(".jsonl") {
      var lines = try TextLines(list.source(of: file))
      var number = 0
      while let line = try lines.next() {
        number += 1
        if !line.isEmpty { try await add(item(line, at: "\(file.name):\(number)")) }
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
        throw Objection("\(file.name) is a \(Words(finished: other.kind.words))")
      }
      try await send()
    }
    for batch in sent { try await batch.done.value }
    return count
  }

  private func item(_ line: [UInt8], at place: String) throws -> PublicationItem {
    do {
      var item = try PublicationItem(jsonUTF8Bytes: line)
      item.code = RecordNumber.of(item.code)
      return item
    } catch {
      throw Objection("\(place) cannot be read: \(error)")
    }
  }

  private mutating func add(_ entry: CatalogueEntry) async throws {
    guard let item = PublicationItem(entry, from: first, classB: classBPercent * 100) else {
      return
    }
    try await add(item)
  }

  private mutating func add(_ item: PublicationItem) async throws {
    items.append(item)
    if items.count == Self.itemsOfCall * Self.callsAtOnce { try await send() }
  }

  private mutating func send() async throws {
    guard !items.isEmpty else { return }
    // Nodes execute one batch while they write another. The periods of a code keep their order.
    let codes = Set(items.map(\.code))
    while sent.count == 2 || sent.contains(where: { !$0.codes.isDisjoint(with: codes) }) {
      try await sent.removeFirst().done.value
    }
    progress(count)
    let done = Task { [items, publication, ledger, identity] in
      let calls = Self.groups(of: items).flatMap { items in
        PublicationMethods.setItems { ($0.record, $0.items) = (publication, items) }.calls
      }
      let receipts = try await ledger.submit(calls, by: identity)
      for outcome in receipts.map({ ReceiptOutcome($0) }) where !outcome.done {
        throw Objection(outcome.sentence)
      }
    }
    sent.append((codes, done))
    count += items.count
    items = []
  }

  /// The items of each call: it has a code once, and a file may have several periods of it.
  private static func groups(of items: [PublicationItem]) -> [[PublicationItem]] {
    var groups: [[PublicationItem]] = []
    for item in items {
      if let last = groups.last, last.count < itemsOfCall,
        !last.contains(where: { $0.code == item.code })
      {
        groups[groups.count - 1].append(item)
      } else {
        groups.append([item])
      }
    }
    return groups
  }
}
