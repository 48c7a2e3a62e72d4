internal import Pacing

/// A channel's record of answers that take their time.
struct Transfers: Sendable {
  /// When the open question was asked.
  var askedMs: UInt64 = 0
  /// Whether a part of its answer has come.
  var hasBegun: Bool = false
  /// The answers that were given up halfway since one was carried. Each doubles the patience,
  /// because the slow line may be this router's own.
  var cutOffCount: UInt64 = 0
  /// Until when others are asked first, after a router has held the channel up.
  var slowUntilMs: [RouterID: UInt64] = [:]
}

// Q16: an answer is waited for while it comes, and is not asked for again meanwhile.
extension RouterCore {
  private static let bytesPerSecondAlone: Int = 2 << 10
  /// How long an answer may take at first, where another router can be asked.
  private static let transferMs: UInt64 = 60_000
  /// How many times as long as it held the channel up, a router is then passed over.
  private static let slowRest: UInt64 = 10
  private static let doublingsMax: UInt64 = 4

  /// A link's answers come in order, so each channel that waits for this router is served.
  mutating func arriving(_ byteCount: Int, from router: RouterID) {
    for (channel, passage) in passages {
      guard case .asked(let number, router, let untilMs) = passage.phase else { continue }
      let hasChoice = passage.shown?.routers.contains { $0 != router && linked.contains($0) }
      let doublings = min(passage.transfers.cutOffCount, Self.doublingsMax)
      let shared = (MovingDeadline.slowestLine / 2) >> doublings
      var deadline = MovingDeadline(dueMs: untilMs)
      deadline.credit(
        byteCount, bytesPerSecond: hasChoice == true ? shared : Self.bytesPerSecondAlone,
        silenceMs: settings.answerMs, nowMs: now.steadyMs)
      if hasChoice == true {
        deadline.limit(toMs: passage.transfers.askedMs + (Self.transferMs << doublings))
      }
      passages[channel]?.phase = .asked(number: number, router, untilMs: deadline.dueMs)
      passages[channel]?.transfers.hasBegun = true
      passages[channel]?.hearing.hear(atMs: now.steadyMs)
    }
  }

  /// The open question's time is over.
  mutating func giveUpTransfer(of router: RouterID, _ channel: String) {
    guard let transfers = passages[channel]?.transfers, transfers.hasBegun else { return }
    let lostMs = now.steadyMs - transfers.askedMs
    passages[channel]?.transfers.cutOffCount += 1
    passages[channel]?.transfers.slowUntilMs[router] = now.steadyMs + Self.slowRest * lostMs
  }
}
