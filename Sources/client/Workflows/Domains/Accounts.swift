package import ArgumentParser
package import BuiltinContracts
package import Cryptography
package import LedgerClient

package enum Accounts: RecordDomain {
  package static let contract = AccountContract.contract
  package static let recorder = "insurance"
  /// Schema 20: the profile.
  package static let contentSchema: UInt32? = 20
  package static let isNamedByTag = true
}

/// Whose account it is. Only a member with the chain's index key can tell which one that is.
package struct AccountOwner: ParsableArguments {
  @Option(help: "The person's identity number, or a phone number or code that their account has.")
  package var person: String?
  @Option(help: "The unit's code.")
  package var unit: String?

  package init() {}

  package func validate() throws {
    guard (person == nil) != (unit == nil) else {
      throw ValidationError("Name either the person with --person or the unit with --unit.")
    }
  }

  /// The main tags under each index key; only the account's, if a further tag leads there.
  package func tags(for identity: Identity, on ledger: RemoteLedger) async throws -> [Digest] {
    let indexes = try await ledger.blindIndexes(for: identity)
    guard let person else { return indexes.map { $0.unit(unit ?? "") } }
    let own = indexes.map { $0.person(person) }
    // An identity number is nobody's further tag, whatever a registrar says.
    guard !(15...18 ~= person.count) else { return own }
    let further = indexes.flatMap { [$0.phone(person), $0.insuredPerson(person)] }
    let led = try await ledger.messages(
      AccountTagged.self, of: further.map { AccountContract.tagged($0.hex) }
    ).compactMap { $0.flatMap { [UInt8](hex: $0.account) }.flatMap { Digest($0) } }
    return led.isEmpty ? own : [led[0]]
  }

  /// The account's name: under the newest index key, or under a former one if it is there.
  package func name(for identity: Identity, on ledger: RemoteLedger) async throws -> String {
    let tags = try await tags(for: identity, on: ledger)
    for tag in tags where try await ledger.record(AccountContract.asset(of: tag)).record != nil {
      return tag.hex
    }
    return tags.first?.hex ?? ""
  }
}
