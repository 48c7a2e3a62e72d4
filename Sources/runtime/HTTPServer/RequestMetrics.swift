internal import Synchronization
public import Telemetry

/// How many requests a server answered, how, and how fast.
///
/// Requests are counted by their route's pattern, so no client can make a series or get a record's
/// name into a monitor.
public final class RequestMetrics: Sendable {
  private struct State {
    var durations: [String: Histogram] = [:]
    var statuses: [String: [Int: UInt64]] = [:]
    var bytes: UInt64 = 0
  }

  private let state = Mutex(State())
  /// Refused requests, and refused transactions of shared requests, by code.
  package let refusals = Tally()

  public init() {}

  /// - Parameter duration: From the request's head until its answer is ready to be written.
  func record(_ route: String, status: Int, bytes: Int, duration: Duration) {
    state.withLock { state in
      state.durations[route, default: Histogram()].record(duration)
      state.statuses[route, default: [:]][status, default: 0] += 1
      state.bytes += UInt64(bytes)
    }
  }

  /// Adds the counts to a page of metrics.
  public func add(to page: inout Exposition) {
    let state = state.withLock { $0 }
    var answered: [Exposition.Sample] = []
    for (route, statuses) in state.statuses.sorted(by: { $0.key < $1.key }) {
      answered += statuses.sorted { $0.key < $1.key }.map {
        Exposition.Sample(["route": route, "status": "\($0.key)"], $0.value)
      }
    }
    page.counter("yilian_api_requests_total", "Requests that the client API answered.", answered)
    page.counter(
      "yilian_api_answer_bytes_total",
      "Bytes in the answers of the routes under /v1, without streams.",
      [Exposition.Sample([:], state.bytes)])
    page.histogram(
      "yilian_api_request_duration_seconds", "Time from a request's head to its answer.",
      by: "route", state.durations)
    page.counter(
      "yilian_api_refusals_total", "Requests and transactions that the client API refused.",
      refusals.counts.samples(by: "code"))
  }
}
