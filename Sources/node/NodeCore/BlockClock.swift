internal import LedgerModel
internal import LedgerStore

/// The time that a leader gives its blocks: the time of day, unless that has just jumped ahead
/// (N14). Block time never goes back, so one wrong reading would stay with the chain.
struct BlockClock: Equatable {
  /// How long a jump is held back. A lagging chain prolongs consents and locks.
  static let holdMs: UInt64 = 3 * 60 * 1_000
  /// Smaller steps are followed at once.
  private static let stepMs: UInt64 = NodeCore.Bound.clockSkewMs
  /// Further jumps begin their wait when earlier ones have ended theirs.
  private static let jumpsMax: Int = 8

  /// The time of day has been at least so far ahead since this time of the steady clock.
  private struct Jump: Equatable {
    let originMs: Int64
    let sinceMs: UInt64
  }

  /// The time of day at which the steady clock began, as far as it is trusted.
  private var originMs: Int64
  /// Each is later and further ahead than the one before, and has its own wait.
  private var jumps: [Jump] = []
  /// Since when the time of day has been behind the trusted one, by the steady clock.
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
    jumps = [Jump(originMs: now.originMs, sinceMs: 0)]
  }

  /// Takes a reading. A jump is trusted once it has lasted, or the chain has made it too.
  mutating func read(_ now: Moment, newestBlockMs: UInt64) {
    if let undone = jumps.firstIndex(where: { $0.originMs - now.originMs > Self.stepMs }) {
      // The remaining part of the jump has lasted since the jump began.
      let sinceMs = jumps[undone].sinceMs
      jumps.removeSubrange(undone...)
      noteJump(to: now, sinceMs: sinceMs)
    }
    while let jump = jumps.first, now.steadyMs >= jump.sinceMs + Self.holdMs {
      originMs = jump.originMs
      jumps.removeFirst()
    }
    noteJump(to: now, sinceMs: now.steadyMs)

    let isBehind = originMs - now.originMs > Self.stepMs
    behindSinceMs = isBehind ? behindSinceMs ?? now.steadyMs : nil
    let staysBehind = behindSinceMs.map { now.steadyMs >= $0 + Self.holdMs } ?? false
    let isConfirmed = !jumps.isEmpty && newestBlockMs + Self.stepMs >= now.wallMs
    if staysBehind || isConfirmed { self = BlockClock(now) }
  }

  private mutating func noteJump(to now: Moment, sinceMs: UInt64) {
    let knownMs = jumps.last?.originMs ?? originMs
    guard now.originMs - knownMs > Self.stepMs, jumps.count < Self.jumpsMax else { return }
    jumps.append(Jump(originMs: now.originMs, sinceMs: sinceMs))
  }

  func timeMs(at now: Moment) -> UInt64 { now.wallMs - heldBackMs(at: now) }

  /// The jumps that blocks do not follow yet; 0 if there is none.
  func heldBackMs(at now: Moment) -> UInt64 {
    jumps.isEmpty ? 0 : min(now.wallMs, UInt64(clamping: now.originMs - originMs))
  }

  /// The boot's name ‖ origin 8 ‖ for each jump: origin 8 ‖ since 8
  func encoded(boot: [UInt8]) -> [UInt8] {
    let ofJumps = jumps.flatMap { [UInt64(bitPattern: $0.originMs), $0.sinceMs] }
    return boot + ([UInt64(bitPattern: originMs)] + ofJumps).flatMap(\.bigEndianBytes)
  }

  /// - Returns: `nil` for the record of another boot, whose steady clock began at another time.
  init?(decoding bytes: [UInt8], boot: [UInt8]) {
    let numbers = stride(from: boot.count, to: bytes.count, by: 8).compactMap {
      UInt64(bigEndian: bytes[$0...].prefix(8))
    }
    guard bytes.starts(with: boot), !numbers.count.isMultiple(of: 2) else { return nil }
    originMs = Int64(bitPattern: numbers[0])
    jumps = stride(from: 1, to: numbers.count, by: 2).map {
      Jump(originMs: Int64(bitPattern: numbers[$0]), sinceMs: numbers[$0 + 1])
    }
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
