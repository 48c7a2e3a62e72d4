package import Documents
package import Wording

/// Finds the records that consist of several files, before the other files are read one by one.
package protocol RecordGathering: Sendable {
  /// The next few findings; `nil` at the end.
  mutating func next() async throws -> [Gathered]?
  /// The files that are no part of any such record. It is complete at the end.
  var rest: [OriginalFile] { get }
}

/// One finding of a `RecordGathering`.
package enum Gathered: Sendable {
  case record(NewRecord, file: String)
  case refused(FileFault, file: String, record: String?)
  /// Something is wrong that refuses no record, such as a file that belongs to none.
  case flaw(Words)
  /// A part of a table that is not read.
  case note(Words, file: String)
}
