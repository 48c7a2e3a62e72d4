/// Takes the fields of one invoice out of a document, as a dialect places them, and remembers from
/// where.
struct FieldReader {
  /// A field that was taken, or a part of a list.
  enum Taken {
    case field(Dialect.Field)
    case item(Int, Dialect.ItemField)
    case auxiliaryItem(Int, Dialect.ItemField)
    case fund(String)
  }

  /// Most elements with a number that are looked at.
  private static let numbersMax = 8

  var values: ValueReader
  let dialect: CompiledDialect
  private let places: PlaceFinder
  private(set) var taken: [(field: Taken, node: Int)] = []
  /// For each node whether it belongs to the invoice and to no list.
  private let isHead: [Bool]
  let items: [Row]
  let auxiliaryItems: [Row]

  private let document: Document

  /// An element of a list.
  struct Row {
    let list: CompiledDialect.List
    let isBreakdown: Bool
    /// The place in the list, from 0.
    let index: Int
    let node: Int
    /// The first node after what is inside it.
    let end: Int

    fileprivate func taken(_ field: Dialect.ItemField) -> Taken {
      isBreakdown ? .auxiliaryItem(index, field) : .item(index, field)
    }
  }

  /// Looks for an invoice in the document.
  /// - Returns: `nil` where the dialect does not match: a place that identifies it is missing, or
  ///   there is no number.
  init?(
    _ document: Document, _ dialect: CompiledDialect, today: CalendarDate?
  ) throws(DocumentFault) {
    let places = PlaceFinder(document, dialect.placeNames)
    let numbers = Self.nodes(at: dialect.fields[.number], places)
      .filter { !document.text(of: $0).isEmpty }
    guard !numbers.isEmpty,
      dialect.identifying.allSatisfy({ !places.nodes(at: $0).isEmpty })
    else { return nil }
    let items = Self.elements(of: dialect.items, places)
    let lines = Self.elements(of: dialect.auxiliaryItems, places)
    // The message around an invoice may repeat its number.
    let scopes = numbers.prefix(Self.numbersMax).map { number in
      (number, Self.scope(of: number, items, in: document))
    }
    guard let (number, inside) = scopes.min(by: { $0.1.count < $1.1.count }) else { return nil }
    let text = document.text(of: number)
    if let other = numbers.first(where: { document.text(of: $0) != text && !inside.contains($0) }) {
      throw .severalInvoices(places: [number, other].map { document.path(of: $0) })
    }
    let copies = scopes.filter { !$0.1.overlaps(inside) }
    // Issuers count by themselves, so that two invoices may have one number.
    for (other, scope) in copies where Self.differ(scope, inside, dialect, places) {
      throw .severalInvoices(places: [number, other].map { document.path(of: $0) })
    }
    taken.reserveCapacity(Document.usualNames)
    self.document = document
    self.dialect = dialect
    self.places = places
    values = ValueReader(document, today: today)
    self.items = Self.rows(
      items.filter(inside.contains), of: dialect.items, isBreakdown: false, in: document)
    auxiliaryItems = Self.rows(
      lines.filter(inside.contains), of: dialect.auxiliaryItems, isBreakdown: true, in: document)
    isHead = Self.head(inside, without: self.items + auxiliaryItems, in: document)
    noteMoney(outside: [inside] + copies.map(\.1), lines: lines)
  }

  /// Whether two elements with one number have another code, payer or total.
  private static func differ(
    _ one: Range<Int>, _ other: Range<Int>, _ dialect: CompiledDialect, _ places: PlaceFinder
  ) -> Bool {
    [.code, .checkCode, .payerIdentifier, .payerName, .totalAmount].contains {
      (field: Dialect.Field) in
      let nodes = nodes(at: dialect.fields[field], places)
      let texts = [one, other].compactMap { nodes.first(where: $0.contains) }
        .map(places.document.text).filter { !$0.isEmpty }
      guard texts.count == 2, texts[0] != texts[1] else { return false }
      return field != .totalAmount || DecimalNumber(texts[0]) != DecimalNumber(texts[1])
    }
  }

  /// Notes ways of payment and a breakdown that only the message around the invoice has.
  private mutating func noteMoney(outside invoices: [Range<Int>], lines: [Int]) {
    guard invoices.first?.lowerBound != 0 else { return }
    for way in dialect.ways where !isWritten(at: way, in: invoices) {
      noteUnread(Self.nodes(at: way, places))
    }
    if !lines.contains(where: { isWritten($0, in: invoices) }) { noteUnread(lines) }
  }

  private mutating func noteUnread(_ nodes: [Int]) {
    guard let first = nodes.first(where: isWritten(_:)) else { return }
    values.note(first, "not read, since it stands outside the invoice")
  }

  private func isWritten(at way: [Place], in invoices: [Range<Int>]) -> Bool {
    way.contains { place in
      var last: Int?
      while let node = places.node(at: place, after: last) {
        if isWritten(node, in: invoices) { return true }
        last = node
      }
      return false
    }
  }

  private func isWritten(_ node: Int, in invoices: [Range<Int>]) -> Bool {
    invoices.contains { $0.contains(node) } && isWritten(node)
  }

  private func isWritten(_ node: Int) -> Bool {
    document.nodes[node].hasElements || !document.text(of: node).isEmpty
  }

  /// The smallest element with a number and an item. What is around it is the message that brought
  /// the invoice.
  private static func scope(
    of number: Int, _ items: [Int], in document: Document
  ) -> Range<Int> {
    var scope = document.nodes[number].parent ?? 0
    while let parent = document.nodes[scope].parent,
      !items.contains(where: { scope..<document.end(of: scope) ~= $0 })
    {
      scope = parent
    }
    return scope..<document.end(of: scope)
  }

  // Fields that occur once.

  /// The node of a field: the first place with a text.
  /// - Throws: `contradictory` if there are others with another text at the same place.
  mutating func node(_ field: Dialect.Field) throws(DocumentFault) -> Int? {
    for place in dialect.fields[field] ?? [] {
      if let node = try headNode(at: place, named: field.chineseName) {
        taken.append((.field(field), node))
        return node
      }
    }
    return nil
  }

  mutating func text(_ field: Dialect.Field) throws(DocumentFault) -> String? {
    guard let node = try node(field) else { return nil }
    return try values.text(node)
  }

  mutating func amount(_ field: Dialect.Field) throws(DocumentFault) -> Fen? {
    guard let node = try node(field) else { return nil }
    return try values.amount(node)
  }

  /// What a fund paid, where the file has its element.
  mutating func amount(_ fund: CompiledDialect.Fund) throws(DocumentFault) -> Fen? {
    guard let node = try headNode(at: fund.place, named: fund.name) else { return nil }
    taken.append((.fund(fund.name), node))
    return try values.amount(node)
  }

  mutating func date(_ field: Dialect.Field) throws(DocumentFault) -> WrittenDate? {
    guard let node = try node(field), let text = try values.text(node) else { return nil }
    let own = dialect.dateFormats.lazy.compactMap { $0.read(text) }.first
    let date = if let own { WrittenDate(date: own, time: nil) } else { try values.date(node) }
    if date?.date.isFuture(on: values.today) == true {
      values.note(node, "later than the day of reading")
    }
    return date
  }

  /// The texts of a field anywhere in the file, also around the invoice.
  func texts(_ field: Dialect.Field) -> [String] {
    Self.nodes(at: dialect.fields[field], places).map(document.text)
  }

  // Mutating, or the reader would be copied before an argument that mutates it.
  mutating func required<Value>(
    _ value: Value?, _ field: Dialect.Field
  ) throws(DocumentFault) -> Value {
    if let value { return value }
    throw .missing(field.chineseName, sought: dialect.fields[field]?.map(\.written) ?? [])
  }

  /// Where a field was taken from, for faults and notes.
  func place(of field: Dialect.Field) -> String {
    let node = taken.first { if case .field(field) = $0.field { true } else { false } }?.node
    return node.map(values.path) ?? dialect.fields[field]?.first?.written ?? field.rawValue
  }

  // Fields of an element that repeats.

  mutating func node(
    _ field: Dialect.ItemField, of row: Row
  ) throws(DocumentFault) -> Int? {
    for place in row.list.fields[field] ?? [] {
      var found: Int?
      for node in row.node..<row.end where places.isNode(node, at: place) {
        try consider(node, &found, named: field.rawValue)
      }
      if let node = found {
        taken.append((row.taken(field), node))
        return node
      }
    }
    return nil
  }

  // Steps.

  private func headNode(
    at place: Place, named name: @autoclosure () -> String
  ) throws(DocumentFault) -> Int? {
    var (last, found): (Int?, Int?) = (nil, nil)
    while let node = places.node(at: place, after: last) {
      if isHead[node] { try consider(node, &found, named: name()) }
      last = node
    }
    return found
  }

  /// Takes the first node of a field, which may be repeated with the same text.
  private func consider(
    _ node: Int, _ found: inout Int?, named name: @autoclosure () -> String
  ) throws(DocumentFault) {
    let text = document.text(of: node)
    // An element of the right name without a text says nothing; one with others inside is a
    // fault that the reader of its value reports.
    guard !text.isEmpty || document.nodes[node].hasElements else { return }
    guard let earlier = found else { return found = node }
    let first = document.text(of: earlier)
    guard first == text else {
      throw .contradictory(name(), (values.path(of: earlier), first), (values.path(of: node), text))
    }
  }

  /// The nodes at one of the places, in the order of the text.
  private static func nodes(at written: [Place]?, _ places: PlaceFinder) -> [Int] {
    var found: [Int] = []
    for place in written ?? [] {
      var last: Int?
      while let node = places.node(at: place, after: last) {
        if found.isEmpty { found.reserveCapacity(16) }
        found.append(node)
        last = node
      }
    }
    return found.ascending()
  }

  /// The elements of a list: at its place, or around its fields.
  private static func elements(of list: CompiledDialect.List, _ places: PlaceFinder) -> [Int] {
    if let place = list.place { return places.nodes(at: place) }
    // Fields of one element may stand before and after another one inside it.
    return nodes(at: list.marks, places).compactMap { places.document.nodes[$0].parent }.ascending()
  }

  private static func rows(
    _ elements: [Int], of list: CompiledDialect.List, isBreakdown: Bool, in document: Document
  ) -> [Row] {
    elements.enumerated().map { index, node in
      Row(
        list: list, isBreakdown: isBreakdown, index: index, node: node, end: document.end(of: node))
    }
  }

  private static func head(
    _ inside: Range<Int>, without lists: [Row], in document: Document
  ) -> [Bool] {
    var isHead = Array(repeating: false, count: document.nodes.count)
    for node in inside { isHead[node] = true }
    for row in lists { for node in row.node..<row.end { isHead[node] = false } }
    return isHead
  }
}

extension [Int] {
  /// Sorted, and each number once.
  fileprivate consuming func ascending() -> [Int] {
    guard count > 1 else { return self }
    var numbers = self
    numbers.sort()
    var kept = 1
    for index in 1..<numbers.count where numbers[index] != numbers[kept - 1] {
      numbers[kept] = numbers[index]
      kept += 1
    }
    numbers.removeLast(numbers.count - kept)
    return numbers
  }
}
