import BuiltinContracts
import TestSupport

/// Something that happens to a treatment, beside its plain way to the bank.
enum Event: Hashable {
  case share, twoProvinces, failure, refusal, noInvoice, consent, recovery, lostPayment
  case correction(Matter.Correction)
  case cheat(Matter.Cheat)
  /// The patient brings a paper that was given for the e-invoice, before or after applying.
  case paperFirst, paperLater
  /// The patient brings a printout of an e-invoice that finance gets only later.
  case printout
  /// The hospital issues a paid invoice again, without a red one.
  case duplicate
  /// Beijing pays Hainan the share of its insured.
  case clearing
  /// The patient pays a debt back.
  case repayment, bouncedRepayment
  /// The patient's money comes back from the bank.
  case bounce
  case indexKey
  /// Two people change the deductible, or one alone removes it.
  case higherBenefit, lowerBenefit, policyAlone
  /// One member takes random steps that its roles permit.
  case meddler

  static let all: [Event] =
    [
      .share, .twoProvinces, .failure, .refusal, .noInvoice, .consent, .recovery, .lostPayment,
      .paperFirst, .paperLater, .printout, .duplicate, .clearing, .repayment, .bouncedRepayment,
      .bounce, .indexKey, .higherBenefit, .lowerBenefit, .policyAlone, .meddler,
    ] + Matter.Correction.allCases.map(correction) + Matter.Cheat.allCases.map(cheat)

  /// Two or three, each drawn from all that can happen beside the earlier ones.
  static func drawn(by random: inout SeededGenerator) -> [Event] {
    // These have many forms.
    let frequent: [Event] = [.share, .share, .share, .meddler, .meddler]
    let count = random.number(2..<4)
    return (all + frequent).shuffled(using: &random).reduce(into: []) { events, new in
      guard events.count < count, events.allSatisfy({ $0.allows(new) && new.allows($0) }) else {
        return
      }
      events.append(new)
    }
  }

  private func allows(_ other: Event) -> Bool {
    switch (self, other) {
    case (.correction, .correction), (.cheat, .cheat), (.higherBenefit, .lowerBenefit),
      (.repayment, .bouncedRepayment), (.paperFirst, .paperLater), (.printout, .paperFirst),
      (.printout, .paperLater):
      false
    // Only one person is dishonest, and a second one would approve the policy.
    case (.cheat, .meddler), (.policyAlone, .higherBenefit), (.policyAlone, .lowerBenefit): false
    // The bank has one wrong word for a payment.
    case (.correction(.paidAfterAll), .failure), (.correction(.paidAfterWithdrawal), .failure):
      false
    case (.lostPayment, _): [.consent, .policyAlone].contains(other)
    case (.noInvoice, _): [.twoProvinces, .indexKey, .printout, .paperFirst].contains(other)
    // These pay no patient.
    case (.refusal, _): [.share, .clearing, .consent, .indexKey, .paperFirst].contains(other)
    case (.cheat(let cheat), _) where !cheat.hasPatient:
      [.share, .clearing, .indexKey, .policyAlone].contains(other)
    default: self != other
    }
  }
}

extension Matter {
  /// Draws the particulars of its events.
  convenience init(_ number: Int, with events: [Event], by random: inout SeededGenerator) {
    func draw<Case>(_ cases: [Case]) -> Case { cases[random.number(cases.indices)] }
    func has(_ any: Event...) -> Bool { any.contains(where: events.contains) }
    let isStated = has(.cheat(.twoKeys), .cheat(.plainPosting))
    let hasShare =
      isStated
      || has(
        .share, .clearing, .correction(.refund), .correction(.renumbering), .cheat(.uncheckedMonth))
    let hasOtherFunds = has(.cheat(.plainPosting)) || has(.share) && !isStated && random.chance(40)
    self.init(
      Visit(
        number, isSettled: hasShare && (isStated || random.chance(50)),
        otherFundsFen: hasOtherFunds ? 30_000 : 0))
    self.events = events
    provinces =
      has(.clearing) || random.chance(50) ? ["beijing", "hainan"] : ["hainan", "beijing"]
    if !has(.twoProvinces) { provinces.removeLast() }
    if has(.cheat(.payeeAtCounter)) { provinces = ["hainan"] }
    if hasShare { share = Share() }
    // A repayment needs a debt.
    if has(.repayment, .bouncedRepayment) { correction = (draw([.redInvoice, .reissue]), .paid) }
    counterProvince = draw(["beijing", "hainan"])
    rekeyedChain = draw([home, "hainan", "finance"])
    meddler = draw(["insurance", "review-1", "review-2", "treasurer"])
    for event in events {
      switch event {
      case .share:
        share?.namesInvoice = random.chance(60)
        // A claim waits for the settlement that its invoice states.
        if !visit.isSettled, random.chance(50) { share?.arrives = draw(Moment.allCases) }
        if !has(.clearing), random.chance(20) { share?.provinces.append("beijing") }
      case .twoProvinces: break
      case .failure: failsOnce = true
      case .refusal: isRefused = true
      case .noInvoice: lacksInvoice = true
      case .consent: hasConsent = true
      case .recovery: isRecovered = true
      case .lostPayment: losesPayment = true
      case .correction(let kind): correction = (kind, correction?.at ?? draw(Moment.allCases))
      case .cheat(let kind): cheat = kind
      case .duplicate, .repayment, .bouncedRepayment, .bounce: moments[event] = .paid
      case .clearing: moments[event] = .atOnce
      case .paperFirst, .paperLater, .printout, .indexKey, .higherBenefit, .lowerBenefit,
        .policyAlone, .meddler:
        moments[event] = draw(Moment.allCases)
      }
    }
    // A copy of the generator leaves the other draws alone.
    var aside = random
    if has(.paperFirst, .paperLater), aside.next() % 3 == 0 { visit.paperCode = Visit.taxCode }
    // A hospital's month needs no patient.
    if has(.correction(.renumbering)), moments.isEmpty, cheat == nil, random.chance(60) {
      provinces = []
    }
  }
}
