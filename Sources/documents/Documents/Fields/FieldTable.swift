/// Content that a table of fields describes.
protocol Tabular: Hashable, Sendable {
  /// Without any value.
  init()
  static var fields: FieldTable<Self> { get }
  /// Days of which one follows the other.
  static var spans: [DaySpan<Self>] { get }
  /// Whether a row of a table may leave out its required fields.
  var mayBePartial: Bool { get }
}

extension Tabular {
  static var spans: [DaySpan<Self>] { [] }
  var mayBePartial: Bool { false }

  /// What the content says, under the names of its fields.
  var outline: Outline { Self.fields.outline(of: self) }
}

/// The fields of a kind of content, found by the names that files give them.
struct FieldTable<Content: Sendable>: Sendable {
  /// Where the elements of the fields are.
  enum Reach: Sendable {
    /// Directly inside the element that is read.
    case children
    /// Anywhere inside it but in its lists and parts: writers group the same fields differently.
    case descendants
  }

  /// A field, and which of its names was met.
  struct Match: Hashable, Sendable {
    let field: Int
    let name: Int
  }

  let list: [Field<Content>]
  let reach: Reach
  /// The fields as columns of a table, in their order.
  let columnNames: ColumnNames
  private let matches: [String: Match]

  /// Takes fields in the order in which they are shown. A name belongs to one field.
  @_semantics("optimize.sil.specialize.generic.never") @inline(never)
  init(reach: Reach = .children, _ list: [Field<Content>]) {
    self.list = list
    self.reach = reach
    columnNames = ColumnNames(list.map { TableColumn([$0.label] + $0.names) })
    var matches: [String: Match] = [:]
    for (field, entry) in list.enumerated() {
      for (name, text) in entry.names.enumerated() {
        let folded = FieldName.folded(text)
        let match = matches[folded] ?? Match(field: field, name: name)
        precondition(match.field == field, "two fields have the name \(text)")
        matches[folded] = match
      }
    }
    self.matches = matches
  }

  /// What the content says, under the names of its fields.
  @_semantics("optimize.sil.specialize.generic.never") @inline(never)
  func outline(of content: Content) -> Outline {
    var outline = Outline()
    for field in list { outline.add(field.key, field.label, field.outline(of: content)) }
    return outline
  }

  /// The field that has a name, however its letters and separators are written.
  func match(_ name: String) -> Match? { matches[FieldName.folded(name)] }
}

extension FieldTable {
  /// The field that a table's column has by its header: people also write the name on forms.
  func match(column header: String) -> Match? {
    match(header) ?? list.firstIndex { $0.label == header }.map { Match(field: $0, name: 0) }
  }

  /// Whether a table has a column for the field of this name.
  func isNamed(_ name: String, in header: [String]) -> Bool {
    header.contains { columnNames.match($0)?.column == match(name)?.field }
  }
}

enum FieldName {
  /// Without case, `_` and `-`, which differ between systems: `setl_id`, `SETL_ID` and `setlId` are
  /// one name, and so are `psn_cash_pay` and `psn_cashpay`.
  static func folded(_ name: String) -> String {
    guard name.utf8.contains(where: { 0x41...0x5A ~= $0 || $0 == 0x5F || $0 == 0x2D }) else {
      return name
    }
    let letters = name.utf8.filter { $0 != 0x5F && $0 != 0x2D }
    return String(decoding: letters.map { 0x41...0x5A ~= $0 ? $0 | 0x20 : $0 }, as: UTF8.self)
  }
}

extension String {
  /// Whether a text stands for nothing: empty, or the word that a program writes for it.
  var isNothing: Bool {
    switch utf8.count {
    case 0: true
    case 2: self == "\\N"
    case 4: lowercased() == "null"
    case 9: self == "undefined"
    default: false
    }
  }
}
