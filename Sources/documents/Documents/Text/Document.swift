/// A text of XML or JSON as a tree, in which both look alike: a key of an object is an element, and
/// an array repeats the element.
///
/// Names are compared without prefix and without case, which differ between the programs that write
/// the same document.
struct Document {
  struct Node {
    fileprivate let name: Name
    /// The same for all spellings of a name; compare it with `Document.key(_:)`.
    var key: Int { name.key }
    /// `nil` for the root.
    let parent: Int?
    /// As written; `Document.text(of:)` is without white space around it.
    fileprivate(set) var text = ""
    fileprivate(set) var hasElements = false
    fileprivate(set) var firstChild: Int?
    fileprivate(set) var lastChild: Int?
    fileprivate(set) var next: Int?
    /// The next node of the same name anywhere in the document.
    fileprivate var namesake: Int?
    /// The place in a row of neighbours of the same name, from 1.
    fileprivate var ordinal = 1
  }

  /// The name of an element or attribute.
  struct Name {
    /// As written, without prefix.
    fileprivate let spelling: Range<Int>
    fileprivate let key: Int
  }

  /// Parents before children, in the order of the text; attributes are the first children, and
  /// their names begin with `@`. Never empty: the root is first.
  private(set) var nodes: [Node] = []
  fileprivate private(set) var names: NameTable = NameTable()
  /// For each key its first and last node.
  private var ends: [(first: Int, last: Int)?] = []

  /// About as many names as an invoice has: with room for them, no table grows while it is read.
  static let usualNames = 96

  fileprivate init() {
    nodes.reserveCapacity(Self.usualNames)
    ends.reserveCapacity(Self.usualNames)
  }

  /// Reads a text of XML or JSON, which its first character tells.
  init(_ text: [UInt8], limits: DocumentLimits) throws(DocumentFault) {
    guard text.count <= limits.bytes else {
      throw .tooLarge(bytes: text.count, limit: limits.bytes)
    }
    var builder = DocumentBuilder(limits: limits)
    switch text.first(where: { !$0.isXMLSpace }) {
    case UInt8(ascii: "{"), UInt8(ascii: "["):
      try JSONReader.read(text, into: &builder)
    case UInt8(ascii: "<"):
      try XMLReader.read(text, limits: limits, into: &builder)
    case nil:
      throw .truncated(bytes: text.count)
    default:
      throw .malformed("XML", line: 1, column: 1, reason: "it does not begin with <")
    }
    self = builder.document
    guard !nodes.isEmpty else { throw .truncated(bytes: text.count) }
  }

  // Names and texts.

  /// The name without prefix, as written; with `@` before it for an attribute.
  func name(of node: Int) -> String { names.text(nodes[node].name.spelling) }

  /// The text without white space around it.
  func text(of node: Int) -> String { nodes[node].text.withoutSpaceAround }

  /// What `Node.key` is for elements of this name; `nil` if there are none.
  func key(_ name: String) -> Int? { key(NameTable.Sought(name)) }

  func key(_ name: NameTable.Sought) -> Int? { names.key(name) }

  /// Element names from below a node, joined by `/`; `[2]` counts a row of the same name.
  /// - Parameter top: A node above; `nil` for the root, whose name the path then has too.
  func path(of node: Int, below top: Int? = nil) -> String {
    var steps: [String] = []
    var current: Int? = node
    while let node = current, node != top {
      // The root of a JSON text has no name.
      let name = name(of: node) + (isInRow(node) ? "[\(nodes[node].ordinal)]" : "")
      if !name.isEmpty { steps.append(name) }
      current = nodes[node].parent
    }
    return steps.reversed().joined(separator: "/")
  }

  private func isInRow(_ node: Int) -> Bool {
    nodes[node].ordinal > 1 || nodes[node].next.map { nodes[$0].key == nodes[node].key } == true
  }

  // Where to go.

  /// The next node of a name in the order of the text; the first for `nil`.
  func node(of key: Int, after node: Int?) -> Int? {
    if let node { nodes[node].namesake } else { ends[key]?.first }
  }

  /// All nodes of a name, in the order of the text.
  /// - Parameter key: As `key(_:)` gives it.
  func nodes(of key: Int) -> some Sequence<Int> {
    sequence(state: ends[key]?.first) { next in
      defer { next = next.flatMap { nodes[$0].namesake } }
      return next
    }
  }

  /// The first node of a name anywhere in the document.
  func first(_ name: String) -> Int? { key(name).flatMap { ends[$0]?.first } }

  func children(of node: Int) -> some Sequence<Int> {
    sequence(state: nodes[node].firstChild) { next in
      defer { next = next.flatMap { nodes[$0].next } }
      return next
    }
  }

  /// The children of one name.
  func children(of node: Int, named name: String) -> [Int] {
    guard let key = key(name) else { return [] }
    return children(of: node).filter { nodes[$0].key == key }
  }

  /// The first place after a node and all that is inside it.
  func end(of node: Int) -> Int {
    var current: Int? = node
    while let node = current {
      if let next = nodes[node].next { return next }
      current = nodes[node].parent
    }
    return nodes.count
  }

  /// Lower case for ASCII letters only, so that names never depend on a locale.
  static func folded(_ name: String) -> String {
    guard name.utf8.contains(where: { 0x41...0x5A ~= $0 }) else { return name }
    return String(unsafeUninitializedCapacity: name.utf8.count) { folded in
      let count = folded.initialize(fromContentsOf: name.utf8)
      for index in 0..<count where 0x41...0x5A ~= folded[index] { folded[index] |= 0x20 }
      return count
    }
  }

  // Building.

  fileprivate mutating func append(_ name: Name, to parent: Int?, isElement: Bool) -> Int {
    let index = nodes.count
    let key = name.key
    nodes.append(Node(name: name, parent: parent))
    if let last = ends[key]?.last { nodes[last].namesake = index }
    ends[key] = (ends[key]?.first ?? index, index)
    guard let parent else { return index }
    if let last = nodes[parent].lastChild {
      if nodes[last].key == key { nodes[index].ordinal = nodes[last].ordinal + 1 }
      nodes[last].next = index
    } else {
      nodes[parent].firstChild = index
    }
    nodes[parent].lastChild = index
    if isElement { nodes[parent].hasElements = true }
    return index
  }

  fileprivate mutating func append(text: String, to node: Int) {
    if nodes[node].text.isEmpty { nodes[node].text = text } else { nodes[node].text += text }
  }

  fileprivate mutating func name(_ text: Span<UInt8>) -> Name {
    let (spelling, key) = names.add(text)
    if key == ends.count { ends.append(nil) }
    return Name(spelling: spelling, key: key)
  }
}

/// Puts a document together from what a reader finds, within the limits.
struct DocumentBuilder {
  private(set) var document = Document()
  private var open: [Int] = []
  private let limits: DocumentLimits

  init(limits: DocumentLimits) {
    self.limits = limits
  }

  /// Makes a name ready to be used for many elements.
  mutating func name(_ text: String) throws(DocumentFault) -> Document.Name {
    let name = document.name(text.utf8Span.span)
    guard text.utf8.count <= limits.nameBytes else {
      throw .nameTooLong(document.names.text(name.spelling), limit: limits.nameBytes)
    }
    return name
  }

  mutating func start(_ name: Document.Name) throws(DocumentFault) {
    guard open.count < limits.depth else {
      // The elements of a list of JSON have no name.
      let text = document.names.text(name.spelling)
      throw .tooDeep(element: text.isEmpty ? "[" : text, limit: limits.depth)
    }
    open.append(try append(name, isElement: true))
  }

  /// Adds an attribute to the element that was just started. Its name begins with `@`.
  mutating func attribute(_ name: Document.Name, _ value: String) throws(DocumentFault) {
    document.append(text: value, to: try append(name, isElement: false))
  }

  mutating func text(_ text: String) {
    if let node = open.last { document.append(text: text, to: node) }
  }

  mutating func end() { open.removeLast() }

  private mutating func append(
    _ name: Document.Name, isElement: Bool
  ) throws(DocumentFault) -> Int {
    guard document.nodes.count < limits.elements else {
      throw .tooManyElements(limit: limits.elements)
    }
    return document.append(name, to: open.last, isElement: isElement)
  }
}
