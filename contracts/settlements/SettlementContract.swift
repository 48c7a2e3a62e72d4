public import LedgerModel
internal import Wire

/// Settlements (结算): what the fund and the person each paid for a treatment.
///
/// Rules Z1 to Z10 are in docs/spec/27-settlements.md; README.md lists methods, roles and codes.
public enum SettlementContract {
  /// What calls name.
  public static let name = "settlement"
  /// The settlement centre (结算中心) records what it settled.
  public static let settler = "settler"

  static let valid: [SettlementState.Status] = [.settled, .confirmed]

  static let settlements = RecordKind<SettlementState>(
    name: name, date: { $0.facts.date }, isInForce: \.isInForce,
    sums: [
      RecordSum("totalFen") { $0.totalFen }, RecordSum("pooledFen") { $0.pooledFen },
      RecordSum("accountFen") { $0.accountFen }, RecordSum("cashFen") { $0.cashFen },
      RecordSum("otherFen") { $0.otherFen }, RecordSum("selfPaidFen") { $0.selfPaidFen },
    ], furtherSums: fundSums,
    parties: [
      PartyList(name: "institution") {
        ($0.facts.institution, "\($0.facts.insurance):\($0.facts.date)")
      }
    ], fixesSubjects: { $0.claims.first.map { ("claim", $0) } })

  public static let contract = Contract(
    name,
    methods: [
      reserving(
        settlements.put(
          SettlementPut.self, by: settler, to: .settled, effect: checkPayer,
          check: { facts throws(Refusal) in try facts.check() })
      ).listingUnpaired(SettlementPut.self) { ($0.draft.name, $0.facts, $0.draft.subjects) }
        .listingReversed.withParticulars
        .meetingPapers(SettlementPut.self) { ($0.draft.name, $0.facts) },
      settlements.step("confirm", by: .role(settler), [.settled], to: .confirmed),
      end("void", [.settled], to: .void),
      end("revoke", valid, to: .revoked),
      end("refund", valid, to: .refunded),
      reservingLink, waivedReserve.meetingPapers(SettlementLink.self) { ($0.record, nil) }, decide,
      waivingDecision.listingUnpaired(SettlementDecide.self) { ($0.record, nil, nil) }
        .meetingPapers(SettlementDecide.self) { ($0.record, nil) },
      compareCopy, supply.meetingPapers(SettlementSupply.self) { ($0.record, nil) }, route,
      releasing(
        settlements.annul(besides: { _, state, _ in invoice(of: state) }, effect: freeInvoice),
        RecordAnnul.self
      ).notingDebt(RecordAnnul.self).leavingClearing(RecordAnnul.self),
      settlements.adopt, settlements.attach(by: settler, in: valid),
    ].map(\.joiningBills) + common,
    codes: [
      sharesDiffer, otherInvoice, posted, claimed, known, unknown, shareOutside, exceedsInvoice,
      notProposed, notReserved, noRoute, noWaiver,
    ],
    assets: settlements.assets + reservationAssets + originAssets + [betweenAssets]
      + ["settlement.sent", "settlement.received"].map { namespace in
        .restricted(namespace, permits: { $0.asker.carriesPackets })
      },
    // No role gives the register of an institution: it is always named.
    registers: [(name, settler), (Standing.institution, "")],
    messages: [
      UploadMessage.self, UploadRevocation.self, DocumentMessage<VoucherReport>.self,
      DocumentMessage<VoucherQuery>.self, RecordMessage<SettlementShare>.self, ReserveMessage.self,
      RecordMessage<SettlementHold>.self,
    ])

  private static var common: [Method] {
    settlements.common { attribute in
      attribute.listingUnpaired(RecordAttribute.self) { ($0.record, nil, $0.subjects) }
    }
  }

  /// Z6. An institution's lists say what it is paid each month, so only the places of the agency
  /// that pays it write into them.
  @Sendable private static func checkPayer(
    _ call: SettlementPut, _ settlement: inout SettlementState, _ scope: inout CallScope
  ) throws(Refusal) {
    if call.hasParticulars {
      try call.particulars.check(against: call.facts)
      settlement.unfundedFen = call.particulars.unfundedFen(of: call.facts)
    }
    let institution = settlement.facts.institution
    guard let agency = scope.otherPayer(of: institution, than: call.draft.name) else { return }
    throw Refusal(
      .otherRegister, field: "facts.institution", value: "\(institution), which \(agency) pays")
  }

  /// Z3. Ends a settlement, and with it the use of its invoice.
  private static func end(
    _ step: String, _ statuses: [SettlementState.Status], to status: SettlementState.Status
  ) -> Method {
    releasing(
      settlements.step(
        step, by: .role(settler), statuses, to: status,
        besides: { _, state, _ in invoice(of: state) }, effect: endInvoice), RecordStep.self
    ).notingDebt(RecordStep.self).leavingClearing(RecordStep.self).reachingClaims
  }

  /// The names of the sums that a settlement's facts give, in the order of a list's.
  package static var factSums: [String] { settlements.sums.map(\.field) }

  /// The lists of an institution's days in a month.
  /// - Parameter month: As yyyymm.
  public static func lists(of institution: String, insurance: String, in month: UInt32) -> [AssetID]
  {
    (UInt64(1)...31).map { day in
      AssetID(
        namespace: "\(name).institution",
        key: "\(institution):\(insurance):\(UInt64(month) * 100 + day)")
    }
  }

  static let sharesDiffer = Refusal.Code(
    "settlement.shares_differ",
    "the shares of fund, account, cash and others do not make the total: correct the amounts")
  static let otherInvoice = Refusal.Code(
    "settlement.other_invoice",
    "neither names the other, or the settlement has the named invoice: link a matching pair")
  static let posted = Refusal.Code(
    "settlement.posted",
    "the named unit has reimbursed a part of its invoice: have it revoke the posting first")
  static let claimed = Refusal.Code(
    "settlement.claimed", "the fund pays the named claim for it: annul or recover that claim first")
  static let known = Refusal.Code(
    "settlement.known", "a settlement of this id was uploaded: upload the next one")
  static let unknown = Refusal.Code(
    "settlement.unknown", "no settlement of this id is uploaded and in force")
  static let shareOutside = Refusal.Code(
    "settlement.share_outside",
    "no share but 'other' is negative, and no fund pays more than the total: correct the amounts")
  static let exceedsInvoice = Refusal.Code(
    "settlement.exceeds_invoice",
    "the fund's share and the postings exceed the invoice: revoke a posting or the settlement")
  static let notProposed = Refusal.Code(
    "settlement.not_proposed",
    "no settler has proposed this since the last comparison: 'yilian settlement decide'")
  static let noRoute: Refusal.Code = Refusal.Code(
    "settlement.no_route",
    "the hub knows no way to the invoice's origin: its desk needs the flow 'passing' and that link")
  static let noWaiver: Refusal.Code = Refusal.Code(
    "settlement.no_waiver",
    "its origin takes reservations, or it waits for none: 'yilian settlement reserve' says why")
  static let notReserved = Refusal.Code(
    "settlement.not_reserved", "have it compared first: 'yilian settlement reserve'")
}

extension SettlementState.Status: RecordStatus {}
extension SettlementState: Recorded {
  /// Whether the fund's payment stands.
  public var isInForce: Bool { SettlementContract.valid.contains(status) }
}
extension SettlementPut: Recording {}

extension SettlementFacts {
  /// Who paid the total: pooled fund, account, cash and others.
  fileprivate var shares: [Int64] { [pooledFen, accountFen, cashFen, otherFen] }

  /// Z1. Places, day, institution and insurance are well formed, and the shares make the total.
  func check() throws(Refusal) {
    try carePlace.checkPlace("facts.care_place")
    try enrolmentPlace.checkPlace("facts.enrolment_place")
    try date.checkDate("facts.date")
    try institution.checkElement("facts.institution")
    try institutionName.checkText("facts.institution_name")
    try insurance.checkElement("facts.insurance", atMost: Records.Limit.codeBytes)
    for fen in shares + [totalFen, selfPaidFen] { try fen.checkAmount("facts") }
    if !voucher.isEmpty { try voucher.checkElement("facts.voucher") }
    if !invoice.isEmpty, !InvoiceContract.isName(invoice) {
      throw Refusal(Records.malformed, field: "facts.invoice", value: invoice)
    }
    guard shares.reduce(0, +) == totalFen else {
      throw Refusal(
        SettlementContract.sharesDiffer, field: "facts.total_fen",
        value: "\(totalFen), the shares make \(shares.reduce(0, +))")
    }
  }
}

extension CallScope {
  /// The agency that pays an institution, unless it is the agency of this settlement's region.
  func otherPayer(of institution: String, than settlement: String) -> String? {
    guard let agency = standing.registers.register(Standing.agency, for: institution)?.organisation
    else { return nil }
    let own = standing.registers.register("claim", for: settlement)?.organisation
    return own == agency ? nil : agency
  }

  /// How many settlements in force an institution's lists of a month have, and one of their sums.
  /// - Parameter sum: Its name in JSON, such as `pooledFen`.
  func settled(_ sum: String, in lists: [AssetID]) -> (count: Int128, fen: Int128) {
    let place = SettlementContract.settlements.sumFields.firstIndex(of: sum)
    return lists.compactMap { value(of: $0, as: RecordTotals.self) }.reduce((0, 0)) { all, day in
      let fen = place.flatMap { day.fen.dropFirst($0).first } ?? 0
      return (all.count + Int128(day.records), all.fen + Int128(fen))
    }
  }
}

/// The methods that workflows call, with the types of their arguments.
package enum SettlementMethods {
  private static let contract = SettlementContract.contract

  package static let link = MethodHandle<SettlementLink>(contract, "link")
  package static let reserve = MethodHandle<SettlementLink>(contract, "reserve")
  package static let decide = MethodHandle<SettlementDecide>(contract, "decide")
  package static let confirmDecision = MethodHandle<SettlementDecide>(contract, "confirmDecision")
}
