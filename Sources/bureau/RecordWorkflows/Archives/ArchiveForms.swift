internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
package import Wording

// Archives as JSON in one of the four forms: a file by itself, or the `content` of a line.

extension Archives.Reading {
  package func record(ofJSON file: [UInt8]) throws -> NewRecord? {
    guard let form = try ArchiveForm(file, category: ArchiveForm.Category(rawValue: category))
    else { return nil }
    let head = form.head
    let region = head.place ?? (place.isEmpty ? nil : place)
    guard let code = head.code, let date = head.date, let institution = head.institution, let region
    else {
      let missing = [
        head.code == nil ? "档号 (code)" : nil, head.date == nil ? "日期 (date)" : nil,
        head.institution == nil ? "立档单位 (institution)" : nil,
        region == nil ? "区划代码 (place, --place)" : nil,
      ].compactMap(\.self).joined(separator: ", ")
      throw RecordFault(reason: "the archive does not say \(missing): add that to its JSON object")
    }
    var put = ArchivePut()
    put.draft.name = "\(region):\(RecordNumber.of(code))"
    put.facts.category = .init(form.category)
    put.facts.date = date.number
    put.facts.institution = institution
    put.facts.years = UInt32(clamping: head.retention?.years ?? 0)
    var record = NewRecord(call: put)
    if let about { record.persons = [NewRecord.Person(part: .person, identifier: about)] }
    try record.take(form)
    if head.retention == nil {
      record.notes.append("\(put.draft.name) is kept for ever: the file does not say \("保管期限")")
    }
    return record
  }

  package var jsonAdvice: Words? {
    let named = ArchiveForm.Category(rawValue: category)
    let lists = (named.map { [$0] } ?? ArchiveForm.Category.allCases)
      .map { "\($0.listNames[0]) (\($0.listNames[1]))" }.joined(separator: ", ")
    return "an archive in JSON is one object with code, date, institution and a list: \(lists). "
      + "Any other JSON is the \"content\" of a line in a file NAME.jsonl, with the category "
      + "MATTER. See docs/guides/formats.md"
  }
}

extension Archives {
  /// The content of a line must have the form of its category. A matter has none.
  package static func complete(_ record: inout NewRecord, content: [UInt8]?) throws {
    guard let facts = (record.call as? ArchivePut)?.facts else { return }
    if record.contents.isEmpty {
      record.notes.append(
        "\(record.call.draft.name) has no content: give the line a \"content\" or \"files\"")
    }
    guard let content, let category = ArchiveForm.Category(rawValue: "\(facts.category)") else {
      return
    }
    guard let form = try ArchiveForm(content, category: category) else {
      throw DocumentFault.missing(
        category.label, sought: category.listNames.map { "content/\($0)" })
    }
    try record.take(form)
  }
}

extension NewRecord {
  /// Takes the person of a form, and notes the fields that the form does not have.
  fileprivate mutating func take(_ form: ArchiveForm) throws(RecordFault) {
    let named = persons.first { $0.part == .person }?.identifier
    if let number = form.person.number?.ifIdentifying {
      guard named == nil || named?.uppercased() == number.uppercased() else {
        // The message leaves the identity number out.
        throw RecordFault(
          reason: "the content's 证件号码 is not that of the person who is named: correct one")
      }
      if named == nil { persons.append(Person(part: .person, identifier: number)) }
    } else if persons.isEmpty, let unit = form.person.unit {
      persons.append(Person(part: .unit, identifier: unit))
    }
    for index in persons.indices where persons[index].part == .person {
      persons[index].name = form.person.name
      persons[index].insurance = form.person.insuranceCode
      persons[index].document = form.person.documentName
    }
    let name = call.draft.name
    if persons.isEmpty {
      notes.append("\(name) is in no person's list until 'yilian archive attribute'")
    }
    guard !form.unread.isEmpty else { return }
    let fields = form.unread.prefix(8).map(\.place).joined(separator: ", ")
    notes.append("\(name) has fields beside its form, which are kept as 其他信息: \(fields)")
  }
}

extension ArchiveFacts.Category {
  fileprivate init(_ category: ArchiveForm.Category) {
    self =
      switch category {
      case .insured: .insured
      case .contribution: .contribution
      case .transfer: .transfer
      case .change: .change
      }
  }
}
