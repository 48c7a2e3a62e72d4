package import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
internal import Documents
internal import Foundation
package import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wire
internal import Wording

// The owner of a claim or a batch lets in those who must see it, so that nobody has to ask.

extension RemoteLedger {
  /// The members in good standing who have a role, and whose organisation speaks for another one.
  package func members(with role: String, for organisation: String, _ standing: Standing)
    async throws
    -> [Member]
  {
    try await members().filter {
      $0.roles.contains(role) && !$0.isSuspended && !standing.roster.isSuspended($0.organisation)
        && standing.registers.speaks($0.organisation, for: organisation)
    }
  }

  /// The members of a batch's bank who can answer it.
  package func tellers(of bank: String, _ standing: Standing) async throws -> [Member] {
    let tellers = try await members(with: FundContract.bank, for: bank, standing)
    guard !tellers.isEmpty else {
      let code = standing.roster.contains(bank) ? "fund.no_teller" : "fund.unknown_bank"
      throw LedgerClientFault.foreseen(code, "facts.bank", bank)
    }
    return Array(tellers.prefix(FundContract.tellersMax))
  }

  /// Lets the reviewers of the owner's organisation read the contents of its records.
  /// - Parameter rules: The first version of the rules under which they need that.
  package func letReviewersRead(
    _ records: [AssetID], by identity: Identity, since rules: UInt64 = 2
  )
    async throws
  {
    var seen: Set<AssetID> = []
    let records = records.filter { seen.insert($0).inserted }
    guard !records.isEmpty else { return }
    let standing = try await standing()
    guard standing.settings.rulesVersion >= rules else { return }
    let owned = try await allValues(of: records).compactMap(\.self).filter { value in
      let head = Records.head(of: value.value)
      return head?.owner == identity.member && head?.contents.isEmpty == false
    }
    guard !owned.isEmpty else { return }
    let organisation = try await member(identity.member).organisation
    let reviewers = try await members(with: AccountContract.reviewer, for: organisation, standing)
    func missing(in head: RecordHead?) -> [Member] {
      reviewers.filter { head?.contents(readableBy: $0.id).isEmpty == true }
    }
    let lackingReaders = owned.filter { !missing(in: Records.head(of: $0.value)).isEmpty }
    var calls: [Transaction.Call] = []
    for (record, release) in try await zip(
      lackingReaders, headsToRelease(of: lackingReaders, by: identity))
    {
      let head = try release.get()
      calls += try readers(missing(in: head), of: record.asset, head, by: identity).map {
        prepare(record.asset.namespace, "addReader", $0).call
      }
    }
    try await add(readers: calls, by: identity)
  }

  /// Submits calls that add readers. A call that is done already is no failure.
  package func add(readers calls: [Transaction.Call], by identity: Identity) async throws {
    for calls in calls.chunks(of: 1_024) {
      for case .refused(let refused) in try await submit(calls, by: identity).map(\.outcome)
      where !refused.isDoneAlready { throw LedgerClientFault(refused) }
    }
  }

  /// Names the paying account of the member's batch, and who reads it once it is ordered.
  package func setTerms(of name: String, payer: String?, by identity: Identity) async throws {
    let standing = try await standing()
    let asset = Funds.asset(name)
    guard standing.settings.rulesVersion > 1,
      let batch = try await record(asset).record as? FundState
    else { return }
    let isOpen = batch.status == .generated && batch.head.owner == identity.member
    let tellers =
      try await isOpen ? members(with: FundContract.bank, for: batch.facts.bank, standing) : []
    let newTellers = tellers.prefix(FundContract.tellersMax).filter { member in
      !batch.custody.bank.contains { $0.member == member.id }
    }
    let changesPayer = payer != nil && payer != batch.account
    guard !newTellers.isEmpty || changesPayer else { return }
    let plan = try FundMethods.setTerms {
      $0.record = name
      $0.account = payer ?? ""
      $0.bank = try readers(newTellers, of: asset, batch.head, by: identity)
    }
    try await submitOne(PreparedCall(call: plan.calls[0], attachments: []), by: identity)
  }

  /// The owner's keys of a record, wrapped to each of the members.
  package func readers(
    _ members: [Member], of record: AssetID, _ head: RecordHead, by identity: Identity
  ) throws -> [RecordAddReader] {
    guard !members.isEmpty else { return [] }
    let keys = try head.contents(readableBy: identity.member).map {
      try dataKey(of: $0, for: identity)
    }
    return try members.map { member in
      try RecordAddReader.with {
        $0.record = record.key
        $0.member = member.id
        $0.keys = try keys.map { try SealedContent.wrap($0, to: member, suite: suite) }
      }
    }
  }
}

extension Plan {
  /// The member's records that its reviewers may read. Signing the plan gives them that right.
  var forReviewers: [AssetID] {
    get { sharing?.records ?? [] }
    set {
      sharing = Sharing(records: newValue) { records, session in
        try await session.ledger.letReviewersRead(records, by: session.identity, since: 1)
      }
    }
  }
}
