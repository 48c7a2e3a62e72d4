internal import BuiltinContracts
package import ChainWorkflows
internal import Clocks
internal import Documents
internal import LedgerClient
internal import LedgerModel

/// The visit that a settlement pays for, as far as its sealed messages name it.
package struct SettledVisit: Sendable {
  /// 就诊ID.
  package private(set) var number: String?
  private var isInterim: Bool = false
  /// 结算开始日期 and 结算结束日期.
  private var settledDays: ClosedRange<UInt32>?
  /// The fee lines and the kinds of charges. They have no amounts, so that a fen more in one line
  /// makes no other treatment.
  private var lines: [String] = []
  private var charges: Set<String> = []
  /// The days of admission and discharge, or else `settledDays`.
  package private(set) var days: ClosedRange<UInt32>?
  /// 实际住院天数.
  package private(set) var bedDays: Int?

  fileprivate init(files: [[UInt8]]) {
    var admittedDays: ClosedRange<UInt32>?
    for file in files {
      let content = (try? FileReader().read(ByteSource(file)))?.content
      if case .settlementList(let list) = content {
        admittedDays = Self.range(list.stay.admitted?.date, list.stay.discharged?.date)
        bedDays = list.stay.days
        charges = Set(list.charges.compactMap(\.category))
      }
      if let message = content.flatMap(Settlement.init(content:)) { take(message) }
    }
    days = admittedDays ?? settledDays
  }

  private mutating func take(_ message: Settlement) {
    number = number ?? message.visit
    isInterim = isInterim || ["1", "是", "true"].contains(message.interimFlag)
    settledDays = settledDays ?? Self.range(message.begin, message.end)
    guard !message.feeLines.isEmpty else { return }
    lines = message.feeLines.map { line in
      [line.serial, line.code, line.ownCode, line.name, line.quantity.map { "\($0)" }]
        .map { $0 ?? "" }.joined(separator: "|")
    }.sorted()
  }

  private static func range(_ first: CalendarDate?, _ last: CalendarDate?) -> ClosedRange<UInt32>? {
    guard let first, let last, first <= last else { return nil }
    return first.number...last.number
  }

  /// Whether the messages show two treatments, or two parts of one stay.
  package func differs(from other: SettledVisit) -> Bool {
    if let number, let theirs = other.number, number != theirs { return true }
    if !lines.isEmpty, !other.lines.isEmpty { return lines != other.lines || isOtherPart(other) }
    if !charges.isEmpty, !other.charges.isEmpty, charges != other.charges { return true }
    return isOtherPart(other)
  }

  /// An interim settlement may come twice too, and then has the same days.
  private func isOtherPart(_ other: SettledVisit) -> Bool {
    guard isInterim, other.isInterim else { return isInterim != other.isInterim }
    return settledDays != other.settledDays
  }
}

extension Session {
  /// Opens those of the settlements that are sealed to the member.
  /// - Returns: Their visits, by name.
  package func visits(of settlements: [KeptSettlement], for purpose: String, by person: String?)
    async throws -> [String: SettledVisit]
  {
    var visits: [String: SettledVisit] = [:]
    let readable = settlements.filter {
      !$0.state.head.contents(readableBy: identity.member).isEmpty
    }
    let assets = Set(readable.map(\.name)).sorted().map(Settlements.asset)
    for part in assets.chunks(of: AuthorisationContract.Limit.records) {
      let use = try await open(part, for: purpose, by: person)
      try await files(of: part, under: use) { asset, files in
        visits[asset.key] = await onThread { SettledVisit(files: files) }
      }
    }
    return visits
  }
}
