internal import BuiltinContracts
internal import Wire

/// The same refusal of what one router brought, again and again. The ledger keeps each of them.
struct RepeatedRefusal: Sendable {
  /// Another router may be quicker once or twice.
  private static let lastingCount: Int = 3
  private static let restMsMax: UInt64 = 60_000

  private let sequence: UInt64?
  private var refusal: RouterCore.CallOutcome.Refused
  private var count: Int = 1

  /// - Returns: `nil` if no call was refused.
  init?(_ outcomes: [RouterCore.CallOutcome], after earlier: RepeatedRefusal?) {
    guard let first = outcomes.lazy.compactMap(\.refusal).first else { return nil }
    refusal = first
    sequence = outcomes.lazy.compactMap(\.kind.sequence).first
    if let earlier, earlier.sequence == sequence, earlier.refusal.code == first.code {
      count = earlier.count + 1
    }
  }

  var isLasting: Bool { count >= Self.lastingCount }

  /// How long the router is not asked; 0 after the first refusal.
  func restMs(first firstMs: UInt64) -> UInt64 {
    count == 1 ? 0 : min(firstMs << UInt64(min(count, 16)), Self.restMsMax)
  }

  func words(_ view: ChannelView) -> String {
    let name = view.chain.name
    let headerMs = refusal.value.split(separator: " ").last.flatMap { UInt64($0) } ?? 0
    guard refusal.code == "relay.contradiction", headerMs > view.timeMs else {
      return "this chain keeps refusing what comes from \(name): \(refusal.code) \(refusal.field)"
    }
    return "the time of \(name) is \((headerMs - view.timeMs) / 1_000) s ahead of this chain's: "
      + "check the clocks of both; the channel goes on when this chain reaches that time"
  }
}

// Q15: a refusal that repeats itself is tried ever more seldom, and stalls its channel.
extension RouterCore {
  /// Notes what became of a router's answer in which nothing was carried.
  mutating func backOff(_ router: RouterID, _ channel: String, _ outcomes: [CallOutcome]) {
    let repeated = RepeatedRefusal(outcomes, after: passages[channel]?.refusals[router])
    passages[channel]?.refusals[router] = repeated
    guard let restMs = repeated?.restMs(first: settings.restMs.lowerBound), restMs > 0 else {
      return
    }
    let before = passages[channel]?.resting[router]
    let untilMs = max(before?.untilMs ?? 0, now.steadyMs + restMs)
    passages[channel]?.resting[router] = (untilMs, before?.restMs ?? 0)
  }

  /// Why a channel stands although routers answer; `nil` unless that holds for all that are linked.
  func lastingRefusal(_ passage: Passage, _ view: ChannelView) -> String? {
    let refusals = view.routers.filter(linked.contains).map { passage.refusals[$0] }
    guard refusals.allSatisfy({ $0?.isLasting == true }) else { return nil }
    return refusals.first??.words(view)
  }
}
