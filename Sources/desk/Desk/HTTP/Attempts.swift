internal import Cryptography
internal import Flows
internal import Foundation
internal import HTTPServer
internal import NetworkLayout
internal import Synchronization
internal import Workflows

/// Requests with an idempotency key: each happens once, and who repeats it gets the first outcome.
///
/// A step's transaction is on disk before it leaves. So after a crash or a lost answer the same
/// bytes are submitted again, which the chain executes at most once.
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
    fileprivate let file: URL
    var kept: Kept

    func save() async throws {
      try await blocking(on: .home) {
        try Files.replace(key: Array(try JSONEncoder().encode(kept)), at: file)
      }
    }
  }

  private static let keptSeconds: TimeInterval = 7 * 86_400

  private let folder: URL
  private let nowMs: @Sendable () -> UInt64
  private let running = Mutex<Set<String>>([])

  init(folder: URL, nowMs: @escaping @Sendable () -> UInt64) {
    self.folder = folder
    self.nowMs = nowMs
  }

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
    let file = folder.appending(path: name)
    let kept = try await blocking { try Self.kept(of: call, in: file, key: key) }
    if let status = kept.status, let first = kept.answer.flatMap(JSON.read),
      kept.basis?.mayBeLost(in: restores) != true
    {
      var response = WebResponse(status: status, first)
      response.headers["idempotent-replayed"] = "true"
      return response
    }
    var (call, attempt) = (call, Attempt(file: file, kept: kept))
    call.attempt = attempt
    let response = try await answer(call)
    guard what == .answer else { return response }
    // The route has stored its transaction through its own copy of the attempt.
    let stored = try await blocking(on: .home) { try? Files.decode(Kept.self, from: file) }
    attempt.kept = Kept(
      request: kept.request, transaction: stored?.transaction, status: response.status,
      answer: Data(response.body), basis: Basis(logSize: logSize(), restores: restores.count))
    try await attempt.save()
    return response
  }

  /// Forgets what is a week old. Blocks.
  func expire() {
    let files = FileManager.default
    for name in (try? files.contentsOfDirectory(atPath: folder.path)) ?? [] {
      let path = folder.appending(path: name).path
      guard let time = try? files.attributesOfItem(atPath: path)[.modificationDate] as? Date,
        Double(nowMs() / 1_000) - time.timeIntervalSince1970 > Self.keptSeconds
      else { continue }
      try? files.removeItem(atPath: path)
    }
  }

  private static func kept(of call: Call, in file: URL, key: String) throws -> Kept {
    let request = digest(JSON.list([.text(call.request.path), call.query]).encoded + call.body)
    guard FileManager.default.fileExists(atPath: file.path) else { return Kept(request: request) }
    let kept = try Files.decode(Kept.self, from: file)
    guard kept.request == request else {
      throw Problem(
        "desk.idempotency_conflict", status: 422, field: "idempotency-key", value: key,
        remedy: "this key was used for another request: choose a new one")
    }
    return kept
  }

  private static func digest(_ bytes: [UInt8]) -> String { SuiteID.sm.suite.hash(bytes.span).hex }
}
