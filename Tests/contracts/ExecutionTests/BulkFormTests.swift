import BuiltinContracts
import Cryptography
import Execution
import Foundation
import LedgerModel
import LedgerStore
import TestLedger
import TestSupport
import Testing
import Wire

@Suite("A bulk form gives the bytes of its plain method, refusals included")
struct BulkFormTests {
  private static let members = ["hospital-1", "stranger", "no-keeper", "no-role", "elsewhere"]
  private static let texts = [
    "", "7", "0000000007", "00000000007", "10000000007", "A-b_c.d", "a b", "a:b", "医院", "\u{212A}1",
    "K1", "\u{85}", "\u{a0}", "\u{7f}", "\n", "H46010000012", "H47", "OTHER1", "460106", "470000",
    "46010", "hospital-1", "stranger",
  ]
  private static let lengths = [0, 1, 8, 31, 32, 33, 50, 51, 63, 64, 200, 201]
  private static let amounts: [Int64] = [
    0, 1, -1, 1_000_000_000_000, 1_000_000_000_001, .max, .min,
  ]
  private static let dates: [UInt32] = [0, 18_991_231, 20_240_229, 20_250_229, 99_991_231, .max]

  private func chain(_ suite: SuiteID, rules: UInt64) throws -> MadeUpInvoices {
    try MadeUpInvoices(suite, rules: rules) { genesis in
      genesis.members[0].roles.append(SettlementContract.settler)
      genesis.organisations.append(genesis.organisations[0])
      genesis.organisations[1].id = "org-2"
      for id in Self.members.dropFirst() {
        var member = genesis.members[0]
        member.id = id
        member.signingKey = try suite.suite.generateSigningKey().publicKey.encoded.data
        member.sealingKey = try suite.suite.generateSealingKey().publicKey.encoded.data
        genesis.members.append(member)
      }
      genesis.members[1].organisation = "org-2"
      genesis.members[2].wrappedIndexKey = Data()
      genesis.members[3].roles = []
      genesis.members[4].region = "460106"
      for (kind, prefix, holder) in [
        ("invoice", "OTHER", 2), ("invoice", "BENCH0123456789:10000001", 2),
        ("institution", "H46", 1), ("institution", "H47", 2), ("institution", "K", 2),
        ("settlement", "4", 1), ("settlement", "460100:S11", 2), ("agency", "H46", 1),
        ("agency", "H47", 2), ("claim", "4601", 1),
      ] {
        var register = WireRegister()
        (register.kind, register.prefix, register.organisation) = (kind, prefix, "org-\(holder)")
        genesis.registers.append(register)
      }
    }
  }

  /// Gives one field a value at or beyond a bound.
  private func alter(_ put: inout InvoicePutBlue, _ random: inout SeededGenerator) {
    func any<Value>(_ values: [Value]) -> Value { values[random.number(values.indices)] }
    let text = any([
      any(Self.texts), any(Self.texts), String(repeating: "1", count: any(Self.lengths)),
    ])
    let texts: [WritableKeyPath<InvoicePutBlue, String>] = [
      \.facts.code, \.facts.number, \.facts.institution, \.facts.region, \.facts.institutionName,
      \.facts.settled.id, \.owner, \.content.sealer, \.content.ownerKey.recipient, \.subjects.by,
    ]
    let bytes: [WritableKeyPath<InvoicePutBlue, Data>] = [
      \.content.attachment, \.content.commitment, \.content.ownerKey.keyID,
      \.content.ownerKey.wrapped, \.subjects.elements,
    ]
    let amounts: [WritableKeyPath<InvoiceFacts, Int64>] = [
      \.amountFen, \.settled.pooledFen, \.settled.selfPaidFen,
    ]
    var subject = RecordSubject()
    subject.part = any([.person, .unit, .payee, .UNRECOGNIZED(5), .UNRECOGNIZED(-1)])
    subject.tag = Data(count: any([32, 32, 32, 31, 0]))
    switch any(Array(0..<20)) {
    case 0..<8: put[keyPath: any(texts)] = text
    case 8..<10: put[keyPath: any(bytes)] = Data(count: any(Self.lengths))
    case 10..<12: put.facts[keyPath: any(amounts)] = any(Self.amounts)
    case 12: put.facts.issueDate = any(Self.dates)
    case 13: put.facts.settled.date = any(Self.dates)
    case 14: put.facts.signed = any([.verified, .notSigned, .UNRECOGNIZED(4), .UNRECOGNIZED(-1)])
    case 15: put.subjects.subjects.append(subject)
    case 16: put.subjects.subjects = any([[], [subject]])
    case 17: put.clearSubjects()
    case 18: put.facts.number = any(["0", "00"]) + put.facts.number
    default: put.facts.settled = InvoiceSettled()
    }
  }

  private func call(_ invoices: MadeUpInvoices, _ random: inout SeededGenerator) -> Transaction.Call
  {
    var put = invoices.invoice(random.number(0..<6_000)).put
    let attached = put.content.attachment.octets.digest(at: 0)
    if random.chance(50) { put.subjects.subjects[0].tag = Data(count: 31) + random.bytes(1) }
    if random.chance(40) { put.facts.settled.id = "S\(random.number(0..<1_500))" }
    while random.chance(45) { alter(&put, &random) }
    return Transaction.Call(
      contract: InvoiceContract.name, method: "putBlue", arguments: damaged(put.encoded, &random),
      attachments: Array(repeating: attached, count: random.chance(96) ? 1 : random.number(0..<3)))
  }

  /// Mostly the same bytes.
  private func damaged(_ encoded: [UInt8], _ random: inout SeededGenerator) -> [UInt8] {
    var arguments = encoded
    let place = random.number(arguments.indices)
    switch random.number(0..<25) {
    case 0, 1: arguments[place] ^= 1 << random.number(0..<8)
    case 2: arguments.remove(at: place)
    case 3: arguments += [[0x22, 0], [0x28, 1], [0x80]][random.number(0..<3)]
    default: break
    }
    return arguments
  }

  private func alter(_ put: inout SettlementPut, _ random: inout SeededGenerator) {
    func any<Value>(_ values: [Value]) -> Value { values[random.number(values.indices)] }
    let text = any([
      any(Self.texts), any(Self.texts), String(repeating: "1", count: any(Self.lengths)),
    ])
    let texts: [WritableKeyPath<SettlementPut, String>] = [
      \.facts.carePlace, \.facts.enrolmentPlace, \.facts.institution, \.facts.institutionName,
      \.facts.insurance, \.facts.voucher, \.facts.invoice, \.draft.name, \.draft.owner,
      \.draft.operator,
    ]
    let amounts: [WritableKeyPath<SettlementFacts, Int64>] = [
      \.totalFen, \.pooledFen, \.accountFen, \.cashFen, \.otherFen, \.selfPaidFen,
    ]
    switch any(Array(0..<16)) {
    case 0..<6: put[keyPath: any(texts)] = text
    case 6: put.draft.name = any(["460100:", "460100-", "460106:", "470000:", "46010:"]) + text
    case 7: put.facts.invoice = any(["BENCH0123456789:", ":", "a b:"]) + text
    case 8: put.facts[keyPath: any(amounts)] = any(Self.amounts)
    case 9, 10:
      // The shares still make the total.
      let fen: Int64 = any([-60_001, -34_861, -1, 34_860, 34_861, 94_861])
      put.facts[keyPath: any(Array(amounts[1...3]))] &+= fen
      put.facts.otherFen &-= fen
    case 11: put.facts.date = any(Self.dates)
    case 12: put.draft.version = any([1, .max])
    case 13, 14: put.draft.operator = any(["staff:", "staff:A", "Staff:"]) + any(["", "7", text])
    default: put.draft.subjects = RecordSubjects()
    }
  }

  private func settlement(
    _ invoices: MadeUpInvoices, rules: UInt64, _ random: inout SeededGenerator
  ) -> Transaction.Call {
    var (put, attached) = (SettlementPut(), [Digest]())
    for _ in 0..<(random.chance(70) ? 1 : random.number(0..<4)) {
      var invoice = invoices.invoice(random.number(0..<6_000)).put
      if random.chance(98) { attached.append(invoice.content.attachment.octets.digest(at: 0)) }
      if random.chance(50) { invoice.subjects.subjects[0].tag = Data(count: 31) + random.bytes(1) }
      if random.chance(25) { put.facts.invoice = "\(invoice.facts.code):\(invoice.facts.number)" }
      if random.chance(25) { alter(&invoice, &random) }
      put.draft.contents.append(invoice.content)
      put.draft.subjects = invoice.subjects
    }
    put.draft.name = "\(random.chance(80) ? 460_100 : 460_106):S\(random.number(0..<6_000))"
    if random.chance(50) { put.draft.owner = Self.members[0] }
    (put.facts.carePlace, put.facts.enrolmentPlace) = ("460100", "110000")
    // From version 3 on, a visitor's settlement takes the plain form.
    if rules > 2, random.chance(95) { put.facts.enrolmentPlace = "460200" }
    (put.facts.institution, put.facts.institutionName) = ("H46010000012", "医院")
    (put.facts.insurance, put.facts.date) = ("310", 20_250_810)
    (put.facts.totalFen, put.facts.pooledFen, put.facts.accountFen) = (94_860, 60_000, 4_000)
    (put.facts.cashFen, put.facts.otherFen, put.facts.selfPaidFen) = (30_000, 860, 17)
    while random.chance(35) { alter(&put, &random) }
    if rules > 2, put.facts.otherFen == 860, let sort = UInt(put.draft.name.suffix(2)), sort < 7 {
      (put.particulars.careDate, put.particulars.funds.seriousFen) = (20_250_810, 860)
      if sort > 0 { put.particulars.details.largeFen = [2: 860, 3: 861][sort] ?? 0 }
      if let code = [4: "9901", 5: "a b"][sort] { put.particulars.details.careCode = code }
      if sort == 6 { put.particulars.details.deductedFen = 94_861 }
    }
    return Transaction.Call(
      contract: SettlementContract.name, method: "put", arguments: damaged(put.encoded, &random),
      attachments: attached)
  }

  @Test(
    "Blocks of sound and altered invoices", arguments: [SuiteID.sm, .intl], TestRules.all)
  func putBlue(suite: SuiteID, rules: UInt64) throws {
    _ = try compare(suite, rules: rules, calls: call)
  }

  @Test("Blocks of such settlements, which meet invoices", arguments: TestRules.all)
  func putSettlement(rules: UInt64) throws {
    let codes = try compare(.sm, rules: rules) { invoices, random in
      random.chance(25) ? call(invoices, &random) : settlement(invoices, rules: rules, &random)
    }
    #expect(codes.contains("settlement.shares_differ"))
    #expect(codes.contains("settlement.share_outside") == (rules > 1))
  }

  /// Executes blocks of calls both ways.
  /// - Returns: The codes of the refusals.
  private func compare(
    _ suite: SuiteID, rules: UInt64,
    calls call: (MadeUpInvoices, inout SeededGenerator) -> Transaction.Call
  ) throws -> Set<String> {
    var random = SeededGenerator(seed: 10 * rules + UInt64(suite.rawValue))
    let invoices = try chain(suite, rules: rules)
    var sample = try TestLedger(invoices.world).reopened(rules: BuiltinContracts.rules)
    var plain = BlockExecutor(suite: suite.suite, rules: BuiltinContracts.rules)
    plain.usesBulkForms = false
    let signature = try #require(Signature(random.bytes(64)))
    var (bulk, done, codes) = (0, 0, Set<String>())
    for _ in 0..<25 {
      let transactions = try (0..<20).map { _ in
        let isAtomic = random.chance(20)
        return try Transaction(
          chainID: invoices.world.genesis.chainID,
          member: Self.members[random.chance(70) ? 0 : random.number(Self.members.indices)],
          idempotencyKey: random.bytes(8), validUntil: 100, allOrNothing: isAtomic,
          calls: (0..<(isAtomic ? 2 : 12)).map { _ in call(invoices, &random) }, suite: suite.suite
        ) { _ in signature }
      }
      let block = try sample.block()
      let result = try sample.execute(transactions, as: block)
      let twin = try plain.execute(
        transactions, height: block.header.height, timeMs: block.header.timeMs,
        logSize: result.logStart, state: sample.ledger)
      let receipts = result.transactions.flatMap(\.receipts)
      try #require(receipts == twin.transactions.flatMap(\.receipts))
      try #require(result.records == twin.records && twin.bulkCalls == 0)
      #expect(result.updates.map(\.after) == twin.updates.map(\.after))
      #expect(result.updates.map(\.indexKey) == twin.updates.map { $0.asset.indexKey(suite.suite) })
      #expect(result.records.filter { $0.kind == 2 }.map(\.bytes) == receipts.map(\.wire.encoded))
      for case .event(let bytes) in result.records {
        #expect(try AssetEvent(decoding: bytes).encoded == bytes)
      }
      try sample.commit(result, of: block)
      bulk += result.bulkCalls
      done += receipts.count(where: \.isDone)
      for case .refused(let refused) in receipts.map(\.outcome) { codes.insert(refused.code) }
    }
    #expect(bulk > 1_000 && bulk > done * 3 / 4, "\(bulk) of \(done)")
    #expect(codes.count >= 11, "\(codes.sorted())")
    return codes
  }
}
