internal import BuiltinContracts
package import Documents
package import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
package import Wording

/// Sets what the codes of a publication mean, from catalogues of any size. Repeating is safe.
package struct CatalogueImport {
  /// Codes of one call, and calls under one signature: a block has room for two such batches.
  private static let (itemsOfCall, callsAtOnce) = (PublicationContract.Limit.items, 64)

  /// Told how many entries were sent.
  package var progress: (Int) -> Void = { _ in }

  /// Told how a file is read, and what is assumed for it.
  package var noted: (Words) -> Void = { _ in }
  /// The class of entries that state none, as catalogues write it.
  package var grade: String?
  /// The operator, who then does not approve the publication.
  package var person: String?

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

  /// Reads national catalogues (1301 to 1319), a policy's table, and JSON lines in `.jsonl` files.
  /// - Returns: The number of entries.
  /// - Throws: At the first file or batch that is refused; batches before it stay on the ledger.
  package mutating func run(_ list: FileList) async throws -> Int {
    if let grade, ChargeClass(grade) == nil {
      throw Objection.usage("the class '\(grade)' is unknown: use A, B or C")
    }
    let isPolicy =
      try await ledger.message(PublicationState.self, of: Publications.asset(publication)).message?
      .facts.sort == .policy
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
      if isPolicy, let table = try PolicyTable(list.source(of: file), from: first) {
        try await set(table)
        continue
      }
      let reading = try Self.read(list.source(of: file), named: file.name, isPolicy: isPolicy)
      switch reading.content {
      case .catalogue(let catalogue):
        try await add(catalogue, of: file.name, notes: reading.headings + reading.notes)
      case .cataloguePage(let entries): try await add(page: entries, of: file.name)
      case let other:
        throw Objection("\(file.name) is a \(Words(finished: other.kind.words))")
      }
      try await send()
    }
    for batch in sent { try await batch.done.value }
    return count
  }

  /// A faulty file for a policy was meant to be its table, and no catalogue.
  private static func read(_ source: ByteSource, named name: String, isPolicy: Bool) throws
    -> FileReading
  {
    do { return try FileReader().read(source) } catch {
      guard isPolicy else { throw error }
      throw Objection(
        "\(name) is no policy's table: it needs the headings 基金, 险种, 累计方式, 起付线 and 支付比例, "
          + "and a cell under each heading in every row. "
          + "'yilian publication template policy' writes one"
      )
    }
  }

  /// All of a policy's table takes effect, or none of it.
  private mutating func set(_ table: PolicyTable) async throws {
    guard table.count > 0 else { throw Objection("the policy's table has no row: fill it in") }
    let staff = try await ledger.lateOperator(person)
    let calls = try await table.plan(for: publication, on: ledger).map { $0.naming(staff) }
    count += table.count
    guard !calls.isEmpty else { return }
    let height = min(try await ledger.status().height, .max / 2)
    let transaction = try ledger.sign(
      calls, attachments: [], allOrNothing: true, validUntil: height + RemoteLedger.validBlocks,
      by: identity)
    if let refused = try await ledger.submit(transaction).refusal {
      throw LedgerClientFault(refused)
    }
  }

  private func item(_ line: [UInt8], at place: String) throws -> PublicationItem {
    do {
      var item = try PublicationItem(jsonUTF8Bytes: line)
      item.code = RecordNumber.of(item.code)
      return item
    } catch {
      throw Objection("\(place) cannot be read: \(PublicationItem.fault(ofJSON: line))")
    }
  }

  private mutating func add(_ catalogue: CatalogueFile, of file: String, notes: [Note]) async throws
  {
    try catalogue.checkHeadings()
    var survey = CatalogueSurvey(isHeaded: catalogue.call == nil)
    var entries = try catalogue.entries()
    while let entry = try entries.next() {
      try survey.add(entry.classed(as: grade), at: entries.place)
    }
    let assumed = try survey.assumptions(of: file, classBPercent: classBPercent)
    for note in (notes + entries.notes).map(Words.init(note:)) + assumed {
      noted("\(file): \(note)")
    }
    entries = try catalogue.entries()
    var position = 0
    while let entry = try entries.next() {
      if survey.counts(entry, at: position), let item = item(entry) { try await add(item) }
      position += 1
    }
  }

  /// A page of limits (1318) or shares (1319) states no class: the code keeps what else it has.
  private mutating func add(page: [CatalogueEntry], of file: String) async throws {
    var survey = CatalogueSurvey(isHeaded: false)
    var found: [PublicationItem] = []
    for (entry, number) in zip(page, 1...) {
      let known = entry.isCharge && entry.statedGrade == nil ? try await charge(of: entry) : nil
      let classed = entry.classed(as: known.map { "\($0.grade)" })
      try survey.add(classed.classed(as: grade), at: "entry \(number)")
      guard var item = item(classed) else { continue }
      if let known {
        if entry.name == nil { item.term.charge.name = known.name }
        if entry.statedShare == nil { item.term.charge.firstSelfPaidBp = known.firstSelfPaidBp }
        if entry.priceLimit == nil { item.term.charge.limit = known.limit }
      }
      found.append(item)
    }
    for note in try survey.assumptions(of: file, classBPercent: classBPercent) {
      noted("\(file): \(note)")
    }
    for item in found { try await add(item) }
  }

  /// The ledger's charge for an entry's code on its first day, if that is of class A or B.
  private mutating func charge(of entry: CatalogueEntry) async throws -> PublicationCharge? {
    while !sent.isEmpty { try await sent.removeFirst().done.value }
    let found = try await ledger.terms(of: [entry.key], in: publication, on: entry.from ?? first)
    return found.terms.compactMap { $0?.charge }.first { $0.grade != PublicationCharge.Grade.none }
  }

  private func item(_ entry: CatalogueEntry) -> PublicationItem? {
    PublicationItem(entry.classed(as: grade), from: first, classB: classBPercent * 100)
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
    let done = Task { [items, publication, ledger, identity, person] in
      let staff = try await ledger.lateOperator(person)
      let calls = Self.groups(of: items).flatMap { items in
        PublicationMethods.setItems { ($0.record, $0.items) = (publication, items) }.calls
      }
      let receipts = try await ledger.submit(calls.map { $0.naming(staff) }, by: identity)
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
