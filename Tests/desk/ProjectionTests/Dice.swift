import Projection

/// Seeded rows and filters, from so few values that they often meet.
struct Dice: RandomNumberGenerator {
  var state: UInt64

  mutating func next() -> UInt64 {
    state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
    return state
  }

  mutating func below(_ bound: Int) -> Int { .random(in: 0..<bound, using: &self) }

  mutating func text(shorterThan bound: Int) -> String {
    let letters = Array("张三李四𠮷aA '\0")
    return String((0..<below(bound)).map { _ in letters[below(letters.count)] })
  }

  /// 1,000 events of 400 records, roughly in order. Some lack a fact.
  mutating func rows() -> [Projection.Row] {
    var rows = (0..<1_000 as Range<UInt64>).map { position in
      let facts = (0..<3).map { _ in filter() }.map { ($0.column, $0.value) }
      return Projection.Row(
        table: "invoice", key: "\(below(400))", position: position,
        values: Dictionary(facts) { first, _ in first })
    }
    for index in rows.indices.dropLast(150) { rows.swapAt(index, index + below(150)) }
    return rows
  }

  mutating func filter() -> Projection.Filter {
    let comparison = [Projection.Comparison.equal, .unequal, .atLeast, .atMost][below(4)]
    return below(2) == 0
      ? .init(column: "order", comparison: comparison, value: .integer(Int64(below(20) - 10)))
      : .init(column: "from", comparison: comparison, value: .text(text(shorterThan: 3)))
  }
}
