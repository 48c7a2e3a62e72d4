package import BuiltinContracts
internal import ChainWorkflows
package import Cryptography
package import Documents
internal import Foundation
package import LedgerClient
internal import SwiftProtobuf
internal import Wording

/// Accounts as a kind of record: how an import reads and completes them.
package enum Accounts: RecordDomain {
  package static let contract = AccountContract.contract
  package static let recorder = "insurance"
  static let profileSchema: UInt32 = 20
  package static let contentSchema: UInt32? = profileSchema
  package static let isNamedByTag = true
  package static let table: RecordTable? = EnrolmentTable.form
  package typealias Reading = LinesAndTables

  /// A line without a profile gets one with the identity number or the unit's code.
  package static func complete(_ record: inout NewRecord, content: [UInt8]?) throws {
    guard let subject = record.persons.first, content != nil || record.contents.isEmpty else {
      return
    }
    let given = content.flatMap { AccountProfile(files: [$0]) }
    guard content == nil || given?.name != nil else {
      throw RecordFault(reason: "the 'content' of an account has its 'name' as a text")
    }
    record.hasDerivedContents = content == nil
    record.contents =
      [AccountProfile(of: subject.owner, name: given?.name).content]
      + record.contents.dropFirst()
  }

  /// An account's region and insurance follow its enrolment when that moves.
  package static func isLaterState(_ record: any Recorded, of call: any Recording) -> Bool {
    guard let account = record as? AccountState, let facts = (call as? AccountOpen)?.facts else {
      return false
    }
    return facts.type == account.facts.type
      && account.standings.contains {
        ($0.kind, $0.status, $0.place, $0.scope) == (
          .enrolment, .ended, facts.place, facts.insurance
        )
      }
  }
}

/// The owner of an account. Only a member with the chain's index key can find the account.
package enum AccountOwner: Sendable {
  /// A person, named by an identity number, or by a phone number or code that the account has.
  case person(String)
  case unit(String)

  package var isUnit: Bool { if case .unit = self { true } else { false } }

  /// JSON that names the person or unit beside a value: tags mean nothing on other chains.
  func document(_ value: any Message) throws -> [UInt8] {
    struct Document: Encodable {
      var person: String?
      var unit: String?
      var value: Outline
    }
    var document = Document(value: try Outline(value, .json))
    switch self {
    case .person(let person): document.person = person
    case .unit(let unit): document.unit = unit
    }
    return Array(try JSONEncoder().encode(document))
  }
}

extension AccountOwner {
  /// The kind of its number (用户标识类型). Only a number of that form passes for an identity card's.
  /// - Parameter stated: The kind of document, as a file names it.
  func documentType(stated: String? = nil) -> AccountFacts.TypeEnum {
    guard case .person(let number) = self else { return .unitCode }
    let words = stated?.lowercased() ?? ""
    if words.hasSuffix("护照") || words == "passport" { return .passport }
    // A permanent resident's card, for one, has 18 digits too.
    let isOther = ["居留", "居住", "通行", "官证", "其他", "other"].contains(where: words.contains)
    let isCard = PersonClues(number: BlindIndex.normalised(number), region: "").hasCardNumber
    return isCard && !isOther ? .idCard : .other
  }

  /// Refuses a text that identifies nobody, before anything is recorded under it. Lookups take any.
  package func checkNumber(at field: String? = nil) throws(DocumentFault) {
    switch self {
    case .person(let number): try IdentityNumber.check(number, at: field ?? "person")
    case .unit(let code)
    where IdentityNumber.flaw(of: code) == .masked || !code.contains { $0.isLetter || $0.isNumber }:
      try IdentityNumber.check(code, at: field ?? "unit")
    case .unit: break
    }
  }
}

extension AccountOwner {
  /// The owner's main tag under each index key. Further tags (phone numbers and codes) are not
  /// followed, because one registrar alone writes them.
  package func ownTags(_ indexes: [BlindIndex]) -> [Digest] {
    switch self {
    case .person(let number): indexes.map { $0.person(number) }
    case .unit(let code): indexes.map { $0.unit(code) }
    }
  }
}

extension NewRecord.Person {
  var owner: AccountOwner { part == .unit ? .unit(identifier) : .person(identifier) }
}

extension Session {
  /// The main tags under each index key; only the account's, if a further tag leads there.
  package func tags(of owner: AccountOwner) async throws -> [Digest] {
    let indexes = try await ledger.blindIndexes(for: identity)
    let mainTags = owner.ownTags(indexes)
    // An identity number is nobody's further tag, whatever a registrar says.
    guard case .person(let person) = owner, !(15...18 ~= person.count) else { return mainTags }
    let furtherTags = indexes.flatMap { [$0.phone(person), $0.insuredPerson(person)] }
    let taggedAccounts = try await ledger.messages(
      AccountTagged.self, of: furtherTags.map { AccountContract.tagged($0.hex) }
    ).compactMap { $0.flatMap { [UInt8](hex: $0.account) }.flatMap { Digest($0) } }
    guard let account = taggedAccounts.first else { return mainTags }
    // The number of another document is no further tag either, once its holder has an account.
    let mainAccounts = try await ledger.messages(
      AccountState.self, of: mainTags.map(AccountContract.asset(of:)))
    return mainAccounts.contains { $0?.status == .open } ? mainTags : [account]
  }

  /// The account's name: under the newest index key, or under a former one if it is there.
  package func account(of owner: AccountOwner) async throws -> String {
    let tags = try await tags(of: owner)
    let exist = try await each(of: tags) {
      try await $0.ledger.record(AccountContract.asset(of: $1)).record != nil
    }
    return (zip(tags, exist).first { $1 }?.0 ?? tags.first)?.hex ?? ""
  }
}
