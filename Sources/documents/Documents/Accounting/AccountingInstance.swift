/// An instance of XBRL that facts are added to.
struct AccountingInstance: ~Copyable {
  private static let xbrl = "http://www.xbrl.org/2003/instance"
  private static let currencies = "http://www.xbrl.org/2003/iso4217"
  /// The taxonomy of an instance that is written from nothing.
  private static let taxonomy = "http://xbrl.mof.gov.cn/taxonomy/2023-12-31/efi"

  private let tree: XMLTree
  /// The taxonomy that the instance uses: its date differs by year.
  private let taxonomy: String

  /// Takes an instance; without a text, an empty one.
  init(_ text: [UInt8]? = nil) throws(DocumentFault) {
    let empty = "<xbrl xmlns=\"\(Self.xbrl)\" xmlns:efi=\"\(Self.taxonomy)\"/>"
    guard let tree = XMLTree(text ?? Array(empty.utf8)) else {
      throw .malformed("XML", line: 1, column: 1, reason: "it cannot be read again")
    }
    taxonomy = tree.namespaces.first { $0.hasSuffix("/efi") } ?? Self.taxonomy
    self.tree = tree
  }

  var text: [UInt8] { tree.text }

  /// Adds who says something and of which day; facts refer to it.
  func addContext(of entity: String, date: CalendarDate?) -> String {
    let id = "posting-\(tree.elements(named: "context").count + 1)"
    if let context = add("context", ["id": id]) {
      if let holder = add("entity", [:], to: context) {
        add("identifier", ["scheme": "http://xbrl.mof.gov.cn"], entity, to: holder)
      }
      if let period = add("period", [:], to: context) {
        add("instant", [:], date?.description, to: period)
      }
    }
    return id
  }

  /// Adds an element of the taxonomy that holds others.
  func add(_ name: String, to parent: XMLTree.Element? = nil) -> XMLTree.Element? {
    tree.add(name, to: parent ?? tree.root, namespace: taxonomy, prefix: "efi")
  }

  /// Writes content by the table that reads it. Facts at the root are replaced.
  func write<Content: Tabular>(
    _ content: Content, to parent: XMLTree.Element? = nil, in context: String
  ) {
    for field in Content.fields.list {
      guard case .value(let form) = field.form, let value = form.outline(content) else { continue }
      let text = if case .flag(let flag) = value { "\(flag)" } else { value.words ?? "" }
      let name = field.names[0]
      if parent == nil, let old = tree.elements(named: name).first {
        tree.set(text, of: old)
        continue
      }
      let isAmount = form.slot is KeyPath<Content, Fen?>
      tree.add(
        name, to: parent ?? tree.root, namespace: taxonomy, prefix: "efi", text: text,
        attributes: isAmount
          ? ["contextRef": context, "unitRef": unit, "decimals": "2"] : ["contextRef": context])
    }
  }

  // Steps.

  /// The unit of yuan that the instance has, or a new one.
  private var unit: String {
    if let unit = tree.elements(named: "unit").first, let id = tree.attribute("id", of: unit) {
      return id
    }
    tree.declare(Self.currencies, prefix: "iso4217")
    if let unit = add("unit", ["id": "CNY"]) { add("measure", [:], "iso4217:CNY", to: unit) }
    return "CNY"
  }

  @discardableResult
  private func add(
    _ name: String, _ attributes: KeyValuePairs<String, String>, _ text: String? = nil,
    to parent: XMLTree.Element? = nil
  ) -> XMLTree.Element? {
    tree.add(
      name, to: parent ?? tree.root, namespace: Self.xbrl, prefix: "xbrli", text: text,
      attributes: attributes)
  }
}
