/// Names of elements inside each other, ready to be compared.
struct Place: Sendable {
  let written: String
  /// The outermost first; each as its number in `PlaceNames`.
  fileprivate let names: [Int]

  init(_ written: String, _ names: inout PlaceNames) {
    self.written = written
    self.names = written.split(separator: "/").map { names.number(of: String($0)) }
  }
}

/// The names in the places of a dialect. Most occur in many places; a document is asked for each
/// once.
struct PlaceNames: Sendable {
  fileprivate private(set) var texts: [NameTable.Sought] = []
  private var numbers: [String: Int] = [:]

  fileprivate mutating func number(of name: String) -> Int {
    let name = Document.folded(name)
    if let known = numbers[name] { return known }
    texts.append(NameTable.Sought(name))
    numbers[name] = texts.count - 1
    return texts.count - 1
  }
}

/// Finds the places of a dialect in a document.
struct PlaceFinder {
  let document: Document
  /// For each name of the dialect its key in the document.
  private let keys: [Int?]

  init(_ document: Document, _ names: PlaceNames) {
    self.document = document
    keys = names.texts.map { document.key($0) }
  }

  /// Every node at a place, in the order of the text.
  func nodes(at place: Place) -> [Int] {
    var nodes: [Int] = []
    while let node = node(at: place, after: nodes.last) { nodes.append(node) }
    return nodes
  }

  /// The next of these nodes; the first for `nil`.
  func node(at place: Place, after node: Int?) -> Int? {
    guard let name = place.names.last, let key = keys[name] else { return nil }
    var next = document.node(of: key, after: node)
    while let node = next, !isNode(node, at: place) { next = document.node(of: key, after: node) }
    return next
  }

  func isNode(_ node: Int, at place: Place) -> Bool {
    var current: Int? = node
    for name in place.names.reversed() {
      guard let node = current, document.nodes[node].key == keys[name] else { return false }
      current = document.nodes[node].parent
    }
    return true
  }
}

/// A dialect with its places and date formats taken apart, once for all invoices.
final class CompiledDialect: Sendable {
  struct List: Sendable {
    let place: Place?
    let fields: [Dialect.ItemField: [Place]]
    /// The places of the fields that show where an element is, if the list has no place.
    let marks: [Place]

    fileprivate init(_ list: Dialect.List, _ names: inout PlaceNames) {
      place = list.place.map { Place($0, &names) }
      fields = list.fields.mapValues { $0.map { Place($0, &names) } }
      marks = [.name, .amount, .code].flatMap { [fields] in fields[$0] ?? [] }
    }
  }

  struct Fund: Sendable {
    let place: Place
    let name: String
  }

  let name: String
  let placeNames: PlaceNames
  let identifying: [Place]
  let fields: [Dialect.Field: [Place]]
  let items: List
  let auxiliaryItems: List
  /// In order, so that the same file always gives the same invoice.
  let funds: [Fund]
  /// The places of each way of payment, funds included.
  let ways: [[Place]]
  let dateFormats: [DateFormat]
  let payerTypes: [Invoice.PayerType: [String]]

  init(_ dialect: Dialect) {
    var names = PlaceNames()
    name = dialect.name
    identifying = dialect.identifyingPlaces.map { Place($0, &names) }
    fields = dialect.fields.mapValues { $0.map { Place($0, &names) } }
    items = List(dialect.items, &names)
    auxiliaryItems = List(dialect.auxiliaryItems, &names)
    funds = dialect.funds.sorted { $0.key < $1.key }
      .map { Fund(place: Place($0.key, &names), name: $0.value) }
    let shares: [Dialect.Field] = [.pooledFund, .account, .cash, .other, .selfPaid, .selfFunded]
    ways = shares.map { [fields] in fields[$0] ?? [] } + funds.map { [$0.place] }
    placeNames = names
    dateFormats = dialect.dateFormats.compactMap { DateFormat($0) }
    payerTypes = dialect.payerTypes
  }
}
