/// One field of a kind of content, as data: what files and forms call it, and where its value goes.
///
/// Tables of fields read a file, show what it says and compare it with another. A new name or field
/// is a line in a table.
struct Field<Content: Sendable>: Sendable {
  /// The name for programs that `Outline` gives.
  let key: String
  /// The name on forms.
  let label: String
  /// The names in files. The first that has a value counts.
  let names: [String]
  let form: Form
  private(set) var isRequired = false
  /// Whether `Outline` has it.
  private(set) var isShown = true
  /// Whether a day may be later than that of reading: most tell what has happened.
  private(set) var mayLieAhead = false

  enum Form: Sendable {
    /// A text that is read as one value.
    case value(ValueForm)
    /// Fields inside an element, or of several elements of one name.
    case part(PartForm)

    var isPart: Bool { if case .part = self { true } else { false } }
  }

  struct ValueForm: Sendable {
    let slot: any AnySlot
    /// Sets the value; `false` for a text that is no such value.
    let set: @Sendable (String, inout Content) -> Bool
    let isUsual: @Sendable (String) -> Bool
    /// What is wrong with a text, given its place.
    let fault: @Sendable (String, String) -> DocumentFault
    let outline: @Sendable (Content) -> Outline.Value?
    /// The day that it says; `nil` for other values.
    fileprivate(set) var day: (@Sendable (Content) -> CalendarDate?)?
  }

  struct PartForm: Sendable {
    let isList: Bool
    /// Reads the elements at these nodes.
    let set: @Sendable ([Int], inout ContentReader, inout Content) throws(DocumentFault) -> Void
    let outline: @Sendable (Content) -> Outline.Value?
  }

  func outline(of content: Content) -> Outline.Value? {
    guard isShown else { return nil }
    return switch form {
    case .value(let form): form.outline(content)
    case .part(let form): form.outline(content)
    }
  }
}

/// Where in the content a value goes.
typealias Slot<Content, Value> = WritableKeyPath<Content, Value> & Sendable
typealias AnySlot = AnyKeyPath & Sendable

extension Field {
  /// A field whose type says how it is read.
  init<Value: FieldValue>(
    _ slot: any Slot<Content, Value?>, _ key: String, _ label: String, _ names: String...
  ) {
    self.init(key: key, label: label, names: names, form: .value(ValueForm(slot)))
  }

  /// A field that says a day.
  init<Value: DayValue>(
    _ slot: any Slot<Content, Value?>, _ key: String, _ label: String, _ names: String...
  ) {
    var form = ValueForm(slot)
    form.day = { $0[keyPath: slot]?.calendarDate }
    self.init(key: key, label: label, names: names, form: .value(form))
  }

  /// A code of 1 to 64 printable ASCII characters without spaces, such as the number of a
  /// settlement.
  static func code(
    _ slot: any Slot<Content, String?>, _ key: String, _ label: String, _ names: String...,
    meanings: CodeList? = nil
  ) -> Field {
    Field(
      key: key, label: label, names: names,
      form: .value(
        ValueForm(
          slot: slot,
          set: { text, content in
            guard let code = CodeText.read(text) else { return false }
            content[keyPath: slot] = code
            return true
          },
          isUsual: { CodeText.read($0) == $0 },
          fault: { place, value in .unlikeCode(value, at: place) },
          outline: { content in
            content[keyPath: slot].map { .code($0, meaning: meanings?[$0]) }
          })))
  }

  /// A field that files name by its key, its label, or a further name.
  static func named<Value: FieldValue>(
    _ slot: any Slot<Content, Value?>, _ key: String, _ label: String, _ further: String...
  ) -> Field {
    Field(key: key, label: label, names: [key, label] + further, form: .value(ValueForm(slot)))
  }

  /// The same for a code of a list, which files may also write in words.
  static func word(
    _ slot: any Slot<Content, String?>, _ key: String, _ label: String, _ further: [String],
    _ meanings: CodeList
  ) -> Field {
    let plain = ValueForm(slot)
    let form = ValueForm(
      slot: slot, set: plain.set, isUsual: plain.isUsual, fault: plain.fault,
      outline: { $0[keyPath: slot].map { .code($0, meaning: meanings[$0]) } })
    return Field(key: key, label: label, names: [key, label] + further, form: .value(form))
  }

  /// Elements that repeat, each with fields of its own. No element gives an empty list.
  static func list<Part: Tabular>(
    _ slot: any Slot<Content, [Part]>, _ key: String, _ label: String, _ names: String...
  ) -> Field {
    Field(
      key: key, label: label, names: names,
      form: .part(
        PartForm(
          isList: true,
          set: { nodes, reader, content throws(DocumentFault) in
            var parts: [Part] = []
            for node in nodes { parts.append(try reader.read(Part.self, at: node)) }
            content[keyPath: slot] = parts
          },
          outline: { content in
            let parts = content[keyPath: slot]
            return parts.isEmpty ? nil : .list(parts.map(\.outline))
          })))
  }

  /// A list that is read elsewhere, and only shown here.
  static func shownList<Part: Tabular>(
    _ slot: any Slot<Content, [Part]>, _ key: String, _ label: String
  ) -> Field {
    let shown = list(slot, key, label)
    let form = PartForm(isList: true, set: { _, _, _ in }, outline: { shown.outline(of: $0) })
    return Field(key: key, label: label, names: [], form: .part(form))
  }

  /// An element with fields of its own.
  static func part<Part: Tabular>(
    _ slot: any Slot<Content, Part>, _ key: String, _ label: String, _ names: String...
  ) -> Field {
    Field(
      key: key, label: label, names: names,
      form: .part(
        PartForm(
          isList: false,
          set: { nodes, reader, content throws(DocumentFault) in
            for node in nodes { try reader.fill(&content[keyPath: slot], from: node) }
          },
          outline: { content in
            let outline = content[keyPath: slot].outline
            return outline.entries.isEmpty ? nil : .group(outline)
          })))
  }

  /// The same field, without which the content is refused.
  var required: Field {
    var field = self
    field.isRequired = true
    return field
  }

  /// The same field, whose day may be still to come.
  var lyingAhead: Field {
    var field = self
    field.mayLieAhead = true
    return field
  }

  /// The same field, whose value another one takes over.
  var hidden: Field {
    var field = self
    field.isShown = false
    return field
  }
}

extension Field.ValueForm {
  fileprivate init<Value: FieldValue>(_ slot: any Slot<Content, Value?>) {
    self.init(
      slot: slot,
      set: { text, content in
        content[keyPath: slot] = Value(written: text)
        return content[keyPath: slot] != nil
      },
      isUsual: Value.isUsual, fault: Value.fault, outline: { $0[keyPath: slot]?.outline })
  }
}
