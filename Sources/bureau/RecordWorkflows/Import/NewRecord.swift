package import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
package import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
package import Wording

/// A record that is not on the ledger yet.
package struct NewRecord: Sendable {
  /// With name and facts; the rest is filled in.
  package var call: any Recording
  /// Whom it concerns, by identity number, code of a unit or the like.
  package var persons: [Person] = []
  /// The further details of its person in its file.
  var clues: PersonClues?
  package var contents: [PlainContent] = []
  /// Whether its contents only repeat its line, so that a record with other contents agrees.
  package var hasDerivedContents: Bool = false
  /// What is called after it, and may be refused.
  var further: [Transaction.Call] = []
  /// Whether those calls speak of its contents, and so must not reach a record that has others.
  var vouchesForContents: Bool = false
  /// The version on which an update is based; `nil` for the newest.
  var version: UInt32?
  /// What the person who imports it should know.
  package var notes: [Words] = []
  /// The faults with which it is recorded. The import then fails.
  var flaws: [Words] = []
  /// The faults that its further calls record.
  var furtherFlaws: [Words] = []
  /// Its name with the number as its file writes it, where the ledger keeps a hash.
  var writtenName: String?
  /// The names of its documents of which the ledger gets only the digests.
  package internal(set) var notHeld: [String] = []
  /// The name and contents that releases up to 0.3.2 gave the same files.
  var released: Released?
  var standing: Standing = .open
  /// The entry that a row sets in its record, which may be on the ledger already.
  var entry: Entry?

  package init(call: any Recording) {
    self.call = call
  }

  /// The result of comparing it with the ledger, before it is submitted.
  enum Standing: Sendable {
    case open
    /// The ledger has the same, so only its further calls are submitted.
    case held
    /// The ledger has another record of its name, so nothing is submitted.
    case contradicted
  }

  struct Released: Sendable {
    let name: String
    /// Reads the files again. Also says whether those contents have all that the files say.
    let contents: @Sendable () throws -> ([PlainContent], isWhole: Bool)
  }

  /// Its verdict is that of the row.
  struct Entry: Sendable {
    /// Unique within the record.
    let name: String
    /// The one call, given the record's name.
    let calls: @Sendable (_ record: String) -> [Transaction.Call]
    let isIn: @Sendable (any Recorded) -> Bool
    /// The entry itself.
    let value: any Message
  }

  package struct Person: Sendable {
    package var part: RecordSubject.Part
    package var identifier: String
    /// For an account that is opened with the record.
    var name: String?
    var insurance: String?
    /// The kind of identity document, in words.
    var document: String?

    package init(part: RecordSubject.Part, identifier: String, name: String? = nil) {
      self.part = part
      self.identifier = identifier
      self.name = name
    }
  }

  /// Whom it concerns, as this chain tags them.
  func subjects(_ index: BlindIndex) -> RecordSubjects {
    RecordSubjects.with {
      $0.subjects = persons.map { person in
        RecordSubject.with {
          $0.part = person.part
          let tag =
            person.part == .unit
            ? index.unit(person.identifier) : index.person(person.identifier)
          $0.tag = tag.bytes.data
        }
      }
    }
  }
}

extension NewRecord {
  /// Its name for people. Every command takes it.
  var label: String { writtenName ?? call.draft.name }

  /// Leaves out its further calls.
  mutating func dropFurther() {
    further = []
    furtherFlaws = []
  }

  /// Why it is refused, given the verdicts on its call and on the further ones.
  func verdict(of verdicts: ArraySlice<Receipt.Refused?>) -> Receipt.Refused? {
    let own = verdicts.first ?? nil
    guard entry != nil else { return own }
    let isThere = own.map { $0.isDoneAlready || $0.code == "record.conflict" } ?? true
    let last = verdicts.last ?? nil
    return isThere || last == nil ? last : own
  }
}
