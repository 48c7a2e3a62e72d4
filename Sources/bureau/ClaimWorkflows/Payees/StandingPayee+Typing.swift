internal import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
package import RecordWorkflows
internal import SwiftProtobuf
internal import Wire
internal import Wording

// Two members type a standing payee, one after the other, and its sealed archive is filed.

extension Session {
  /// Types the standing payee of a person or unit (发放账户维护). The first member's typing seals
  /// it, and the same from a second member confirms it.
  /// - Parameter replaces: Proposes it also while another member's different typing waits.
  /// - Returns: No plan if the ledger has this typing already.
  package func typePayee(
    _ payee: StandingPayee, of owner: AccountOwner, _ decision: Decision, replaces: Bool = false
  ) async throws -> (plan: Plan?, isConfirmed: Bool) {
    try await ledger.require(.payeeChecks)
    try owner.checkNumber()
    if RecordPerson.staff(decision.person ?? "") == nil {
      throw LedgerClientFault.foreseen("record.no_staff", "operator", decision.person ?? "none")
    }
    let indexes = try await ledger.blindIndexes(for: identity)
    let beneficiary = Beneficiary.tagged(owner.ownTags(indexes))
    let accounts = beneficiary.accounts(indexes)
    let states = try await values(AccountState.self, of: accounts)
    guard let asset = accounts.first(where: { states[$0]?.status == .open }),
      let account = states[asset], let index = indexes.first
    else {
      throw Objection(
        "account.no_account: no open account has this identity number or unit's code: check it, "
          + "or use 'account open'. A phone number or an insured person's code does not count here")
    }
    let book = try await payeeBooks(of: [beneficiary], indexes)[beneficiary] ?? PayeeBook()
    let waiting = book.proposed.last { $0.typing.use == payee.use }
    if let waiting, let proof = waiting.typing.proof(of: payee, by: identity.member, indexes) {
      guard waiting.by != identity.member else { return (nil, false) }
      let plan = AccountMethods.confirmStanding {
        $0.record = waiting.typing.owner
        $0.kind = .benefit
        $0.number = waiting.number
        $0.reason = proof
      }
      return (try await naming(decision.person, in: plan), true)
    }
    if let waiting, waiting.by != identity.member, !replaces {
      throw Objection(
        "account.other_payee: \(waiting.by) typed another name, account, bank or city: compare "
          + "them with the originals, then use --replace")
    }
    if waiting == nil, let current = book.current(payee.use),
      try await holds(current, as: payee, of: owner, indexes)
    {
      return (nil, true)
    }
    let existing = account.standings.last { entry in
      let numbers = [waiting?.number, book.current(payee.use)?.number]
      return entry.isOfPayee && entry.status != .ended && numbers.contains(entry.number)
    }
    let plan = try await propose(
      payee, of: owner, in: asset.key, at: existing?.place ?? account.facts.place,
      changing: existing?.number, by: decision.person, index)
    return (try await naming(decision.person, in: plan), false)
  }

  /// Whether a confirmed payee is this one, and can pay claims as it is.
  private func holds(
    _ current: ConfirmedPayee, as payee: StandingPayee, of owner: AccountOwner,
    _ indexes: [BlindIndex]
  ) async throws -> Bool {
    guard current.typing.proof(of: payee, by: current.confirmer, indexes) == current.proof,
      let head = try await archives(of: [current]).values.first,
      !head.contents(readableBy: identity.member).isEmpty
    else { return false }
    var beneficiaries = [Beneficiary.tagged(owner.ownTags(indexes))]
    if case .unit(let code) = owner {
      beneficiaries.append(.institution(BlindIndex.normalised(code)))
    }
    for beneficiary in beneficiaries
    where try await bounce(after: current, of: beneficiary, paying: (payee.name, payee.account))
      != nil
    {
      return false
    }
    return true
  }

  /// The archive, its readers, and the entry that waits for the second typing.
  private func propose(
    _ payee: StandingPayee, of owner: AccountOwner, in account: String, at region: String,
    changing number: String?, by person: String?, _ index: BlindIndex
  ) async throws -> Plan {
    let member = try await member()
    let new = PayeeNumber.new()
    var put = ArchivePut()
    put.draft.name = "\(region):\(new)"
    put.draft.operator = person ?? ""
    put.draft.subjects = RecordSubjects(
      Digest(hex: account) ?? .zero, part: owner.isUnit ? .unit : .person)
    put.facts.category = .matter
    put.facts.date = today.number
    put.facts.institution = member.organisation
    put.facts.matter.outcome = "发放账户维护"
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    let content = PlainContent(schema: 30, Array(try encoder.encode(payee)))
    let sealed = try ledger.prepare(
      "put", of: Archives.name, put, sealing: [content], owner: member, by: identity)
    var head = RecordHead()
    head.owner = member.id
    head.contents = try ArchivePut(serializedBytes: sealed.call.arguments).draft.contents.map {
      var content = $0
      content.sealer = member.id
      return content
    }
    let readers = try await payeeReaders(of: [Archives.asset(put.draft.name): head])
    let entry = AccountMethods.setStanding {
      $0.record = account
      $0.standing.kind = .benefit
      $0.standing.number = number ?? new
      $0.standing.place = region
      $0.standing.fromDate = today.number
      $0.standing.scope = PayeeTyping(payee, of: account, in: put.draft.name, index).scope
    }
    return readers.reduce(Plan(sealed), +) + entry
  }

  /// The calls by which the member lets those who name claims' payees read its payees' archives.
  func payeeReaders(of archives: [AssetID: RecordHead]) async throws -> [Plan] {
    let owned = archives.filter { $1.owner == identity.member }.sorted { $0.key.key < $1.key.key }
    guard !owned.isEmpty else { return [] }
    let organisation = try await member().organisation
    let standing = try await ledger.standing()
    let handlers = try await ledger.members(
      with: AccountContract.handler, for: organisation, standing)
    let reviewers = try await ledger.members(
      with: AccountContract.reviewer, for: organisation, standing)
    let colleagues = (handlers + reviewers.filter { !$0.roles.contains(AccountContract.handler) })
      .filter(\.isKeeper)
    return try owned.flatMap { asset, head in
      let missing = colleagues.filter { head.contents(readableBy: $0.id).isEmpty }
      return try ledger.readers(missing, of: asset, head, by: identity)
        .map { Plan(Archives.name, "addReader", $0) }
    }
  }

  /// The heads of those payees' archives that are still on file as they were typed.
  func archives(of payees: [ConfirmedPayee]) async throws -> [AssetID: RecordHead] {
    try await values(ArchiveState.self, of: payees.map { Archives.asset($0.typing.archive) })
      .filter { $1.status == .filed && $1.head.contents.count == 1 && $1.head.version == 1 }
      .mapValues(\.head)
  }
}
