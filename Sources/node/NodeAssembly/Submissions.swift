internal import Cryptography
internal import HTTPServer
internal import LedgerModel
internal import NodeCore
internal import Synchronization
internal import Telemetry
internal import Wire

/// Who waits for which transaction. Bounded in number and time: clients that give up are not
/// noticed, and a node that orders nothing must still answer questions.
final class Submissions: Sendable {
  /// What a submitter is told: the block and the receipts, or why there are none.
  typealias Answer = Result<Outcome, Problem>

  struct Outcome: Sendable {
    let height: UInt64
    let receipts: [Receipt]

    func response(to id: Digest, isRepeated: Bool = false) -> WireSubmitResponse {
      var response = WireSubmitResponse()
      response.transactionID = id.bytes.data
      response.height = height
      response.receipts = receipts.map(\.wire)
      response.repeatedSubmission = isRepeated
      return response
    }
  }

  /// An answer as the API gives it.
  typealias Reply = Result<WireSubmitResponse, Problem>

  /// A client that waits until each of its transactions has a reply.
  final class Request: Sendable {
    private let submissions: Submissions
    private let continuation: CheckedContinuation<[Reply], Never>
    private let state: Mutex<(replies: [Reply?], missing: Int)>

    init(
      _ count: Int, to submissions: Submissions, _ continuation: CheckedContinuation<[Reply], Never>
    ) {
      self.submissions = submissions
      self.continuation = continuation
      state = Mutex((Array(repeating: nil, count: count), count))
    }

    /// Called once for each place.
    func reply(_ reply: Reply, at place: Int) {
      let all = state.withLock { state in
        state.replies[place] = reply
        state.missing -= 1
        return state.missing == 0 ? state.replies : nil
      }
      guard let all else { return }
      _ = submissions.state.withLock { $0.requests.remove(ObjectIdentifier(self)) }
      continuation.resume(returning: all.compactMap { $0 })
    }
  }

  /// Most requests that wait at once: half of the connections that the API accepts.
  private static let countMax = 2_048
  /// How long one waits; its transaction stays, and may be ordered later.
  private static let patienceMs: UInt64 = 20_000

  private struct Waiter {
    let request: Request
    let place: Int
    let sinceMs: UInt64

    func tell(_ reply: Reply) { request.reply(reply, at: place) }
  }

  private struct State {
    var waiters: [Digest: [Waiter]] = [:]
    /// Those with a transaction that was accepted: strangers take no place.
    var requests: Set<ObjectIdentifier> = []
    /// What everyone is told from now on.
    var closing: Problem?
  }

  private let state = Mutex(State())

  /// - Returns: Whether the transaction is to be ordered: false if it is under way for another
  ///   submitter.
  func wait(for id: Digest, in request: Request, at place: Int) throws(Problem) -> Bool {
    let waiter = Waiter(request: request, place: place, sinceMs: Clock.now().steadyMs)
    return try state.withLock { (state) throws(Problem) in
      if let problem = state.closing { throw problem }
      guard
        state.requests.count < Self.countMax || state.requests.contains(ObjectIdentifier(request))
      else { throw .tooManyWait(Self.countMax) }
      state.requests.insert(ObjectIdentifier(request))
      state.waiters[id, default: []].append(waiter)
      return state.waiters[id]?.count == 1
    }
  }

  /// Whether the node stops.
  var isClosed: Bool { state.withLock { $0.closing != nil } }

  /// Whether somebody waits for the transaction.
  func isAwaited(_ id: Digest) -> Bool { state.withLock { $0.waiters[id] != nil } }

  func resolve(_ id: Digest, _ answer: Answer) {
    guard let waiters = state.withLock({ $0.waiters.removeValue(forKey: id) }) else { return }
    let reply = answer.map { $0.response(to: id) }
    for waiter in waiters { waiter.tell(reply) }
    if let tracer = Tracer.shared, tracer.traces(id), let first = waiters.first {
      let (nowNs, waitedNs) = (tracer.nowNs(), (Clock.now().steadyMs - first.sinceMs) * 1_000_000)
      let failure: String? = if case .failure(let problem) = answer { problem.code } else { nil }
      tracer.record(
        TraceSpan(
          "order and answer", .server, of: id, startNs: nowNs - min(nowNs, waitedNs),
          failure: failure))
    }
  }

  /// Answers those who have waited for too long, also while the ordering thread hangs, until the
  /// task is cancelled.
  func expireWaits() async {
    while (try? await Task.sleep(for: .seconds(1))) != nil { expire(nowMs: Clock.now().steadyMs) }
  }

  private func expire(nowMs: UInt64) {
    let expired: [Waiter] = state.withLock { state in
      var expired: [Waiter] = []
      for (id, waiters) in state.waiters {
        let patient = waiters.filter { nowMs < $0.sinceMs + Self.patienceMs }
        guard patient.count < waiters.count else { continue }
        expired += waiters.filter { nowMs >= $0.sinceMs + Self.patienceMs }
        state.waiters[id] = patient.isEmpty ? nil : patient
      }
      return expired
    }
    for waiter in expired { waiter.tell(.failure(.notOrderedYet)) }
  }

  /// Answers everyone, now and from now on, because the node stops: a server that stops waits for
  /// the answers it still owes.
  func close(_ problem: Problem) {
    let all = state.withLock { state in
      state.closing = problem
      defer { state.waiters = [:] }
      return state.waiters.values.flatMap { $0 }
    }
    for waiter in all { waiter.tell(.failure(problem)) }
  }
}

extension Problem {
  static let notOrderedYet = Problem(
    "node.not_ordered_yet", status: 503, field: "node", value: "",
    remedy: "no block has it yet, /v1/status says why: submit the same transaction again, here or "
      + "to another node, it is executed at most once", retryAfter: 1)

  static func tooManyWait(_ limit: Int) -> Problem {
    Problem(
      "node.overloaded", status: 503, field: "submissions", value: "\(limit) wait",
      remedy: "submit the same transaction again later, or to another node", retryAfter: 1)
  }
}
