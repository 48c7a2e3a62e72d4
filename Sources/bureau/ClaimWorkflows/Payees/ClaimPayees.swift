package import BuiltinContracts
package import ChainWorkflows
package import Cryptography
package import Documents
internal import Foundation
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wire
package import Wording

extension ClaimNamePayee: StepArguments {}
extension ClaimConfirmBasis: StepArguments {}

/// Where a claim's money goes, as a member read it in the claimant's papers.
package struct PayeeEntry: Sendable {
  package var claim: String
  package let name: String
  package let account: String
  /// The payee's bank and its city, which an order with a bank profile needs.
  package let bank: String?
  package let city: String?
  /// The holder's relation to the patient. The first entry only records it; the confirmation's
  /// relation counts.
  package var relation: PayeeRelation?
  fileprivate var isFromTable: Bool = false
  /// The claim's version for which a standing payee was chosen.
  fileprivate var version: UInt32?

  /// - Throws: If no bank's file can hold the name or the account.
  package init(
    claim: String, name: String, account: String, bank: String? = nil, city: String? = nil
  ) throws {
    self.init(claim, try PayeeTable.holder(name, account, bank: bank, city: city, ofClaim: claim))
  }

  private init(_ claim: String, _ payee: Payee) {
    self.claim = claim
    name = payee.name
    account = payee.account
    bank = payee.bank
    city = payee.city
  }

  init(claim: String, version: UInt32, _ payee: StandingPayee) {
    self.claim = claim
    self.version = version
    name = payee.name
    account = payee.account
    bank = payee.bank
    city = payee.city
  }

  /// The entries of a table with the columns claims, name and account.
  /// - Parameter region: The region code of claims whose names lack one.
  /// - Parameter noted: Receives notes on which columns are read as what.
  package static func all(
    in file: [UInt8], region: String?, choices: TableChoices = TableChoices(),
    noted: (Note) -> Void = { _ in }
  ) throws -> [PayeeEntry] {
    let table = try PayeeTable(file, for: .holders, choices: choices)
    for note in table.notes { noted(note) }
    try table.checkNames()
    return try table.payees.flatMap { payee in
      try payee.claims.map { claim in
        guard claim.contains(":") || region != nil else {
          throw Objection.usage("'\(claim)' lacks its region code: write it, or give --place")
        }
        var entry = PayeeEntry(claim.inPlace(of: region ?? ""), payee)
        entry.isFromTable = true
        return entry
      }
    }
  }
}

/// The outcome of an entry.
package enum PayeeOutcome: Sendable {
  /// Another member must enter the same.
  case entered
  case confirmed
  case refused(Words)
}

extension Session {
  /// Calls under one signature.
  private static let payeesAtOnce: Int = 512
  private static let fundAsPayee: String = "医保基金"

  /// Enters each claim's payee, or confirms it if another member entered the same (收款账户).
  /// - Parameter replaces: Enters it also where the claim has another payee.
  /// - Returns: An outcome for each entry.
  @discardableResult
  package func namePayees(_ entries: [PayeeEntry], _ decision: Decision, replaces: Bool = false)
    async throws -> [PayeeOutcome]
  {
    let clerk = try await PayeeClerk(self, decision, replaces: replaces)
    var outcomes: [PayeeOutcome] = []
    for entries in entries.chunks(of: Self.payeesAtOnce) {
      let claims = try await ledger.messages(
        ClaimState.self, of: entries.map { Claims.asset($0.claim) })
      var planned = try await Array(zip(entries, claims)).mapOnAllCores { entry, claim in
        try clerk.plan(entry, claim ?? ClaimState())
      }
      for (index, claim) in claims.enumerated() {
        guard let claim, case .confirmed = planned[index].outcome,
          let reason = try await missingRelation(of: entries[index], claim, by: decision.person)
        else { continue }
        planned[index] = (nil, .refused(reason))
      }
      let plans = planned.compactMap(\.plan)
      var receipts =
        try await plans.isEmpty
        ? []
        : ledger.submit(
          plans.flatMap(\.calls), attachments: plans.flatMap(\.attachments), by: identity)[...]
      for (plan, outcome) in planned {
        if plan != nil, let receipt = receipts.popFirst().map(ReceiptOutcome.init), !receipt.done {
          outcomes.append(.refused(receipt.sentence))
        } else {
          outcomes.append(outcome)
        }
      }
    }
    return outcomes
  }

  /// The plan that enters or confirms one claim's payee, for a caller who submits or rehearses it.
  package func namePayee(
    _ entry: PayeeEntry, _ decision: Decision, replaces: Bool,
    parser: InvoiceParser = InvoiceParser()
  ) async throws -> (plan: Plan, isConfirmed: Bool) {
    let claim = try await ledger.existing(ClaimState.self, Claims.asset(entry.claim))
    let clerk = try await PayeeClerk(self, decision, replaces: replaces)
    switch try clerk.plan(entry, claim) {
    case (let plan?, .confirmed):
      if let relation = entry.relation, !claim.payee.confirmedBy.isEmpty,
        try await ledger.relation(ofPayee: claim, named: entry.claim) != relation
      {
        throw Objection(
          "claim.no_relation: the payee of \(entry.claim) was confirmed without this relation: "
            + "use 'claim annulReview', and make the claim again")
      }
      if let reason = try await missingRelation(of: entry, claim, by: decision.person, parser) {
        throw Objection(reason)
      }
      if entry.relation == .proxy { try await checkProxy(entry, by: decision.person) }
      return (plan, true)
    case (let plan?, _): return (plan, false)
    case (nil, _): throw Objection(PayeeClerk.differs(entry, claim))
    }
  }

  /// Says as a second handler that the claims' filings, tasks or payments are there.
  /// The decision has the version of a single claim, or the sum of all.
  /// - Returns: The refused claims.
  @discardableResult
  package func confirmBasis(ofClaims names: [String], _ decision: Decision) async throws -> [(
    claim: String, outcome: ReceiptOutcome
  )] {
    try await ledger.require(.payeeChecks)
    guard decision.basedOn == nil || names.count == 1 else {
      throw Objection.usage("--based-on is the version of one claim: give several their --total")
    }
    let step = ClaimMethods.confirmBasis.name
    if names.count == 1, decision.totalFen == nil {
      try requireVersion(for: step, with: Claims.asset(names[0]), decision)
    }
    let all = try await claims(named: names)
    if decision.basedOn == nil || decision.totalFen != nil {
      _ = try await checkTotal(of: all.amounts, for: step, decision)
    }
    var refused: [(String, ReceiptOutcome)] = []
    for claims in all.chunks(of: Self.payeesAtOnce) {
      let calls = claims.flatMap { name, claim in
        ClaimMethods.confirmBasis { decision.fill(&$0, name, claim.head) }.calls
      }
      let outcomes = try await ledger.submit(calls, by: identity).map(ReceiptOutcome.init)
      refused += zip(claims.map(\.name), outcomes).filter { !$1.done }
    }
    return refused
  }

  /// Gives each row the payee of its claims: their blindings, and name and account if it has none.
  /// - Parameter payer: The fund's account, for rows that lack a payee and pay nothing out.
  /// - Throws: If a row names another payee than its claim.
  package func complete(
    _ payees: [Payee], of batch: String, claims: [String: ClaimState], payer: String?
  )
    async throws -> [Payee]
  {
    let indexes =
      try await member().isKeeper ? ledger.blindIndexes(for: identity) : []
    var details: [String: ClaimPayeeDetails] = [:]
    var sealed: [String] = []
    for payee in payees {
      for name in payee.claims.map({ $0.inPlace(of: batch) }) {
        guard let claim = claims[name], claim.hasPayee else { continue }
        details[name] = claim.details(name, payee.name, payee.account, indexes, ledger.suite)
        if details[name] == nil { sealed.append(name) }
      }
    }
    for names in sealed.chunks(of: AuthorisationContract.Limit.records) {
      let use = try await open(names.map(ClaimContract.payee), for: "fund generate", by: nil)
      try await contents(of: names.map(ClaimContract.payee), under: use) { asset, file in
        details[asset.key] = try? ClaimPayeeDetails(strict: file, limit: Limits.valueBytes)
      }
    }
    return try payees.map { row in
      var payee = row
      let claimDetails = row.claims.map { details[$0.inPlace(of: batch)] }
      if payee.account.isEmpty, let first = claimDetails.compactMap(\.self).first {
        payee.name = first.name
        payee.account = first.account
        if payee.bank == nil, !first.bank.isEmpty {
          payee.bank = first.bank
          payee.city = first.city.isEmpty ? nil : first.city
        }
      }
      if payee.account.isEmpty, payee.amount <= .zero, let payer {
        payee.name = Self.fundAsPayee
        payee.account = payer
      }
      guard !payee.account.isEmpty else {
        throw Objection(
          "\(row.payment) has no payee: give its name and account in the table, or enter them "
            + "with 'claim payee'")
      }
      payee.blindings =
        claimDetails.allSatisfy { $0 == nil }
        ? [] : claimDetails.map { $0?.blinding.octets.hex ?? PayeeTable.noBlinding }
      try payee.check(of: batch, claims: claims, suite: ledger.suite)
      return payee
    }
  }
}

/// Makes the calls by which one member enters or confirms payees.
private struct PayeeClerk: Sendable {
  private let ledger: RemoteLedger
  private let identity: Identity
  private let member: Member
  private let treasurers: [Member]
  /// The index keys, the newest first.
  private let indexes: [BlindIndex]
  private let decision: Decision
  private let replaces: Bool

  init(_ session: Session, _ decision: Decision, replaces: Bool) async throws {
    let standing = try await session.ledger.require(.payeeChecks)
    ledger = session.ledger
    identity = session.identity
    member = try await session.member()
    treasurers = try await Array(
      ledger.members(with: FundContract.treasurer, for: member.organisation, standing)
        .prefix(ClaimContract.treasurersMax))
    indexes = try await ledger.blindIndexes(for: identity)
    self.decision = decision
    self.replaces = replaces
  }

  static func differs(_ entry: PayeeEntry, _ claim: ClaimState) -> Words {
    "claim.other_payee: \(claim.payee.enteredBy) entered another name or account for "
      + "\(entry.claim): compare them with the papers, then use --replace"
  }

  /// Confirms the claim's payee if the entry matches its commitment, and otherwise seals a new one.
  func plan(_ entry: PayeeEntry, _ claim: ClaimState) throws -> (plan: Plan?, outcome: PayeeOutcome)
  {
    var call = ClaimNamePayee()
    decision.fill(&call, entry.claim, claim.head)
    call.version = decision.basedOn ?? entry.version ?? call.version
    if let relation = entry.relation {
      call.reason = relation.statement + (call.reason.isEmpty ? "" : " " + call.reason)
    }
    if claim.details(entry.claim, entry.name, entry.account, indexes, ledger.suite) != nil {
      call.commitment = claim.payee.commitment
      let isOwnUnconfirmedEntry =
        claim.payee.confirmedBy.isEmpty && claim.payee.enteredBy == member.id
      // The first member may have written a table, so none confirms a person's account.
      if entry.isFromTable, !isOwnUnconfirmedEntry, claim.payee.confirmedBy.isEmpty,
        claim.facts.institution.isEmpty
      {
        let reason: Words =
          "a table does not confirm the payee of \(entry.claim): type it from the patient's "
          + "papers with 'claim payee', or review the claim in the workbench"
        return (nil, .refused(reason))
      }
      return (ClaimMethods.namePayee { $0 = call }, isOwnUnconfirmedEntry ? .entered : .confirmed)
    }
    guard !claim.hasPayee || replaces, let index = indexes.first else {
      return (nil, .refused(Self.differs(entry, claim)))
    }
    var details = ClaimPayeeDetails(
      entry.name, entry.account, blinding: index.payeeBlinding(ofClaim: entry.claim))
    details.bank = entry.bank ?? ""
    details.city = entry.city ?? ""
    let suite = ledger.suite
    let sealed = try SealedContent(
      sealing: details.encoded, schema: ClaimContract.payeeSchema,
      of: ClaimContract.payee(of: entry.claim), chainID: ledger.genesis.lineageID, by: identity,
      suite: suite)
    call.commitment = details.commitment(suite: suite).data
    call.sealed = try sealed.wire(owner: member, suite: suite)
    call.treasurers = try treasurers.map {
      try SealedContent.wrap(sealed.dataKey, to: $0, suite: suite)
    }
    return (ClaimMethods.namePayee(call, sealing: sealed), .entered)
  }
}

extension ClaimPayeeDetails {
  fileprivate init(_ name: String, _ account: String, blinding: [UInt8]) {
    self.init()
    self.name = name
    self.account = account
    self.blinding = blinding.data
  }
}

extension ClaimState {
  /// The details of the claim's payee, if it has this name and account. Nothing is opened for that.
  package func details(
    _ claim: String, _ name: String, _ account: String, _ indexes: [BlindIndex],
    _ suite: any CryptoSuite
  ) -> ClaimPayeeDetails? {
    indexes.map { ClaimPayeeDetails(name, account, blinding: $0.payeeBlinding(ofClaim: claim)) }
      .first { $0.commitment(suite: suite) == payee.commitment.octets }
  }
}

extension Payee {
  /// Refuses unless the row has the name and account to which each of its claims commits.
  package func check(of batch: String, claims all: [String: ClaimState], suite: any CryptoSuite)
    throws
  {
    for (index, claim) in claims.map({ $0.inPlace(of: batch) }).enumerated() {
      guard let known = all[claim], known.hasPayee else { continue }
      let blinding = blindings.dropFirst(index).first.flatMap { [UInt8](hex: $0) } ?? []
      let rowDetails = ClaimPayeeDetails(name, account, blinding: blinding)
      guard blinding.isEmpty || rowDetails.commitment(suite: suite) != known.payee.commitment.octets
      else {
        continue
      }
      throw Objection(
        "fund.other_payee: \(payment) pays \(name) \(account), which is not the payee of claim "
          + "\(claim): correct the table, or change the payee with 'claim payee'")
    }
  }
}
