internal import Cryptography
internal import LedgerModel

/// The batches that may be ordered: this node's own and its peers', in order of arrival.
///
/// Bounded for each author and in sum, so that no peer's flood takes the place of others.
struct HeldBatches {
  struct Held {
    var batch: CheckedBatch
    /// Who sent it first; `nil` for this node's own.
    let author: PeerID?
    let sinceMs: UInt64
    /// When it was last found to be worth ordering.
    var reviewedMs: UInt64
    /// It waits to be checked again.
    var isUnderReview = false
    /// Transactions that no delivered block named since it came.
    fileprivate var openCount: Int
    /// Of its arrival: a batch that was taken out and came again has a new one.
    fileprivate let number: UInt64

    var isLarge: Bool { batch.byteCount >= NodeCore.Bound.largeBytes }
  }

  /// A transaction as a held batch has it: a body may be signed more than once.
  private struct Copy {
    let batch: Digest
    let signature: Signature
  }

  /// Room for what peers sent.
  let shares: ByteShares
  private var held: [Digest: Held] = [:]
  /// Every arrival, oldest first; those taken out since are dropped from time to time.
  private var order: [(number: UInt64, digest: Digest)] = []
  private var arrivals: UInt64 = 0
  private var bytesByAuthor: [PeerID?: Int] = [:]
  private var copies: [Digest: [Copy]] = [:]
  /// Digests ordered a short time ago, so that a late copy is not held again; two generations.
  private var ordered: (newer: Set<Digest>, older: Set<Digest>) = ([], [])
  private static let orderedKept = 8_192

  init(bytes: Int) {
    shares = ByteShares(total: bytes)
  }

  var isEmpty: Bool { held.isEmpty }
  var count: Int { held.count }
  var byteCount: Int { bytesByAuthor.values.reduce(0, +) }

  func bytes(of author: PeerID?) -> Int { bytesByAuthor[author, default: 0] }

  subscript(digest: Digest) -> Held? { held[digest] }

  /// Whether a block with this batch was delivered a short time ago.
  func wasOrdered(_ digest: Digest) -> Bool {
    ordered.newer.contains(digest) || ordered.older.contains(digest)
  }

  /// Every held batch, oldest first.
  var all: [Held] { order.compactMap { current($0) } }

  /// A line for each author, oldest batch first; the line that begins with the oldest comes first.
  var lines: [[Held]] {
    var places: [PeerID?: Int] = [:]
    var lines: [[Held]] = []
    for batch in all {
      if let place = places[batch.author] {
        lines[place].append(batch)
      } else {
        places[batch.author] = lines.count
        lines.append([batch])
      }
    }
    return lines
  }

  private func current(_ arrival: (number: UInt64, digest: Digest)) -> Held? {
    held[arrival.digest].flatMap { $0.number == arrival.number ? $0 : nil }
  }

  /// Whether a batch of this node's own with the transaction waits.
  func isOwn(_ transaction: Digest) -> Bool {
    copies[transaction, default: []].contains { copy in
      held[copy.batch].map { $0.author == nil } ?? false
    }
  }

  /// Those transactions of a batch that are held with the same signature, checked in this epoch.
  func known(_ batch: Batch, epoch: UInt64) -> Set<Digest> {
    var known: Set<Digest> = []
    for transaction in batch.transactions {
      let isKnown = copies[transaction.id, default: []].contains { copy in
        copy.signature == transaction.signature && held[copy.batch]?.batch.epoch == epoch
      }
      if isKnown { known.insert(transaction.id) }
    }
    return known
  }

  /// Holds a batch.
  /// - Parameters:
  ///   - isWanted: A proposal names it: then it is held in any case.
  ///   - peers: How many share the room.
  /// - Returns: False if it is known, was ordered, or its author has too much here.
  mutating func add(
    _ batch: CheckedBatch, author: PeerID?, isWanted: Bool, peers: Int, atMs now: UInt64
  ) -> Bool {
    let digest = batch.batch.digest
    guard held[digest] == nil, !wasOrdered(digest) else { return false }
    let bytes = bytes(of: author)
    let ofPeers = byteCount - self.bytes(of: nil)
    guard
      isWanted || author == nil
        || shares.hasRoom(for: batch.byteCount, own: bytes, all: ofPeers, peers: peers)
    else { return false }
    arrivals += 1
    held[digest] = Held(
      batch: batch, author: author, sinceMs: now, reviewedMs: now,
      openCount: batch.batch.transactions.count, number: arrivals)
    order.append((arrivals, digest))
    bytesByAuthor[author] = bytes + batch.byteCount
    for transaction in batch.batch.transactions {
      copies[transaction.id, default: []].append(
        Copy(batch: digest, signature: transaction.signature))
    }
    return true
  }

  /// Takes a batch out: it was ordered, or can no longer be.
  mutating func remove(_ digest: Digest) {
    guard let gone = held.removeValue(forKey: digest) else { return }
    let bytes = bytesByAuthor[gone.author, default: 0] - gone.batch.byteCount
    bytesByAuthor[gone.author] = bytes <= 0 ? nil : bytes
    for transaction in gone.batch.batch.transactions {
      copies[transaction.id]?.removeAll { $0.batch == digest }
      if copies[transaction.id]?.isEmpty ?? false { copies[transaction.id] = nil }
    }
    if order.first?.number == gone.number {
      order.removeFirst()
    } else if order.count > 2 * held.count + 64 {
      order = order.filter { current($0) != nil }
    }
  }

  /// Takes out what a delivered block named, and other batches of which nothing is left.
  mutating func order(_ digests: [Digest], transactions: [Digest] = []) {
    for digest in digests {
      remove(digest)
      ordered.newer.insert(digest)
    }
    for copy in transactions.flatMap({ copies.removeValue(forKey: $0) ?? [] }) {
      held[copy.batch]?.openCount -= 1
      if held[copy.batch]?.openCount == 0 { remove(copy.batch) }
    }
    if ordered.newer.count > Self.orderedKept { ordered = ([], ordered.newer) }
  }

  /// Notes that a batch waits to be checked again.
  mutating func review(_ digest: Digest) { held[digest]?.isUnderReview = true }

  /// Notes that a batch was checked again, under the registry of a new epoch; a late answer for an
  /// earlier one changes nothing.
  mutating func replace(_ batch: CheckedBatch, atMs now: UInt64) {
    guard let known = held[batch.batch.digest], known.batch.epoch <= batch.epoch else { return }
    held[batch.batch.digest]?.batch = batch
    held[batch.batch.digest]?.reviewedMs = now
    held[batch.batch.digest]?.isUnderReview = false
  }
}
