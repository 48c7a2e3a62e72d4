package import Foundation
internal import LedgerClient
package import Logging
internal import NetworkLayout
internal import ServiceLifecycle
internal import Synchronization

/// Runs the router of a home, and a new one whenever it is told of a changed `router.json`.
/// A router keeps nothing that the chains lack, so the change loses no work.
package final class ReloadingRouter: Service {
  private let home: URL
  private let logger: Logger
  private let first: Mutex<Router?>
  private let wanted: Mutex<RouterConfiguration>
  private let changed: WakeUp = WakeUp()

  package init(home: URL, logger: Logger) throws {
    (self.home, self.logger) = (home, logger)
    let router = try Router(home: home, logger: logger)
    first = Mutex(router)
    wanted = Mutex(router.configuration)
  }

  package func run() async throws {
    repeat {
      let router = try first.withLock { $0.take() } ?? Router(home: home, logger: logger)
      wanted.withLock { $0 = router.configuration }
      try await withThrowingTaskGroup(of: Void.self) { tasks in
        tasks.addTask { try await router.run() }
        tasks.addTask { [self] in
          await changed.sleep { wanted.withLock { $0 != router.configuration } }
        }
        try await tasks.next()
        tasks.cancelAll()
        try await tasks.waitForAll()
      }
    } while !Task.isCancelled && !Task.isShuttingDownGracefully
  }

  /// Reads `router.json` again. After a fault in it or in a key file nothing changes.
  package func reload() async {
    do {
      guard try RouterConfiguration(home: home) != wanted.withLock({ $0 }) else { return }
      let parts = try RouterParts(home: home)
      for node in parts.nodes { await node.close() }
      wanted.withLock { $0 = parts.configuration }
      changed.wake()
      logger.notice("configuration reloaded")
    } catch {
      logger.error("configuration not reloaded", metadata: ["reason": "\(error)"])
    }
  }
}
