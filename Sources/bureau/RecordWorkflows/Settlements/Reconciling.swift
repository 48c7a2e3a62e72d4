internal import BuiltinContracts
package import ChainWorkflows
internal import Documents
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wording

/// The files of one reconciliation.
private struct StatedFiles {
  private(set) var sums: Reconciliation?
  private(set) var tables: [SettlementTable] = []
  /// Which columns of the tables are read as what.
  private(set) var notes: [Words] = []
  /// For the number of a reversal, that of its settlement.
  private(set) var reversed: [String: String] = [:]

  init(_ list: FileList) throws {
    for file in list.files {
      let reading = try FileReader().read(list.source(of: file))
      switch reading.content {
      case .reconciliation(let stated):
        // The request of 3202 repeats the sums of 3201, and a reply has none.
        guard stated.from != nil || sums == nil else { continue }
        if let sums, sums.from != nil, sums.contradicts(stated) {
          throw Objection.usage("\(file.name) states other sums than a file before it: name one")
        }
        if sums?.insurance == nil || stated.insurance != nil { sums = stated }
      case .settlements(let table):
        tables.append(table)
        notes += (reading.headings + reading.notes).map { "\(file.name): \(Words(note: $0))" }
      case .settlement(let reversal) where reversal.reverses:
        if let id = reversal.id { reversed[id] = reversal.reversed }
      case let other:
        throw Objection("\(file.name) is a \(Words(finished: other.kind.words))")
      }
    }
  }
}

extension Reconciliation {
  fileprivate func contradicts(_ other: Reconciliation) -> Bool {
    func differ<Value: Equatable>(_ value: (Reconciliation) -> Value?) -> Bool {
      value(self) != nil && value(other) != nil && value(self) != value(other)
    }
    return differ(\.insurance) || differ(\.from) || differ(\.until) || differ(\.count)
      || differ(\.total) || differ(\.fund) || differ(\.account)
  }
}

extension RemoteLedger {
  /// Compares an institution's sums (3201) and settlements (3202) with the ledger (对账).
  /// - Parameters:
  ///   - list: May also have the replies to reversals (2208, 2305), which name their settlements.
  ///   - reader: Opens the settlements whose facts do not tell what the funds paid.
  package func reconcile(_ list: FileList, of institution: String, reader: Session? = nil)
    async throws -> ReconciliationReport
  {
    let files = try StatedFiles(list)
    guard let stated = files.sums, let insurance = stated.insurance, let from = stated.from else {
      throw Objection.usage("name the file with the sums (3201), its insurance and its days")
    }
    let lists = Settlements.dailyLists(
      of: "institution", institution, insurance: insurance, from: from, to: stated.until ?? from)
    let page = try await records(of: Settlements.name, in: lists)
    guard let header = page.header else {
      throw Objection("the file's period has no day: it ends before it begins")
    }
    var listed = page.records.compactMap { value in
      (BuiltinContracts.record(value.value, in: value.asset.namespace) as? SettlementState)
        .map { ListedSettlement(value.asset, $0) }
    }
    let lines = try StatedSettlements(
      files.tables, reversed: files.reversed,
      ended: Set(listed.filter { !$0.state.isInForce }.map(\.number)))
    let unlisted = try await settlements(
      Set(lines.amounts.keys).subtracting(listed.map(\.number)), of: institution, beside: listed)
    var earlier = unlisted.filter {
      $0.isReversed(by: lines) && $0.state.facts.insurance == insurance
        && $0.state.facts.date < from.number
    }
    // Details may have all insurances of the day.
    let ofOtherInsurance = unlisted.filter {
      $0.state.facts.insurance != insurance && ($0.isReversed(by: lines) || $0.isStated(by: lines))
    }

    func needsMessage(_ settlement: ListedSettlement) -> Bool {
      let lineFundFen = lines.amounts[settlement.number]?.fund?.rawValue.magnitude
      guard stated.fund != nil || lineFundFen != nil else { return false }
      let facts = settlement.state.facts
      return facts.otherFen != 0 || lineFundFen.map { $0 != facts.pooledFen.magnitude } == true
    }
    try await reader?.readFunds(of: &listed) { $0.state.isInForce && needsMessage($0) }
    try await reader?.readFunds(of: &earlier, where: needsMessage)

    var report = ReconciliationReport()
    let inForce = listed.filter(\.state.isInForce)
    report.notes = files.notes + lines.notes.map(Words.init(note:))
    report.proven = ProvenState(header)
    report.reversedEarlier = earlier.map(\.asset.key)
    report.unopened = (inForce + earlier)
      .filter { needsMessage($0) && $0.fund.lowerBound < $0.fund.upperBound }.map(\.asset.key)
    if files.tables.isEmpty {
      report.notCompared = inForce.map(\.asset.key)
    } else {
      report.compare(lines, with: listed, less: earlier)
      let numbers = Set(ofOtherInsurance.map(\.number))
      report.settlements.removeAll { numbers.contains($0.name) }
      report.notCompared = ofOtherInsurance.map(\.asset.key)
    }
    report.compare(stated, with: page.totals, of: inForce, less: earlier)
    report.settlementCounts.differ = report.settlements.count
    report.settlementCounts.notCompared = report.notCompared.count
    return report
  }

  /// The institution's settlements of these numbers, as far as the caller may see them. They are
  /// sought in the regions of the listed ones, and in those that the institution's code names.
  private func settlements(
    _ numbers: Set<String>, of institution: String, beside listed: [ListedSettlement]
  ) async throws -> [ListedSettlement] {
    guard !numbers.isEmpty else { return [] }
    let county = institution.dropFirst().prefix(6)
    let regions = Set(listed.map(\.asset.key.placeOfRecord))
      .union(["\(county)", "\(county.prefix(4))00", "\(county.prefix(2))0000"])
    var found: [ListedSettlement] = []
    for region in regions.sorted() {
      let assets = numbers.sorted().compactMap {
        AssetID(named: "\(Settlements.name)/\(region):\($0)")
      }
      let states = try await unlessRefused {
        try await messages(SettlementState.self, of: assets)
      }
      for case (let asset, let state?) in zip(assets, states ?? [])
      where state.facts.institution == institution {
        found.append(ListedSettlement(asset, state))
      }
    }
    return found
  }
}

extension ListedSettlement {
  fileprivate func isStated(by lines: StatedSettlements) -> Bool {
    state.isInForce && lines.amounts[number]?.total.rawValue == state.facts.totalFen
  }

  /// Whether the settlement has ended, and the details have its reversal alone.
  fileprivate func isReversed(by lines: StatedSettlements) -> Bool {
    !state.isInForce && state.status != .annulled && state.facts.totalFen > 0
      && lines.amounts[number]?.total.rawValue == -state.facts.totalFen
  }
}
