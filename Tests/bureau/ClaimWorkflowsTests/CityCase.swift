import Foundation
import TestSupport
import Testing

/// A policy's table in a clerk's words, and visits with their right amounts.
struct CityCase: Decodable, Sendable, CustomTestStringConvertible {
  /// Cells by their headings.
  typealias Row = [String: String]

  struct Stay: Decodable, Sendable {
    var person = 1
    var day: UInt32
    var care = "住院"
    var grade = "三级"
    var place = "本地"
    var groups = ""
    var totalFen: Int64
    var uncoveredFen: Int64 = 0
    var classBFen: Int64 = 0
    /// Of 统筹, 大病 and 救助.
    var dueFen: [Int64] = []

    var eligibleFen: Int64 { totalFen - uncoveredFen - classBFen }
  }

  var name: String
  var insurance = "310"
  var rows: [Row]
  /// The nearest table that version 3 of the rules can hold, if that is another.
  var plainRows: [Row]?
  var visits: [Stay]

  var testDescription: String { name }

  /// Rules of real places, with their sources. Most figures are second-hand and some are old, so
  /// none is a city's policy.
  static func places(_ names: String...) throws -> [CityCase] {
    let file = Checkout.fixtures.appending(path: "policies/places.json")
    return try JSONDecoder().decode([CityCase].self, from: Data(contentsOf: file))
      .filter { names.isEmpty || names.contains($0.name) }
  }

  func table(_ rows: [Row]) -> String {
    let headings = Set(rows.flatMap(\.keys)).sorted()
    let lines = rows.map { row in [insurance] + headings.map { row[$0] ?? "" } }
    return ([["险种"] + headings] + lines).map { $0.joined(separator: ",") + "\n" }.joined()
  }
}

extension CityCase {
  /// A random table and one person's random year, with the amounts of `ClerksCalculator`.
  init(seed: UInt64, visits count: Int) {
    var random = SeededGenerator(seed: seed)
    self.init(name: "seed \(seed)", rows: [], visits: [])
    for layer in ClerksCalculator.layers where layer == "统筹" || random.chance(70) {
      for care in random.one(of: [[""], ["住院 慢特病", "门诊"], ["住院", "慢特病", "门诊"]]) {
        let special: Row = random.one(of: [
          ["医院等级": "三级"], ["人员类别": "低保"], ["人员类别": "低保 未成年"], ["就医地": "省内"],
          ["就医地": "省外 异地未备案"], ["就医地": "本地"],
        ])
        for conditions in [special, [:]]
        where random.chance(70) || layer == "统筹" && conditions.isEmpty {
          rows.append(random.row(of: layer, care: care).merging(conditions) { $1 })
        }
      }
    }
    let groups = random.one(of: ["", "低保", "未成年", "低保 未成年"])
    let days = (0..<count).map { _ in 20_250_010 + random.number(2..<6) * 100 + random.number(0..<2)
    }
    visits = days.sorted().map { random.stay(on: UInt32($0), groups: groups) }
    for (index, steps) in ClerksCalculator(rows: rows).steps(of: visits).enumerated() {
      visits[index].dueFen = ClerksCalculator.funds(steps)
    }
  }
}

extension SeededGenerator {
  fileprivate mutating func one<Value>(of values: [Value]) -> Value {
    values[number(values.indices)]
  }

  fileprivate mutating func row(of layer: String, care: String) -> CityCase.Row {
    let measure = one(of: ["每次", "年度", "年度分段"])
    let other = care.isEmpty ? nil : care.contains("住院") ? "门诊" : "住院"
    var row = ["基金": layer, "医疗类别": care, "累计方式": measure, "支付比例": "\(number(30..<90)).5%"]
    let lines = (0..<(measure == "年度" ? 1 : number(1..<4))).map { _ in 50 * number(2..<20) }
    row["起付线"] = lines.sorted(by: >).map(String.init).joined(separator: " ")
    if measure != "年度", chance(40) {
      row["起付线上限"] = "\(number(1_000..<1_500))"
      if chance(50) { row["起付线合并"] = other }
    }
    if layer == "统筹" || chance(50) {
      row["年度限额"] = "\(number(3_000..<30_000))"
      if chance(40) { row["限额合并"] = other }
    }
    let bands = one(of: [0, 0, 1, 2, 15])
    for band in 0..<bands {
      row["起点\(band + 2)"] = "\(2_000 * (band + 1) + number(0..<1_000))"
      row["比例\(band + 2)"] = band + 1 == bands && chance(30) ? "0%" : "\(number(30..<96))%"
    }
    if chance(25) { row["周期限额"] = "\(one(of: ["每次", "每日", "每月", "每季"])) \(number(1_000..<2_900))" }
    if chance(25) { row["先自付比例"] = "\(number(5..<30))%" }
    if !["统筹", "大额"].contains(layer) {
      row["基数"] = one(of: ["", "含先行自付", "不含起付线", "含先行自付 不含起付线"])
    }
    return row
  }

  fileprivate mutating func stay(on day: UInt32, groups: String) -> CityCase.Stay {
    let total = number(2_000..<one(of: [100_000, 1_000_000, 5_000_000]))
    return CityCase.Stay(
      day: day, care: one(of: ["住院", "慢特病", "门诊"]), grade: one(of: ["二级", "三级"]),
      place: one(of: ["本地", "省内 异地未备案", "省外 异地未备案"]), groups: groups, totalFen: Int64(total),
      uncoveredFen: Int64(number(0..<total / 5)), classBFen: Int64(number(0..<total / 20)))
  }
}
