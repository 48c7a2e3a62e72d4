internal import BuiltinContracts
internal import Documents
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wording

/// The differences between an institution's figures and the ledger.
package struct ReconciliationReport: Encodable {
  package struct Difference: Encodable {
    /// The figure's name on forms, or the number of a settlement.
    package var name: String
    package var stated: String
    package var ledger: String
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
  package var sumCounts: ComparisonCounts = ComparisonCounts()
  package var settlementCounts: ComparisonCounts = ComparisonCounts()

  /// Compares sums. What the pooled fund and others paid is what funds paid (基金支付总额).
  mutating func compare(_ stated: Reconciliation, with totals: RecordTotals) {
    count = totals.records
    let sums = Settlements.contract.assets.first { $0.namespace == "settlement.institution" }?.sums
    let fen = Dictionary(zip(sums ?? [], totals.fen)) { first, _ in first }
    if stated.count.map(UInt64.init(clamping:)) != count + cancelled {
      compare("结算笔数", stated.count.map { "\($0)" }, "\(totals.records)")
    } else {
      sumCounts.agree += 1
    }
    compare("医疗费总额", stated.total, fen["totalFen"] ?? 0)
    compare("基金支付总额", stated.fund, (fen["pooledFen"] ?? 0) + (fen["otherFen"] ?? 0))
    compare("个人账户支付", stated.account, fen["accountFen"] ?? 0)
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
  mutating func compare(_ table: SettlementTable, with records: [ProvenValue]) throws {
    var stated: [String: Int64] = [:]
    var lines = try table.lines()
    while let line = try lines.next() {
      stated[RecordNumber.of(line.settlement ?? ""), default: 0] += line.total?.rawValue ?? 0
      if line.total?.rawValue ?? 0 < 0 { cancelled += 2 }
    }
    var ledger: [String: Int64] = [:]
    for value in records {
      guard let number = value.asset.key.split(separator: ":").last,
        let record = BuiltinContracts.record(value.value, in: value.asset.namespace)
          as? SettlementState
      else { continue }
      // Two regions may each have recorded the number.
      ledger[String(number), default: 0] += record.isInForce ? record.facts.totalFen : 0
    }
    settlementCounts.agree = stated.count { $0.value == ledger[$0.key] ?? 0 }
    for number in Set(stated.keys).union(ledger.keys).sorted()
    where stated[number] ?? 0 != ledger[number] ?? 0 {
      settlements.append(
        Difference(
          name: number, stated: stated[number].map { "\(Fen(rawValue: $0))" } ?? "-",
          ledger: ledger[number].map { "\(Fen(rawValue: $0))" } ?? "-"))
    }
  }
}

extension RemoteLedger {
  /// Compares an institution's sums (3201) and settlements (3202) with the ledger (对账).
  package func reconcile(_ list: FileList, of institution: String) async throws
    -> ReconciliationReport
  {
    var report = ReconciliationReport()
    var (stated, lines): (Reconciliation?, SettlementTable?)
    for file in list.files {
      switch try FileReader().read(list.source(of: file)).content {
      case .reconciliation(let sums): stated = sums
      case .settlements(let table): lines = table
      case let other:
        throw Objection("\(file.name) is a \(Words(finished: other.kind.words))")
      }
    }
    guard let stated, let insurance = stated.insurance, let from = stated.from else {
      throw Objection.usage("name the file with the sums (3201), its insurance and its days")
    }
    let lists = Settlements.dailyLists(
      of: "institution", institution, insurance: insurance, from: from, to: stated.until ?? from)
    let listed = try await records(of: Settlements.name, in: lists)
    guard let header = listed.header else {
      throw Objection("the file's period has no day: it ends before it begins")
    }
    report.proven = ProvenState(header)
    if let lines {
      try report.compare(lines, with: listed.records)
    } else {
      report.notCompared = listed.records.filter { value in
        let record = BuiltinContracts.record(value.value, in: value.asset.namespace)
        return (record as? SettlementState)?.isInForce == true
      }.map(\.asset.key)
    }
    report.compare(stated, with: listed.totals)
    // Details may have all insurances of the day.
    for place in Set(listed.records.map { $0.asset.key.prefix(6) }) {
      let missing = report.settlements.filter { $0.ledger == "-" }
      let others = try? await messages(
        SettlementState.self, of: missing.map { Settlements.asset("\(place):\($0.name)") })
      for case (let line, let other?) in zip(missing, others ?? [])
      where other.isInForce && other.facts.insurance != insurance
        && other.facts.institution == institution
        && "\(Fen(rawValue: other.facts.totalFen))" == line.stated
      {
        report.settlements.removeAll { $0.name == line.name }
        report.notCompared.append("\(place):\(line.name)")
      }
    }
    report.settlementCounts.differ = report.settlements.count
    report.settlementCounts.notCompared = report.notCompared.count
    return report
  }
}
