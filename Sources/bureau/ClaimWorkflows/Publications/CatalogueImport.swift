package import BuiltinContracts
internal import ChainWorkflows
package import Documents
package import LedgerClient
internal import LedgerModel
package import RecordWorkflows
internal import SwiftProtobuf
internal import Wire
package import Wording

/// Sets what the codes of a publication mean, from catalogues of any size. Repeating is safe.
package struct CatalogueImport {
  /// Codes of one call, and calls under one signature: a block has room for two such batches.
  private static let (itemsOfCall, callsAtOnce) = (PublicationContract.Limit.items, 64)

  /// Codes whose terms are read and replaced together. Each may take 17 items.
  private static let codesAtOnce = 1_024

  /// Told how many entries were sent.
  package var progress: (Int) -> Void = { _ in }

  /// Told how a file is read, and what is assumed for it.
  package var noted: (Words) -> Void = { _ in }
  /// The class of entries that state none, as catalogues write it.
  package var grade: String?
  /// The operator, who then does not approve the publication.
  package var person: String?
  package var choice = RowChoice()
  /// The facts of a publication that may not exist yet. It is made together with its first codes,
  /// so that a refused file leaves no empty one.
  package var newFacts: PublicationFacts?

  private let publication: String
  private let first: CalendarDate
  /// `nil` if the person has not said what counts for class B without a share.
  private let statedClassB: UInt32?
  private var classBPercent: UInt32 { statedClassB ?? 0 }
  private let ledger: RemoteLedger
  private let identity: Identity
  private var items: [PublicationItem] = []
  private var count = 0
  /// The call that makes the publication, until it is sent.
  private var opening: [Transaction.Call] = []
  /// Whether the new publication exists already.
  private var isRepeated: Bool = false
  /// What `CataloguePages.mark` has; `nil` for a catalogue without pages.
  private var pagesMark: PublicationSource?
  private var sent: [(codes: Set<String>, done: Task<Void, any Error>)] = []

  /// - Parameters:
  ///   - first: The first day of entries that name none.
  ///   - classBPercent: What the person pays first of class B where entries do not say, 0 to 100.
  ///     Without it such entries are refused.
  package init(
    into publication: String, from first: CalendarDate, classBPercent: UInt32?,
    on ledger: RemoteLedger, by identity: Identity
  ) {
    self.publication = publication
    self.first = first
    statedClassB = classBPercent
    (self.ledger, self.identity) = (ledger, identity)
  }

  /// Reads national catalogues (1301 to 1319), a policy's table, and JSON lines in `.jsonl` files.
  /// - Returns: The number of entries.
  /// - Throws: At the first file or batch that is refused. A catalogue's batches before it stay on
  ///   the ledger; a policy's tables take effect together, or not at all.
  package mutating func run(_ list: FileList) async throws -> Int {
    if let grade, ChargeClass(grade) == nil {
      throw Objection.usage("the class '\(grade)' is unknown: use A, B or C")
    }
    let sorts = try await prepare()
    var options = TableReading.Options(today: first)
    options.first = first
    options.grade = grade
    options.classBPercent = statedClassB
    options.choice = choice
    options.meanings.region = publication
    for file in list.files where file.name.hasSuffix(".jsonl") {
      var lines = try TextLines(list.source(of: file))
      var number = 0
      while let line = try lines.next() {
        number += 1
        if !line.isEmpty { try await add(item(line, at: "\(file.name):\(number)")) }
      }
      try await send()
    }
    pagesMark = try await states(of: [CataloguePages.mark])[0]?.sources.rows.first
    var pages = CataloguePages(of: publication, from: first, classB: classBPercent * 100, choice)
    var policy: PolicyTable?
    for file in list.files where !file.name.hasSuffix(".jsonl") {
      var read = try ItemsFile(list.source(of: file), named: file.name, as: sorts, options)
      if !read.meanings.unknown.isEmpty {
        try await options.meanings.known.merge(ledger.meanings(of: read.meanings.unknown)) { $1 }
        read = try ItemsFile(list.source(of: file), named: file.name, as: sorts, options)
      }
      if case .catalogue(_, let survey) = read.content { try checkShare(of: survey.firstShareless) }
      for note in read.reading.lines { noted("\(file.name): \(note)") }
      // A drug that is left out would count as not covered.
      if let code = read.meanings.unknown.first { throw code.fault }
      switch read.content {
      case .meanings(let items):
        let name = OwnCode.publication(of: publication)
        guard name == publication else {
          throw Objection("the meanings of a province's codes belong in \(name): import them there")
        }
        for item in items { try await add(item) }
      case .policy(let table):
        try policy?.add(table, of: file.name)
        policy = policy ?? table
      case .catalogue(let catalogue, let survey): try await add(catalogue, survey, read.meanings)
      case .page(let entries, let number):
        try pages.add(entries.filter { !$0.isMapping }, of: file.name, page: number)
        for item in entries.filter(\.isMapping).compactMap(item) { try await add(item) }
      }
      try await send()
    }
    if let policy {
      let changes = try await policy.plan(for: publication, on: ledger)
      // A policy is published whole, so a repetition of that changes nothing.
      if isRepeated, !changes.isEmpty { throw publishedAlready(as: newFacts?.title ?? "") }
      try await submitWhole(changes)
      count += policy.count
    }
    try await add(pages)
    for batch in sent { try await batch.done.value }
    guard opening.isEmpty else { throw Objection("the file has no entry, so nothing is published") }
    return count
  }

  /// Prepares a new publication.
  /// - Returns: The sorts of table that the publication takes.
  private mutating func prepare() async throws -> [PublicationFacts.Sort] {
    let known = try await ledger.message(PublicationState.self, of: Publications.asset(publication))
      .message
    guard let newFacts else {
      // A publication that names no sort is a policy, and may hold a catalogue.
      return [known?.facts.sort ?? .catalogue, .catalogue]
    }
    if let known, known.status != .annulled {
      guard known.facts == newFacts else { throw publishedAlready(as: known.facts.title) }
      isRepeated = true
    } else {
      var put = PublicationPut()
      (put.facts, put.draft.name, put.draft.operator) = (newFacts, publication, person ?? "")
      opening = [ledger.preparePublic("put", of: Publications.name, put, documents: []).call]
    }
    return newFacts.sort == .policy ? [.policy] : [newFacts.sort, .catalogue]
  }

  private func publishedAlready(as title: String) -> Objection {
    Objection(
      "\(publication) is published already as “\(title)”: choose another number, "
        + "or import the table into that publication")
  }

  /// A share of 0 would make the whole charge eligible, so it is never assumed.
  private func checkShare(of entry: String?) throws {
    guard let entry, statedClassB == nil else { return }
    throw Objection(
      "table.no_share: \(entry) is of class B, and states no share that the person pays first: "
        + "give it a 自付比例, or name the percentage for such entries with --class-b, or at a desk "
        + "as 'classBPercent'. 0 means none")
  }

  /// All calls take effect, or none.
  private mutating func submitWhole(_ changes: [Transaction.Call]) async throws {
    let staff = try await ledger.author(person)
    let calls = opening + changes.map { $0.naming(staff) }
    opening = []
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

  private mutating func add(
    _ catalogue: CatalogueFile, _ survey: CatalogueSurvey, _ meanings: CatalogueMeanings
  ) async throws {
    var meanings = meanings
    var entries = try catalogue.entries()
    var position = 0
    var counting: [CatalogueEntry] = []
    while let entry = try entries.next() {
      guard choice.takes(entry), let entry = meanings.apply(to: entry, choice) else { continue }
      if survey.counts(entry, at: position) { counting.append(entry) }
      position += 1
      guard counting.count == Self.codesAtOnce else { continue }
      try await add(entries: counting)
      counting = []
    }
    try await add(entries: counting)
  }

  /// A table's entry leaves a code the limits and shares of pages, unless it states them.
  private mutating func add(entries: [CatalogueEntry]) async throws {
    let found = entries.compactMap { entry in item(entry).map { (entry: entry, item: $0) } }
    var paged: [String: CodePeriods] = [:]
    if pagesMark != nil {
      try await finishSending()
      for case let state? in try await states(of: found.map(\.item.code)) where state.hasSources {
        paged[state.code] = CodePeriods(state.code, state)
      }
    }
    for (entry, item) in found {
      guard paged[item.code] != nil else {
        try await add(item)
        continue
      }
      let stated: [PublicationSource.Property?] = [
        .listed, .grade, entry.priceLimit.map { _ in .limit },
        entry.statedShare.map { _ in .share },
      ]
      paged[item.code]?.set(item, stating: stated.compactMap(\.self))
      paged[item.code]?.derive(grade: nil, classB: classBPercent * 100, keepsRows: true)
      count += 1
    }
    try await send(whole: paged.sorted { $0.key < $1.key }.map { try $1.items(keepingRows: true) })
  }

  /// Compares all pages with the ledger before any changes it.
  private mutating func add(_ pages: CataloguePages) async throws {
    var mark = PublicationSource.with { $0.fromDate = pagesMark?.fromDate ?? first.number }
    mark.group = try pages.group(beside: pagesMark?.group ?? "")
    for note in pages.notes { noted(note) }
    guard pages.count > 0 else { return }
    try await finishSending()
    let keepsRows = try await ledger.standing().settings.has(.benefits)
    let grade = grade.flatMap(ChargeClass.init).map { PublicationCharge.Grade($0.grade) }
    var changes: [[PublicationItem]] = []
    var (classless, shareless) = ([String](), [String]())
    for codes in pages.rows.keys.sorted().chunks(of: Self.codesAtOnce) {
      for (code, state) in zip(codes, try await states(of: codes)) {
        var periods = CodePeriods(code, state)
        let own = (pages.rows[code] ?? []).filter {
          mark.group.isEmpty || ["", mark.group].contains($0.row.group)
        }
        try periods.add(own, choice)
        periods.derive(grade: grade, classB: classBPercent * 100, keepsRows: keepsRows)
        changes.append(try periods.items(keepingRows: keepsRows))
        let charges = periods.terms.map(\.charge)
        let has = { (property: PublicationSource.Property) in
          periods.rows.contains { $0.property == property }
        }
        if !has(.grade), charges.allSatisfy({ $0.grade == .none }) { classless.append(code) }
        if !has(.share),
          charges.contains(where: { $0.grade == .b && $0.firstSelfPaidBp == classBPercent * 100 })
        {
          shareless.append(code)
        }
      }
    }
    try checkShare(of: shareless.first)
    let assumed = CatalogueSurvey.notes(
      classless: (classless.count, classless.first ?? ""),
      shareless: (shareless.count, shareless.first ?? ""),
      classBPercent: classBPercent)
    for note in assumed { noted(note) }
    if !mark.group.isEmpty {
      noted(
        "the shares are those of the group \(mark.group), and count for every claim "
          + "that uses this catalogue"
      )
    }
    if !keepsRows {
      noted(
        "this chain's protocol version keeps no rows of pages, so an older page replaces a newer "
          + "one: import all in one command"
      )
    } else if mark != pagesMark {
      changes.insert(
        [PublicationItem.with { ($0.code, $0.sources.rows) = (CataloguePages.mark, [mark]) }], at: 0
      )
    }
    count += pages.count
    try await send(whole: changes)
  }

  private func states(of codes: [String]) async throws -> [PublicationItemState?] {
    try await ledger.codes(codes, of: publication).drafts
  }

  private mutating func finishSending() async throws {
    try await send()
    while !sent.isEmpty { try await sent.removeFirst().done.value }
  }

  /// Sends the items of each code under one signature, so that no reader sees a part of them.
  private mutating func send(whole changes: [[PublicationItem]]) async throws {
    for codes in changes.filter({ !$0.isEmpty }).chunks(of: Self.codesAtOnce) {
      try await send()
      // A call has each code once.
      for round in 0..<(codes.map(\.count).max() ?? 0) {
        items += codes.compactMap { $0.dropFirst(round).first }
      }
      try await send()
    }
  }

  private func item(_ entry: CatalogueEntry) -> PublicationItem? {
    PublicationItem(entry.classed(as: grade), from: first, classB: classBPercent * 100)
  }

  private mutating func add(_ item: PublicationItem) async throws {
    items.append(item)
    count += 1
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
    let calls = Self.groups(of: items).flatMap { [publication] items in
      PublicationMethods.setItems { ($0.record, $0.items) = (publication, items) }.calls
    }
    items = []
    guard opening.isEmpty else { return try await submitWhole(calls) }
    let done = Task { [ledger, identity, person] in
      let staff = try await ledger.author(person)
      let receipts = try await ledger.submit(calls.map { $0.naming(staff) }, by: identity)
      for outcome in receipts.map({ ReceiptOutcome($0) }) where !outcome.done {
        throw Objection(outcome.sentence)
      }
    }
    sent.append((codes, done))
  }

  /// The items of each call: it has a code once, and a file may have several periods of it.
  private static func groups(of items: [PublicationItem]) -> [[PublicationItem]] {
    var groups: [[PublicationItem]] = []
    var bytes = 0
    for item in items {
      let size = item.hasSources ? item.sources.encoded.count : 0
      bytes += size
      if let last = groups.last, last.count < itemsOfCall, bytes < Limits.argumentBytes / 2,
        !last.contains(where: { $0.code == item.code })
      {
        groups[groups.count - 1].append(item)
      } else {
        groups.append([item])
        bytes = size
      }
    }
    return groups
  }
}

extension RemoteLedger {
  /// The operator of changed codes. Where the history keeps it, that may be a login too.
  fileprivate func author(_ person: String?) async throws -> String {
    guard let person, try await standing().settings.has(.approvedPublications) else {
      return try await lateOperator(person)
    }
    return person
  }
}

extension CatalogueEntry {
  /// Whether it says what an institution's own code means.
  var isMapping: Bool { ownCode != nil && (code ?? insuranceCode) != nil }
}
