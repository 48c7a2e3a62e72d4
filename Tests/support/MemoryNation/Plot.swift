import TestSupport

/// All that a history is made of, but for the order of turns.
struct Plot {
  var matters: [Matter]
  var faults: [Fault] = []
  /// The chains that begin with an older version of the rules.
  var older: [String: UInt64] = [:]
  /// Those of them that move to the newest version midway. Their payments wait until then.
  var moving: [String] = []
  /// The beginning of the names of workers who stay away until all others have come to rest.
  var absentee: String?
  /// Whether all programs read the whole log again in the end.
  var repeatsLog = false
  var reportsVouchers = false
}

extension Plot {
  private static let absentees = [
    "hainan-router", "beijing-router", "finance-router", "national-router", "hainan/insurance",
    "national/insurance", "payers", "hospital", "settler",
  ]

  /// A history has few kinds of events: one that is always there would hide what needs its absence.
  init(drawnBy random: inout SeededGenerator) {
    matters = (1...(random.chance(10) ? 2 : 1)).map {
      Matter($0, with: Event.drawn(by: &random), by: &random)
    }
    if let single = matters.first(where: \.concernsProvince) { matters = [single] }
    faults = Fault.allCases.filter { _ in random.chance(25) }
    if random.chance(40) { absentee = Self.absentees.randomElement(using: &random) }
    repeatsLog = random.chance(25)
    guard random.chance(50) else { return }
    for chain in Nation.chainNames where random.chance(60) {
      let least = matters.map { $0.leastRules(of: chain) }.max() ?? 2
      older[chain] = TestRules.all.dropLast().filter { $0 >= least }.randomElement(using: &random)
    }
    // Before version 4, a consent covers the records of one index key.
    if matters.contains(where: \.hasConsent),
      matters.contains(where: { $0.meets(.indexKey) && $0.rekeyedChain == "hainan" })
    {
      older["hainan"] = nil
    }
    let waiting = matters.flatMap(\.upgradedChains)
    moving = older.keys.sorted().filter { random.chance(50) || waiting.contains($0) }
  }

  var words: [String] {
    let versions = older.sorted(by: <).map { "\($0) \($1)" }
    return matters.map(\.words)
      + ["faults \(faults.map { "\($0)" }), versions \(versions), absent: \(absentee ?? "nobody")"]
  }
}

extension Matter {
  /// Whether its events would reach the claims of another matter.
  fileprivate var concernsProvince: Bool {
    losesPayment || meets(.higherBenefit, .lowerBenefit, .clearing, .meddler)
  }

  /// The chains that pay or release keys for it, which none does before its upgrade.
  fileprivate var upgradedChains: [String] {
    payers + (share?.provinces ?? []) + (hasConsent ? ["hainan"] : [])
  }

  /// The oldest version of the rules with which a chain withstands its events.
  fileprivate func leastRules(of chain: String) -> UInt64 {
    // Before version 4, a flow holds back the share of a reversed invoice, and may come too late.
    if share?.provinces.contains(chain) == true, [.redInvoice, .reissue].contains(correction?.kind)
    {
      return 4
    }
    let pays = payers.contains(chain)
    if hasPaper || pays && meets(.bouncedRepayment, .bounce, .policyAlone, .meddler) { return 4 }
    return meets(.clearing) || pays && !moments.isEmpty || guardingChains.contains(chain) ? 3 : 2
  }

  /// The chains that need version 3 of the rules to withstand its events.
  private var guardingChains: [String] {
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
      "a tax invoice": visit.paperCode == Visit.taxCode,
    ]
    let events = [
      share.map { "settled \($0.arrives) in \($0.provinces)" },
      correction.map { "\($0.kind) \($0.at)" }, cheat.map { "\($0)" },
    ]
    let places: [Event: String] = [
      .indexKey: rekeyedChain, .meddler: meddler, .paperFirst: counterProvince,
      .paperLater: counterProvince, .printout: counterProvince, .duplicate: counterProvince,
    ]
    let timed = moments.map { event, due in
      "\(event) \(due)" + (places[event].map { " (\($0))" } ?? "")
    }
    let all = events.compactMap(\.self) + timed.sorted() + flags.filter(\.value).map(\.key)
    return (["visit \(visit.number) in \(provinces)"] + all).joined(separator: ", ")
  }
}
