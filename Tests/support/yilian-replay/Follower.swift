internal import BuiltinContracts
internal import Cryptography
internal import Execution
internal import LedgerModel
internal import LedgerStore
internal import NodeCore
internal import RocksStorage
internal import TestLedger

struct ReplayFault: Error, CustomStringConvertible {
  let description: String
}

/// A validator's work on the batches of another, on one thread and without links or votes.
struct Follower {
  static let blockRecords = 1_024

  let chain: TestLedger
  private let invoices: MadeUpInvoices
  private let executor: BlockExecutor
  private let key: PublicKey

  init(folder: String, isReal: Bool) throws {
    var invoices = try MadeUpInvoices(.sm, rules: BuiltinContracts.rules.newest)
    invoices.isReal = isReal
    self.invoices = invoices
    let world = invoices.world
    chain = try TestLedger(
      world, store: RocksStore(path: folder, tables: Tables.all, options: .ledger))
    executor = BlockExecutor(suite: world.suite, rules: BuiltinContracts.rules)
    key = try world.suite.publicKey(world.genesis.members[0].signingKey, use: .signing)
  }

  /// The batches of a block as a peer sends them.
  /// - Parameter calls: Under each signature.
  func batches(ofBlock height: Int, calls: Int) throws -> [[UInt8]] {
    let first = (height - 1) * Self.blockRecords
    let signed = try stride(from: first, to: first + Self.blockRecords, by: calls).map {
      try invoices.transaction($0..<$0 + calls).encoded()
    }
    return stride(from: 0, to: signed.count, by: BatchCheck.transactionsMax).map {
      BatchCheck.encode(Array(signed[$0...].prefix(BatchCheck.transactionsMax)))
    }
  }

  /// Checks, stores, executes and commits the next block.
  func follow(_ encoded: [[UInt8]]) throws {
    let (ledger, suite) = (chain.ledger, chain.world.suite)
    let batches = try encoded.map { try BatchCheck.decode($0, suite: suite) }
    let transactions = batches.flatMap(\.transactions)
    for start in stride(from: 0, to: transactions.count, by: SignatureClaim.groupCount) {
      let group = transactions[start...].prefix(SignatureClaim.groupCount)
      let claims = group.map { SignatureClaim($0.signature, of: $0.id, by: key) }
      for (transaction, isValid) in zip(group, suite.areValid(claims)) {
        guard try ledger.transaction(transaction.submission) == nil, isValid else {
          throw ReplayFault(description: "transaction \(transaction.id) is not new and valid")
        }
      }
    }
    let block = try chain.block(batches.map(\.digest))
    try ledger.prepare(block, batches: batches, journal: [], sync: false)
    let result = try executor.execute(
      transactions, height: block.header.height, timeMs: block.header.timeMs,
      logSize: ledger.executed.logSize, state: ledger)
    // The invoice's event, the list's, and the receipt.
    guard result.log.count == 3 * Self.blockRecords else {
      throw ReplayFault(description: "calls were refused: \(result.transactions[0].receipts[0])")
    }
    try ledger.commit(result, of: block, sync: false)
  }
}
