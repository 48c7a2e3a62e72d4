internal import Flows
internal import Foundation
internal import HTTPServer
internal import Logging
internal import NetworkLayout
internal import Projection
internal import Synchronization
internal import Workflows

extension Desk {
  private static let expiryInterval: Duration = .seconds(5)

  /// Answers requests until graceful shutdown, and warns before the certificate expires.
  func listen() async throws {
    UploadBudget.enforce()
    var api = APIConfiguration(
      host: configuration.host, port: configuration.port, hostNames: configuration.hostNames ?? [])
    api.tls = tlsFiles(of: configuration)
    api.proxies = configuration.proxies ?? []
    // Under the lock, so that a reload cannot pass between reading the files and serving them.
    let server = try listener.withLock { listener in
      let server = try APIServer(configuration: api, logger: logger) { await self.answer($0) }
      listener = server
      return server
    }
    defer { listener.withLock { $0 = nil } }
    let page = try PatientPage(of: self)
    try await withThrowingTaskGroup(of: Void.self) { tasks in
      tasks.addTask { [hasTLS = api.tls != nil] in
        try await Self.run(server) { if hasTLS { await self.watchExpiry(of: server) } }
      }
      if let page { tasks.addTask { try await page.listen() } }
      // A listener that fails ends the other; at a shutdown each answers its last requests.
      for try await _ in tasks {}
    }
  }

  /// Runs a server, and beside it a watch that ends with it.
  static func run(_ server: APIServer, watch: @escaping @Sendable () async -> Void) async throws {
    try await withThrowingTaskGroup(of: Void.self) { tasks in
      tasks.addTask(operation: watch)
      defer { tasks.cancelAll() }
      try await server.run()
    }
  }

  /// Gives new connections the certificate that `desk.json` names, and each post the rules of its
  /// own. After a fault in the certificate nothing changes.
  package func reload() async {
    do {
      let needsRestart = try await blocking {
        let new = try DeskConfiguration(home: self.home)
        let certificate = try self.tlsFiles(of: new).map(ServedCertificate.init)
        if let certificate { self.listener.withLock { $0?.serve(certificate) } }
        return self.needsRestart(for: new)
      }
      try await reloadRules()
      if needsRestart { logger.warning("changed fields of desk.json need a restart") }
    } catch {
      logger.error("configuration not reloaded", metadata: ["reason": "\(error)"])
    }
  }

  private func reloadRules() async throws {
    do {
      try await blocking { for post in self.allPosts { try post.rules.change([:]) } }
      logger.notice("configuration reloaded")
    } catch let fault as ProjectionFault {
      logger.error("configuration reloaded, but not its rules", metadata: ["reason": "\(fault)"])
    }
  }

  private func needsRestart(for new: DeskConfiguration) -> Bool {
    var running = configuration
    running.rules = rules.current
    if running.tlsKey != nil, new.tlsKey != nil {
      running.tlsCertificate = new.tlsCertificate
      running.tlsKey = new.tlsKey
    }
    return running != new
  }

  private func tlsFiles(of configuration: DeskConfiguration) -> APIConfiguration.TLSFiles? {
    guard let chain = configuration.tlsCertificate, let key = configuration.tlsKey else {
      return nil
    }
    return APIConfiguration.TLSFiles(
      certificateChain: home.resolving(chain).path, privateKey: home.resolving(key).path)
  }

  private func watchExpiry(of server: APIServer) async {
    var warning = ExpiryWarning(logger: logger)
    repeat {
      let days = ExpiryWarning.daysLeft(until: server.certificateExpiry, nowMs: nowMs())
      warning.update(daysLeft: days)
    } while (try? await Task.sleep(for: Self.expiryInterval)) != nil
  }
}
