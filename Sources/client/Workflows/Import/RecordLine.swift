internal import BuiltinContracts
internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wording

/// A record as other systems write it: one line of JSON.
struct RecordLine<Kind: RecordDomain> {
  private let object: [String: Any]

  init(_ line: [UInt8]) throws(RecordFault) {
    guard let object = try? JSONSerialization.jsonObject(with: Data(line)) as? [String: Any] else {
      throw RecordFault(reason: "the line is not a JSON object")
    }
    let known: Set = ["name", "facts", "person", "unit", "applicant", "payee", "files"]
    if let other = object.keys.sorted().first(where: { !known.contains($0) }) {
      throw RecordFault(
        reason: "'\(other)' is unknown: use \(known.sorted().joined(separator: ", "))")
    }
    self.object = object
  }

  /// - Parameter folder: Where its files are; `nil` if it may name none.
  func record(in folder: URL?) throws(RecordFault) -> NewRecord {
    guard let name = Kind.isNamedByTag ? "" : object["name"] as? String, let facts = object["facts"]
    else {
      throw RecordFault(reason: "a record needs 'name' and 'facts'")
    }
    guard let type = Kind.beginning?.arguments as? any Recording.Type,
      let json = try? JSONSerialization.data(withJSONObject: ["facts": facts])
    else { throw RecordFault(reason: "'facts' is not a JSON object") }
    var record: NewRecord
    do {
      record = NewRecord(call: try type.init(jsonUTF8Data: json))
    } catch {
      if case JSONDecodingError.unknownField(let field) = error {
        throw RecordFault(reason: "'facts' has no field '\(field)'")
      }
      throw RecordFault(reason: "'facts' cannot be read: \(error)")
    }
    record.call.draft.name = name
    for part in [RecordSubject.Part.person, .unit, .applicant, .payee] {
      if let identifier = object["\(part)"] as? String {
        record.persons.append(NewRecord.Person(part: part, identifier: identifier))
      }
    }
    for file in object["files"] as? [String] ?? [] {
      guard let folder else {
        throw RecordFault(
          reason: "a line that was sent names no 'files': send the files themselves")
      }
      do {
        record.contents.append(
          PlainContent(
            schema: Kind.contentSchema ?? SealedContent.furtherFile,
            try Files.read(URL(filePath: file, relativeTo: folder))))
      } catch {
        throw RecordFault(reason: "\(file) cannot be read: \(error)")
      }
    }
    return record
  }
}
