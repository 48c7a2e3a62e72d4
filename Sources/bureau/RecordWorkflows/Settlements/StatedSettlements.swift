internal import ChainWorkflows
package import Documents
internal import LedgerClient
internal import Wording

/// The lines of an institution's details (3202), each reversal set against its settlement.
package struct StatedSettlements {
  /// The sums of one settlement's lines; `nil` where a line leaves it out.
  struct Amounts: Hashable {
    private(set) var total: Fen = .zero
    private(set) var fund: Fen? = .zero
    private(set) var account: Fen? = .zero

    fileprivate mutating func add(_ line: SettlementLine) throws {
      func sum(_ first: Fen?, _ second: Fen?) throws -> Fen? {
        guard let first, let second else { return nil }
        guard let sum = first.adding(second) else {
          throw Objection("the amounts of settlement \(line.settlement ?? "") are too large")
        }
        return sum
      }
      total = try sum(total, line.total) ?? total
      fund = try sum(fund, line.fund)
      account = try sum(account, line.account)
    }
  }

  /// The values that a reversal without 原结算ID shares with its settlement.
  private struct Likeness: Hashable {
    let visit: String?
    let person: String?
    let amounts: [UInt64?]

    init(_ line: SettlementLine) {
      visit = line.visit
      person = line.person
      amounts = [line.total, line.fund, line.account].map { $0?.rawValue.magnitude }
    }
  }

  /// By the settlement's number, as records are named.
  private(set) var amounts: [String: Amounts] = [:]
  /// Reversals whose settlement has a line too.
  private(set) var pairs: UInt64 = 0
  /// The numbers under which the other reversals stand in `amounts`.
  private(set) var unpaired: [String] = []
  /// Names the remarks and sums that were left out, and unusual values.
  package private(set) var notes: [Note] = []

  /// - Parameters:
  ///   - reversed: For the number of a reversal, that of its settlement, as replies tell it.
  ///   - ended: The numbers that are not in force on the ledger. A treatment is often settled
  ///     again with the same amounts, and then only the ledger tells which one was reversed.
  package init(_ tables: [SettlementTable], reversed: [String: String], ended: Set<String>) throws {
    var reversals: [(number: String, line: SettlementLine)] = []
    var alike: [Likeness: [String]] = [:]
    for table in tables {
      var lines = try table.lines()
      while let line = try lines.next() {
        guard let total = line.total else {
          throw Objection(
            "a result of 3202 has a line without amounts: give the file that was sent")
        }
        guard let id = line.settlement else {
          throw Objection("a line of \(total) yuan has no 结算ID: fill it in")
        }
        if total < .zero {
          reversals.append((RecordNumber.of(line.reversed ?? reversed[id] ?? id), line))
          continue
        }
        try amounts[RecordNumber.of(id), default: Amounts()].add(line)
        if line.visit != nil { alike[Likeness(line), default: []].append(RecordNumber.of(id)) }
      }
      notes += lines.notes
    }
    let named = Set(reversals.map(\.number))
    let settled = Set(amounts.keys)
    // Keeps the settlements that no reversal names. Ended ones come last, and so are paired first.
    alike = alike.mapValues { numbers in
      let free = numbers.reversed().filter { !named.contains($0) }
      return free.filter { !ended.contains($0) } + free.filter(ended.contains)
    }
    for (statedNumber, line) in reversals {
      let isNamed =
        settled.contains(statedNumber) || statedNumber != RecordNumber.of(line.settlement ?? "")
      let number = isNamed ? statedNumber : alike[Likeness(line)]?.popLast() ?? statedNumber
      if settled.contains(number) { pairs += 1 } else { unpaired.append(number) }
      try amounts[number, default: Amounts()].add(line)
    }
  }
}
