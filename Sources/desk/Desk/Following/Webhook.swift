internal import AsyncHTTPClient
internal import BuiltinContracts
internal import Cryptography
internal import Flows
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NIOCore
internal import NIOHTTP1
internal import NetworkLayout
internal import OutboundHTTP
internal import Synchronization
internal import Workflows

/// Posts notices to a system of the member, signed as Standard Webhooks 1.0 has it.
final class Webhook: Sendable {
  struct Unaccepted: Error, CustomStringConvertible {
    let status: UInt

    var description: String {
      300..<400 ~= status
        ? "the webhook answered \(status): no redirect is followed, so name the new address"
        : "the webhook answered \(status)"
    }
  }

  /// How many notices go into one request.
  struct BatchSize {
    /// After so many full batches in a row, one of twice the size is tried.
    private static let growthAfter: Int = 32

    private(set) var notices: Int = EventPage.eventsMax
    private var accepted: Int = 0

    mutating func halve(after count: Int) {
      notices = max(1, count / 2)
      accepted = 0
    }

    mutating func noteAccepted(_ count: Int) {
      guard count == notices else { return }
      accepted += 1
      guard accepted == Self.growthAfter else { return }
      notices = min(2 * notices, EventPage.eventsMax)
      accepted = 0
    }
  }

  private static let timeout: Duration = .seconds(30)
  private static let client: WebClient = WebClient(timeout: timeout)
  /// A request with so few notices, some 8 KB, does not fail for its size without a 413.
  private static let fewNotices: Int = 32

  private let settings: DeskConfiguration.Webhook
  private let nowMs: @Sendable () -> UInt64
  private let size: Mutex<BatchSize> = Mutex(BatchSize())

  init(_ settings: DeskConfiguration.Webhook, nowMs: @escaping @Sendable () -> UInt64) {
    self.settings = settings
    self.nowMs = nowMs
  }

  /// Posts the first of the notices: as many as the system takes at once.
  /// - Returns: How many it has accepted, at least one.
  func post(_ notices: [JSON]) async throws -> Int {
    while true {
      let batch = Array(notices.prefix(size.withLock { $0.notices }))
      let status: UInt
      do {
        status = try await Self.client.execute(request(batch), timeout: .init(Self.timeout))
          .status.code
      } catch {
        // Some servers hang up on a large body, or need too long for it.
        if batch.count > Self.fewNotices { size.withLock { $0.halve(after: batch.count) } }
        throw error
      }
      if status == 413, batch.count > 1 {
        size.withLock { $0.halve(after: batch.count) }
        continue
      }
      guard 200..<300 ~= status else { throw Unaccepted(status: status) }
      size.withLock { $0.noteAccepted(batch.count) }
      return batch.count
    }
  }

  /// The header `webhook-signature`: an HMAC-SHA256 for each key.
  static func signature(of body: [UInt8], id: String, seconds: UInt64, keys: [[UInt8]]) -> String {
    let signed = Array("\(id).\(seconds).".utf8) + body
    return keys.map { key in
      let code = SuiteID.intl.suite.authenticate(signed.span, key: SecretBytes(copying: key))
      return "v1,\(Data(code.bytes).base64EncodedString())"
    }.joined(separator: " ")
  }

  private func request(_ notices: [JSON]) -> HTTPClientRequest {
    let body = (["events": .list(notices)] as JSON).encoded
    // The same for a request that is repeated.
    let id = "msg_\(SuiteID.intl.suite.hash(body.span).hex.prefix(32))"
    let seconds = nowMs() / 1_000
    var request = HTTPClientRequest(url: settings.url)
    request.method = .POST
    request.headers = [
      "content-type": "application/json", "webhook-id": id, "webhook-timestamp": "\(seconds)",
    ]
    if let keys = settings.keys, !keys.isEmpty {
      let signature = Self.signature(of: body, id: id, seconds: seconds, keys: keys)
      request.headers.add(name: "webhook-signature", value: signature)
    }
    if let token = settings.token {
      request.headers.add(name: "authorization", value: "Bearer \(token)")
    }
    request.body = .bytes(body)
    return request
  }
}

extension Desk {
  /// Posts notices until the system has answered with success.
  func follower(for hook: DeskConfiguration.Webhook) -> Follower {
    let notices = Notices(
      kinds: Kind.all.filter { hook.kinds?.contains($0.name) ?? true }, operations: hook.operations)
    let digest = DeskOperator.digest(of: "\(hook.url)\(hook.kinds ?? [])\(hook.operations ?? [])")
    let name = "webhook-\(digest.prefix(8))"
    let store = store
    let webhook = Webhook(hook, nowMs: nowMs)
    return Follower(name: name, namespaces: notices.namespaces) {
      try await store.place(of: name)
    } rewind: { kept in
      try await store.store(kept, of: name)
      return kept
    } handle: { events, stride in
      var rest = notices.of(events)[...]
      while true {
        if !rest.isEmpty { rest.removeFirst(try await webhook.post(rest.map(\.json))) }
        // After each request, so that a system that fails now and then still gets to the end.
        let place = try await stride.place(at: rest.first?.position)
        try await store.store(place, of: name)
        if rest.isEmpty { return place }
      }
    }
  }
}

extension DeskConfiguration.Webhook {
  /// The keys in `secret`; `nil` if one is malformed.
  var keys: [[UInt8]]? {
    guard let secret else { return [] }
    let words = secret.split(separator: " ")
    let keys = words.filter { $0.hasPrefix("whsec_") }
      .compactMap { Data(base64Encoded: String($0.trimmingPrefix("whsec_"))) }
      .filter { 24...64 ~= $0.count }
    return keys.isEmpty || keys.count < words.count ? nil : keys.map { Array($0) }
  }

  /// Refuses what would never be told of anything, or could not be signed.
  func check(home: URL) throws(LayoutFault) {
    let known = Kind.all.map(\.name)
    let path = home.resolving(DeskConfiguration.fileName).path
    guard ["http", "https"].contains(URL(string: url)?.scheme),
      (kinds ?? []).allSatisfy(known.contains)
    else {
      throw .malformed(
        path: path,
        reason: "a webhook has an HTTP address, and kinds from \(known.joined(separator: ", "))")
    }
    guard keys != nil else {
      throw .malformed(
        path: path, reason: "a webhook's secret is whsec_ and then 24 to 64 bytes in Base64")
    }
  }
}
