internal import LedgerModel
internal import LedgerStore

/// The time that a leader gives its blocks: the time of day, unless that has just jumped ahead
/// (N14). Block time never goes back, so one wrong reading would stay with the chain.
struct BlockClock: Equatable {
  /// How long a jump is held back. A lagging chain prolongs consents and locks.
  static let holdMs: UInt64 = 3 * 60 * 1_000
  /// Smaller steps are followed at once.
  private static let stepMs: UInt64 = NodeCore.Bound.clockSkewMs

  /// The time of day at which the steady clock began, as far as it is trusted.
  private var originMs: Int64
  /// Since when the time of day has been ahead of that, or behind, by the steady clock.
  private var aheadSinceMs: UInt64?
  private var behindSinceMs: UInt64?

  /// Trusts this reading.
  init(_ now: Moment) {
    originMs = now.originMs
  }

  /// For a machine that has booted since the newest block. A long gap is a standstill or a slip,
  /// and only the first minutes can tell which.
  init(afterBoot now: Moment, newestBlockMs: UInt64) {
    self.init(now)
    let earliestMs = Int64(clamping: newestBlockMs)
    guard now.steadyMs < Self.holdMs, originMs - earliestMs > Self.holdMs else { return }
    originMs = earliestMs
    aheadSinceMs = 0
  }

  /// Takes a reading. A jump is trusted once it has lasted, or the chain has made it too.
  mutating func read(_ now: Moment, newestBlockMs: UInt64) {
    let jumpMs = now.originMs - originMs
    let isJump = jumpMs.magnitude > Self.stepMs
    aheadSinceMs = isJump && jumpMs > 0 ? aheadSinceMs ?? now.steadyMs : nil
    behindSinceMs = isJump && jumpMs < 0 ? behindSinceMs ?? now.steadyMs : nil
    guard let sinceMs = aheadSinceMs ?? behindSinceMs else { return }
    let isConfirmed = jumpMs > 0 && newestBlockMs + Self.stepMs >= now.wallMs
    if isConfirmed || now.steadyMs >= sinceMs + Self.holdMs { self = BlockClock(now) }
  }

  func timeMs(at now: Moment) -> UInt64 { now.wallMs - heldBackMs(at: now) }

  /// The jump that blocks do not follow yet; 0 if there is none.
  func heldBackMs(at now: Moment) -> UInt64 {
    aheadSinceMs == nil ? 0 : min(now.wallMs, UInt64(clamping: now.originMs - originMs))
  }

  /// The boot's name ‖ origin 8 ‖ 1 + since when the time of day is ahead, or 0, 8
  func encoded(boot: [UInt8]) -> [UInt8] {
    let ahead = aheadSinceMs.map { $0 + 1 } ?? 0
    return boot + UInt64(bitPattern: originMs).bigEndianBytes + ahead.bigEndianBytes
  }

  /// - Returns: `nil` for the record of another boot, whose steady clock began at another time.
  init?(decoding bytes: [UInt8], boot: [UInt8]) {
    guard bytes.dropLast(16) == boot[...],
      let origin = UInt64(bigEndian: bytes.dropFirst(boot.count).prefix(8)),
      let ahead = UInt64(bigEndian: bytes.dropFirst(boot.count + 8))
    else { return nil }
    originMs = Int64(bitPattern: origin)
    aheadSinceMs = ahead == 0 ? nil : ahead - 1
  }
}

extension Moment {
  fileprivate var originMs: Int64 { Int64(clamping: wallMs) - Int64(clamping: steadyMs) }
}

extension NodeCore {
  /// Reads the clock, and stores what a restart within this boot must know of it.
  mutating func readClock() throws(NodeCoreFault) {
    let before = blockClock
    var clock = if let before { before } else { try firstClock() }
    clock.read(now, newestBlockMs: finalised?.timeMs ?? 0)
    blockClock = clock
    guard clock != before, let boot = settings.boot else { return }
    do { try ledger.keep(clock: clock.encoded(boot: boot)) } catch { throw .ledger(error) }
  }

  private func firstClock() throws(NodeCoreFault) -> BlockClock {
    guard let boot = settings.boot else { return BlockClock(now) }
    let record: [UInt8]?
    do { record = try ledger.keptClock() } catch { throw .ledger(error) }
    if let clock = record.flatMap({ BlockClock(decoding: $0, boot: boot) }) { return clock }
    return BlockClock(afterBoot: now, newestBlockMs: finalised?.timeMs ?? now.wallMs)
  }
}
