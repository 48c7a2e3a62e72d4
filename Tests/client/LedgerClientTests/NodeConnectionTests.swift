import Cryptography
import HTTPServer
import Logging
import NIOCore
import NIOPosix
import NodeAPI
import Testing
import Wire

@testable import LedgerClient

@Suite("Node connection")
struct NodeConnectionTests {
  /// Runs `body` with a connection to a real server on loopback.
  @discardableResult
  private func withNode<R: Sendable>(
    _ node: ScriptedNode = ScriptedNode(), timeout: Duration = .seconds(20),
    _ body: @Sendable @escaping (NodeConnection) async throws -> R
  ) async throws -> R {
    try await Self.withServer(node, tls: nil) { port in
      let connection = try NodeConnection(url: "http://127.0.0.1:\(port)", timeout: timeout)
      return try await Self.closing(connection, body)
    }
  }

  private static func closing<R: Sendable>(
    _ connection: NodeConnection, _ body: (NodeConnection) async throws -> R
  ) async throws -> R {
    do {
      let result = try await body(connection)
      await connection.close()
      return result
    } catch {
      await connection.close()
      throw error
    }
  }

  @discardableResult
  private static func withServer<R: Sendable>(
    _ node: ScriptedNode, tls: APIConfiguration.TLSFiles?,
    _ body: @Sendable @escaping (Int) async throws -> R
  ) async throws -> R {
    let (ports, port) = AsyncStream<Int>.makeStream()
    let server = try APIServer(
      service: node, configuration: APIConfiguration(host: "127.0.0.1", port: 0, tls: tls),
      logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
    ) { bound in port.yield(bound) }
    return try await withThrowingTaskGroup(of: Void.self) { tasks in
      tasks.addTask { try await server.run() }
      var iterator = ports.makeAsyncIterator()
      let bound = try #require(await iterator.next())
      defer { tasks.cancelAll() }
      return try await body(bound)
    }
  }

  /// Answers every connection with the same bytes.
  @discardableResult
  private func withImpostor<R: Sendable>(
    _ answer: String, timeout: Duration = .seconds(10), sliceBytes: Int = .max,
    _ body: @Sendable @escaping (NodeConnection) async throws -> R
  ) async throws -> R {
    let server = try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
      .childChannelInitializer { channel in
        channel.eventLoop.makeCompletedFuture {
          try channel.pipeline.syncOperations.addHandler(
            Parrot(answer: answer, sliceBytes: sliceBytes))
        }
      }
      .bind(host: "127.0.0.1", port: 0).get()
    let port = server.localAddress?.port ?? 0
    let connection = try NodeConnection(
      url: "http://127.0.0.1:\(port)", timeout: timeout)
    let result = try await Self.closing(connection, body)
    try await server.close()
    return result
  }

  @Test("Every question reaches the node with its arguments, and its answer comes back")
  func questions() async throws {
    let id = try #require(Digest([UInt8](repeating: 0xab, count: 32)))
    try await withNode { node in
      #expect(try await node.submit(Array("good".utf8)).transactionID.octets == Array("good".utf8))
      #expect(try await node.receipts(of: id).transactionID.octets == id.bytes)
      let asset = try await node.asset(namespace: "in/voices", key: "发票 1%?", atLeast: 6)
      #expect(asset.items.first?.value.namespace == "in/voices|发票 1%?")
      #expect(asset.format == 6)
      let trail = try await node.trail(namespace: "a", key: "..", atLeast: 7)
      #expect(trail.items.first?.trail.current.namespace == "a|..")
      #expect(trail.format == 7)
      #expect(try await node.logRecord(at: .max).items.first?.log.position == .max)
      #expect(try await node.consistency(from: 8).format == 8)
      #expect(try await node.headers(from: 9, limit: 10).headers.first?.header.octets == [9, 10])
      #expect(try await node.epochs(from: 4).links.first?.last.header.octets == [4, 232])
      #expect(try await node.latestHeader().headers.first?.header.octets == [12, 1])
      #expect(try await node.sealed([5]).ciphertext.octets == [5])
      #expect(try await node.packets([6]).contents.map(\.ciphertext.octets) == [[6]])
      var assets = WireAssetsRequest()
      assets.atLeast = 7
      #expect(
        try await node.assets(assets).items.first?.value.value.octets == assets.encoded)
      #expect(try await node.status().height == 12)
      #expect(try await node.genesis() == [1, 2, 3])
      #expect(try await node.metrics() == "up 1\n")
    }
  }

  @Test("Of several nodes a client asks the first that is ready, and others when that one is gone")
  func ring() async throws {
    var busy = ScriptedNode()
    busy.inTheWay = "catching up"
    try await Self.withServer(busy, tls: nil) { busyPort in
      try await Self.withServer(ScriptedNode(), tls: nil) { port in
        let urls = [busyPort, port].map { "http://127.0.0.1:\($0)" }
        try await Self.closing(try NodeConnection(url: "http://127.0.0.1:1")) { gone in
          let ring = NodeRing([gone] + (try urls.map { try gone.sibling(url: $0) }))
          await ring.chooseReady()
          #expect(ring.current.url == urls[1])
          ring.moveOn(from: ring.current)
          #expect(ring.current.url == gone.url)
          // Another call had asked the node that was left meanwhile.
          ring.moveOn(from: try gone.sibling(url: urls[1]))
          #expect(ring.current.url == gone.url)
        }
      }
    }
  }

  @Test("A node that is behind what its client has seen is left for another one")
  func behind() {
    for (code, isOfOneNode) in [("request.height_not_reached", true), ("request.invalid", false)] {
      let report = ProblemReport(
        code: code, status: 404, field: "at_least", value: "9", remedy: "", retryAfter: nil)
      #expect(LedgerClientFault.node(.refused(report)).isOfOneNode == isOfOneNode)
    }
  }

  @Test("Receipts come back although every call was refused, and a problem of that status does not")
  func conflict() async throws {
    try await withNode { node in
      let refused = try await node.submit(Array("refused".utf8))
      #expect(refused.receipts.first?.refusal.code == "invoice.exists")
      let report = ProblemReport(
        code: "conflict", status: 409, field: "key", value: "k", remedy: "use another",
        retryAfter: nil)
      await #expect(throws: ClientFault.refused(report)) {
        try await node.submit(Array("conflict".utf8))
      }
    }
  }

  @Test("A refusal carries all that the node says")
  func refusal() async throws {
    try await withNode { node in
      let busy = ProblemReport(
        code: "pool.full", status: 429, field: "pool", value: "9", remedy: "wait", retryAfter: 3)
      await #expect(throws: ClientFault.refused(busy)) {
        try await node.submit(Array("busy".utf8))
      }
      let limit = ProblemReport(
        code: "request.invalid_parameter", status: 400, field: "limit", value: "0",
        remedy: "ask for 1 to 1000 headers", retryAfter: nil)
      await #expect(throws: ClientFault.refused(limit)) {
        try await node.headers(from: 1, limit: 0)
      }
    }
  }

  @Test("Events come in order and can be resumed; the node's problem ends them")
  func events() async throws {
    try await withNode { node in
      var positions: [UInt64] = []
      for try await item in try await node.events(from: 1) {
        positions.append(item.position)
        if positions.count == 3 { break }
      }
      #expect(positions == [1, 2, 3])
      var rest: [UInt64] = []
      var fault: ClientFault?
      do {
        for try await item in try await node.events(from: 4) { rest.append(item.position) }
      } catch {
        fault = error as? ClientFault
      }
      #expect(rest == [4])
      guard case .refused(let report) = fault else {
        Issue.record("the stream ended with \(String(describing: fault))")
        return
      }
      #expect(report.code == "log.unreadable")
      #expect(report.value == "5")
    }
  }

  @Test("A stream that cannot start is refused")
  func noStream() async throws {
    try await withNode { node in
      let report = ProblemReport(
        code: "log.no_such_position", status: 404, field: "position", value: "9",
        remedy: "start below", retryAfter: nil)
      await #expect(throws: ClientFault.refused(report)) {
        _ = try await node.events(from: 9)
      }
    }
  }

  @Test("A node that takes too long is given up")
  func timeout() async throws {
    try await withNode(ScriptedNode(delay: .seconds(3)), timeout: .milliseconds(300)) { node in
      await #expect(throws: ClientFault.timedOut(url: node.url)) { try await node.status() }
    }
  }

  @Test("An answer may take longer than the timeout while it comes, but not while it drips")
  func slowAnswer() async throws {
    func answer(_ byteCount: Int) -> String {
      "HTTP/1.1 200 OK\r\ncontent-length: \(byteCount)\r\n\r\n"
        + String(repeating: "x", count: byteCount)
    }
    try await withImpostor(answer(120_000), timeout: .seconds(2), sliceBytes: 4_000) { node in
      let document = try await node.genesis()
      #expect(document.count == 120_000)
    }
    try await withImpostor(answer(6_000), timeout: .seconds(2), sliceBytes: 100) { node in
      await #expect(throws: ClientFault.timedOut(url: node.url)) {
        try await node.genesis()
      }
    }
  }

  @Test("A stream to a node that takes too long is given up, also for those who come later")
  func lateStream() async throws {
    try await withNode(ScriptedNode(delay: .seconds(3)), timeout: .milliseconds(500)) { node in
      let stream = try await NodeStream(to: node)
      for _ in 0..<2 {
        await #expect(throws: ClientFault.timedOut(url: node.url)) { try await stream.submit([1]) }
      }
    }
  }

  @Test("A stream may be silent for longer than a call may take")
  func quietStream() async throws {
    try await withNode(ScriptedNode(delay: .milliseconds(400)), timeout: .seconds(2)) { node in
      let stream = try await NodeStream(to: node)
      #expect(try await stream.submit(Array("b".utf8)).problem.code == "pool.full")
      try await Task.sleep(for: .milliseconds(2_500))
      #expect(try await stream.submit([7]).executed.transactionID.octets == [7])
    }
  }

  @Test(
    "Nobody at the address is unreachable, by name and in words",
    arguments: ["127.0.0.1", "localhost"])
  func unreachable(_ host: String) async throws {
    // Bound and closed again: nobody listens there.
    let server = try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
      .bind(host: "127.0.0.1", port: 0).get()
    let port = server.localAddress?.port ?? 0
    try await server.close()
    let node = try NodeConnection(url: "http://\(host):\(port)", timeout: .seconds(2))
    var fault: ClientFault?
    do { _ = try await node.status() } catch { fault = error }
    await node.close()
    switch fault {
    case .unreachable(let url, "connection refused"), .timedOut(let url): #expect(url == node.url)
    default: Issue.record("\(String(describing: fault))")
    }
  }

  @Test(
    "An address of another form is refused",
    arguments: ["", "localhost:80", "ftp://localhost", "http://", "http://h:1/path", "http://h?x"])
  func badAddress(_ url: String) {
    #expect(throws: ClientFault.self) { try NodeConnection(url: url) }
  }

  @Test("Plain HTTP to another machine is refused, unless the caller says that it is protected")
  func plainText() async throws {
    func isRefused(_ fault: ClientFault?) -> Bool {
      guard case .refused(let report) = fault else { return false }
      return report.code == "connection.not_encrypted"
    }
    let url = "http://node.example:7100"
    let first = #expect(throws: ClientFault.self) { try NodeConnection(url: url) }
    #expect(isRefused(first))

    let node = try NodeConnection(url: url, protectedHosts: ["node.example"])
    let other = "http://other.example:7100"
    let fault = #expect(throws: ClientFault.self) { try node.sibling(url: other) }
    await node.close()

    #expect(isRefused(fault))
  }

  @Test(
    "What answers without being a node is a protocol violation",
    arguments: [
      "HTTP/1.1 200 OK\r\ncontent-length: 5\r\n\r\nhello",
      "HTTP/1.1 404 Not Found\r\ncontent-length: 2\r\n"
        + "content-type: application/x-protobuf;message=Problem\r\n\r\n{}",
    ])
  func violation(_ answer: String) async throws {
    try await withImpostor(answer) { node in
      for attempt in ["status", "events"] {
        var fault: ClientFault?
        do {
          if attempt == "status" {
            _ = try await node.status()
          } else {
            _ = try await node.events()
          }
        } catch { fault = error as? ClientFault }
        guard case .protocolViolation = fault else {
          Issue.record("\(attempt): \(String(describing: fault))")
          return
        }
      }
    }
  }

  @Test(
    "A proxy's own page is a node that is away, for questions, events and streams",
    arguments: [408, 429, 500, 502, 503, 504])
  func proxyPage(_ status: Int) async throws {
    let answer = "HTTP/1.1 \(status) Away\r\ncontent-length: 5\r\nconnection: close\r\n\r\nhello"
    try await withImpostor(answer) { node in
      let fault = ClientFault.unreachable(url: node.url, reason: "HTTP status \(status)")
      await #expect(throws: fault) { try await node.status() }
      await #expect(throws: fault) { _ = try await node.events() }
      await #expect(throws: fault) { _ = try await NodeStream(to: node) }
    }
  }

  @Test(
    "A proxy's refusal is named with its size, and proves no absence",
    arguments: [302, 401, 403, 404, 413])
  func proxyRefusal(_ status: Int) async throws {
    let answer = "HTTP/1.1 \(status) No\r\ncontent-length: 5\r\nlocation: /v1/other\r\n" + "connection: close\r\n\r\nhello"
    try await withImpostor(answer) { node in
      let fault = ClientFault.unreachable(
        url: node.url, reason: "a proxy refused 3 bytes with HTTP status \(status)")
      await #expect(throws: fault) { try await node.submit([1, 2, 3] as [UInt8]) }
      let absence = await #expect(throws: ClientFault.self) { try await node.status() }
      #expect(absence?.isOfProxy == true && absence?.isTransient == true)
    }
  }

  @Test("An answer without end is given up at the limit")
  func endless() async throws {
    let chunk = "100000\r\n" + String(repeating: "x", count: 0x100000) + "\r\n"
    let answer =
      "HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n"
      + String(repeating: chunk, count: 33)
    try await withImpostor(answer) { node in
      let fault = ClientFault.protocolViolation(
        reason: "the answer has more than 33554432 bytes")
      await #expect(throws: fault) { try await node.genesis() }
    }
  }

  @Test("Over HTTPS, a node is trusted by its authority alone")
  func https() async throws {
    let certificate = try TestCertificate()
    let files = APIConfiguration.TLSFiles(
      certificateChain: certificate.chainPath, privateKey: certificate.keyPath)
    let roots = certificate.chainPath
    try await Self.withServer(ScriptedNode(), tls: files) { port in
      let url = "https://localhost:\(port)"
      let trusting = try NodeConnection(url: url, trustRoots: roots)
      #expect(try await Self.closing(trusting) { try await $0.status().height } == 12)
      let doubting = try NodeConnection(url: url, timeout: .seconds(5))
      await #expect(throws: ClientFault.self) {
        try await Self.closing(doubting) { try await $0.status() }
      }
    }
    #expect(throws: ClientFault.self) {
      try NodeConnection(url: "https://localhost:1", trustRoots: "/nowhere.pem")
    }
    #expect(throws: APIFault.self) {
      try APIServer(
        service: ScriptedNode(),
        configuration: APIConfiguration(
          host: "127.0.0.1", port: 0,
          tls: .init(certificateChain: roots, privateKey: "/nowhere.pem")),
        logger: Logger(label: "test"))
    }
  }
}

/// Says one thing to whatever it hears.
private final class Parrot: ChannelInboundHandler {
  typealias InboundIn = ByteBuffer
  typealias OutboundOut = ByteBuffer

  private let answer: String

  /// So much leaves every tenth of a second.
  private let sliceBytes: Int

  init(answer: String, sliceBytes: Int) {
    self.answer = answer
    self.sliceBytes = sliceBytes
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    let channel = context.channel
    var rest = ByteBuffer(string: answer)
    var delay = TimeAmount.zero
    while rest.readableBytes > 0,
      let slice = rest.readSlice(length: min(sliceBytes, rest.readableBytes))
    {
      channel.eventLoop.scheduleTask(in: delay) { channel.writeAndFlush(slice, promise: nil) }
      delay += .milliseconds(100)
    }
  }
}
