package import Clocks
internal import Cryptography
internal import Foundation
package import LedgerClient
package import LedgerModel
package import NetworkLayout
internal import Synchronization

/// Asks the routers of one chain how they stand, and remembers their last answers.
///
/// A desk keeps it running. A command asks once, and so knows nothing of a router that is down.
package final class RouterWatcher: Sendable {
  private static let interval: Duration = .seconds(5)
  private static let patience: Duration = .seconds(3)

  private struct State {
    var routers: [NetworkNews.Router]
    /// When their ages were true, by the steady clock; `nil` before they were first asked.
    var atMs: UInt64?

    func aged(toMs now: UInt64) -> [NetworkNews.Router] {
      let elapsedMs = now - min(now, atMs ?? now)
      return routers.map { $0.aged(by: elapsedMs) }
    }
  }

  private let chainID: String
  private let clock: ProgramClock
  private let connect: @Sendable (String) throws(ClientFault) -> NodeConnection
  private let state: Mutex<State>

  /// - Parameter urls: The routers' status addresses.
  package convenience init(
    _ urls: [String], of genesis: Genesis, certificates: [String] = [],
    protectedHosts: [String] = [], clock: ProgramClock
  ) {
    self.init(urls, of: genesis, clock: clock) { url throws(ClientFault) in
      try NodeConnection(
        url: url, ownCertificates: certificates, protectedHosts: protectedHosts,
        timeout: Self.patience)
    }
  }

  package init(
    _ urls: [String], of genesis: Genesis, clock: ProgramClock,
    connect: @escaping @Sendable (String) throws(ClientFault) -> NodeConnection
  ) {
    chainID = genesis.lineageID.hex
    self.clock = clock
    self.connect = connect
    state = Mutex(State(routers: urls.map(NetworkNews.Router.init)))
  }

  /// The last reports. It asks nobody.
  package var known: NetworkNews {
    let now = clock.steadyMs()
    return NetworkNews(state.withLock { $0.aged(toMs: now) })
  }

  /// The reports after asking all routers.
  package func ask() async -> NetworkNews {
    await withDiscardingTaskGroup { tasks in
      for (place, router) in known.routers.enumerated() {
        tasks.addTask { await self.ask(router.url, at: place) }
      }
    }
    return known
  }

  /// Runs until the task is cancelled.
  package func run() async {
    guard !known.routers.isEmpty else { return }
    repeat { _ = await ask() } while (try? await clock.sleep(Self.interval)) != nil
  }

  private func ask(_ url: String, at place: Int) async {
    let answer = await answer(of: url)
    let now = clock.steadyMs()
    state.withLock { state in
      state.routers = state.aged(toMs: now)
      state.atMs = now
      state.routers[place].take(answer)
    }
  }

  private func answer(of url: String) async -> Result<RouterReport, NetworkNews.Fault> {
    do {
      let connection = try connect(url)
      let report: RouterReport
      do {
        report = try await RouterReport(from: connection)
      } catch {
        await connection.close()
        throw error
      }
      await connection.close()
      return report.chainID ?? chainID == chainID ? .success(report) : .failure(.otherChain)
    } catch ClientFault.unreachable, ClientFault.timedOut {
      return .failure(.silent)
    } catch ClientFault.refused(let problem) where problem.status != 404 {
      return .failure(.refused)
    } catch {
      return .failure(.noRouter)
    }
  }
}

extension RouterReport {
  /// Asks a router at its status address.
  package init(from connection: NodeConnection) async throws {
    self = try await JSONDecoder().decode(Self.self, from: Data(connection.routerReport()))
  }
}
