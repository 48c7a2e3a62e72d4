package import Cryptography
package import LedgerModel
internal import Wire

// CL11, CL12. The claim says where its money goes, and two members vouch for that.

extension ClaimContract {
  /// The schema of a sealed `ClaimPayeeDetails`.
  package static let payeeSchema: UInt32 = 61

  /// Most treasurers to whom a payee is sealed.
  package static let treasurersMax: Int = 32

  /// The statuses before a payment.
  private static let unpaid: [ClaimState.Status] = [
    .submitted, .accepted, .assessed, .reviewed, .approved,
  ]

  static let payees: RecordKind<ClaimPayeeState> = RecordKind(
    name: "payee", registers: [name, FundContract.name], date: { _ in 0 },
    isInForce: { _ in false }, sums: [], isListed: false)

  static var payeeAssets: [AssetKind] {
    payees.assets.map { kind in
      var kind = kind
      kind.since = 2
      return kind
    }
  }

  /// The asset in which a claim's payee is sealed.
  package static func payee(of claim: String) -> AssetID { payees.asset(claim) }

  /// CL11. One member enters the payee, and another confirms it by entering the same.
  static let namePayee: Method = Method(
    "namePayee", roles: [AccountContract.handler, AccountContract.reviewer],
    arguments: ClaimNamePayee.self,
    touches: { call in [asset(call.record), payee(of: call.record)] },
    derives: { call, _ in call.treasurers.prefix(treasurersMax).map { Member.asset($0.recipient) }
    },
    perform: { (call, scope) throws(Refusal) in
      try call.checkReason()
      guard call.commitment.count == Digest.byteCount else {
        throw Refusal(Records.malformed, field: "commitment", value: "\(call.commitment.count)")
      }
      var (asset, claim) = try scope.claim(call, in: unpaid)
      claim.workers = claim.knownWorkers
      if claim.payee.commitment == call.commitment {
        try scope.confirmPayee(call, of: &claim)
      } else {
        try scope.enterPayee(call, of: &claim)
      }
      var details = call
      details.clearSealed()
      details.treasurers = []
      try scope.write(claim, of: claims, at: asset, "namePayee", details: details)
    }
  ).since(2)

  /// CL12. A second handler has seen the filing, task or payment that a claim names.
  static let confirmBasis: Method = Method(
    "confirmBasis", roles: [AccountContract.handler], arguments: ClaimConfirmBasis.self,
    touches: { call in [asset(call.record)] },
    perform: { (call, scope) throws(Refusal) in
      try call.checkReason()
      var (asset, claim) = try scope.claim(call, in: unpaid)
      guard claim.facts.restsOnName, claim.basisConfirmedBy.isEmpty else {
        throw Refusal(Records.duplicate, field: "facts.basis", value: claim.facts.basis)
      }
      try scope.checkOutsider(to: claim, call.operator)
      claim.basisConfirmedBy = scope.caller.id
      try scope.write(claim, of: claims, at: asset, "confirmBasis", details: call)
    }
  ).since(2)

  static let sameStaff: Refusal.Code = Refusal.Code(
    "claim.same_staff", "the named staff number worked on this record: another person must do this")
}

extension Method {
  /// The method, after which nobody has vouched for the claim: it may be another person's now.
  func endingConfirmations<Call: WireMessage & Sendable>(
    of claim: @escaping @Sendable (Call) -> String
  ) -> Method {
    amended(in: 2, Call.self) { (call, scope, former) throws(Refusal) in
      try former(&scope)
      try scope.revise(ClaimContract.asset(claim(call))) { (claim: inout ClaimState) in
        claim.clearPayee()
        claim.basisConfirmedBy = ""
      }
    }
  }
}

extension CallScope {
  /// The agency's claim that a call names, if it has that version and one of the statuses.
  func claim(_ call: some Stepping, in statuses: [ClaimState.Status]) throws(Refusal) -> (
    AssetID, ClaimState
  ) {
    let (asset, claim) = try record(
      call.record, of: ClaimContract.claims, for: .role(AccountContract.handler))
    try claim.checkStatus(in: statuses)
    guard call.version == claim.head.version else {
      throw Refusal(
        Records.newerVersion, field: "version",
        value: "\(call.version), it is \(claim.head.version)")
    }
    return (asset, claim)
  }

  /// Whether no maker of a claim confirms its payee.
  var needsOutsiders: Bool { has(.keptApplications) && has(.authors) }

  /// Refuses a member or a staff number that submitted, updated or assessed the claim.
  fileprivate func checkOutsider(to claim: ClaimState, _ person: String) throws(Refusal) {
    let makers = claim.knownWorkers.filter { !$0.reviews }
    guard !makers.contains(where: { $0.member == caller.id }) else {
      throw Refusal(Records.sameMember, field: "member", value: caller.id)
    }
    try makers.checkOtherStaff(person)
    try checkSecond(person, afterWorkers: makers)
  }

  fileprivate func confirmPayee(_ call: ClaimNamePayee, of claim: inout ClaimState) throws(Refusal)
  {
    guard claim.payee.confirmedBy.isEmpty, claim.payee.enteredBy != caller.id else {
      throw Refusal(Records.duplicate, field: "commitment", value: call.record)
    }
    if claim.payee.late { try check(AccountContract.reviewer) }
    if claim.payee.late || needsOutsiders {
      try checkOutsider(to: claim, call.operator)
    } else {
      let first = claim.workers.filter { $0.member == claim.payee.enteredBy }
      try first.checkOtherStaff(call.operator)
      try checkSecond(call.operator, afterWorkers: first)
    }
    claim.payee.confirmedBy = caller.id
    guard needsOutsiders else { return }
    claim.head.persons.forget(ClaimContract.payees.name)
    add(call.operator, to: &claim.head.persons, for: ClaimContract.payees.name)
  }

  /// Whether the caller or its operator has confirmed the claim's payee.
  func hasConfirmedPayee(of claim: ClaimState, _ person: String) -> Bool {
    claim.payee.confirmedBy == caller.id
      || (try? check(person, isNoneOf: claim.head.persons.of(ClaimContract.payees.name))) == nil
  }

  fileprivate mutating func enterPayee(
    _ call: ClaimNamePayee, of claim: inout ClaimState
  ) throws(Refusal) {
    try check(AccountContract.handler)
    // A flow enters an application's payee. Only a person replaces one.
    if claim.hasPayee { try checkNumbered(call.operator) }
    try check(call.sealed, owner: caller, field: "sealed")
    try call.treasurers.map(\.recipient)
      .checkNames("treasurers", in: 0...ClaimContract.treasurersMax)
    var sealed = ClaimPayeeState()
    sealed.head.owner = caller.id
    sealed.head.contents = [call.sealed.sealed(by: caller)]
    for key in call.treasurers {
      let treasurer = try member(key.recipient, field: "treasurers")
      try check(key, recipient: treasurer, field: "treasurers")
      guard treasurer.roles.contains(FundContract.treasurer) else {
        throw Refusal(Records.malformed, field: "treasurers", value: treasurer.id)
      }
      sealed.head.readers.append(reader(treasurer.id, keys: [key]))
    }
    try claim.workers.admit(caller.id, call.operator, .makes)
    claim.payee = ClaimPayee()
    claim.payee.commitment = call.commitment
    claim.payee.enteredBy = caller.id
    claim.payee.late = claim.reviewCount > 0
    claim.head.version += 1
    sealed.head.version = claim.head.version
    try append(
      to: ClaimContract.payee(of: call.record), "namePayee", value: sealed,
      details: RecordListed(call.record))
  }

  /// A member whom the caller lets read from now on.
  func reader(_ member: String, keys: [RecordWrappedKey]) -> RecordReader {
    var reader = RecordReader()
    reader.member = member
    reader.by = caller.id
    reader.sinceMs = timeMs
    reader.keys = keys
    return reader
  }
}

extension ClaimFacts {
  /// Whether nothing on the ledger bounds the claim's amount. A statement bounds only a clearing.
  package var restsOnName: Bool {
    guard invoices.isEmpty, !isMonthly, business != .recovery else { return false }
    return business != .clearing || ground?.kind != StatementContract.name
  }
}

extension ClaimState: Worked {
  var reviewCount: Int { isGranted ? 2 : status == .reviewed ? 1 : 0 }

  /// Whether it has a field that version 1 of the rules does not know.
  public var hasLaterFields: Bool {
    hasPayee || !basisConfirmedBy.isEmpty || !workers.isEmpty || !overpaid.isEmpty || hasDecision
      || hasDebt || !setOffs.isEmpty || !sharesFen.isEmpty || !regions.isEmpty || yearly
      || !recovery.returned.isEmpty || !recovery.freed.isEmpty
  }

  /// The first version of the rules that knows all its fields.
  public var rulesNeeded: UInt64 {
    facts.namesFund ? RuleChange.benefits.since : hasLaterFields ? 2 : 1
  }
}

extension ClaimPayeeDetails {
  /// The claim's commitment to them: HMAC(blinding, name ‖ 0 ‖ account).
  package func commitment(suite: any CryptoSuite) -> [UInt8] {
    let message = Array(name.utf8) + [0] + Array(account.utf8)
    return suite.authenticate(
      message.span, key: SecretBytes(copying: blinding.octets, in: .ordinary)
    ).bytes
  }
}

extension ClaimPayeeState.Status: RecordStatus {}
extension ClaimPayeeState: Recorded {}
extension ClaimNamePayee: Stepping {}
extension ClaimConfirmBasis: Stepping {}
