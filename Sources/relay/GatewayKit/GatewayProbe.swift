internal import LedgerModel

/// Checks the promises of a gateway that a caller can see from outside.
///
/// It delivers notices for real, so use it on a test system.
/// - Source: docs/spec/22-gateways.md, rules A3 to A6.
package struct GatewayProbe: Sendable {
  package struct Finding: Sendable, Encodable {
    package let promise: String
    /// What the gateway did instead; absent if it keeps the promise.
    package var broken: String?
    /// Why this run says nothing about the promise.
    package var untried: String?
  }

  private struct Broken: Error, CustomStringConvertible { let description: String }
  private struct Untried: Error { let reason: String }

  /// The body of a notice whose matter is `probe`.
  private static let body: [UInt8] = [0x0a, 5] + "probe".utf8

  private let gateway: any Gateway
  private let recipient: String
  private let nowMs: UInt64

  package init(_ gateway: any Gateway, recipient: String, nowMs: UInt64) {
    self.gateway = gateway
    self.recipient = recipient
    self.nowMs = nowMs
  }

  /// - Throws: The fault of the first call, if the gateway does not answer at all.
  package func run() async throws -> [Finding] {
    _ = try await gateway.outcome(of: notice(0).id)
    let checks: [(String, () async throws -> Void)] = [
      ("A3 a document that never came has no outcome", tellsUnknown),
      ("A3 a document delivered again is answered alike", answersAlike),
      ("A3 a document delivered by several at once is answered alike", answersAtOnce),
      ("A3 another document of a taken id is refused", refusesOther),
      ("A4 a document whose timeout has passed is refused", refusesLate),
      ("A4 a cursor that was never given is refused", refusesCursor),
      ("A5 the same cursor gives the same documents, in one order", repeatsPages),
      ("A6 a document from elsewhere cannot be settled", settlesOwn),
    ]
    var findings: [Finding] = []
    for (promise, check) in checks {
      var finding = Finding(promise: promise)
      do { try await check() } catch let untried as Untried {
        finding.untried = untried.reason
      } catch {
        finding.broken = "\(error)"
      }
      findings.append(finding)
    }
    return findings
  }

  private func tellsUnknown() async throws {
    try expect(await gateway.outcome(of: notice(0).id), nil)
  }

  private func answersAlike() async throws {
    let document = try notice(1)
    let (first, second) = (try await gateway.deliver(document), try await gateway.deliver(document))
    try expectAlike([first, second, await gateway.outcome(of: document.id)])
  }

  private func answersAtOnce() async throws {
    let document = try notice(2)
    let outcomes = try await withThrowingTaskGroup(of: GatewayOutcome?.self) { calls in
      for _ in 0..<8 { calls.addTask { try await gateway.deliver(document) } }
      return try await calls.reduce(into: []) { $0.append($1) }
    }
    try expectAlike(outcomes.filter { $0 != .pending })
  }

  private func refusesOther() async throws {
    _ = try await gateway.deliver(notice(3))
    try expect(await gateway.deliver(notice(3, text: "another")), .refused(.conflict))
  }

  private func refusesLate() async throws {
    try expect(await gateway.deliver(notice(4, isLate: true)), .refused(.late))
  }

  private func refusesCursor() async throws {
    let cursor = GatewayCursor(Array("not a cursor".utf8))
    try await expectRefusal(.unknownCursor) {
      _ = try await gateway.documents(after: cursor, limit: 1)
    }
  }

  private func repeatsPages() async throws {
    let first = try await gateway.documents(after: nil, limit: 1)
    let second = try await gateway.documents(after: first.cursor, limit: 1)
    guard !second.documents.isEmpty else {
      throw Untried(reason: "the system has sent fewer than two documents")
    }
    let both = try await gateway.documents(after: nil, limit: 2).documents
    guard first.documents != second.documents, !both.isEmpty,
      (first.documents + second.documents).starts(with: both),
      try await gateway.documents(after: first.cursor, limit: 1).documents == second.documents
    else { throw Broken(description: "its first two documents change from call to call") }
  }

  private func settlesOwn() async throws {
    try await expectRefusal(.unknownDocument) { try await gateway.settle(notice(0).id, as: .done) }
  }

  private func expect(_ found: GatewayOutcome?, _ wanted: GatewayOutcome?) throws {
    guard found != wanted else { return }
    let words = [found, wanted].map { $0.map { "\($0)" } ?? "unknown" }
    throw Broken(description: "it answers \(words[0]) instead of \(words[1])")
  }

  /// Pending, then one final outcome that is no conflict.
  private func expectAlike(_ outcomes: [GatewayOutcome?]) throws {
    let final = outcomes.drop { $0 == .pending }
    guard let first = final.first else { return }
    try expect(first, first == nil || first == .refused(.conflict) ? .done : first)
    for outcome in final { try expect(outcome, first) }
  }

  private func expectRefusal(_ code: GatewayCode, _ call: () async throws -> Void) async throws {
    do { try await call() } catch GatewayFault.refused(code) { return }
    throw Broken(description: "it answers instead of refusing with \(code)")
  }

  private func notice(_ number: Int, text: String = "probe", isLate: Bool = false) throws
    -> GatewayDocument
  {
    let key = "probe-\(nowMs)-\(number)"
    let heading = GatewayDocument.Heading(
      messageType: "notice", sender: "probe", recipient: recipient, policy: "default",
      purpose: "conformance check", timeoutMs: isLate ? 1 : nowMs + 3_600_000, businessKey: key)
    return try GatewayDocument(
      id: DocumentID(origin: "probe", key: key), heading: heading, body: Self.body,
      content: .init(schema: 1, schemaVersion: 1, bytes: Array(text.utf8)))
  }
}
