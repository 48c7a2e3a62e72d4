/// Takes typed values out of a document, and notes what is unusual but clear.
///
/// Every function takes a node and gives `nil` where it has no text. Faults and notes name the
/// place as the file does.
struct ValueReader {
  /// Most notes that are kept: a thousand lines of one habit say no more than the first.
  static let notesMax = 50
  /// Most bytes of a text that is taken: far above any name or remark.
  static let textBytesMax = 4_096

  let document: Document
  /// What the paths of notes and faults begin below; `nil` for the whole path.
  let top: Int?
  /// The day of reading; no invoice is issued later.
  let today: CalendarDate?
  private(set) var notes: [Note] = []

  init(_ document: Document, below top: Int? = nil, today: CalendarDate? = nil) {
    self.document = document
    self.top = top
    self.today = today
  }

  func path(of node: Int) -> String { document.path(of: node, below: top) }

  mutating func note(_ node: Int, _ meaning: String) {
    guard notes.count < Self.notesMax else { return }
    notes.append(Note(place: path(of: node), value: document.text(of: node), meaning: meaning))
  }

  /// The text without white space around it.
  mutating func text(_ node: Int) throws(DocumentFault) -> String? {
    guard !document.nodes[node].hasElements else { throw .notText(place: path(of: node)) }
    let text = document.text(of: node)
    guard text.utf8.count <= Self.textBytesMax else {
      throw .valueTooLong(
        place: path(of: node), bytes: text.utf8.count, limit: Self.textBytesMax)
    }
    // Programs write the word where a value is missing.
    if text.utf8.count == 4, text == "null" || text == "NULL" {
      note(node, "read as nothing")
      return nil
    }
    return text.isEmpty ? nil : text
  }

  /// An amount in yuan of whole fen.
  mutating func amount(_ node: Int) throws(DocumentFault) -> Fen? {
    guard let text = try text(node) else { return nil }
    guard let amount = DecimalNumber(text)?.fen else {
      throw .malformedAmount(place: path(of: node), value: text)
    }
    if !DecimalNumber.isPlain(text) { note(node, "read as \(amount)") }
    return amount
  }

  /// A quantity, a price, or an amount that may have parts of a fen.
  mutating func number(_ node: Int) throws(DocumentFault) -> DecimalNumber? {
    guard let text = try text(node) else { return nil }
    guard let number = DecimalNumber(text) else {
      throw .malformedNumber(place: path(of: node), value: text)
    }
    if !DecimalNumber.isPlain(text) { note(node, "read as \(number)") }
    return number
  }

  /// A day, perhaps with a time.
  mutating func date(_ node: Int) throws(DocumentFault) -> WrittenDate? {
    guard let text = try text(node) else { return nil }
    guard let date = WrittenDate(text) else {
      throw .malformedDate(place: path(of: node), value: text)
    }
    if !WrittenDate.isPlain(text) { note(node, "read as \(date.date)") }
    return date
  }
}
