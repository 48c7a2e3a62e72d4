package import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// A change of an account.
package enum AccountChange: Sendable {
  /// An entry of an account, such as an enrolment, by its kind and number.
  package typealias Entry = (kind: AccountStanding.Kind, number: String)

  case open(region: String, insurance: String, name: String? = nil)
  case name(String)
  case close(reason: String)
  case checkIdentity(
    AccountIdentityCheck.Means, AccountIdentityCheck.Outcome, provider: String, purpose: String)
  /// A phone number or an insured person's code leads to the account, or stops leading there.
  case tag(AccountTag.Kind, String, ends: Bool)
  case set(
    Entry, region: String, from: UInt32, until: UInt32, scope: String, institution: String,
    isChosen: Bool)
  case confirm(Entry, reason: String)
  case end(Entry, reason: String)
  case move(toEnrolment: String)
}

extension Session {
  /// Plans a change of a person's or unit's account.
  /// - Parameter version: The account's version that a confirmation or a move is based on.
  package func change(
    accountOf owner: AccountOwner, _ change: AccountChange, basedOn version: UInt32? = nil,
    by person: String? = nil
  ) async throws -> Plan {
    switch change {
    case .open, .set, .confirm, .checkIdentity, .tag(_, _, ends: false): try owner.checkNumber()
    // An account that was opened under a text that identifies nobody can still be ended.
    case .name, .close, .tag, .end, .move: break
    }
    switch change {
    case .set(let entry, _, _, _, _, _, _), .confirm(let entry, _): try Self.checkNoPayee(entry)
    default: break
    }
    let name = try await account(of: owner)
    switch change {
    case .open(let region, let insurance, let ownerName):
      let call = AccountOpen.with {
        $0.draft.name = name
        $0.facts.type = owner.documentType()
        $0.facts.place = region
        $0.facts.insurance = insurance
      }
      return try await open(call, of: owner, named: ownerName)
    case .name(let ownerName):
      // A phone number that leads to the account is not its owner's number.
      let indexes = try await ledger.blindIndexes(for: identity)
      let isOwn = indexes.contains { $0.tag(of: owner) == name }
      let profile = isOwn ? AccountProfile(of: owner, name: ownerName) : .init(name: ownerName)
      return try await add(profile, to: name)
    case .close(let reason):
      let head = try await ledger.existingRecord(Accounts.asset(name)).record.head
      return AccountMethods.close { Decision(reason: reason).fill(&$0, name, head) }
    case .checkIdentity(let means, let outcome, let provider, let purpose):
      return AccountMethods.checkIdentity {
        $0.record = name
        $0.check.means = means
        $0.check.outcome = outcome
        $0.check.provider = provider
        $0.check.purpose = purpose
      }
    case .tag(let kind, let text, let ends):
      return try await tag(account: name, with: text, kind, ends: ends)
    case .set(let entry, let region, let from, let until, let scope, let institution, let isChosen):
      let isBar = [.black, .suspension].contains(entry.kind)
      let links = isBar ? try await self.links(of: owner, to: name) : []
      let setting = AccountMethods.setStanding {
        $0.record = name
        $0.standing.kind = entry.kind
        $0.standing.number = entry.number
        $0.standing.place = region
        $0.standing.fromDate = from
        $0.standing.untilDate = until
        $0.standing.scope = scope
        $0.standing.institution = institution
        $0.standing.chosen = isChosen
      }
      return links.reduce(setting) { $1 + $0 }
    case .confirm(let entry, let reason):
      let step = AccountStandingStep(entry, of: name, reason: reason)
      return try await confirm(
        step, by: AccountMethods.confirmStanding, basedOn: version, as: person)
    case .end(let entry, let reason):
      return AccountMethods.endStanding { $0 = .init(entry, of: name, reason: reason) }
    case .move(let number):
      let step = AccountStandingStep((.enrolment, number), of: name, reason: "")
      return try await confirm(step, by: AccountMethods.moveEnrolment, basedOn: version)
    }
  }

  /// Lets a phone number or an insured person's code lead to an account, or ends that.
  package func tag(account name: String, with text: String, _ kind: AccountTag.Kind, ends: Bool)
    async throws -> Plan
  {
    let index = try await ledger.blindIndex(for: identity)
    let method = ends ? AccountMethods.endTag : AccountMethods.addTag
    return method {
      $0.record = name
      $0.tag.kind = kind
      $0.tag.tag = (kind == .phone ? index.phone(text) : index.insuredPerson(text)).hex
    }
  }

  /// Reports an entry of an account to another chain.
  package func share(
    _ entry: AccountChange.Entry, of owner: AccountOwner, over crossing: Crossing
  ) async throws -> (key: String, plan: Plan) {
    let name = try await account(of: owner)
    let entries = try await ledger.existing(AccountState.self, Accounts.asset(name)).standings
    guard let standing = entries.first(where: { ($0.kind, $0.number) == entry }) else {
      throw Objection("the account has no \(entry.kind) \(entry.number)")
    }
    let key = AccountContract.key(ofEntry: entry.kind, entry.number, of: name, suite: ledger.suite)
    let needsRelease = try await ledger.standing().settings.has(.decidedPackets)
    var crossing = crossing
    if needsRelease, entry.kind == .filing, crossing.policy == "default",
      let care = standing.careRegion
    {
      crossing.address(toRegion: care)
    }
    let plan = try await document(
      owner.document(standing), "standing.share", key: key, over: crossing)
    guard needsRelease else { return (key, plan) }
    let release = AccountMethods.shareStanding {
      $0.account = name
      $0.kind = entry.kind
      $0.number = entry.number
      $0.key = key
    }
    return (key, release + plan)
  }

  /// Refuses to set or confirm a standing payee's entry in another way than by typing it.
  package static func checkNoPayee(_ entry: AccountChange.Entry) throws {
    guard entry.kind == .benefit, PayeeNumber.matches(entry.number) else { return }
    throw Objection(
      "account.payee_not_typed: \(entry.number) is a standing payee: type its name and account "
        + "from the originals, with 'account payee'")
  }
}

extension AccountStandingStep {
  init(_ entry: AccountChange.Entry, of account: String, reason: String) {
    self.init()
    record = account
    kind = entry.kind
    number = entry.number
    self.reason = reason
  }
}

extension BlindIndex {
  fileprivate func tag(of owner: AccountOwner) -> String {
    switch owner {
    case .person(let number): person(number).hex
    case .unit(let code): unit(code).hex
    }
  }
}

extension AccountStanding {
  /// Whether it is the entry of a standing payee, which is no benefit.
  package var isOfPayee: Bool { kind == .benefit && PayeeNumber.matches(number) }
}
