import Cryptography
import FuzzEntries
import LedgerModel
import TestLedger
import Testing
import Wire

@testable import NodeCore

@Suite("A batch is held only if all of it is valid")
struct BatchCheckTests {
  private let chain: FuzzChain
  private let keys: [String: PublicKey]

  init() throws {
    let chain = try FuzzChain()
    self.chain = chain
    let keys = try Dictionary(
      uniqueKeysWithValues: chain.genesis.members.map {
        ($0.id, try chain.suite.publicKey($0.signingKey, use: .signing))
      })
    self.keys = keys
  }

  /// Judges a batch where these transactions were executed.
  private func judge(
    _ transactions: [Transaction], executed: [Transaction] = [], known: Set<Digest> = [],
    height: UInt64 = 5, isWanted: Bool = false
  ) -> BatchVerdict {
    let used = Set(executed.map(\.submission))
    let check = BatchCheck(
      suite: chain.suite, chainID: chain.genesis.chainID,
      isUsed: { used.contains($0) },
      key: { [keys] in keys[$0] })
    return check.judge(
      Batch(transactions, suite: chain.suite),
      BatchCheck.Question(epoch: 7, known: known, height: height, isWanted: isWanted))
  }

  /// What it takes to look a few transactions up, without a check of any signature.
  private static let lookups = 1

  private func transaction(_ key: UInt8 = 1, of world: TestWorld? = nil) throws -> Transaction {
    try (world ?? chain.world).transaction([Notes.put("a", "1"), Notes.put("b", "1")], key: [key])
  }

  private func expect(
    _ fault: BatchFault, of transactions: [Transaction],
    sourceLocation: SourceLocation = #_sourceLocation
  ) {
    #expect(throws: fault, sourceLocation: sourceLocation) {
      try judge(transactions).result.get()
    }
  }

  @Test("Valid transactions are accepted in their order, with their sizes and the epoch")
  func valid() throws {
    let transactions = try [transaction(1), transaction(2)]
    let checked = try judge(transactions).result.get()
    #expect(checked.batch.digest == Batch(transactions, suite: chain.suite).digest)
    #expect(checked.epoch == 7)
    #expect(checked.byteCount == transactions[0].byteCount + transactions[1].byteCount)
  }

  @Test("Transactions of a held batch cost no check of a signature, and all others one")
  func recognised() throws {
    let (old, known, new) = try (transaction(1), transaction(2), transaction(3))
    let verdict = judge([old, known, new], executed: [old], known: [known.id])
    #expect(try verdict.result.get().batch.transactions.count == 3)
    #expect(verdict.work == Self.lookups + 2)
    #expect(judge([old, known, new]).work == Self.lookups + 3)
  }

  @Test("A wrong signature is found at each place of each group", arguments: 0..<9)
  func forgedAmongMany(place: Int) throws {
    var transactions = try (1...9).map { try transaction($0) }
    let forged = transactions[place].with(signature: transactions[(place + 1) % 9].signature)
    transactions[place] = forged
    expect(.wrongSignature(transaction: forged.id, member: forged.member), of: transactions)
  }

  @Test("A batch that can have no effect is not held, unless a proposal names it")
  func settled() throws {
    let (old, late) = try (transaction(1), transaction(2))
    let height = late.validUntil
    let verdict = judge([old, late], executed: [old], height: height)
    #expect(throws: BatchFault.settled) { try verdict.result.get() }
    #expect(verdict.work == Self.lookups)
    let isHeld = [
      judge([old, late], executed: [old], height: height - 1),
      judge([old, late], executed: [old], height: height, isWanted: true),
    ].map { (try? $0.result.get()) != nil }
    #expect(isHeld == [true, true])
  }

  @Test("A batch is news if at least half of it is neither executed nor held")
  func news() throws {
    let (old, known, new, newer) = try (
      transaction(1), transaction(2), transaction(3), transaction(4)
    )
    func isNews(_ transactions: [Transaction]) -> Bool {
      judge(transactions, executed: [old], known: [known.id]).isNews
    }
    #expect(isNews([new]) && isNews([old, new]) && isNews([old, known, new, newer]))
    #expect(!isNews([old]) && !isNews([known]) && !isNews([old, known, new]))
    #expect(!isNews([try transaction(5).with(signature: new.signature)]))
  }

  @Test("An executed transaction under another signature is checked before it gets into a block")
  func otherSignature() throws {
    let (old, new) = try (transaction(1), transaction(2))
    let forged = old.with(signature: new.signature)
    #expect(throws: BatchFault.wrongSignature(transaction: old.id, member: TestWorld.member)) {
      try judge([forged, new], executed: [old]).result.get()
    }
  }

  @Test("Several transactions are a batch only with as many calls as a block may have")
  func calls() throws {
    func batch(_ counts: [Int]) throws -> [UInt8] {
      BatchCheck.encode(
        try counts.enumerated().map { key, count in
          try chain.world.transaction(
            Array(repeating: Notes.put("a", "1"), count: count), key: [UInt8(key)]
          ).encoded()
        })
    }
    let most = Limits.callsPerTransaction
    for counts in [[most], [most, most], [most, most - 1, 1]] {
      let bytes = try batch(counts)
      #expect(try BatchCheck.decode(bytes, suite: chain.suite).transactions.count == counts.count)
    }
    let large = try batch([most, most, 1])
    #expect(throws: BatchFault.calls(2 * most + 1)) {
      try BatchCheck.decode(large, suite: chain.suite)
    }
  }

  @Test("A batch with one transaction twice is no batch")
  func repeated() throws {
    let twice = try [transaction(1), transaction(2), transaction(1)]
    #expect(throws: BatchFault.repeated(transaction: twice[0].id)) {
      try BatchCheck.decode(
        BatchCheck.encode(twice.map { $0.encoded() }), suite: chain.suite)
    }
  }

  @Test("A transaction of another chain is refused")
  func otherChain() throws {
    let other = try TestWorld(.intl, validators: 4, name: "other")
    expect(
      .otherChain(other.genesis.chainID), of: [try transaction(), try transaction(2, of: other)])
  }

  @Test("A transaction of a member that is not registered is refused")
  func unknownMember() throws {
    let key = try chain.suite.privateKey(
      SecretBytes(copying: [UInt8](repeating: 100, count: 32)), use: .signing)
    let stranger = try Transaction(
      chainID: chain.genesis.chainID, member: "stranger", idempotencyKey: [1], validUntil: 9,
      allOrNothing: false, calls: [Notes.put("a", "1")], attachments: [], key: key,
      suite: chain.suite)
    expect(.unknownMember("stranger"), of: [try transaction(), stranger])
  }

  @Test("A wrong signature is refused wherever it stands")
  func wrongSignature() throws {
    let good = try [transaction(1), transaction(2)]
    let forged = try transaction(3).with(signature: good[0].signature)
    for position in 0...2 {
      var transactions = good
      transactions.insert(forged, at: position)
      expect(
        .wrongSignature(transaction: forged.id, member: TestWorld.member), of: transactions)
    }
  }

  @Test("A batch has 1 to 128 transactions")
  func count() throws {
    let all = try (0..<129 as Range<UInt8>).map { try transaction($0).encoded() }
    func decode(_ count: Int) throws -> Int {
      try BatchCheck.decode(BatchCheck.encode(Array(all.prefix(count))), suite: chain.suite)
        .transactions.count
    }
    #expect(try decode(1) == 1)
    #expect(try decode(128) == 128)
    #expect(throws: BatchFault.count(129)) { try decode(129) }
    #expect(throws: BatchFault.count(0)) { try decode(0) }
  }

  @Test("Bytes that are no batch, and a transaction that is none, are refused by name")
  func malformed() throws {
    #expect(
      throws: BatchFault.malformed(.wire(.malformed(message: "yilian.v1.PeerBatch")))
    ) { try BatchCheck.decode([0x0a], suite: chain.suite) }
    #expect(
      throws: BatchFault.malformed(.wire(.malformed(message: "yilian.v1.SignedTransaction")))
    ) { try BatchCheck.decode(BatchCheck.encode([[0x0a]]), suite: chain.suite) }
  }
}
