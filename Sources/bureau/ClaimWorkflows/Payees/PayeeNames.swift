internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

// Comparing the holder of an account with the patient whom the papers name.

extension RecordSubjects {
  /// Whether a claim has no other subject than its patient, in whatever parts.
  package var namesOnlyPatient: Bool {
    subjects.contains { $0.part == .person } && Set(subjects.map(\.tag)).count == 1
  }
}

extension FileContent {
  /// The patient whom an invoice or a settlement names.
  package var personName: String? {
    switch self {
    case .invoice(let invoice): invoice.payer.type == .person ? invoice.payer.name : nil
    case .settlement(let settlement): settlement.person.name
    case .settlementList(let list): list.settlement.person.name
    case .voucher(let voucher): voucher.settlement.person.name
    default: nil
    }
  }
}

extension Character {
  package var isMask: Bool { "*＊".contains(self) }
}

extension String {
  /// Whether two names can be one, whatever their blanks and dots. Of a masked name, the letters
  /// before and after the mask count.
  package func isSameName(as other: String) -> Bool {
    let letters = { (name: Substring) in name.lowercased().filter(\.isLetter) }
    let parts = split(omittingEmptySubsequences: false, whereSeparator: \.isMask).map(letters)
    let otherLetters = letters(other[...])
    guard parts.count > 1 else { return parts == [otherLetters] }
    return otherLetters.hasPrefix(parts.first ?? "") && otherLetters.hasSuffix(parts.last ?? "")
  }
}
