import Backup
import BuiltinContracts
import Cryptography
import Foundation
import LedgerModel
import LedgerStore
import NetworkLayout
import Storage
import Testing
import Wire

@testable import Succession

@Suite("A successor of a legacy chain")
struct SuccessorTests {
  private let legacy: LegacyStore
  private let posted = InvoiceContract.asset(code: "46060225", number: "7766385917")

  init() throws { legacy = try LegacyStore() }

  private func table(_ name: String) throws -> Table {
    try #require(StoppedLedger.tables.first { $0.name == name })
  }

  @Test(arguments: ["blocks", "batches", "transactions", "attachments", "log", "assets", "epochs"])
  func anAlteredOrMissingRowIsRefused(name: String) throws {
    let table = try table(name)
    let rows = try legacy.store.rows(table)
    for (key, value) in [rows[0], rows[rows.count / 2], rows[rows.count - 1]] {
      var altered = value
      altered[name == "assets" ? value.count - 1 : value.count / 3] ^= 1
      for wrong in [altered, nil] {
        try legacy.set(table, key, wrong)
        #expect(throws: (any Error).self) { try legacy.successor() }
      }
      try legacy.set(table, key, value)
    }
    #expect(try legacy.successor().uncommittedRecords == 0)
  }

  @Test func anInvoicesValueFromBeforeItsPostingIsRefused() throws {
    let key = posted.legacyIndexKey(legacy.genesis.suite).bytes
    let earlier = try #require(
      legacy.store.rows(table("history")).first { $0.key.starts(with: key) })
    try legacy.set(table("assets"), key, earlier.value)
    #expect(throws: SuccessionFault.self) { try legacy.successor() }
  }

  @Test func aLoadAfterAWrongOrCutFileGivesTheSameState() throws {
    let genesis = try legacy.successor().genesis
    let (clean, right) = (try legacy.ledger(of: genesis), try Data(contentsOf: legacy.file.url))
    // Large enough to be written before the fault shows.
    let junk = (1...3).flatMap {
      UInt32(2 << 20).bigEndianBytes + [4] + repeatElement(UInt8($0), count: 2 << 20 - 1)
    }
    let store = MemoryStore()
    for wrong in [right.dropLast(), right.prefix(right.count / 2), Data(), right + junk] {
      try wrong.write(to: legacy.file.url)
      #expect(throws: LayoutFault.self) { try legacy.ledger(of: genesis, in: store) }
    }
    try right.write(to: legacy.file.url)
    let ledger = try legacy.ledger(of: genesis, in: store)
    #expect(ledger.executed == clean.executed)
    var again: [UInt8] = []
    try ledger.readFirstState { again += UInt32($0.count).bigEndianBytes + $0 }
    #expect(Data(again) == right)
  }

  @Test func onlyTheOwnerSuppliesAndOnlyOnceAndNoOtherFact() throws {
    let ledger = try legacy.ledger(of: legacy.successor().genesis)
    var invoice = AssetValue(try #require(try ledger.asset(posted)))
    func supply(by member: String, _ change: (inout InvoiceFacts) -> Void) throws -> String {
      var call = InvoiceSupply()
      call.facts = try InvoiceState(stored: invoice.value).facts
      change(&call.facts)
      let caller = try Member(decoding: #require(try ledger.asset(Member.asset(member))).value)
      let decoded = try #require(InvoiceContract.contract.method("supply")).prepare(call.encoded)
      let scope = CallScope(
        chainID: .zero, caller: caller, height: 1, timeMs: 1, attachments: [], suite: ledger.suite,
        touches: decoded.touches, read: { [invoice, posted] in $0 == posted ? invoice : nil })
      do throws(Refusal) {
        invoice = AssetValue(value: try decoded.run(scope)[0].value, eventCount: 9)
        return "done"
      } catch {
        return error.code.name
      }
    }
    #expect(try supply(by: "insurer") { _ in } == "record.not_owner")
    #expect(try supply(by: "finance") { $0.amountFen += 1 } == "record.conflict")
    #expect(try supply(by: "finance") { $0.signed = .verified } == "record.conflict")
    #expect(try supply(by: "finance") { $0.settled.pooledFen = 16_109 } == "done")
    #expect(try supply(by: "finance") { _ in } == "record.duplicate")
    #expect(try supply(by: "finance") { $0.settled.pooledFen = 1 } == "record.conflict")
    #expect(try InvoiceState(stored: invoice.value).remainingFen == 0)
  }

  @Test func aRangeIsGivenOnlyWhereItsHistoryLeavesNoDoubt() {
    let (own, other) = (LegacyRanges.Recorder(organisation: "a"), LegacyRanges.Recorder(chain: [1]))
    var ranges = LegacyRanges(
      recorders: ["1": [own], "2": [own]], sharedCodes: ["1"], issuers: ["a"])
    #expect(ranges.registers(isLinked: false).registers.map(\.prefix) == [""])
    ranges.issuers.insert("b")
    #expect(ranges.registers(isLinked: false).registers.map(\.prefix) == ["1:", "2:"])
    (ranges.recorders["3"], ranges.recorders["4"]) = ([other], [own, other])
    let linked = ranges.registers(isLinked: true)
    #expect(linked.registers.map(\.prefix) == ["1:", "3:"] && linked.open == ["2", "4"])
  }

  /// A node of release 0.2.0 cannot decode these fields, and all nodes must refuse alike.
  @Test func versionOneOfTheRulesKnowsNoLaterFieldOfAChange() throws {
    var changes = [WireChange(), WireChange(), WireChange()]
    changes[0].trustChain.successor = Digest.zero.bytes.data
    changes[1].setRegister.through = "hub"
    changes[2].setChannel.trustRoot = [1].data
    for name in ["propose", "vote"] {
      let forms = BuiltinContracts.rules.methods(name, of: Governance.contract)
      for change in changes {
        var call = WireCastVote()
        call.changes = [change]
        let isRead = forms.map { (try? $0.prepare(call.encoded)) != nil }
        #expect(isRead == [false, true, true, true, true])
      }
    }
  }
}
