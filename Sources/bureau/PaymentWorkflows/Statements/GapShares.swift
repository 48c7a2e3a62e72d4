internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

/// The sources of money that share a gap, with their ratios (缺口分担设置): the document of a plan.
package struct GapShares: Codable, Sendable {
  package struct Share: Codable, Sendable {
    let source: String
    /// The source's ratio in basis points (0.01 %).
    let ratioBp: UInt32

    package init(source: String, ratioBp: UInt32) {
      self.source = source
      self.ratioBp = ratioBp
    }
  }

  /// 100 % in basis points.
  private static let wholeBp: Int64 = 10_000
  /// Each share is a line of a statement, beside the lines of the gap and of the government.
  private static let sharesMax: Int = StatementContract.Limit.lines - 2
  private static let heading: String = "share."

  /// The last share takes the fen that rounding leaves.
  let shares: [Share]

  /// - Throws: Unless the sources are codes, each named once, and the ratios make 100 %.
  package init(_ shares: [Share]) throws {
    var seen: Set<String> = []
    for share in shares {
      guard Records.isNumber(share.source), seen.insert(share.source).inserted, share.ratioBp > 0
      else {
        throw Objection.usage(
          "the source '\(share.source)' is wrong: name each once, in Latin letters and digits, "
            + "with a ratio above 0")
      }
    }
    let sum = shares.reduce(0) { $0 + Int64($1.ratioBp) }
    guard sum == Self.wholeBp, shares.count <= Self.sharesMax else {
      throw Objection.usage(
        "\(shares.count) ratios make \(Fen(rawValue: sum)) percent: give at most \(Self.sharesMax) "
          + "that make 100")
    }
    self.shares = shares
  }

  /// The shares of a plan that is in force on a day.
  init(publishedAs name: String, on day: CalendarDate, _ ledger: RemoteLedger) async throws {
    let plan = try await ledger.existing(PublicationState.self, Publications.asset(name))
    guard plan.facts.sort == .plan, plan.status == .inForce else {
      throw Objection("\(name) is no plan in force: a second publisher runs 'publication approve'")
    }
    let from = plan.facts.fromDate
    let until = plan.facts.untilDate
    guard from <= day.number, until == 0 || day.number <= until else {
      throw Objection("\(name) does not hold on \(day): name the plan of that day")
    }
    let documents = try await ledger.documents(of: Publications.asset(name), plan.head)
    // One member adopts a copy's documents, and the contract cannot compare them.
    let areOriginal = SuiteID.allCases.contains { id in
      documents.map { id.suite.hash(.attachment, $0).bytes.data } == plan.head.origin.contents
    }
    guard areOriginal || !plan.head.hasOrigin else {
      throw Objection("\(name) lacks the documents of its origin: have it forwarded again")
    }
    let decoded = documents.compactMap { try? JSONDecoder().decode(Self.self, from: Data($0)) }
    guard decoded.count == 1, let shares = decoded.first?.shares else {
      throw Objection("\(name) has no single list of shares: publish one with 'publication shares'")
    }
    try self.init(shares)
  }

  package func document() throws -> [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    return Array(try encoder.encode(self))
  }

  /// Divides an amount as the contract does (ST1).
  func lines(of fen: Int64) -> [StatementLine] {
    zip(shares, StatementContract.shares(of: fen, by: shares.map(\.ratioBp))).map {
      StatementLine(Self.heading + $0.source, fen: $1, count: UInt64($0.ratioBp))
    }
  }
}
