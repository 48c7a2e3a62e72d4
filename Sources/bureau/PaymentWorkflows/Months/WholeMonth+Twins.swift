internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

// One treatment counts once: a month compares its settlements with each other (CL31).

/// A handler's reasons why settlements are of other treatments than their twins.
package struct DistinctTable: Sendable {
  private static let reason: TableColumn = CaseColumn.reason
  private static let settlement: TableColumn = CaseColumn.settlement
  static let sought: SoughtTable = SoughtTable(
    [settlement, reason], needing: [settlement, reason])

  private(set) var notes: [Note] = []
  /// By a settlement's name, or by its number alone.
  private var reasons: [String: String] = [:]

  package init() {}

  /// Reads a table with 结算ID and 理由.
  package init(_ source: ByteSource) throws {
    guard let table = try HeadedTable.one(in: source, with: Self.settlement, beside: [Self.reason])
    else {
      if let fault = try Self.sought.lack(in: source) { throw fault }
      throw Objection.usage("the file of reasons is no table with the columns 结算ID and 理由")
    }
    try table.need([Self.reason])
    var rows = try table.rows()
    while let row = try rows.next() {
      let reason = try row.need(Self.reason, row.text(Self.reason))
      _ = try row.need(Self.settlement, row.name(Self.settlement))
      for number in try row.list(Self.settlement) where number != "+" { add(reason, for: number) }
    }
    notes = table.notes + rows.notes
  }

  /// - Parameter settlement: Its name, or its number alone.
  package mutating func add(_ reason: String, for settlement: String) {
    reasons[settlement.isRecordName ? settlement : RecordNumber.of(settlement)] = reason
  }

  fileprivate func reason(for name: String) -> String? {
    reasons[name] ?? reasons[name.withoutRegion]
  }

  /// Names the parts that were not read, and the reasons that answer none of these rows' doubts.
  func notes(beside rows: [MonthRow]) -> [Words] {
    let doubted = rows.flatMap(\.doubts).joined()
    let unused = Set(reasons.keys).subtracting(doubted).subtracting(doubted.map(\.withoutRegion))
    let words: Words =
      "no doubt of this run names these settlements, so their reasons are not kept: "
      + "\(InstitutionYear.some(of: unused.sorted()))"
    return notes.map(Words.init(note:)) + (unused.isEmpty ? [] : [words])
  }
}

extension WholeMonth {
  /// Gives each party's row the twins of the settlements that it counts.
  func addTwins(of counted: [(settlement: KeptSettlement, index: Int)], to rows: inout [MonthRow])
    async throws
  {
    let indices = Dictionary(grouping: counted, by: \.settlement.name)
    for pair in try await ledger.twins(of: indices.values.map { $0[0].settlement }) {
      for (_, index) in indices[pair.own.name] ?? [] { rows[index].twins.append(pair) }
    }
  }

  /// Compares the twins of each claim that is yet to be assessed. A doubt without a reason refuses
  /// its row, and any other is noted in the assessment.
  func answerTwins(in rows: inout [MonthRow], _ decision: Decision) async throws {
    for (index, row) in rows.enumerated() where row.refusal == nil {
      let isUnassessed = row.open.map { [.submitted, .accepted].contains($1.status) }
      guard row.open != nil || row.needsClaim else { continue }
      let doubts = try await TwinDoubts(
        row.unpaidTwins(on: ledger), by: decision.person, in: session)
      try await doubts.share(in: session)
      rows[index].doubts = doubts.doubts
      guard isUnassessed != false, !doubts.doubts.isEmpty else { continue }
      do {
        rows[index].reason = try await doubts.reason(
          { [distinct] in distinct.reason(for: $0) }, after: decision.reason,
          under: ledger.blindIndex(for: session.identity))
      } catch let objection as Objection {
        rows[index].refusal = objection.reason
      }
    }
  }
}

extension MonthRow {
  /// The twins of the settlements that its claim pays for the first time.
  func unpaidTwins(on ledger: RemoteLedger) async throws -> [TwinPair] {
    guard calculated?.record != .clearing else {
      return try await ledger.twins(paidBy: key, in: calculated?.months)
    }
    return try await ledger.unpaid(
      among: month.payable(among: twins), in: month,
      after: claims.filter(\.value.isGranted).map(\.name))
  }
}
