/// From where a parser took each value of a file, for people who describe a dialect.
public struct InvoiceTrace: Sendable {
  /// A value with its place in the file.
  public struct Entry: Sendable, Hashable {
    /// The field of the dialect, such as `payer.name` or `items[2].amount`; empty for what no field
    /// took.
    public let field: String
    /// The place in the words of the file.
    public let place: String
    /// The text without white space around it.
    public let value: String
  }

  /// The `name` of the dialect that matched.
  public let dialectName: String
  /// Values that a field took, in the order of the fields.
  public let taken: [Entry]
  /// Texts and attributes that no field took, in the order of the file.
  public let others: [Entry]
  /// What was unusual, but clear.
  public let notes: [Note]
  /// Why the file is refused after these fields, if it is.
  public let fault: DocumentFault?
  let dateFormats: [DateFormat]

  init(_ fields: FieldReader, notes: [Note], fault: DocumentFault?) {
    let document = fields.values.document
    func entry(_ name: String, _ node: Int) -> Entry {
      Entry(field: name, place: document.path(of: node), value: document.text(of: node))
    }
    var seen: Set<Int> = []
    dialectName = fields.dialect.name
    dateFormats = fields.dialect.dateFormats
    taken = fields.taken.filter { seen.insert($0.node).inserted }
      .map { entry($0.field.description, $0.node) }
    others = document.nodes.indices
      .filter { !seen.contains($0) && !document.text(of: $0).isEmpty }.map { entry("", $0) }
    self.notes = notes + fields.values.notes
    self.fault = fault
  }
}

extension FieldReader.Taken: CustomStringConvertible {
  var description: String {
    switch self {
    case .field(let field): field.rawValue
    case .item(let index, let field): "items[\(index + 1)].\(field.rawValue)"
    case .auxiliaryItem(let index, let field): "auxiliaryItems[\(index + 1)].\(field.rawValue)"
    case .fund(let name): "funds.\(name)"
    }
  }
}
