internal import Documents
internal import Workflows

/// A file as `yilian read --json` shows it. Tables add their rows to it.
struct FileView: Encodable {
  struct Unusual: Encodable {
    var place: String
    var value: String
    var meaning: String

    init(_ note: Note) {
      (place, value, meaning) = (note.place, note.value, note.meaning)
    }
  }

  struct Fault: Encodable {
    var code: String
    var place: String
    var value: String
    var message: String
    var remedy: String

    init(_ fault: DocumentFault) {
      (code, place, value) = (fault.code, fault.place, fault.value)
      (message, remedy) = (fault.description, fault.remedy)
    }
  }

  var file: String
  var kind: String?
  var name: String?
  var call: String?
  var encoding: String?
  var inside: String?
  var checked: [String]?
  var content: Outline?
  var notes: [Unusual]?
  var headings: [Unusual]?
  var unread: [String: String]?
  var fault: Fault?

  init(_ file: String, _ reading: FileReading) {
    self.file = file
    kind = reading.content.kind.key
    name = reading.content.kind.label
    if case .catalogue(let file) = reading.content { call = file.call }
    encoding = reading.encodingName
    inside = reading.inside
    checked = reading.checked.isEmpty ? nil : reading.checked
    content = reading.content.outline
    if reading.content.outline != nil { notes = reading.notes.map(Unusual.init) }
    // A table's own notes follow its rows.
    let above = reading.headings + (reading.content.outline == nil ? reading.notes : [])
    headings = above.isEmpty ? nil : above.map(Unusual.init)
    let texts = reading.unread.map { ($0.place, $0.value) }
    unread = texts.isEmpty ? nil : Dictionary(texts) { first, _ in first }
  }

  init(_ file: String, _ table: ImportTable) {
    self.file = file
    kind = table.kind.key
    name = table.kind.label
    content = table.outline
    notes = table.notes.map(Unusual.init)
  }

  init(_ file: String, _ fault: DocumentFault) {
    self.file = file
    self.fault = Fault(fault)
  }
}
