internal import BuiltinContracts
internal import ChainWorkflows
package import Cryptography
package import Documents
internal import Foundation
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wire
internal import Wording

// Standing payees (发放账户), as the trail of an account proves them (accounts.A13).

/// The claims for which a standing payee is meant.
package enum PayeeUse: String, CaseIterable, Codable, Sendable {
  case medical = "医疗"
  case maternity = "生育"

  package init(typed word: String, as field: String) throws {
    guard let use = Self.allCases.first(where: { [$0.rawValue, "\($0)"].contains(word) }) else {
      throw Objection.usage("\(field) is '\(word)': use medical (医疗) or maternity (生育)")
    }
    self = use
  }

  init(_ facts: ClaimFacts) {
    let isMaternity = [.maternity, .allowance].contains(facts.business) || facts.insurance == "510"
    self = isMaternity ? .maternity : .medical
  }
}

/// The bank account to which a person's or unit's money goes: the content of its sealed archive.
package struct StandingPayee: Codable, Equatable, Sendable {
  let use: PayeeUse
  let name: String
  let account: String
  let bank: String?
  let city: String?

  /// - Throws: If no bank's file can hold the name or the account.
  package init(
    for use: PayeeUse, name: String, account: String, bank: String? = nil, city: String? = nil
  ) throws {
    let payee = try PayeeTable.holder(name, account, bank: bank, city: city, ofClaim: "1")
    self.use = use
    self.name = payee.name
    self.account = payee.account
    self.bank = payee.bank
    self.city = payee.city
  }
}

/// One member's typing of a standing payee, as the scope of its entry has it.
package struct PayeeTyping: Sendable {
  private static let word: Substring = "发放账户"
  private static let proofWord: String = "typed again: "

  /// The name of the account that has the entry.
  let owner: String
  let use: PayeeUse
  let archive: String
  /// The commitments to name and account, and to these with bank and city.
  private var commitments: [String] = []

  init(_ payee: StandingPayee, of owner: String, in archive: String, _ index: BlindIndex) {
    self.owner = owner
    use = payee.use
    self.archive = archive
    commitments = [mark([payee.name, payee.account], index), mark(payee.fields, index)]
  }

  /// - Returns: `nil` for any other entry.
  init?(_ entry: AccountStanding, of owner: String) {
    let parts = entry.scope.split(separator: " ")
    guard entry.isOfPayee, parts.count == 5, parts[0] == Self.word,
      let use = PayeeUse(rawValue: String(parts[1])),
      AssetID(named: "\(Archives.name)/\(parts[2])") != nil
    else { return nil }
    self.owner = owner
    self.use = use
    archive = String(parts[2])
    commitments = parts[3...].map(String.init)
  }

  var scope: String {
    ([String(Self.word), use.rawValue, archive] + commitments).joined(separator: " ")
  }

  /// Whether it has this name and account. Nothing is opened for that.
  package func names(_ name: String, _ account: String, _ indexes: [BlindIndex]) -> Bool {
    indexes.contains { mark([name, account], $0) == commitments[0] }
  }

  /// Whether it has this name and account at another bank. A payee that names no bank has none.
  package func hasOtherBank(than payee: Payee, _ indexes: [BlindIndex]) -> Bool {
    guard let bank = payee.bank else { return false }
    let city = payee.city ?? ""
    return ![[bank, city], [bank, ""], ["", city], ["", ""]].contains { routing in
      indexes.contains { mark([payee.name, payee.account] + routing, $0) == commitments[1] }
    }
  }

  /// The reason with which a member confirms it. Only the payee's details give that text, and it
  /// fits no other typing or member.
  /// - Returns: `nil` if the payee differs from the typed one.
  func proof(of payee: StandingPayee, by member: String, _ indexes: [BlindIndex]) -> String? {
    indexes.first { PayeeTyping(payee, of: owner, in: archive, $0).scope == scope }
      .map { Self.proofWord + mark(payee.fields + [member], $0) }
  }

  fileprivate static func isProof(_ reason: String) -> Bool { reason.hasPrefix(proofWord) }

  private func mark(_ fields: [String], _ index: BlindIndex) -> String {
    index.standingPayee([owner, use.rawValue, archive] + fields).hex
  }
}

extension StandingPayee {
  fileprivate var fields: [String] { [name, account, bank ?? "", city ?? ""] }
}

/// A typing with the entry that holds it, and its author.
struct ProposedPayee: Sendable {
  let typing: PayeeTyping
  let number: String
  let by: String
}

/// A typing that a second member's has confirmed.
package struct ConfirmedPayee: Sendable {
  package let typing: PayeeTyping
  let number: String
  let confirmer: String
  let proof: String
  package let height: UInt64
  let year: UInt32
  /// Whether its entry has ended, or says something else now.
  var hasEnded: Bool = false
}

/// The standing payees that one organisation has typed for a person or unit.
///
/// An entry's value does not show how it was confirmed, so they are taken from the trail.
package struct PayeeBook: Sendable {
  /// The confirmed payees, the oldest first.
  package private(set) var confirmed: [ConfirmedPayee] = []
  private(set) var proposed: [ProposedPayee] = []

  package init() {}

  /// The payee in force. Only the newest counts, so that nobody brings an older one back by ending
  /// it.
  package func current(_ use: PayeeUse) -> ConfirmedPayee? {
    confirmed.last { $0.typing.use == use }.flatMap { $0.hasEnded ? nil : $0 }
  }

  /// Applies one event of the account's trail.
  /// - Parameter isAuthor: Whether the word of a member with an operator counts.
  fileprivate mutating func take(_ event: AssetEvent, isAuthor: (String, String) -> Bool) {
    switch event.operation {
    case AccountMethods.setStanding.name:
      guard let call = AccountSetStanding(stored: event.details), call.standing.isOfPayee else {
        return
      }
      let number = call.standing.number
      proposed.removeAll { $0.number == number }
      guard isAuthor(event.actor, call.operator),
        let typing = PayeeTyping(call.standing, of: event.asset.key),
        // Setting an entry as it is withdraws its change.
        !confirmed.contains(where: { $0.typing.scope == typing.scope })
      else { return }
      proposed.append(ProposedPayee(typing: typing, number: number, by: event.actor))
    case AccountMethods.confirmStanding.name, AccountMethods.endStanding.name:
      guard let step = AccountStandingStep(stored: event.details), step.kind == .benefit else {
        return
      }
      let proposal = proposed.first { $0.number == step.number }
      proposed.removeAll { $0.number == step.number }
      for index in confirmed.indices where confirmed[index].number == step.number {
        confirmed[index].hasEnded = true
      }
      guard let proposal, event.operation == AccountMethods.confirmStanding.name,
        isAuthor(event.actor, step.operator), PayeeTyping.isProof(step.reason)
      else { return }
      confirmed.append(
        ConfirmedPayee(
          typing: proposal.typing, number: step.number, confirmer: event.actor, proof: step.reason,
          height: event.height, year: LedgerDay(atMs: event.timeMs).year))
    case Annulment.method: self = PayeeBook()
    default: break
    }
  }
}

/// The recipient of a payment, by the contract's rule: an institution, or else a tag.
package enum Beneficiary: Hashable, Sendable {
  case institution(String)
  case tagged([Digest])

  /// The recipient's own accounts only. A further tag leads wherever one registrar says.
  func accounts(_ indexes: [BlindIndex]) -> [AssetID] {
    switch self {
    case .institution(let code): indexes.map { AccountContract.asset(of: $0.unit(code)) }
    case .tagged(let tags): tags.map(AccountContract.asset(of:))
    }
  }

  fileprivate func payments(in year: UInt32) -> [AssetID] {
    switch self {
    case .institution(let code): [Payments.list(of: "institution", code, "\(year)")]
    case .tagged(let tags): tags.map { Records.list(of: Payments.name, tag: $0.bytes, year: year) }
    }
  }
}

extension Session {
  /// The books of those who ever had a standing payee, as the member's organisation keeps them.
  package func payeeBooks(of all: [Beneficiary], _ indexes: [BlindIndex]) async throws
    -> [Beneficiary: PayeeBook]
  {
    var seen: Set<Beneficiary> = []
    let all = all.filter { seen.insert($0).inserted }
    let states = try await values(AccountState.self, of: all.flatMap { $0.accounts(indexes) })
    let owners = all.map { beneficiary in
      let accounts = beneficiary.accounts(indexes).filter {
        states[$0]?.standings.contains(where: \.isOfPayee) == true
      }
      return (beneficiary: beneficiary, accounts: accounts)
    }.filter { !$0.accounts.isEmpty }
    guard !owners.isEmpty else { return [:] }
    let organisation = try await member().organisation
    let standing = try await ledger.standing()
    let colleagues = Set(
      try await ledger.members().filter {
        standing.registers.speaks(organisation, for: $0.organisation)
      }
      .map(\.id))
    let needsStaff = standing.settings.safeguards.contains(.staff)
    let books = try await each(of: owners.map(\.accounts)) { session, accounts in
      var events: [AssetEvent] = []
      for account in accounts { events += try await session.ledger.events(of: account, since: 0) }
      var book = PayeeBook()
      for event in events.sorted(by: { ($0.height, $0.sequence) < ($1.height, $1.sequence) }) {
        book.take(event) { member, person in
          colleagues.contains(member) && (!needsStaff || RecordPerson.staff(person) != nil)
        }
      }
      return book
    }
    return Dictionary(uniqueKeysWithValues: zip(owners.map(\.beneficiary), books))
  }

  /// A payment to this payee that the bank has returned (退票) since its confirmation.
  package func bounce(
    after payee: ConfirmedPayee, of beneficiary: Beneficiary, paying details: NamedAccount
  )
    async throws -> String?
  {
    let years = (payee.year - 1)...max(payee.year, thisYear)
    let lists = try await visible(years.flatMap(beneficiary.payments)).values.map(\.asset)
    for value in try await ledger.records(of: Payments.name, in: lists).records {
      guard let payment = FundPaymentState(stored: value.value), payment.facts.amountFen > 0,
        payment.status == .bounced || payment.unapplied.status == .bounced,
        try await ledger.events(of: value.asset, since: payee.height)
          .contains(where: { ["report", "correct"].contains($0.operation) }),
        let claim = payment.facts.claims.first,
        try await mayHavePaid(details, for: claim)
      else { continue }
      return value.asset.key
    }
    return nil
  }

  /// Whether a claim ever had this payee, or had none and was paid by a batch's table.
  private func mayHavePaid(_ details: NamedAccount, for name: String) async throws -> Bool {
    let commitments = try await ledger.payeeSteps(of: name).map(\.commitment)
    let indexes = try await ledger.blindIndexes(for: identity)
    return commitments.isEmpty
      || commitments.contains { commitment in
        ClaimState.with { $0.payee.commitment = commitment }
          .details(name, details.name, details.account, indexes, ledger.suite) != nil
      }
  }
}

/// A bank account with its holder's name.
package typealias NamedAccount = (name: String, account: String)
