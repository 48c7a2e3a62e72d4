/// Takes typed content out of a document by tables of fields, and remembers what was unusual and
/// what no field took.
struct ContentReader {
  /// Most unread texts that are listed.
  static let unreadMax = 1_000

  let document: Document
  var notes: Notes
  private var isTaken: [Bool]
  /// The element that each value was last read from.
  private var origins: [AnyKeyPath: Int] = [:]

  init(_ document: Document, notes: Notes = Notes()) {
    self.document = document
    self.notes = notes
    isTaken = Array(repeating: false, count: document.nodes.count)
  }

  mutating func read<Content: Tabular>(
    _ type: Content.Type = Content.self, at node: Int
  ) throws(DocumentFault) -> Content {
    var content = Content()
    try fill(&content, from: node)
    return content
  }

  /// Reads all elements of a name, wherever they are.
  mutating func readAll<Content: Tabular>(
    named name: String
  ) throws(DocumentFault) -> [Content] {
    guard let key = document.key(name) else { return [] }
    var all: [Content] = []
    for node in document.nodes(of: key) { all.append(try read(at: node)) }
    return all
  }

  /// Sets what the element says, and leaves the rest.
  ///
  /// Not specialised: fields work through closures, so a copy for each type would be no faster.
  @_semantics("optimize.sil.specialize.generic.never") @inline(never)
  mutating func fill<Content: Tabular>(
    _ content: inout Content, from node: Int, readsParts: Bool = true
  ) throws(DocumentFault) {
    let table = Content.fields
    let found = elements(of: table, in: node)
    for (index, field) in table.list.enumerated() {
      let elements = found[index]
      switch field.form {
      case .value(let form):
        let isSet = try take(elements, form, of: field, &content)
        if field.isRequired, !isSet {
          let sought = field.names.map { path(of: $0, in: node) }
          throw .missing(field.label, sought: sought)
        }
      case .part(let form):
        // The fields of a part without a name stand among the others.
        let parts =
          field.names.isEmpty
          ? [node] : found[index].map(\.node).filter { document.nodes[$0].hasElements }
        if readsParts, !parts.isEmpty { try form.set(parts, &self, &content) }
      }
    }
    for span in Content.spans { check(span, of: content) }
  }

  /// Notes an end that is before its beginning: which of them is wrong, the file does not say.
  private mutating func check<Content>(_ span: DaySpan<Content>, of content: Content) {
    guard let days = span.days(content), days.end < days.start, let end = path(of: span.end) else {
      return
    }
    let start = name(of: span.start) ?? ""
    note(end, "\(days.end)", "earlier than \(start), which is \(days.start)")
  }

  /// Names from the root, which has none in JSON.
  func path(of node: Int) -> String {
    document.path(of: node, below: document.name(of: 0).isEmpty ? 0 : nil)
  }

  mutating func note(_ place: String, _ value: String, _ meaning: String) {
    notes.add(place: place, value: value, meaning: meaning)
  }

  /// The texts that no field took, in order; of many the first.
  var unread: [UnreadText] {
    unread(in: 0).prefix(Self.unreadMax).map { UnreadText(place: path(of: $0.0), value: $0.1) }
  }

  /// The same inside one element, each with its own element.
  func unread(in node: Int) -> some Sequence<(Int, String)> {
    (node..<document.end(of: node)).lazy
      .filter { !isTaken[$0] && !document.nodes[$0].hasElements }
      .filter { !document.name(of: $0).hasPrefix("@") }
      .map { ($0, document.text(of: $0)) }.filter { !$0.1.isNothing }
  }

  /// What the file calls a value that was read.
  func name(of slot: AnyKeyPath) -> String? {
    origins[slot].map { document.name(of: $0) }
  }

  /// Where the file has a value that was read.
  func path(of slot: AnyKeyPath) -> String? {
    origins[slot].map { path(of: $0) }
  }

  /// Takes elements below the root that say nothing of the content.
  mutating func skip(_ names: String...) {
    for node in names.flatMap({ document.children(of: 0, named: $0) }) {
      for inside in node..<document.end(of: node) { isTaken[inside] = true }
    }
  }

  // Steps.

  private struct Element {
    let node: Int
    /// Which of the field's names it has.
    let name: Int
  }

  /// The elements of each field, those with its first name before the others.
  private func elements<Content: Tabular>(
    of table: FieldTable<Content>, in node: Int
  ) -> [[Element]] {
    var found: [[Element]] = Array(repeating: [], count: table.list.count)
    var open = [node]
    var next = 0
    while next < open.count {
      for child in document.children(of: open[next]) {
        let match = table.match(document.name(of: child))
        let isGroup = table.reach == .descendants && document.nodes[child].hasElements
        let isPart = match.map { table.list[$0.field].form.isPart } ?? false
        // A writer may put a group where another has the text of a field, or both.
        if let match, !isGroup || isPart || !document.text(of: child).isEmpty {
          found[match.field].append(Element(node: child, name: match.name))
        }
        if isGroup, !isPart { open.append(child) }
      }
      next += 1
    }
    return found.map { elements in
      elements.count < 2
        ? elements
        : elements.indices.sorted {
          (elements[$0].name, $0) < (elements[$1].name, $1)
        }.map { elements[$0] }
    }
  }

  /// Sets a value from the first element that has one; others must say the same.
  private mutating func take<Content: Tabular>(
    _ elements: [Element], _ form: Field<Content>.ValueForm, of field: Field<Content>,
    _ content: inout Content
  ) throws(DocumentFault) -> Bool {
    var first: Int?
    for element in elements {
      isTaken[element.node] = true
      let text = document.text(of: element.node)
      guard !document.nodes[element.node].hasElements || Content.fields.reach == .descendants else {
        throw .notText(place: path(of: element.node))
      }
      guard !text.isNothing else { continue }
      guard let first else {
        guard form.set(text, &content) else {
          throw form.fault(path(of: element.node), text)
        }
        if !form.isUsual(text), let value = form.outline(content)?.words {
          note(path(of: element.node), text, "read as \(value)")
        }
        if !field.mayLieAhead, form.day?(content)?.isFuture(on: notes.today) == true {
          note(path(of: element.node), text, "later than the day of reading")
        }
        first = element.node
        origins[form.slot] = element.node
        continue
      }
      var other = Content()
      guard form.set(text, &other), form.outline(other) == form.outline(content) else {
        throw .contradictory(
          field.label, (path(of: first), document.text(of: first)),
          (path(of: element.node), text))
      }
    }
    return first != nil
  }

  private func path(of name: String, in node: Int) -> String {
    let path = path(of: node)
    return path.isEmpty ? name : "\(path)/\(name)"
  }
}

/// A text of a document that belongs to no field that is read.
public struct UnreadText: Hashable, Sendable {
  /// The path of the element.
  public let place: String
  /// What stands there.
  public let value: String
}

/// Notes about a document, of which there can be as many as values.
struct Notes: Hashable, Sendable {
  /// Most notes that are kept.
  static let most = 100

  /// The day of reading; what has happened cannot be later.
  let today: CalendarDate?
  private(set) var list: [Note] = []
  /// How many more there were.
  private(set) var leftOut = 0

  init(today: CalendarDate? = nil) {
    self.today = today
  }

  mutating func add(place: @autoclosure () -> String, value: String, meaning: String) {
    add(Note(place: place(), value: value, meaning: meaning))
  }

  mutating func add(_ note: @autoclosure () -> Note) {
    if list.count < Self.most { list.append(note()) } else { leftOut += 1 }
  }
}
