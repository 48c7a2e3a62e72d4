internal import BuiltinContracts
internal import Wire

/// The times of a channel's last answers, by the router's steady clock.
///
/// - Source: docs/spec/21-routers.md, "News".
package struct ChannelHearing: Hashable, Sendable {
  private var heardMs: UInt64?
  private var answeredMs: UInt64?
  /// How far the last good answer was behind this chain's time.
  private var lagMs: UInt64 = 0

  /// The time since the other end last sent a good answer, or a part of an answer.
  package func heardAgoMs(atMs now: UInt64) -> UInt64? { heardMs.map { now - min(now, $0) } }

  /// All packets that the other chain sent before this time have been brought.
  package func ageMs(atMs now: UInt64) -> UInt64? { answeredMs.map { now - min(now, $0) + lagMs } }

  mutating func hear(atMs now: UInt64) { heardMs = now }

  mutating func hear(_ judgement: Judgement, _ view: ChannelView, atMs now: UInt64) {
    guard judgement.fault == nil, let completeMs = judgement.completeMs else { return }
    heardMs = now
    answeredMs = now
    lagMs = view.timeMs - min(view.timeMs, completeMs)
  }
}

/// Why a channel stands, unless the other end is only silent.
package enum ChannelStall: String, Sendable {
  case frozen, expired
  /// The router's key device fails.
  case device
  /// This chain refuses what comes, or takes no transaction.
  case refused
  /// The other chain shows nothing of packets that have timed out.
  case overdue
  /// The router cannot read or use the channel on its own chain.
  case unread
}

extension ChannelView {
  /// Why the channel stands if nobody can be asked.
  var silence: String {
    routers.isEmpty
      ? "the terms name no router of \(chain.name)"
      : "no router of \(chain.name) is linked and answers"
  }
}

extension RouterCore {
  func stall(of passage: Passage) -> ChannelStall? {
    guard let reason = passage.stalled else { return nil }
    guard let view = passage.shown else { return .unread }
    switch reason {
    case view.silence: return nil
    case view.obstacle: return view.client?.conflict.isEmpty == false ? .frozen : .expired
    case passage.deviceFault: return .device
    case passage.submitFault, lastingRefusal(passage, view): return .refused
    case overdue(passage, view): return .overdue
    default: return .unread
    }
  }
}
