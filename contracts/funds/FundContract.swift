public import LedgerModel
internal import Wire

/// Disbursement (基金拨付): approved claims become payments, and a batch of payments goes to a bank.
///
/// A claim is in one payment at a time, and only the bank's word ends a payment that was ordered.
///
/// Rules FU1 to FU20 are in docs/spec/36-funds.md; README.md lists methods, roles and codes.
public enum FundContract {
  /// What calls name, and the namespace of batches.
  public static let name = "fund"
  /// Makes batches, orders them and reconciles them (基金财务).
  public static let treasurer = "treasurer"
  /// Reports what became of payments.
  public static let bank = "bank"

  /// Bounds of a batch and of its calls.
  public enum Limit {
    /// Payments of a batch: one bank file.
    public static let payments: UInt64 = 10_000
    /// Payments that one call names.
    public static let perCall = 32
    /// Claims of a payment.
    public static let claims = 8
    /// Items of the budget that a batch is paid from.
    public static let items = 16
    /// Payments of 0 in a batch: `order` settles them all.
    public static let nothing = 16
  }

  private static let reviewer = Taker<FundState>.role(AccountContract.reviewer)
  /// The statuses before the order.
  static let open: [FundState.Status] = [.generated, .accepted, .reviewed, .rechecked, .approved]

  static let batches = RecordKind<FundState>(
    name: name, date: { $0.facts.date },
    isInForce: { ![.returned, .revoked, .annulled].contains($0.status) },
    sums: [RecordSum("totalFen") { $0.totalFen }],
    parties: [
      PartyList(name: "bank") { ($0.facts.bank, "\($0.facts.insurance):\($0.facts.date)") }
    ],
    sameStaff: ClaimContract.sameStaff
  )

  static let payments = RecordKind<FundPaymentState>(
    name: "payment", registers: [name], date: { $0.facts.date },
    isInForce: { $0.status == .waiting || $0.status == .paid },
    sums: [RecordSum("amountFen") { $0.amountFen }],
    parties: [
      PartyList(name: "batch", isOfRecord: true) { ($0.facts.bank, $0.facts.batch) },
      PartyList(name: "institution") { payment in
        let facts = payment.facts
        return facts.institution.isEmpty ? nil : (facts.institution, "\(facts.date / 10_000)")
      },
    ])

  static let budgets = RecordKind<FundBudgetState>(
    name: "budget", registers: [name], date: { _ in 0 }, isInForce: { _ in false }, sums: [],
    isListed: false)

  public static let contract = Contract(
    name,
    methods: [
      batches.put(
        FundGenerate.self, named: "generate", by: treasurer, to: .generated, effect: generate,
        check: check
      ).tyingTable
        .worked(on: batches, .makes) { (call: FundGenerate) in
          (call.draft.name, call.draft.operator)
        }.notingRegion.notingRound,
      add.checkingPayees.addingCompared.addingUnowed.reachingProvinces,
      batches.step(
        "accept", by: .role(treasurer), [.generated], to: .accepted, besides: batchAssets,
        effect: accept
      ).needingAccount.worked(on: batches, .makes),
      batches.step("review", by: reviewer, [.accepted], to: .reviewed, needsAnother: true)
        .reviewingTable,
      batches.step("recheck", by: reviewer, [.reviewed], to: .rechecked, needsAnother: true)
        .reviewingTable,
      batches.step("approve", by: reviewer, [.rechecked], to: .approved, needsAnother: true)
        .reviewingTable,
      stopOrEnd,
      batches.step(
        "order", by: .role(treasurer), [.approved], to: .ordered, besides: orderAssets,
        effect: order
      ).needingTeller.orderingCompared,
      report.seeingOrder { (call: FundReport) in call.record },
      correctLate.seeingOrder { (call: FundCorrect) in call.record }.seeingBases,
      batches.step(
        "reconcile", FundReconcile.self, by: .role(treasurer), [.answered], to: .reconciled,
        effect: reconcile, isTaken: { call, batch in (try? batch.check(call)) != nil }),
      batches.step("return", by: reviewer, open, to: .returned, besides: batchAssets, effect: end),
      batches.step(
        "revoke", by: .role(treasurer), open, to: .revoked, besides: batchAssets, effect: end),
      release, setBudget, batches.annul(effect: annul).endingHolds,
    ] + batches.common.filter { $0.name != "attribute" }
      + [setTerms, overrule, write.filingCompared, receive.filingCompared, hold, compare],
    codes: [
      unknownBank, sumsDiffer, notApproved, otherAmount, otherPayee, otherInsurance, otherBatch,
      otherBank, contradicts, corrected, siblingReturned, siblingOrdered, unconfirmed, noTerms,
      noTeller, otherAccount, delivered, recalled, underWay, notCompared, olderBatch,
    ],
    assets: batches.assets.showingOrders + payments.assets + budgets.assets + [
      .restricted(summaries, value: FundSummary.self, permits: { $0.asker.isKeeper }),
      regionsKind, comparisonKind,
    ],
    registers: [(name, treasurer)],
    messages: [DocumentMessage<PaymentOrder>.self, DocumentMessage<PaymentResult>.self])

  /// The asset of the batch with this name.
  public static func batch(_ name: String) -> AssetID { batches.asset(name) }

  /// The asset of the payment with this name.
  public static func payment(_ name: String) -> AssetID { payments.asset(name) }

  /// The list of all payments of a batch.
  public static func payments(of batch: String, bank: String) -> AssetID {
    AssetID(namespace: "payment.batch", key: "\(bank):\(batch)")
  }

  /// The asset of the budget with this name.
  public static func budget(_ name: String) -> AssetID { budgets.asset(name) }

  static let unknownBank = Refusal.Code(
    "fund.unknown_bank", "name the organisation whose members report for the bank")
  static let sumsDiffer = Refusal.Code(
    "fund.sums_differ", "the named count or sum does not match its parts: compare them")
  static let notApproved = Refusal.Code(
    "fund.not_approved", "only an approved claim that is in no other payment can be paid")
  static let otherAmount = Refusal.Code(
    "fund.other_amount", "a payment has the amount that its claims grant: check units and file")
  static let otherPayee = Refusal.Code(
    "fund.other_payee",
    "make one payment for each payee, and one for each RECOVERY that corrects a claim")
  static let otherInsurance = Refusal.Code(
    "fund.other_insurance", "a batch pays from one fund: put the claim into a batch of its own")
  static let otherBatch = Refusal.Code(
    "fund.other_batch", "the payment belongs to the named batch: check that this is the right file")
  static let otherBank = Refusal.Code(
    "fund.other_bank",
    "only the batch's bank, or its successor, can report the results of its payments")
  static let contradicts = Refusal.Code(
    "fund.contradicts",
    "the payment has the named status: ask the bank, then use 'correct' or a RECOVERY claim")
  static let corrected = Refusal.Code(
    "fund.corrected",
    "a recovery rests on this payment: even it out by a claim that has the payment as its basis")
  static let siblingReturned = Refusal.Code(
    "fund.sibling_returned", "the named batch has the same summary: return this one as well")
  static let siblingOrdered = Refusal.Code(
    "fund.sibling_ordered", "the named batch has the same summary: stop the payments of this one")

  /// FU1.
  @Sendable private static func check(_ facts: FundFacts) throws(Refusal) {
    if case .UNRECOGNIZED(let number) = facts.business {
      throw Refusal(Records.malformed, field: "facts.business", value: "\(number)")
    }
    try facts.insurance.checkElement("facts.insurance", atMost: Records.Limit.codeBytes)
    try facts.date.checkDate("facts.date")
    try facts.bank.checkElement("facts.bank")
    if !facts.summary.isEmpty { try facts.summary.checkElement("facts.summary") }
    try facts.totalFen.checkAmount("facts.total_fen")
    guard 1...Limit.payments ~= facts.count else {
      throw Refusal(
        Records.malformed, field: "facts.count", value: "\(facts.count), not 1 to \(Limit.payments)"
      )
    }
  }

  @Sendable private static func generate(
    _ call: FundGenerate, _ batch: inout FundState, _ scope: inout CallScope
  ) throws(Refusal) {
    guard batch.facts.business != .between || scope.has(.benefits) else {
      throw Refusal(
        Records.malformed, field: "facts.business", value: "\(batch.facts.business.rawValue)")
    }
    guard scope.standing.roster.contains(batch.facts.bank) else {
      throw Refusal(unknownBank, field: "facts.bank", value: batch.facts.bank)
    }
    // Who shares a place with a rival does not share its summaries.
    guard !batch.facts.summary.isEmpty else { return }
    try scope.checkRegister(
      name, "\(call.draft.name.place):\(batch.facts.summary)", field: "facts.summary")
  }
}

extension FundState.Status: RecordStatus {}
extension FundState: Recorded {}
extension FundPaymentState.Status: RecordStatus {}
extension FundPaymentState: Recorded {}
extension FundBudgetState.Status: RecordStatus {}
extension FundBudgetState: Recorded {}
extension FundGenerate: Recording {}
extension FundReconcile: Stepping {}
extension FundStop: Reasoned {}
extension FundCorrect: Reasoned {}
extension FundSetBudget: Reasoned {}

/// The methods that workflows call, with the types of their arguments.
package enum FundMethods {
  private static let contract = FundContract.contract

  package static let add = MethodHandle<FundAdd>(contract, "add")
  package static let stop = MethodHandle<FundStop>(contract, "stop")
  package static let release = MethodHandle<FundStop>(contract, "release")
  package static let order = MethodHandle<RecordStep>(contract, "order")
  package static let report = MethodHandle<FundReport>(contract, "report")
  package static let correct = MethodHandle<FundCorrect>(contract, "correct")
  package static let reconcile = MethodHandle<FundReconcile>(contract, "reconcile")
  package static let setBudget = MethodHandle<FundSetBudget>(contract, "setBudget")
  package static let setTerms = MethodHandle<FundSetTerms>(contract, "setTerms")
  package static let override = MethodHandle<FundStop>(contract, "override")
  package static let write = MethodHandle<FundFile>(contract, "write")
  package static let receive = MethodHandle<FundFile>(contract, "receive")
  package static let hold = MethodHandle<FundHold>(contract, "hold")
  package static let compare = MethodHandle<FundCompare>(contract, "compare")
}
