internal import Cryptography
package import LedgerModel
internal import Wire

// FU10, FU11. What a batch must have before it is reviewed and ordered.

extension FundContract {
  /// The schema of a sealed payee table.
  package static let tableSchema: UInt32 = 50

  /// Most members of a bank that a batch names.
  package static let tellersMax: Int = 32

  /// FU10. The owner names the paying account, and wraps the table's key to the bank's members.
  static let setTerms: Method = Method(
    "setTerms", roles: [treasurer], arguments: FundSetTerms.self,
    touches: { call in [batch(call.record)] },
    derives: { call, _ in call.bank.prefix(tellersMax).map { Member.asset($0.member) } },
    perform: { (call, scope) throws(Refusal) in
      try call.bank.map(\.member).checkNames("bank", in: 0...tellersMax)
      let (asset, before) = try scope.record(call.record, of: batches, for: .owner)
      var batch = before
      if !call.account.isEmpty {
        try call.account.checkAccount()
        batch.account = call.account
      }
      for teller in call.bank
      where !batch.custody.bank.contains(where: { $0.member == teller.member }) {
        try scope.check(teller, of: batch)
        batch.custody.bank.append(scope.reader(teller.member, keys: teller.keys))
      }
      guard batch != before else {
        throw Refusal(Records.duplicate, field: "record", value: call.record)
      }
      try batch.checkStatus(in: [.generated])
      guard batch.custody.bank.count <= tellersMax else {
        throw Refusal(.tooLarge, field: "bank", value: "\(batch.custody.bank.count)")
      }
      try scope.write(batch, of: batches, at: asset, "setTerms", details: call)
    }
  ).since(2)

  /// FU11. A treasurer pays although payees were suspended, or a reviewer agrees to that.
  static let overrule: Method = Method(
    "override", roles: [treasurer, AccountContract.reviewer], arguments: FundStop.self,
    touches: { call in [batch(call.record)] },
    derives: { call, _ in call.payments.prefix(Limit.perCall).map(payment) },
    perform: { (call, scope) throws(Refusal) in
      try call.checkReason()
      try call.payments.checkNames("payments", in: 0...Limit.perCall)
      var (asset, batch) = try scope.record(call.record, of: batches, for: .role(treasurer))
      try batch.checkStatus(in: open)
      let (own, other) =
        scope.caller.roles.contains(treasurer)
        ? ("override", "agreement") : ("agreement", "override")
      if !call.payments.isEmpty {
        try scope.checkSecond(call.operator, after: batch.head.persons.of(other))
        scope.add(call.operator, to: &batch.head.persons, for: own)
      }
      for name in call.payments {
        var state = try scope.payment(name, of: call.record)
        if scope.caller.roles.contains(treasurer) {
          state.overrideBy = scope.caller.id
        } else {
          state.overrideReviewer = scope.caller.id
        }
        try scope.write(state, of: payments, at: payment(name), "override", details: call)
      }
      batch.warnings.overrides += 1
      try scope.write(batch, of: batches, at: asset, "override", details: call)
    }
  ).since(2)

  static let unconfirmed: Refusal.Code = Refusal.Code(
    "fund.unconfirmed",
    "two members enter the payee with 'claim payee'; a second handler runs 'claim confirm-basis'")
  static let noTerms: Refusal.Code = Refusal.Code(
    "fund.no_terms", "this chain reviews payees: run 'fund generate' with a table and --account")
  static let noTeller: Refusal.Code = Refusal.Code(
    "fund.no_teller",
    "the bank needs a member with the role 'bank', whom the owner names with 'fund add-reader'")
}

extension Method {
  /// `generate`, which under `payees` needs a table.
  var tyingTable: Method {
    amended(in: 2, FundGenerate.self) { (call, scope, generate) throws(Refusal) in
      try generate(&scope)
      let schema = call.draft.contents.first?.schema
      guard schema == FundContract.tableSchema || !scope.has(.payees) else {
        throw Refusal(FundContract.noTerms, field: "draft.contents", value: "no payee table")
      }
      try scope.revise(FundContract.batch(call.draft.name)) { (batch: inout FundState) in
        batch.custody.tied = true
      }
    }
  }

  /// `add`, which pays only claims that are vouched for.
  var checkingPayees: Method {
    amended(in: 2, FundAdd.self) { (call, scope, add) throws(Refusal) in
      try add(&scope)
      var businesses: [ClaimFacts.Business] = []
      for entry in call.payments where scope.eventCount(of: FundContract.payment(entry.name)) == 0 {
        for name in entry.claims {
          let claim = try scope.record(name, of: ClaimContract.claims).1
          if scope.has(.payeeChecks) {
            try claim.checkPayable(
              named: name, underPayees: scope.has(.payees), isPaid: entry.amountFen > 0)
          }
          businesses.append(claim.facts.business)
        }
      }
      try scope.revise(FundContract.batch(call.record)) { (batch: inout FundState) in
        batch.note(businesses)
      }
    }
  }

  /// `accept`, which under `payees` needs the paying account.
  var needingAccount: Method {
    amended(in: 2, RecordStep.self) { (call, scope, accept) throws(Refusal) in
      try accept(&scope)
      let batch = try scope.record(call.record, of: FundContract.batches).1
      guard !batch.account.isEmpty || !scope.has(.payees) else {
        throw Refusal(FundContract.noTerms, field: "account", value: "none")
      }
    }
  }

  /// A review, which under `payees` needs the right to open the table.
  var reviewingTable: Method {
    worked(on: FundContract.batches, .reviews).amended(in: 2, RecordStep.self) {
      (call, scope, review) throws(Refusal) in
      try review(&scope)
      let head = try scope.record(call.record, of: FundContract.batches).1.head
      guard !scope.has(.payees) || !head.contents(readableBy: scope.caller.id).isEmpty else {
        throw Refusal(Records.notReader, field: "member", value: scope.caller.id)
      }
    }
  }

  /// `order`, which lets the bank read. A batch that no member can answer is not ordered.
  var needingTeller: Method {
    amended(
      in: 2, RecordStep.self,
      derives: { call, state in
        let batch = FundContract.batches.record(in: state(FundContract.batch(call.record)))
        return batch?.readersOnceOrdered.map { Member.asset($0.member) } ?? []
      },
      perform: { (call, scope, order) throws(Refusal) in
        try order(&scope)
        let (asset, batch) = try scope.record(call.record, of: FundContract.batches)
        let readers = batch.readersOnceOrdered
        let members = readers.compactMap { try? scope.member($0.member, field: "readers") }
        guard members.contains(where: { scope.canAnswer($0, batch) }) else {
          throw Refusal(FundContract.noTeller, field: "facts.bank", value: batch.facts.bank)
        }
        try scope.revise(asset) { (batch: inout FundState) in
          batch.head.readers = readers
          batch.custody.bank = []
        }
      })
  }
}

extension CallScope {
  fileprivate func canAnswer(_ member: Member, _ batch: FundState) -> Bool {
    member.roles.contains(FundContract.bank)
      && standing.registers.speaks(member.organisation, for: batch.facts.bank)
      && (try? member.checkStanding(atMs: timeMs, roster: standing.roster)) != nil
  }

  fileprivate func check(_ teller: RecordAddReader, of batch: FundState) throws(Refusal) {
    let member = try member(teller.member, field: "bank.member")
    guard canAnswer(member, batch) else {
      throw Refusal(FundContract.noTeller, field: "bank.member", value: member.id)
    }
    guard teller.keys.count == batch.head.contents.count else {
      throw Refusal(Records.wrappedKey, field: "bank.keys", value: "\(teller.keys.count)")
    }
    for key in teller.keys { try check(key, recipient: member, field: "bank.keys") }
  }
}

extension FundState: Worked {
  var reviewCount: Int { [.reviewed: 1, .rechecked: 2, .approved: 3][status] ?? 0 }

  fileprivate var readersOnceOrdered: [RecordReader] {
    head.readers + custody.bank.filter { head.reader($0.member) == nil }
  }
}

extension ClaimState {
  /// Refuses a claim that may not enter a payment.
  /// - Parameter isPaid: Whether money leaves by that payment.
  package func checkPayable(named name: String, underPayees: Bool, isPaid: Bool) throws(Refusal) {
    if let payment = overpaid.first {
      throw Refusal(FundContract.notApproved, field: "claim/\(name)", value: "paid in \(payment)")
    }
    if let cause = debt.causes.first {
      throw Refusal(
        FundContract.notApproved, field: "claim/\(name)", value: "\(cause) ended or is disputed")
    }
    guard isPaid else { return }
    guard !payee.confirmedBy.isEmpty || !underPayees && !payee.late else {
      throw Refusal(FundContract.unconfirmed, field: "claim/\(name)", value: "payee")
    }
    guard !underPayees || !facts.restsOnName || !basisConfirmedBy.isEmpty else {
      throw Refusal(FundContract.unconfirmed, field: "claim/\(name)", value: "basis")
    }
  }
}

extension String {
  /// The digits of a bank account.
  func checkAccount() throws(Refusal) {
    guard 10...32 ~= utf8.count, utf8.allSatisfy({ 0x30...0x39 ~= $0 }) else {
      throw Refusal(Records.malformed, field: "account", value: self)
    }
  }
}

extension FundState {
  /// The lines of business of a batch that pays several; its facts name only the first. A batch of
  /// version 1 shows them by its items, unless its claims have items of their own.
  package var mixedBusinesses: [String] {
    guard businesses.isEmpty else { return businesses }
    let named = ClaimFacts.Business.allCases.filter { business in
      items.contains { $0.item == "\(business)" }
    }
    return named.count > 1 ? named.map(\.schemaName) : []
  }

  /// FU2. Keeps the lines of business of its claims, once one differs from that of its facts.
  fileprivate mutating func note(_ added: [ClaimFacts.Business]) {
    let all = ClaimFacts.Business.allCases.filter {
      $0 == facts.business || added.contains($0) || businesses.contains($0.schemaName)
    }
    if all.count > 1 { businesses = all.map(\.schemaName) }
  }
}

extension ClaimFacts.Business {
  /// As the schema writes it, such as `MAKE_UP`.
  fileprivate var schemaName: String { Schema.name(ofStatus: "\(self)") }
}
