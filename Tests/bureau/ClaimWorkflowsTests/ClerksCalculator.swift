/// Calculates a year from a table's cells, in fen. It shares no code with the product.
struct ClerksCalculator {
  struct Step {
    let stay: CityCase.Stay
    var base: Int64
    var borne: Int64 = 0
    var due: Int64 = 0
    var beyond: Int64 = 0
  }

  static let layers = ["统筹", "大额", "大病", "救助", "倾斜救助"]

  let rows: [CityCase.Row]

  /// What 统筹, 大病 and 救助 pay of a visit's five steps.
  static func funds(_ steps: [Step]) -> [Int64] {
    [steps[0].due, steps[1].due + steps[2].due, steps[3].due + steps[4].due]
  }

  /// The five steps of each visit.
  func steps(of stays: [CityCase.Stay]) -> [[Step]] {
    stays.reduce(into: [[Step]]()) { year, stay in
      var own: [Step] = []
      for (index, layer) in Self.layers.enumerated() {
        let row = rows.first { $0["基金"] == layer && $0.matches(stay) } ?? [:]
        var base = layer == "大额" ? own[0].beyond : own.map(\.due).reduce(stay.eligibleFen, -)
        if row.words("基数").contains("含先行自付") { base += stay.classBFen }
        if row.words("基数").contains("不含起付线") { base -= own[0].borne }
        var step = Step(stay: stay, base: max(0, base))
        let earlier = year.map { $0[index] }.filter { $0.stay.person == stay.person }
        if !row.isEmpty { row.apply(to: &step, after: earlier) }
        own.append(step)
      }
      year.append(own)
    }
  }
}

extension String {
  var spacedWords: [String] { split(separator: " ").map(String.init) }
}

private let endless: Int64 = 1 << 48

private func share(_ fen: Int64, _ ratio: Int64) -> Int64 { (fen * ratio + 5_000) / 10_000 }

extension CityCase.Row {
  fileprivate typealias Step = ClerksCalculator.Step

  fileprivate func words(_ heading: String) -> [String] { self[heading]?.spacedWords ?? [] }

  /// In fen, or in 0.01 %.
  private func figures(_ heading: String) -> [Int64] {
    words(heading).compactMap { Double($0.filter { $0 != "%" }) }.map {
      Int64(($0 * 100).rounded())
    }
  }

  fileprivate func matches(_ stay: CityCase.Stay) -> Bool {
    (words("医疗类别").isEmpty || words("医疗类别").contains(stay.care))
      && words("医院等级").allSatisfy { $0 == stay.grade }
      && words("人员类别").allSatisfy(stay.groups.spacedWords.contains)
      && words("就医地").allSatisfy(stay.place.spacedWords.contains)
  }

  fileprivate func apply(to step: inout Step, after year: [Step]) {
    func total(_ figure: (Step) -> Int64, _ merged: String) -> Int64 {
      let kinds = words("医疗类别") + words(merged)
      return year.filter { kinds.isEmpty || kinds.contains($0.stay.care) }.map(figure).reduce(0, +)
    }
    let stay = step.stay
    step.base -= share(step.base, figures("先自付比例").first ?? 0)
    let before = self["累计方式"] == "每次" ? 0 : total(\.base, "限额合并")
    let (lines, alike) = (
      figures("起付线") + figures("再次起付线"), year.filter { $0.stay.care == stay.care }
    )
    let line = lines[Swift.min(alike.count, lines.count - 1)]
    if self["累计方式"] == "年度" {
      step.borne = Swift.max(0, Swift.min(step.base, line - before))
      step.due = banded(line, before + step.base) - banded(line, before)
    } else {
      let open = (figures("起付线上限").first ?? endless) - total(\.borne, "起付线合并")
      step.borne = Swift.max(0, Swift.min(step.base, line, open))
      step.due = banded(before + step.borne, before + step.base)
    }
    let room = Swift.max(0, (figures("年度限额").first ?? endless) - total(\.due, "限额合并"))
    let used = alike.filter { isOnePeriod($0.stay.day, stay.day) }.map(\.due).reduce(0, +)
    step.due = Swift.max(0, Swift.min(step.due, room, (figures("周期限额").first ?? endless) - used))
    step.beyond = beyond(before + step.borne, before + step.base, room: room)
  }

  private func isOnePeriod(_ day: UInt32, _ other: UInt32) -> Bool {
    let months: [UInt32] = [day, other].map { $0 / 100 % 100 - 1 }
    return switch words("周期限额").first {
    case "每日": day == other
    case "每月": months[0] == months[1]
    case "每季": months[0] / 3 == months[1] / 3
    default: false
    }
  }

  /// The costs between two marks in each band.
  private func slices(_ low: Int64, _ high: Int64) -> [(fen: Int64, ratio: Int64)] {
    let marks: [Int64] = [0] + (2...16).flatMap { figures("起点\($0)") } + [endless]
    let ratios = figures("支付比例") + (2...16).flatMap { figures("比例\($0)") }
    return ratios.enumerated().map { band, ratio in
      (Swift.max(0, Swift.min(high, marks[band + 1]) - Swift.max(low, marks[band])), ratio)
    }
  }

  private func banded(_ low: Int64, _ high: Int64) -> Int64 {
    slices(low, high).map { share($0.fen, $0.ratio) }.reduce(0, +)
  }

  private func beyond(_ low: Int64, _ high: Int64, room: Int64) -> Int64 {
    var (parts, rest, room) = (slices(low, high), high - low, room)
    if parts.count > 1, parts.last?.ratio == 0 { parts.removeLast() }
    for (fen, ratio) in parts {
      if share(fen, ratio) > room { return rest - (room * 100_000 / ratio + 5) / 10 }
      (rest, room) = (rest - fen, room - share(fen, ratio))
    }
    return rest
  }
}
