import Cryptography
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

@testable import BuiltinContracts

/// Every list against a count of the records themselves, after each call of a random history.
struct ListTests {
  private static let numbers = (1...6).map(String.init)
  private static let days: [UInt32] = [20_251_231, 20_260_101, 20_260_102]

  @Test("Lists have the sums of the records in force, and name each of them", arguments: 1...6)
  func histories(seed: Int) throws {
    var (chain, random) = (try TestChain(), SeededGenerator(seed: UInt64(seed)))
    var (lists, done) = (Set<AssetID>(), Set<String>())
    for _ in 0..<100 {
      let (member, request) = try call(on: chain, &random)
      if try chain.submit(member, request).first?.isDone == true { done.insert(request.method) }
      let expected = try count(chain)
      lists.formUnion(expected.keys)
      for list in lists {
        let (totals, records) = (try chain.totals(list), expected[list] ?? [])
        #expect(totals.records == records.count, "\(list)")
        #expect(totals.fen.first ?? 0 == records.map(\.fen).reduce(0, +), "\(list)")
      }
    }
    for (list, records) in try count(chain) {
      let named = try chain.trail(list).map { try RecordListed(serializedBytes: $0.details).record }
      #expect(records.map(\.name).allSatisfy(named.contains), "\(list)")
    }
    #expect(done.count >= 5 && lists.count >= 8, "the history was too dull: \(done)")
  }

  private func call(
    on chain: TestChain, _ random: inout SeededGenerator
  ) throws -> (member: String, Request) {
    func one<Value>(of values: [Value]) -> Value {
      values[Int.random(in: values.indices, using: &random)]
    }
    func version(_ asset: AssetID) -> UInt32 {
      chain.asset(asset).flatMap { Records.head(of: $0.value) }?.version ?? 0
    }
    let (number, day, fen) = (one(of: Self.numbers), one(of: Self.days), one(of: [1, 20, 300]))
    let tag = [UInt8](repeating: one(of: [0x11, 0x12]), count: 32).data
    let (settlement, archive) = (TestChain.settlement(number), TestChain.archive(number))
    switch one(of: Array(0...7)) {
    case 0:
      let blue = try chain.blue(number) {
        ($0.facts.issueDate, $0.subjects.subjects[0].tag) = (day, tag)
      }
      return ("hospital", blue)
    case 1: return ("hospital", try chain.red("9\(number)", of: number))
    case 2, 3:
      let put = try chain.settle(number) {
        ($0.facts.date, $0.draft.subjects.subjects[0].tag) = (day, tag)
        $0.facts.totalFen += Int64(fen)
        $0.facts.cashFen += Int64(fen)
      }
      return ("centre", put)
    case 4:
      let step = one(of: ["confirm", "confirm", "void", "revoke", "refund"])
      return (
        "centre", chain.step("settlement", step, settlement.key, version: version(settlement))
      )
    case 5, 6:
      return ("desk", try chain.file(number, version: version(archive)) { $0.facts.date = day })
    default:
      return ("desk-2", chain.step("archive", "revoke", archive.key, version: version(archive)))
    }
  }

  /// The naive twin: looks at every record, and knows nothing of how lists are kept.
  private func count(_ chain: TestChain) throws -> [AssetID: [(name: String, fen: Int64)]] {
    var lists: [AssetID: [(name: String, fen: Int64)]] = [:]
    let assets = Self.numbers.flatMap {
      [TestChain.asset($0), TestChain.settlement($0), TestChain.archive($0)]
    }
    for asset in assets {
      guard let state = chain.asset(asset) else { continue }
      let tag = try RecordSubjects(serializedBytes: state.closed).subjects[0].tag.octets.hex
      func add(_ fen: Int64, to list: String, _ key: String) {
        lists[AssetID(namespace: "\(asset.namespace).\(list)", key: key), default: []]
          .append((asset.key, fen))
      }
      switch BuiltinContracts.record(state.value, in: asset.namespace) {
      case let invoice as InvoiceState where invoice.status == .recorded:
        add(invoice.facts.amountFen, to: "person", "\(tag):\(invoice.facts.issueDate / 10_000)")
      case let settled as SettlementState where [.settled, .confirmed].contains(settled.status):
        add(settled.facts.totalFen, to: "person", "\(tag):\(settled.facts.date / 10_000)")
        add(settled.facts.totalFen, to: "institution", "hospital-1:310:\(settled.facts.date)")
      case let archive as ArchiveState where archive.status == .filed:
        add(0, to: "person", "\(tag):\(archive.facts.date / 10_000)")
      default: break
      }
    }
    return lists
  }
}
