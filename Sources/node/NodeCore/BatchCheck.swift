public import Cryptography
public import LedgerModel
public import LedgerStore
internal import SwiftProtobuf
internal import Wire

/// A batch whose every signature is valid under the registry of an epoch.
public struct CheckedBatch: Sendable {
  public let batch: Batch
  /// The epoch under whose registry it was checked.
  public let epoch: UInt64
  /// Bytes of its transactions with their attachments.
  public let byteCount: Int
  let callCount: Int

  /// For transactions that were judged one by one when they came in.
  public init(_ batch: Batch, epoch: UInt64) {
    self.batch = batch
    self.epoch = epoch
    byteCount = batch.transactions.reduce(0) { $0 + $1.byteCount }
    callCount = batch.transactions.reduce(0) { $0 + $1.callCount }
  }
}

/// What became of a batch that was checked.
public struct BatchVerdict: Sendable {
  public let batch: Batch
  public let result: Result<CheckedBatch, BatchFault>
  /// What it took, in checks of signatures.
  public let work: Int
  /// Whether it is valid and at least half of its transactions are new: not held, executed or
  /// expired.
  public let isNews: Bool

  public init(
    _ batch: Batch, _ result: Result<CheckedBatch, BatchFault>, work: Int, isNews: Bool = true
  ) {
    self.batch = batch
    self.result = result
    self.work = work
    self.isNews = isNews
  }
}

/// Judges a batch that a peer sent: chain, members, signatures, and whether it is worth ordering.
///
/// Takes up to two thirds of a millisecond for each transaction, so drivers run it beside the
/// machine.
public struct BatchCheck: Sendable {
  /// Signed transactions of one batch: their signatures are then checked within some 50 ms on one
  /// core, and many cores share the batches of a block.
  public static let transactionsMax = 128
  /// Calls of a batch that has several transactions. What executing them takes is bounded by the
  /// chain's settings, but a block with one batch always counts, whatever that has.
  static let callsMax = 2 * Limits.callsPerTransaction
  /// Transactions that are looked up in the time in which one signature is checked.
  private static let lookupsPerCheck = 8

  /// What the machine knows of a batch.
  public struct Question: Sendable {
    /// The epoch whose registry counts.
    let epoch: UInt64
    /// Transactions whose signatures were found valid under that registry.
    let known: Set<Digest>
    /// What was valid up to this height only has expired.
    let height: UInt64
    /// A proposal names the batch. Then it counts even if nothing in it has an effect any more:
    /// nodes that executed less do not know that.
    let isWanted: Bool
  }

  private let suite: any CryptoSuite
  private let chainID: Digest
  /// Whether something was executed under an idempotency key: then it has no effect any more.
  private let isUsed: @Sendable (Submission) -> Bool
  /// The signing key of a member, if it is registered; parsed once.
  private let key: @Sendable (_ member: String) -> PublicKey?

  public init(
    suite: any CryptoSuite, chainID: Digest,
    isUsed: @escaping @Sendable (Submission) -> Bool,
    key: @escaping @Sendable (String) -> PublicKey?
  ) {
    self.suite = suite
    self.chainID = chainID
    self.isUsed = isUsed
    self.key = key
  }

  /// Checks what peers send to the node with this ledger.
  public init(_ ledger: Ledger, key: @escaping @Sendable (String) -> PublicKey?) {
    self.init(
      suite: ledger.suite, chainID: ledger.genesis.chainID,
      // What cannot be read is checked like anything new.
      isUsed: { (try? ledger.transaction($0)) != nil }, key: key)
  }

  /// Judges a batch. No signature is checked if it is known, or if the batch is settled.
  public func judge(_ batch: Batch, _ question: Question) -> BatchVerdict {
    var work = 1 + batch.transactions.count / Self.lookupsPerCheck
    /// Transactions whose signatures must be checked.
    var unproven: [Transaction] = []
    /// Those that can still have an effect, and those among them that wait nowhere else.
    var (openCount, newCount) = (0, 0)
    for transaction in batch.transactions {
      let isKnown = question.known.contains(transaction.id)
      if !isUsed(transaction.submission), transaction.validUntil > question.height {
        openCount += 1
        if !isKnown { newCount += 1 }
      }
      // Also of one that is executed: its signature could be anything this time.
      if !isKnown { unproven.append(transaction) }
    }
    var keys: [String: PublicKey] = [:]
    let result = Result { () throws(BatchFault) in
      if openCount == 0, !question.isWanted { throw .settled }
      for start in stride(from: 0, to: unproven.count, by: SignatureClaim.groupCount) {
        let group = unproven[start...].prefix(SignatureClaim.groupCount)
        work += group.count
        let claims = try group.map { (transaction) throws(BatchFault) in
          try claim(of: transaction, &keys)
        }
        for (transaction, isValid) in zip(group, suite.areValid(claims)) where !isValid {
          throw .wrongSignature(transaction: transaction.id, member: transaction.member)
        }
      }
      return CheckedBatch(batch, epoch: question.epoch)
    }
    let isValid = if case .success = result { true } else { false }
    return BatchVerdict(
      batch, result, work: work, isNews: isValid && 2 * newCount >= batch.transactions.count)
  }

  /// - Parameter keys: Of the members that came before in this batch.
  private func claim(
    of transaction: Transaction, _ keys: inout [String: PublicKey]
  ) throws(BatchFault) -> SignatureClaim {
    guard transaction.chainID == chainID else { throw .otherChain(transaction.chainID) }
    let member = transaction.member
    guard let key = keys[member] ?? key(member) else { throw .unknownMember(member) }
    keys[member] = key
    return SignatureClaim(transaction.signature, of: transaction.id, by: key)
  }

  /// Encodes a batch for peers.
  public static func encode(_ batch: Batch) -> [UInt8] {
    var bytes = [UInt8](capacity: batch.byteCount + batch.byteCount / 16)
    batch.write(withAttachments: true, to: &bytes)
    return bytes
  }

  /// Encodes a batch of encoded transactions for peers.
  public static func encode(_ transactions: [[UInt8]]) -> [UInt8] {
    WirePeerBatch.encoded(list: transactions)
  }

  /// Reads a batch; signatures are not checked.
  public static func decode(
    _ bytes: [UInt8], suite: any CryptoSuite
  ) throws(BatchFault) -> Batch {
    let transactions: [Range<Int>]
    do {
      transactions = try WirePeerBatch.ranges(
        ofList: bytes, limit: PeerMessage.Kind.batch.byteLimit, most: transactionsMax)
    } catch .tooMany(message: _, field: _, limit: _) {
      throw .count(transactionsMax + 1)
    } catch {
      throw .malformed(.wire(error))
    }
    return try decode(ByteList(transactions, of: bytes), suite: suite)
  }

  static func decode(
    transactions encoded: [[UInt8]], suite: any CryptoSuite
  ) throws(BatchFault) -> Batch {
    try decode(ByteList(joining: encoded), suite: suite)
  }

  private static func decode(
    _ encoded: ByteList, suite: any CryptoSuite
  ) throws(BatchFault) -> Batch {
    guard 1...transactionsMax ~= encoded.count else { throw .count(encoded.count) }
    var transactions: [Transaction] = []
    transactions.reserveCapacity(encoded.count)
    var calls = 0
    for range in encoded.ranges {
      do {
        let envelope = try TransactionEnvelope(range, of: encoded.bytes, suite: suite)
        transactions.append(try Transaction(opening: envelope, attachmentsIncluded: false))
      } catch {
        throw .malformed(error)
      }
      // At once: the rest of a large one is not decoded.
      calls += transactions[transactions.count - 1].callCount
      guard transactions.count == 1 || calls <= callsMax else { throw .calls(calls) }
    }
    do {
      try Transaction.checkAttachments(of: transactions, in: encoded.bytes, suite)
    } catch {
      throw .malformed(error)
    }
    var ids: Set<Digest> = []
    for transaction in transactions where !ids.insert(transaction.id).inserted {
      throw .repeated(transaction: transaction.id)
    }
    return Batch(transactions, suite: suite)
  }
}

/// Why a batch is not accepted.
public enum BatchFault: Error, Hashable, Sendable {
  case malformed(ModelFault)
  /// A batch has 1 to `BatchCheck.transactionsMax` transactions.
  case count(Int)
  /// A batch of several transactions has at most `BatchCheck.callsMax` calls.
  case calls(Int)
  /// A batch has each transaction once.
  case repeated(transaction: Digest)
  case otherChain(Digest)
  case unknownMember(String)
  case wrongSignature(transaction: Digest, member: String)
  /// Every transaction is executed or expired. No peer's fault: it may not have known.
  case settled
}
