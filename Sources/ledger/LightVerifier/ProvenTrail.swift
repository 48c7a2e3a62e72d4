internal import Cryptography
public import LedgerModel
public import Wire

/// An asset's history up to the proven state: all of it, or its newest part.
public struct ProvenTrail: Sendable {
  public let current: ProvenValue
  /// The newest first, none empty. One array would be moved for each page, and a prover chooses
  /// how many there are.
  private var pages: [[AssetEvent]] = []
  private let suite: any CryptoSuite

  init(current: ProvenValue, suite: any CryptoSuite) {
    self.current = current
    self.suite = suite
  }

  /// Without gaps and in order, up to the newest. Each access joins the pages.
  public var events: [AssetEvent] { pages.reversed().flatMap(\.self) }

  /// The number of `events`.
  public var eventCount: Int { oldest.map { Int(current.leaf.sequence - $0.sequence) + 1 } ?? 0 }

  private var oldest: AssetEvent? { pages.last?.first }

  /// Whether the first event is here as well, so that none is missing.
  public var isComplete: Bool { oldest?.sequence == 0 }

  /// Where the operation log has the event before the oldest one here; `nil` if there is none.
  public var earlierPosition: UInt64? { isComplete ? nil : oldest?.previousPosition }

  /// P4. Takes the events right before those that are here: the oldest one here names the digest of
  /// the one before it, and so does each of them.
  /// - Throws: `ProofFault` for the first event that is wrong; the trail is as it was.
  public mutating func take(_ page: WireTrailPage) throws(ProofFault) {
    let asset = current.asset
    let after = oldest
    let count = UInt64(page.events.count)
    let newest = after.map { $0.sequence &- 1 } ?? current.leaf.sequence
    guard !isComplete, count > 0, count - 1 <= newest else {
      throw .brokenTrail(
        asset, sequence: after?.sequence ?? 0, reason: "\(count) events cannot come before it")
    }
    var previous: Digest?
    var earlier: [AssetEvent] = []
    earlier.reserveCapacity(page.events.count)
    for (index, bytes) in page.events.enumerated() {
      let sequence = newest - (count - 1) + UInt64(index)
      let event: AssetEvent
      do {
        event = try AssetEvent(decoding: bytes.octets)
      } catch {
        throw .malformed(error)
      }
      guard event.asset == asset else {
        throw .brokenTrail(asset, sequence: sequence, reason: "it is of \(event.asset)")
      }
      guard event.sequence == sequence else {
        throw .brokenTrail(asset, sequence: sequence, reason: "it is event \(event.sequence)")
      }
      // What the oldest of a page names is for the next page to show.
      guard event.previous == previous ?? (sequence == 0 ? .zero : event.previous) else {
        throw .brokenTrail(
          asset, sequence: sequence, reason: "it does not follow from the event before")
      }
      previous = suite.hash(.assetEvent, bytes.octets)
      earlier.append(event)
    }
    if let after {
      guard previous == after.previous else {
        throw .brokenTrail(
          asset, sequence: newest, reason: "it is not the predecessor of event \(after.sequence)")
      }
    } else {
      guard previous == current.leaf.head,
        earlier.last?.valueDigest == current.leaf.valueDigest
      else {
        throw .brokenTrail(
          asset, sequence: newest, reason: "it is not the newest on the ledger")
      }
    }
    pages.append(earlier)
  }
}
