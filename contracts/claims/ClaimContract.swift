public import LedgerModel
internal import Wire

/// Claims (报销与应付): who asks the fund for money, and what was decided.
///
/// A claim reserves nothing until it is approved. From then on it holds its postings, settlements
/// and basis, so that no other claim is paid for them. The contract `fund` pays it.
///
/// Rules CL1 to CL15 are in docs/spec/35-claims.md; README.md lists methods, roles and codes.
public enum ClaimContract {
  /// What calls name.
  public static let name = "claim"

  /// Bounds of a claim. Larger ones are monthly claims.
  public enum Limit {
    /// Invoices, and as many settlements.
    public static let records = 32
    /// Items of the budget that it is paid from.
    public static let items = 8
  }

  private static let handler = AccountContract.handler
  private static let reviewer = Taker<ClaimState>.role(AccountContract.reviewer)
  private static let open: [ClaimState.Status] = [.accepted, .assessed, .reviewed]

  /// Who pays a claim may ask for it.
  static let claims = RecordKind<ClaimState>(
    name: name, registers: ["fund"], date: { $0.facts.date }, isInForce: \.isGranted,
    sums: [
      RecordSum("totalFen") { $0.totalFen }, RecordSum("askedFen") { $0.askedFen },
      RecordSum("grantedFen") { $0.assessment.grantedFen },
    ],
    parties: [
      PartyList(name: "agency") { ($0.facts.agency, "\($0.facts.insurance):\($0.facts.date)") },
      PartyList(name: "institution") { claim in
        let facts = claim.facts
        return facts.institution.isEmpty
          ? nil : (facts.institution, "\(facts.insurance):\(facts.period / 100)")
      },
    ],
    fixesSubjects: { claim in
      claim.status == .submitted || claim.head.hasOrigin ? nil : ("status", "\(claim.status)")
    }, sameStaff: sameStaff)

  public static let contract = Contract(
    name,
    methods: [
      claims.put(
        ClaimSubmit.self, named: "submit", by: handler, to: .submitted, besides: yearAssets,
        effect: submit, check: checkSubmitted
      ).worked(on: claims, .makes) { (call: ClaimSubmit) in (call.draft.name, call.draft.operator) }
        .leavingOutHeld.namingFunds,
      claims.update(
        ClaimSubmit.self, by: handler, in: [.submitted], besides: yearAssets, effect: submit,
        check: checkSubmitted
      ).worked(on: claims, .makes) { (call: ClaimSubmit) in (call.draft.name, call.draft.operator) }
        .endingConfirmations { (call: ClaimSubmit) in call.draft.name }.leavingOutHeld
        .keepingApplication.namingFunds,
      claims.step(
        "accept", by: .role(handler), [.submitted], to: .accepted, besides: claimantAssets,
        effect: accept),
      claims.step(
        "assess", ClaimAssess.self, by: .role(handler), [.accepted, .assessed], to: .assessed,
        besides: assessedAssets, effect: assess,
        isTaken: { call, claim in
          call.assessment == claim.facts.assessment && call.setOffs == claim.setOffs
        }
      ).worked(on: claims, .makes) { (call: ClaimAssess) in (call.record, call.operator) }
        .namingSetOffs.keepingCalculation,
      claims.step("review", by: reviewer, [.assessed], to: .reviewed, needsAnother: true)
        .worked(on: claims, .reviews),
      claims.step(
        "approve", by: reviewer, [.reviewed], to: .approved, needsAnother: true,
        besides: heldAssets, effect: approve
      ).worked(on: claims, .reviews).approvingWithoutHeld.settingOff(RecordStep.self)
        .payingNothing.reachingProvinces,
      claims.step(
        "return", by: reviewer, open, to: .submitted,
        effect: { _, claim, _ in claim.head.clearHands() }
      ).worked(on: claims, .returns),
      claims.step("refuse", by: reviewer, open, to: .refused),
      claims.step("withdraw", by: .role(handler), [.submitted], to: .withdrawn),
      claims.step(
        "annulReview", by: reviewer, open + [.approved], to: .withdrawn, needsAnother: true,
        besides: heldAssets, effect: end
      ).settingOff(RecordStep.self).reachingProvinces,
      claims.annul(besides: heldAssets, effect: annul).settingOff(RecordAnnul.self)
        .reachingProvinces, claims.adopt,
    ] + common + [
      namePayee, confirmBasis, decide.settingOff(RecordStep.self).reachingProvinces,
      complete.settingOff(RecordStep.self).reachingProvinces, checkDebt.namingLeftOut,
      writeOff, checkYear,
    ],
    codes: [
      listed, suspended, sumsDiffer, noBasis, notPosted, invoiceDiffers, otherPerson, inClaim,
      overRecovered, ledgerDiffers, cleared, sameStaff, notDecided, nothingGranted, otherDebt,
      yearMoved, otherDate,
    ],
    assets: claims.assets + [
      .restricted(
        years, value: ClaimYear.self,
        permits: { question in
          let institution = String(question.asset.key.prefix { $0 != ":" })
          return question.asker.isKeeper
            || question.standing.speaks(question.asker.organisation, for: institution)
        }),
      .restricted(bases, value: ClaimBasis.self, permits: { $0.asker.isKeeper }),
    ] + payeeAssets + debtAssets,
    registers: [(name, handler)],
    messages: [
      DocumentMessage<ReimbursementApplication>.self, RecordMessage<ClaimStatus>.self,
      RecordMessage<ClaimBetween>.self,
    ])

  private static var common: [Method] {
    claims.common { $0.endingConfirmations { (call: RecordAttribute) in call.record } }
  }

  /// The asset of the claim with this name.
  public static func asset(_ claim: String) -> AssetID { claims.asset(claim) }

  /// The asset that names the approved claim whose basis is this payment.
  package static func basis(payment: String) -> AssetID {
    AssetID(namespace: bases, key: "payment:\(payment)")
  }

  static let listed = Refusal.Code(
    "claim.listed", "the claimant is on the black list: end that entry, or withdraw the claim")
  static let suspended = Refusal.Code(
    "claim.suspended", "the claimant's benefits are suspended: end that, or withdraw the claim")
  static let sumsDiffer = Refusal.Code(
    "claim.sums_differ", "the named amount does not follow from the others: assess the claim again")
  static let noBasis = Refusal.Code(
    "claim.no_basis",
    "name the invoices, the final statement or the paid claim on which this business rests")
  static let notPosted = Refusal.Code(
    "claim.not_posted",
    "post the granted amount on the invoices under the claim's name, and wait until it is settled")
  static let invoiceDiffers = Refusal.Code(
    "claim.invoice_differs",
    "name each invoice with its settlement; both must be in force and agree")
  static let otherPerson = Refusal.Code(
    "claim.other_person",
    "the named record belongs to another person or unit: correct it or the claim")
  static let inClaim = Refusal.Code(
    "claim.in_claim", "the named claim was approved for it: refuse this one, or submit a MAKE_UP")
  static let overRecovered = Refusal.Code(
    "claim.over_recovered", "recover at most the remainder of the named amount")
  static let ledgerDiffers = Refusal.Code(
    "claim.ledger_differs",
    "request the amount that the ledger shows now: return the claim and update it")
  package static let cleared = Refusal.Code(
    "claim.cleared", "the institution's year is cleared: change it by a further CLEARING")

  /// CL1. Only `assess` says what is granted.
  @Sendable private static func checkSubmitted(_ facts: ClaimFacts) throws(Refusal) {
    try facts.check()
    guard !facts.hasAssessment else {
      throw Refusal(
        Records.malformed, field: "facts.assessment", value: "\(facts.assessment.grantedFen)")
    }
  }

  /// CL1. Nobody writes into the lists of another agency, or of an institution that another pays.
  @Sendable private static func submit(
    _ call: ClaimSubmit, _ claim: inout ClaimState, _ scope: inout CallScope
  ) throws(Refusal) {
    guard scope.standing.registers.speaks(scope.caller.organisation, for: claim.facts.agency) else {
      throw Refusal(.otherRegister, field: "facts.agency", value: claim.facts.agency)
    }
    // CL15. The name is not the id of another claim's posting.
    guard scope.rules == 1 || Self.claim(ofPosting: call.draft.name) == call.draft.name else {
      throw Refusal(Records.malformed, field: "draft.name", value: call.draft.name)
    }
    guard !claim.facts.institution.isEmpty else { return }
    guard claim.facts.business != .between || claim.facts.ownRegion == call.draft.name.province
    else { throw Refusal(.otherRegister, field: "draft.name", value: call.draft.name) }
    _ = try scope.openYear(for: claim.facts)
  }
}

extension ClaimState.Status: RecordStatus {}
extension ClaimState: Recorded {
  /// Whether the fund owes or has paid what is granted. A recovered claim counts as well, and so
  /// do the claims that recovered it.
  public var isGranted: Bool { [.approved, .paying, .paid, .recovered].contains(status) }

  /// What the agency granted, in fen.
  public var grantedFen: Int64 { facts.assessment.grantedFen }
}
extension ClaimSubmit: Recording {}
extension ClaimAssess: Stepping {}

/// The methods that workflows call, with the types of their arguments.
package enum ClaimMethods {
  private static let contract = ClaimContract.contract

  package static let submit = MethodHandle<ClaimSubmit>(contract, "submit")
  package static let update = MethodHandle<ClaimSubmit>(contract, "update")
  package static let assess = MethodHandle<ClaimAssess>(contract, "assess")
  package static let namePayee = MethodHandle<ClaimNamePayee>(contract, "namePayee")
  package static let confirmBasis = MethodHandle<ClaimConfirmBasis>(contract, "confirmBasis")
  package static let checkDebt = MethodHandle<ClaimCheckDebt>(contract, "checkDebt")
  package static let writeOff = MethodHandle<ClaimWriteOff>(contract, "writeOff")
}
