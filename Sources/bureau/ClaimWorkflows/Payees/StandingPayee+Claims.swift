internal import BuiltinContracts
package import ChainWorkflows
package import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
package import RecordWorkflows
internal import Wire
internal import Wording

// A claim can take its payee from a standing payee. That entry has two authors, so neither member
// types it again (CL11).

extension Session {
  /// The entry that a claim gets from its standing payee, for `namePayee`.
  /// - Parameters:
  ///   - owner: Whose claim it is by the papers. A claim without invoices needs that.
  ///   - replaces: Takes it also for a claim that has, or had, another payee.
  package func standingPayee(
    ofClaim name: String, for owner: AccountOwner?, by person: String?, replaces: Bool
  ) async throws -> PayeeEntry {
    _ = try await ledger.existing(ClaimState.self, Claims.asset(name))
    return try await standingPayees(ofClaims: [name], for: owner, by: person, replaces: replaces)[0]
      .get()
  }

  /// For each claim, the entry that it gets from its standing payee, or why it gets none.
  package func standingPayees(
    ofClaims names: [String], for owner: AccountOwner? = nil, by person: String?, replaces: Bool
  ) async throws -> [Result<PayeeEntry, Objection>] {
    guard !names.isEmpty else { return [] }
    let indexes = try await ledger.blindIndexes(for: identity)
    let claims = try await ledger.allValues(of: names.map(Claims.asset))
    let states = claims.map { ClaimState(stored: $0?.value) ?? ClaimState() }
    let beneficiaries = names.indices.map { index in
      Result { () throws(Objection) in
        try Beneficiary(
          of: states[index].facts, claims[index]?.subjects, named: names[index], owner, indexes)
      }
    }
    let uses = try await payeeUses(of: states.map(\.facts))
    let needs = zip(beneficiaries, uses).map { beneficiary, use in
      beneficiary.map { PayeeNeeded(of: $0, use: use) }
    }
    let payees = try await open(needs.compactMap { try? $0.get() }, by: person, indexes)
    let changed = replaces ? [] : try await ledger.withSeveralPayees(among: names)
    return names.indices.map { index in
      needs[index].flatMap { payees[$0] ?? .failure($0.lack) }.flatMap { payee in
        let name = names[index]
        let claim = states[index]
        let isSame = claim.details(name, payee.name, payee.account, indexes, ledger.suite) != nil
        // One member's --replace must not have the next one confirm that unawares.
        let awaitsSecond = claim.payee.confirmedBy.isEmpty && changed.contains(name)
        guard replaces || !claim.hasPayee || (isSame && !awaitsSecond) else {
          return .failure(
            Objection(
              "claim.other_payee: \(name) has or had another payee, typed or standing: type that "
                + "one, or have both members take the present standing payee with --replace"))
        }
        return .success(PayeeEntry(claim: name, version: claim.head.version, payee))
      }
    }
  }

  /// Each claim's use. A correction has the use of the claim that it corrects.
  private func payeeUses(of claims: [ClaimFacts]) async throws -> [PayeeUse] {
    let corrected = try await values(
      ClaimState.self, of: claims.filter { !$0.corrects.isEmpty }.map { Claims.asset($0.corrects) })
    return claims.map { facts in
      let original = facts.corrects.isEmpty ? nil : corrected[Claims.asset(facts.corrects)]
      return PayeeUse(original?.facts ?? facts)
    }
  }

  /// Opens the payees that are confirmed, and compares each with both of its typings.
  private func open(_ needs: [PayeeNeeded], by person: String?, _ indexes: [BlindIndex])
    async throws -> [PayeeNeeded: Result<StandingPayee, Objection>]
  {
    let books = try await payeeBooks(of: needs.map(\.beneficiary), indexes)
    var seen: Set<PayeeNeeded> = []
    let current = needs.filter { seen.insert($0).inserted }.compactMap { need in
      books[need.beneficiary]?.current(need.use).map { (need: need, payee: $0) }
    }
    let heads = try await archives(of: current.map(\.payee))
    for plans in try await payeeReaders(of: heads).chunks(of: Self.readersAtOnce)
    where dryRun == nil {
      _ = try await ledger.submit(plans.flatMap(\.calls), by: identity)
    }
    let readable = heads.filter { !$1.contents(readableBy: identity.member).isEmpty }
    var sealed: [String: StandingPayee] = [:]
    for part in readable.keys.sorted(by: { $0.key < $1.key })
      .chunks(of: AuthorisationContract.Limit.records)
    {
      try await contents(of: part, under: open(part, for: "claim payee", by: person)) {
        sealed[$0.key] = try? JSONDecoder().decode(StandingPayee.self, from: Data($1))
      }
    }
    let results = try await each(of: current) {
      [sealed] session, entry -> Result<StandingPayee, Objection> in
      let typing = entry.payee.typing
      let asset = Archives.asset(typing.archive)
      if let head = heads[asset], readable[asset] == nil {
        return .failure(
          Objection(
            "record.not_reader: \(session.identity.member) cannot open the standing payee "
              + "\(asset): \(head.owner) must run this command first, or 'archive add-reader'"))
      }
      guard let payee = sealed[typing.archive],
        typing.proof(of: payee, by: entry.payee.confirmer, indexes) == entry.payee.proof
      else {
        return .failure(
          Objection(
            "account.payee_not_typed: \(asset) is not the payee that two members typed: both "
              + "type it again, with 'account payee'"))
      }
      guard
        let bounced = try await session.bounce(
          after: entry.payee, of: entry.need.beneficiary, paying: (payee.name, payee.account))
      else { return .success(payee) }
      return .failure(
        Objection(
          "account.payee_bounced: payment \(bounced) to the standing payee came back: two members "
            + "type the right account with 'account payee', also if it is the same"))
    }
    return Dictionary(uniqueKeysWithValues: zip(current.map(\.need), results))
  }

  private static let readersAtOnce: Int = 512
}

/// The standing payee that a claim needs: whose it is, and for which use.
private struct PayeeNeeded: Hashable, Sendable {
  let beneficiary: Beneficiary
  let use: PayeeUse

  init(of beneficiary: Beneficiary, use: PayeeUse) {
    self.beneficiary = beneficiary
    self.use = use
  }

  var lack: Objection {
    Objection(
      "account.no_payee: the claimant has no confirmed standing payee for \(use.rawValue): two "
        + "members type one with 'account payee', or give this claim's name and account")
  }
}

extension Beneficiary {
  /// One handler names a claim's subjects. So they count only as far as something else binds them:
  /// the invoices, or the papers in the hands of each member who takes the payee.
  fileprivate init(
    of facts: ClaimFacts, _ subjects: RecordSubjects?, named name: String, _ owner: AccountOwner?,
    _ indexes: [BlindIndex]
  ) throws(Objection) {
    let tags = subjects?.tags ?? []
    let stated = owner?.ownTags(indexes)
    let claimantTags = facts.institution.isEmpty ? tags : indexes.map { $0.unit(facts.institution) }
    if let stated, !claimantTags.contains(where: stated.contains) {
      throw Objection(
        "claim.other_payee: \(name) is not the claim of this person or unit: check the number, or "
          + "return the claim")
    }
    if !facts.institution.isEmpty, facts.invoices.isEmpty {
      self = .institution(facts.institution)
      return
    }
    guard facts.institution.isEmpty, Set(tags).count == 1,
      facts.invoices.isEmpty || subjects?.namesOnlyPatient == true
    else {
      throw Objection(
        "claim.other_payee: \(name) does not name exactly one person or unit: type its payee's "
          + "name and account from the papers")
    }
    guard stated != nil || !facts.invoices.isEmpty else {
      throw Objection.usage(
        "\(name) has no invoice that shows whose it is: give --person or --unit from its papers")
    }
    self = .tagged(stated ?? [tags[0]])
  }
}

extension RecordSubjects {
  package var tags: [Digest] { subjects.compactMap { Digest($0.tag.octets) } }
}
