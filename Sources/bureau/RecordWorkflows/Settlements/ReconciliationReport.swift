internal import BuiltinContracts
package import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
package import Wording

/// The differences between an institution's figures and the ledger.
package struct ReconciliationReport: Encodable {
  package struct Difference: Encodable {
    /// The figure's name on forms, or the number of a settlement.
    package var name: String
    package var stated: String
    package var ledger: String
    /// The figure that differs, if the settlement's total agrees.
    package var figure: String?
  }

  package var count: UInt64 = 0
  /// Lines of the details that cancel out: institutions count a settlement and its reversal.
  var cancelled: UInt64 = 0
  /// Sums that differ.
  package var differing: [Difference] = []
  /// Settlements that differ, or that only one side has.
  package var settlements: [Difference] = []
  package var proven: ProvenState?
  /// The sums that the file does not state.
  package var unstated: [String] = []
  /// Settlements in force that no file has a line for, and lines of another insurance.
  package var notCompared: [String] = []
  /// How the tables were read.
  package var notes: [Words] = []
  /// Settlements whose funds' sum is known only within bounds: no message of theirs was opened.
  package var unopened: [String] = []
  /// Settlements of earlier days that the details reverse, and that have ended on the ledger.
  package var reversedEarlier: [String] = []
  package var sumCounts: ComparisonCounts = ComparisonCounts()
  package var settlementCounts: ComparisonCounts = ComparisonCounts()

  /// Compares the stated sums with the ledger's: those of the period's settlements in force, less
  /// those of earlier settlements that the period reverses. A funds' sum that is known only within
  /// bounds is not compared if the stated one lies between them.
  /// - Parameter earlier: The settlements of `reversedEarlier`, which count negatively.
  mutating func compare(
    _ stated: Reconciliation, with totals: RecordTotals, of inForce: [ListedSettlement],
    less earlier: [ListedSettlement]
  ) {
    count = totals.records
    let sums = Settlements.contract.assets.first { $0.namespace == "settlement.institution" }?.sums
    let fen = Dictionary(zip(sums ?? [], totals.fen)) { first, _ in first }
    // Institutions count lines, or settlements less reversals.
    let counts = [Int(clamping: count + cancelled), Int(clamping: count) - earlier.count]
    if stated.count.map(counts.contains) != true {
      compare("结算笔数", stated.count.map { "\($0)" }, "\(totals.records)")
    } else {
      sumCounts.agree += 1
    }
    compare("医疗费总额", stated.total, (fen["totalFen"] ?? 0) - earlier.sum(\.state.facts.totalFen))
    let fundMin = inForce.sum(\.fund.lowerBound) - earlier.sum(\.fund.upperBound)
    let fundMax = inForce.sum(\.fund.upperBound) - earlier.sum(\.fund.lowerBound)
    if let fund = stated.fund?.rawValue, fundMin < fundMax, fundMin...fundMax ~= fund {
      sumCounts.notCompared += 1
    } else {
      compare("基金支付总额", stated.fund, fundMax)
    }
    let account = (fen["accountFen"] ?? 0) - earlier.sum(\.state.facts.accountFen)
    compare("个人账户支付", stated.account, account)
  }

  private mutating func compare(_ name: String, _ stated: Fen?, _ fen: Int64) {
    compare(name, stated?.description, "\(Fen(rawValue: fen))")
  }

  private mutating func compare(_ name: String, _ stated: String?, _ ledger: String) {
    guard let stated else {
      sumCounts.notCompared += 1
      return unstated.append(name)
    }
    guard stated != ledger else {
      sumCounts.agree += 1
      return
    }
    sumCounts.differ += 1
    differing.append(Difference(name: name, stated: stated, ledger: ledger))
  }

  /// Compares each settlement; one and its reversal cancel out.
  mutating func compare(
    _ stated: StatedSettlements, with listed: [ListedSettlement], less earlier: [ListedSettlement]
  ) {
    cancelled = 2 * stated.pairs + UInt64(stated.unpaired.count)
    // Two regions may each have recorded the number.
    let ledger = Dictionary(grouping: listed, by: \.number)
    let reversed = Dictionary(grouping: earlier, by: \.number)
    for number in Set(stated.amounts.keys).union(ledger.keys).sorted() {
      let line = stated.amounts[number]
      let inForce = ledger[number]?.filter(\.state.isInForce) ?? []
      let subtracted = reversed[number] ?? []
      let total = inForce.sum(\.state.facts.totalFen) - subtracted.sum(\.state.facts.totalFen)
      let account = inForce.sum(\.state.facts.accountFen) - subtracted.sum(\.state.facts.accountFen)
      let fundMin = inForce.sum(\.fund.lowerBound) - subtracted.sum(\.fund.upperBound)
      let fundMax = inForce.sum(\.fund.upperBound) - subtracted.sum(\.fund.lowerBound)
      func differs(_ figure: String?, _ stated: Fen?, _ fen: Int64?) {
        settlements.append(
          Difference(
            name: number, stated: stated?.description ?? "-",
            ledger: fen.map { "\(Fen(rawValue: $0))" } ?? "-", figure: figure))
      }
      if line?.total.rawValue ?? 0 != total {
        differs(nil, line?.total, ledger[number] == nil ? nil : total)
      } else if let fund = line?.fund, fund.rawValue < fundMin || fund.rawValue > fundMax {
        differs("基金支付总额", fund, fundMax)
      } else if let stated = line?.account, stated.rawValue != account {
        differs("个人账户支出", stated, account)
      } else if line != nil {
        settlementCounts.agree += 1
      }
    }
  }
}

extension [ListedSettlement] {
  /// The contract bounds the amounts, and keeps such sums itself.
  fileprivate func sum(_ fen: (ListedSettlement) -> Int64) -> Int64 { reduce(0) { $0 &+ fen($1) } }
}
