package import BuiltinContracts
package import ChainWorkflows
internal import Clocks
package import Documents
internal import Foundation
package import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import Wire

/// The sealed content of an account. A tag cannot be reversed, so only this names the owner.
package struct AccountProfile: Codable, Hashable, Sendable {
  package var name: String?
  /// The identity number of a person.
  package var person: String?
  /// The code of a unit.
  package var unit: String?

  package init(of owner: AccountOwner, name: String?) {
    self.name = name?.isEmpty == false ? name : nil
    switch owner {
    case .person(let person): self.person = person
    case .unit(let unit): self.unit = unit
    }
  }

  /// A profile with only a name, for an account that has its owner's number already.
  package init(name: String) {
    self.name = name
  }

  /// The newest value of each field in an account's files; `nil` if none is a profile.
  package init?(files: [[UInt8]]) {
    let all = files.compactMap { try? JSONDecoder().decode(Self.self, from: Data($0)) }
    guard let newest = all.last else { return nil }
    self = newest
    name = all.compactMap(\.name).last
    person = all.compactMap(\.person).last
    unit = all.compactMap(\.unit).last
  }

  package var outline: Outline {
    let fields = [("name", "姓名或名称", name), ("person", "证件号码", person), ("unit", "单位代码", unit)]
    return Outline(
      fields.compactMap { key, label, text in
        text.map { Outline.Entry(key: key, label: label, value: .text($0)) }
      })
  }

  /// The same profile gives the same bytes, by which the contract knows a repeated call.
  var content: PlainContent {
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    return PlainContent(
      schema: Accounts.profileSchema, Array((try? encoder.encode(self)) ?? Data()))
  }
}

extension RemoteLedger {
  /// The call that opens an account with its sealed profile.
  /// - Parameter owner: The member who can open the profile.
  package func prepare(
    _ open: AccountOpen, with profile: AccountProfile, owner: Member, by identity: Identity
  ) throws(LedgerClientFault) -> PreparedCall {
    try prepare(
      "open", of: Accounts.name, open, sealing: [profile.content], owner: owner, by: identity)
  }
}

extension Session {
  /// The profiles that the member can open, by account. Each opening is in the account's trail.
  package func profiles(
    of accounts: [String], because reason: AuthorisationReason
  ) async throws -> [String: AccountProfile] {
    let readable = try await ledger.allValues(of: accounts.map(Accounts.asset)).compactMap(\.self)
      .filter { Records.head(of: $0.value)?.contents(readableBy: identity.member).isEmpty == false }
    var profiles: [String: AccountProfile] = [:]
    for assets in readable.map(\.asset).chunks(of: AuthorisationContract.Limit.records) {
      let use = try await ledger.open(assets, because: reason, by: identity)
      try await files(of: assets, under: use) { profiles[$0.key] = AccountProfile(files: $1) }
    }
    return profiles
  }

  /// Seals a further profile in an account: a name that was missing, or has changed.
  package func add(
    _ profile: AccountProfile, to account: String, for person: String = ""
  ) async throws -> Plan {
    let asset = Accounts.asset(account)
    let owner = try await ledger.member(ledger.existingRecord(asset).record.head.owner)
    return Plan(
      try await ledger.prepareAttach(
        profile.content, to: asset, owner: owner, by: identity, for: person))
  }

  /// Opens an account. Repeating it without a name is no conflict with the profile that is there.
  func open(
    _ call: AccountOpen, of owner: AccountOwner, named name: String?
  ) async throws -> Plan {
    let known = try await ledger.record(Accounts.asset(call.draft.name)).record as? AccountState
    var call = call
    // A number does not reveal its kind of document, so an open account keeps the kind it has.
    if let known, known.status == .open, call.facts.type == .other {
      call.facts.type = known.facts.type
    }
    if let known, known.status == .open, name == nil {
      return AccountMethods.open {
        $0 = call
        $0.draft.contents = known.head.contents
      }
    }
    let member = try await ledger.member(identity.member)
    let profile = AccountProfile(of: owner, name: name)
    call.draft.tag(name: name, with: try await ledger.blindIndex(for: identity))
    return Plan(try ledger.prepare(call, with: profile, owner: member, by: identity))
  }
}
