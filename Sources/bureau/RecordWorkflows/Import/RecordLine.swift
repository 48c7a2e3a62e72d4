internal import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wording

/// A record as other systems write it: one line of JSON.
struct RecordLine<Kind: RecordDomain> {
  private let object: [String: Any]
  /// The text of its member `content`.
  private let content: [UInt8]?

  /// The paths of the files that it names.
  var files: [String] { object["files"] as? [String] ?? [] }

  init(_ line: [UInt8]) throws(RecordFault) {
    guard let object = try? JSONSerialization.jsonObject(with: Data(line)) as? [String: Any] else {
      throw RecordFault(reason: "the line is not a JSON object")
    }
    let known: Set = ["name", "facts", "person", "unit", "applicant", "payee", "files", "content"]
    if let other = object.keys.sorted().first(where: { !known.contains($0) }) {
      throw RecordFault(
        reason: "'\(other)' is unknown: use \(known.sorted().joined(separator: ", "))")
    }
    for key in ["name", "person", "unit", "applicant", "payee"] {
      guard let value = object[key], !(value is String || value is NSNull) else { continue }
      // An identity number is not repeated.
      throw RecordFault(reason: "'\(key)' is not a text: put its value in quotes")
    }
    if let files = object["files"], !(files is [String] || files is NSNull) {
      throw RecordFault(reason: "'files' is \(shownJSON(files)): give a list of texts")
    }
    content = object["content"] is [String: Any] ? line.jsonMember(named: "content") : nil
    guard content != nil || object["content"] == nil || object["content"] is NSNull else {
      throw RecordFault(reason: "'content' is not a JSON object: give the data itself")
    }
    self.object = object
  }

  /// - Parameter read: Gives a file that it names.
  func record(reading read: (String) throws -> [UInt8]) throws -> NewRecord {
    guard let name = Kind.isNamedByTag ? "" : object["name"] as? String, var facts = object["facts"]
    else {
      throw RecordFault(reason: "a record needs 'name' and 'facts'")
    }
    if let kind = Kind.self as? any RewritingFacts.Type, var fields = facts as? [String: Any] {
      try kind.rewrite(&fields)
      facts = fields
    }
    guard let type = Kind.beginning?.arguments as? any Recording.Type,
      let json = try? JSONSerialization.data(withJSONObject: ["facts": facts])
    else { throw RecordFault(reason: "'facts' is not a JSON object") }
    var record: NewRecord
    do {
      record = NewRecord(call: try type.init(jsonUTF8Data: json))
    } catch {
      throw RecordFault(reason: type.fault(ofJSON: Array(json)))
    }
    record.call.draft.name = RecordNumber.name(writtenAs: name)
    for part in [RecordSubject.Part.person, .unit, .applicant, .payee] {
      if let identifier = object["\(part)"] as? String {
        record.persons.append(NewRecord.Person(part: part, identifier: identifier))
      }
    }
    let schema = Kind.contentSchema ?? SealedContent.furtherFile
    record.contents = try ([content].compactMap(\.self) + files.map(read)).map {
      PlainContent(schema: schema, $0)
    }
    try Kind.complete(&record, content: content)
    return record
  }
}

/// A kind whose lines of JSON may write some facts in a form for people.
package protocol RewritingFacts {
  /// Replaces such facts by those of the schema.
  static func rewrite(_ facts: inout [String: Any]) throws(RecordFault)
}
