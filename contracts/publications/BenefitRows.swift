internal import LedgerModel

// P7. A row of a policy's table: its layer, the visits that it matches, and its bounds.

/// The layers of a policy, in the order in which they pay.
package enum BenefitLayer: Int, CaseIterable, Sendable {
  case pooled, large, serious, aid, furtherAid

  /// The fund on which its money is booked.
  package var fund: RecordFund {
    switch self {
    case .pooled: .pooled
    case .large, .serious: .serious
    case .aid, .furtherAid: .aid
    }
  }

  /// As tables name it.
  package var label: String { ["统筹", "大额", "大病", "救助", "倾斜救助"][rawValue] }
}

/// A visit as a policy's conditions see it. `nil` and `unstated` mean that nobody knows.
package struct VisitConditions: Hashable, Sendable {
  package var care: RecordCare = .unstated
  package var grades: [String]?
  package var groups: [String] = []
  /// Aid identities of which none is chosen.
  package var doubtfulGroups: [String] = []
  package var place: PublicationRow.Place?
  /// Whether the institution is in the policy's province. Local care needs none.
  package var reach: PublicationRow.Reach?

  package init() {}
}

extension PublicationRow {
  package var layer: BenefitLayer {
    get {
      switch fund {
      case .serious: further ? .large : .serious
      case .aid: further ? .furtherAid : .aid
      default: .pooled
      }
    }
    set { (fund, further) = (newValue.fund, newValue == .large || newValue == .furtherAid) }
  }

  /// A person must be in all of them.
  package var groups: [String] {
    get { group.isEmpty ? [] : [group] + furtherGroups }
    set { (group, furtherGroups) = (newValue.first ?? "", Array(newValue.dropFirst())) }
  }

  package var readsYear: Bool {
    yearly || yearlyBands || hasAgain || !laterDeductiblesFen.isEmpty || deductibleCapFen > 0
      || benefit.capFen > 0 || period != .visit
  }

  /// Whether it has a field that version 3 of the rules lacks.
  package var needsFourthRules: Bool {
    var rest = self
    (rest.fund, rest.care, rest.grade, rest.group) = (.pooled, [], "", "")
    (rest.place, rest.yearly) = (.anywhere, false)
    rest.clearBenefit()
    rest.clearAgain()
    return rest != PublicationRow()
  }

  /// - Throws: If only a condition that is not known could tell.
  package func matches(_ visit: VisitConditions) throws(BenefitGap) -> Bool {
    var answers: [(gap: BenefitGap, holds: Bool?)] = [
      (.care, care.isEmpty ? true : visit.care == .unstated ? nil : care.contains(visit.care)),
      (.place, place == .anywhere ? true : visit.place.map { $0 == place }),
      (.grade, grade.isEmpty ? true : visit.grades?.contains(grade)),
    ]
    if reach != .unlimited {
      answers.append((.place, visit.reach.map { $0 == reach }))
      if visit.reach != .beyond { answers.append((.place, visit.place.map { $0 != .local })) }
    }
    for group in groups where !visit.groups.contains(group) {
      answers.append((.group, visit.doubtfulGroups.contains(group) ? nil : false))
    }
    guard !answers.contains(where: { $0.holds == false }) else { return false }
    if let open = answers.first(where: { $0.holds == nil }) { throw open.gap }
    return true
  }

  func check(_ field: String) throws(Refusal) {
    guard ClaimAmounts.funds.contains(fund), Place.allCases.contains(place), care.areKinds,
      !(yearly && hasAgain)
    else { throw Refusal(Records.malformed, field: field, value: "\(fund.rawValue)") }
    for word in [grade, group] where !word.isEmpty { try word.checkText(field) }
    try benefit.check("\(field).benefit")
    try again.deductibleFen.checkAmount("\(field).again.deductible_fen")
    if let name = unfitField {
      throw Refusal(Records.malformed, field: "\(field).\(name)", value: "unfit for this row")
    }
    for word in furtherGroups { try word.checkText("\(field).further_groups") }
    for fen in laterDeductiblesFen + [deductibleCapFen, periodCapFen] {
      guard 0...Records.Limit.amountFen ~= fen else {
        throw Refusal(Records.malformed, field: field, value: "\(fen)")
      }
    }
    try firstSelfPaidBp.checkShare("\(field).first_self_paid_bp")
  }

  /// The first field that is beyond its bounds, or has no meaning beside the others.
  private var unfitField: String? {
    let most = PublicationContract.Limit.listed
    let fits: KeyValuePairs<String, Bool> = [
      "further": !(further && fund == .pooled),
      "later_deductibles_fen": laterDeductiblesFen.count < (yearly || hasAgain ? 1 : most),
      "deductible_cap_fen": !yearly || deductibleCapFen == 0,
      "deductible_care": deductibleCare.areKinds,
      "cap_care": capCare.areKinds,
      "yearly_bands": !(yearly && yearlyBands),
      "period": period == .visit || periodCapFen > 0 && Period.allCases.contains(period),
      "without_deductible": !(withoutDeductible && fund == .pooled),
      "reach": reach == .unlimited || place != .local && Reach.allCases.contains(reach),
      "further_groups": furtherGroups.count < (group.isEmpty ? 1 : most),
    ]
    return fits.first { !$0.value }?.key
  }
}

extension [RecordCare] {
  fileprivate var areKinds: Bool {
    count < RecordCare.allCases.count
      && allSatisfy { $0 != .unstated && RecordCare.allCases.contains($0) }
  }
}
