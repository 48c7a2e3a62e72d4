internal import NetworkLayout
internal import Synchronization
internal import Wire

/// Routers' reports to each other on records that wait. They are unproven, and only for operators.
///
/// - Source: docs/spec/21-routers.md, "What waits".
final class NeighbourNews: Sendable {
  /// Records that came over one channel, and cannot go on over another.
  struct Held: Hashable, Sendable {
    var count: Int
    /// The oldest of them, with its cause.
    let example: String
  }

  private struct State {
    /// By the channel on which they wait, and then by the one over which they came.
    var held: [String: [String: Held]] = [:]
    var heard: [String: [WaitingWork.Kind: (work: WaitingWork, atMs: UInt64)]] = [:]
  }

  /// The code of a refusal that answers no question.
  private static let heldCode: String = "router.held"
  /// News comes with each question, so older news is of a router that is gone or has nothing held.
  private static let lifeMs: UInt64 = 30_000
  fileprivate static let exampleMax: Int = 200

  private let state: Mutex<State> = Mutex(State())

  func hold(_ byOrigin: [String: Held], on channel: String) {
    state.withLock { $0.held[channel] = byOrigin }
  }

  /// The message for the chain at a channel's other end; `nil` if none of its records is held.
  func report(to origin: String) -> WireRouterRefusal? {
    let all = state.withLock { $0.held.sorted { $0.key < $1.key }.compactMap(\.value[origin]) }
    guard let first = all.first else { return nil }
    var report = WireRouterRefusal()
    report.channel = origin
    report.code = Self.heldCode
    report.value = "\(all.map(\.count).reduce(0, +)) \(first.example.prefix(Self.exampleMax))"
    return report
  }

  func hear(_ report: WireRouterRefusal, atMs now: UInt64) {
    let parts = report.value.split(separator: " ", maxSplits: 1)
    guard report.code == Self.heldCode, parts.count == 2, let count = Int(parts[0]) else { return }
    let cause = String(parts[1]).printable
    let work = WaitingWork(.heldThere, on: report.channel, count: count, cause: cause)
    state.withLock { $0.heard[report.channel, default: [:]][.heldThere] = (work, now) }
  }

  /// A router whose chain has closed a channel asks for no packets.
  func hear(_ ask: WireRouterAsk, atMs now: UInt64) {
    let work = WaitingWork(.closedThere, on: ask.channel)
    state.withLock {
      $0.heard[ask.channel, default: [:]][.closedThere] = ask.packetsMost == 0 ? (work, now) : nil
    }
  }

  func heard(on channel: String, atMs now: UInt64) -> [WaitingWork] {
    let news = state.withLock { $0.heard[channel] ?? [:] }
    return [WaitingWork.Kind.closedThere, .heldThere].compactMap { news[$0] }
      .filter { now < $0.atMs + Self.lifeMs }.map(\.work)
  }
}

extension String {
  /// The beginning of another router's text, fit for a terminal.
  var printable: String {
    let scalars = unicodeScalars.filter { $0.properties.generalCategory != .control }
    return String(UnicodeScalarView(scalars.prefix(NeighbourNews.exampleMax)))
  }
}
