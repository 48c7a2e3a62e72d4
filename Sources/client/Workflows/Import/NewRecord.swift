package import BuiltinContracts
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// A record that is not on the ledger yet.
package struct NewRecord: Sendable {
  /// With name and facts; the rest is filled in.
  package var call: any Recording
  /// Whom it concerns, by identity number, code of a unit or the like.
  var persons: [Person] = []
  var contents: [PlainContent] = []
  /// What is called after it, and may be refused.
  var further: [Transaction.Call] = []
  /// What the person who imports it should know.
  var notes: [Words] = []

  struct Person: Sendable {
    var part: RecordSubject.Part
    var identifier: String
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
