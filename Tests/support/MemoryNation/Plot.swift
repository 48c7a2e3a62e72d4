import TestSupport

/// All that a history is made of, but for the order of turns.
struct Plot {
  var matters: [Matter]
  var faults: [Fault] = []
  /// These chains begin with version 2 of the rules.
  var older: [String] = []
  /// Those of them that move to the newest version midway.
  var moving: [String] = []
  /// The beginning of the names of workers who stay away until all others have come to rest.
  var absentee: String?
  /// Whether all programs read the whole log again in the end.
  var repeatsLog = false
}

extension Plot {
  private static let absentees = [
    "hainan-router", "beijing-router", "finance-router", "national-router", "hainan/insurance",
    "national/insurance", "payers", "hospital", "settler",
  ]

  /// A history has few kinds of events: one that is always there would hide what needs its absence.
  init(drawnBy random: inout SeededGenerator) {
    matters = (1...(random.chance(10) ? 2 : 1)).map { Matter.drawn($0, by: &random) }
    if let losing = matters.first(where: \.losesPayment) { matters = [losing] }
    faults = Fault.allCases.filter { _ in random.chance(25) }
    if random.chance(40) { absentee = Self.absentees.randomElement(using: &random) }
    repeatsLog = random.chance(25)
    guard random.chance(40) else { return }
    let guarding = matters.flatMap(\.guardingChains)
    older = Nation.chainNames.filter { random.chance(60) && !guarding.contains($0) }
    moving = older.filter { _ in random.chance(50) }
  }

  var words: [String] {
    matters.map(\.words)
      + ["faults \(faults.map { "\($0)" }), version 2 on \(older), absent: \(absentee ?? "nobody")"]
  }
}

extension Matter {
  fileprivate static func drawn(_ number: Int, by random: inout SeededGenerator) -> Matter {
    func draw<Case: CaseIterable>(_: Case.Type) -> Case {
      Array(Case.allCases)[random.number(0..<Case.allCases.count)]
    }
    let theme = random.number(0..<100)
    let (correction, cheat) = (
      theme < 35 ? draw(Correction.self) : nil, 35..<55 ~= theme ? draw(Cheat.self) : nil
    )
    let isOfShare = 55..<80 ~= theme
    let isStated = [.twoKeys, .plainPosting].contains(cheat)
    let hasShare =
      isOfShare || [.refund, .renumbering].contains(correction) || isStated
      || cheat == .uncheckedMonth
      || [.redInvoice, .reissue].contains(correction) && random.chance(25)
    let matter = Matter(
      Visit(
        number, isSettled: hasShare && (isStated || random.chance(50)),
        otherFundsFen: cheat == .plainPosting || isOfShare && random.chance(40) ? 30_000 : 0))
    matter.provinces = ["beijing", "hainan"].shuffled(using: &random)
    if hasShare || cheat != nil || random.chance(75) { matter.provinces.removeLast() }
    if correction == .renumbering, random.chance(60) { matter.provinces = [] }
    if cheat == .payeeAtCounter { matter.provinces = ["hainan"] }
    matter.correction = correction.map { ($0, draw(Moment.self)) }
    matter.cheat = cheat
    matter.failsOnce = !matter.isMisreported && random.chance(15)
    if hasShare { matter.share = Share() }
    if isOfShare {
      matter.share?.namesInvoice = random.chance(60)
      // A claim waits for the settlement that its invoice states.
      if !matter.visit.isSettled, random.chance(50) { matter.share?.arrives = draw(Moment.self) }
      if random.chance(20) { matter.share?.provinces.append("beijing") }
    }
    switch theme {
    case 80..<83: matter.isRefused = true
    case 83..<86: matter.lacksInvoice = true
    case 86..<91: matter.hasConsent = true
    case 91..<95: matter.isRecovered = true
    case 95..<98:
      (matter.losesPayment, matter.failsOnce, matter.provinces) = (true, false, [matter.home])
    default: break
    }
    return matter
  }

  /// The chains that need version 3 of the rules to withstand its events.
  fileprivate var guardingChains: [String] {
    let payers = provinces + (share?.provinces ?? [])
    if cheat == .carrierCheck || cheat == .noApplication { return Nation.chainNames }
    if [.redInvoice, .reissue].contains(correction?.kind)
      || [.plainPosting, .uncheckedMonth].contains(cheat)
    {
      return payers + ["finance"]
    }
    return share != nil || correction != nil || losesPayment ? payers : []
  }

  fileprivate var words: String {
    let flags: KeyValuePairs = [
      "the invoice states the funds": visit.isSettled, "other funds": visit.otherFundsFen > 0,
      "refused": isRefused, "fails once": failsOnce, "no invoice": lacksInvoice,
      "consent": hasConsent, "recovery": isRecovered, "lost payment": losesPayment,
      "the settlement names no invoice": share?.namesInvoice == false,
    ]
    let events = [
      share.map { "settled \($0.arrives) in \($0.provinces)" },
      correction.map { "\($0.kind) \($0.at)" }, cheat.map { "\($0)" },
    ]
    let all = events.compactMap(\.self) + flags.filter(\.value).map(\.key)
    return (["visit \(visit.number) in \(provinces)"] + all).joined(separator: ", ")
  }
}
