internal import Cryptography
internal import Flows
internal import Foundation
internal import HTTPServer
internal import NetworkLayout
internal import Projection
internal import Synchronization
internal import Workflows

/// Requests with an idempotency key: each happens once, and who repeats it gets the first outcome.
///
/// A step's transaction is on disk before it leaves. So after a crash or a lost answer the same
/// bytes are submitted again, which the chain executes at most once. Of two desks that get the
/// same request at once, only the first stores its transaction.
final class Attempts: Sendable {
  /// What is on disk of a request.
  struct Kept: Codable {
    /// Digest of what was asked.
    let request: String
    var transaction: Data?
    /// The name of an opening's use.
    var use: String?
    var status: Int?
    var answer: Data?
    /// The log that the answer rests on; 0.2.0 kept none.
    var basis: Basis?
  }

  /// The log as the desk knew it at an answer.
  struct Basis: Codable {
    let logSize: UInt64
    /// How many restores of the chain it had noticed.
    let restores: Int

    func mayBeLost(in all: [Restore]) -> Bool {
      all.position(logSize, afterFirst: restores) < logSize
    }
  }

  struct Attempt: Sendable {
    fileprivate let state: DeskState
    fileprivate let name: String
    var kept: Kept
    fileprivate let onSave: @Sendable (Kept) -> Void

    /// The key under which the ledger refuses a second transaction, should this row be lost.
    func ledgerKey(path: String) -> [UInt8] {
      let text = Array("\(name) \(path)".utf8)
      return Array(SuiteID.sm.suite.hash(text.span).bytes.prefix(16))
    }

    /// - Parameter former: The stored transaction, if the ledger has refused it for good.
    /// - Throws: `Problem.busy` if another desk has stored another transaction or use meanwhile.
    func save(replacing former: Data? = nil) async throws {
      try await state.write { rows in
        let stored: Kept = try rows.value(.attempts, name) ?? kept
        guard stored.request == kept.request, stored.use ?? kept.use == kept.use,
          [nil, former, kept.transaction].contains(stored.transaction)
        else { throw Problem.busy }
        try rows.store(kept, .attempts, name)
      }
      onSave(kept)
    }
  }

  static let keptMs: UInt64 = 7 * 86_400_000
  private let state: DeskState
  private let running = Mutex<Set<String>>([])

  init(_ state: DeskState) { self.state = state }

  /// Answers a call, unless that was done under its key. What `answer` throws is no outcome.
  /// If a restore may have undone the answer, the call is made again, as after a crash.
  /// - Parameter logSize: The proven length of the log.
  func once(
    _ call: Call, keeping what: Route.Once, restores: [Restore], logSize: () -> UInt64,
    _ answer: (Call) async throws -> WebResponse
  ) async throws -> WebResponse {
    guard let key = call.request.header("idempotency-key"), try !call.flag("rehearse") else {
      return try await answer(call)
    }
    guard !key.isEmpty else {
      throw Problem.invalid("idempotency-key", "", remedy: "give a text that is not empty")
    }
    let name = Self.digest(Array("\(call.user.name):\(key)".utf8))
    guard running.withLock({ $0.insert(name).inserted }) else { throw Problem.busy }
    defer { _ = running.withLock { $0.remove(name) } }
    let kept = try await kept(of: call, named: name, key: key)
    if let status = kept.status, let first = kept.answer.flatMap(JSON.read),
      kept.basis?.mayBeLost(in: restores) != true
    {
      var response = WebResponse(status: status, first)
      response.headers["idempotent-replayed"] = "true"
      return response
    }
    var call = call
    // A stored answer must serve a caller who has lost its links.
    call.knownEpoch = nil
    let saved = Mutex(kept)
    call.attempt = Attempt(state: state, name: name, kept: kept) { kept in
      saved.withLock { $0 = kept }
    }
    let response = try await answer(call)
    guard what == .answer else { return response }
    let basis = Basis(logSize: logSize(), restores: restores.count)
    do {
      try await state.write { [status = response.status, body = response.body] rows in
        // The route has stored its transaction meanwhile.
        let stored: Kept? = try rows.value(.attempts, name)
        let answered = Kept(
          request: kept.request, transaction: stored?.transaction, status: status,
          answer: Data(body), basis: basis)
        try rows.store(answered, .attempts, name)
      }
    } catch is ProjectionFault {
      // The work is done, so this is no refusal. A stored transaction answers a repetition too.
      guard saved.withLock({ $0.transaction == nil }) else { return response }
      throw Problem(
        "desk.no_database", status: 503, field: "idempotency-key", value: key,
        remedy: "the request was carried out, but the database has not stored its answer: "
          + "repeat the request with the same key", retryAfter: 5)
    }
    return response
  }

  private func kept(of call: Call, named name: String, key: String) async throws -> Kept {
    // A program's answer for one unit is not one for another.
    let unit = call.permit.map { [JSON.text($0.station.unit)] } ?? []
    let request = try await blocking {
      Self.digest(JSON.list([.text(call.request.path), call.query] + unit).encoded + call.body)
    }
    let kept: Kept =
      try await state.read { try $0.value(.attempts, name) } ?? Kept(request: request)
    guard kept.request == request else {
      throw Problem(
        "desk.idempotency_conflict", status: 422, field: "idempotency-key", value: key,
        remedy: "this key was used for another request: choose a new one")
    }
    return kept
  }

  private static func digest(_ bytes: [UInt8]) -> String { SuiteID.sm.suite.hash(bytes.span).hex }
}
