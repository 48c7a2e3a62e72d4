internal import Clocks
internal import Cryptography
internal import ForeignChains
internal import Foundation
internal import GatewayKit
internal import HTTPServer
internal import LedgerModel
package import Logging
internal import RESTGateway
internal import RocksStorage
internal import ServiceLifecycle
internal import Storage

/// Runs beside a system without a chain. It speaks sealed envelopes with the router, and plain JSON
/// with the system.
package struct ConnectorService: Service {
  private static let folderPause: Duration = .milliseconds(500)

  private let settings: ConnectorHome.Settings
  private let envelopes: EnvelopeServer
  private let plain: PlainExchange
  private let folders: Folders
  /// Hashed, so that comparing it tells nothing by its time.
  private let authorization: [UInt8]
  private let logger: Logger

  package init(home: ConnectorHome, logger: Logger) throws {
    settings = try home.settings()
    let keys = try home.keys()
    authorization = sha256(Array("Bearer ".utf8) + (try home.token()))
    folders = Folders(in: home.url)
    try folders.create()
    let data = home.url.appending(path: "data")
    try FileManager.default.createDirectory(
      at: data, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
    var options = RocksOptions()
    (options.blockCacheBytes, options.writeBufferBytes) = (8 << 20, 16 << 20)
    (options.writeAheadLogBytes, options.reservedDiskBytes) = (64 << 20, 256 << 20)
    let store = try RocksStore(path: data.path, tables: [Mailbox.table], options: options)
    let mailbox = Mailbox(keys.identity.name, store: store, clock: .system)
    envelopes = EnvelopeServer(mailbox, keys: keys)
    plain = PlainExchange(
      mailbox: mailbox, chain: Digest(hex: settings.chain) ?? .zero,
      suite: keys.identity.suite.suite, clock: .system)
    self.logger = logger
  }

  package func run() async throws {
    let outer = APIConfiguration(
      host: settings.host, port: settings.port, hostNames: settings.hostNames ?? [])
    let inner = APIConfiguration(host: "127.0.0.1", port: settings.systemPort)
    let servers = [
      try APIServer(configuration: outer, logger: logger) { try await answerRouter($0) },
      try APIServer(configuration: inner, logger: logger) { try await answerSystem($0) },
    ]
    try await withThrowingTaskGroup(of: Void.self) { tasks in
      for server in servers { tasks.addTask { try await server.run() } }
      tasks.addTask { await watchFolders() }
      try await tasks.next()
      tasks.cancelAll()
    }
  }

  private func watchFolders() async {
    var lastFault: String?
    repeat {
      do {
        try await folders.exchange(with: plain)
        lastFault = nil
      } catch  where !Task.isCancelled {
        if lastFault != "\(error)" {
          logger.error("folders cannot be used, retrying", metadata: ["reason": "\(error)"])
        }
        lastFault = "\(error)"
      } catch {}
    } while (try? await Task.sleep(for: Self.folderPause)) != nil
  }

  private func answerRouter(_ request: WebRequest) async throws -> WebResponse {
    guard request.method == "POST", let operation = RESTOperation(rawValue: request.path) else {
      throw Self.unknown(
        request, "this port is the router's: the system uses \(settings.systemPort)")
    }
    return try await request.withBody(limit: SealedEnvelope.bytesMax) { body in
      do {
        return WebResponse(
          contentType: "application/json", try await envelopes.answer(body, at: operation))
      } catch let fault as GatewayFault {
        throw Problem(
          "connector.busy", status: 503, field: "mailbox", value: "", remedy: "\(fault)")
      } catch EnvelopeFault.cryptography(.device(let reason)) {
        throw Problem("connector.busy", status: 503, field: "key", value: "", remedy: reason)
      } catch {
        throw Problem(
          "connector.envelope", status: 400, field: "envelope", value: "", remedy: "\(error)")
      }
    }
  }

  private func answerSystem(_ request: WebRequest) async throws -> WebResponse {
    guard sha256(Array((request.header("authorization") ?? "").utf8)) == authorization else {
      throw Problem(
        "connector.token", status: 401, field: "Authorization", value: "",
        remedy: "send 'Bearer ' and the content of the file token")
    }
    let parts = request.path.split(separator: "/").map { $0.removingPercentEncoding ?? "" }
    let (route, name) = (parts.prefix(2).joined(separator: "/"), parts.last ?? "")
    return try await request.withBody(limit: PlainExchange.jsonBytes) { body in
      var answer = ForeignValue.fields([:])
      switch (request.method, route, parts.count) {
      case ("POST", "v1/outgoing", 3): answer = try await plain.send(body, as: name)
      case ("GET", "v1/outgoing", 3): answer = try await plain.status(of: name)
      case ("POST", "v1/incoming", 3): try await plain.answer(body, to: name)
      case ("GET", "v1/incoming", 2):
        let after = request.query.isEmpty ? "0" : request.query.trimmingPrefix("after=")
        guard let last = UInt64(after) else {
          throw Problem(
            "connector.invalid", status: 400, field: "after", value: String(after),
            remedy: "use the number of an incoming document")
        }
        answer = .fields(["documents": .list(try await plain.waiting(after: last).map(\.json))])
      default:
        throw Self.unknown(
          request, "use POST or GET /v1/outgoing/KEY, GET /v1/incoming, or POST /v1/incoming/NUMBER"
        )
      }
      return WebResponse(contentType: "application/json", answer.json + [0x0a])
    }
  }

  private static func unknown(_ request: WebRequest, _ remedy: String) -> Problem {
    Problem(
      "connector.unknown_path", status: 404, field: "path", value: request.path, remedy: remedy)
  }
}
