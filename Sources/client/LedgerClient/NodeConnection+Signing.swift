internal import Cryptography
internal import LedgerModel

// A node judges each signed request by its own clock and its own registry.
extension NodeConnection {
  /// The node's time when this machine's clock says `timeMs`.
  func nodeTime(at timeMs: UInt64) -> UInt64 {
    let (time, overflow) = Int64(clamping: timeMs)
      .addingReportingOverflow(health.clockAheadMs(of: url))
    return overflow ? timeMs : UInt64(clamping: time)
  }

  /// Sends a signed request, and signs it again if the node refuses its time or its key.
  /// - Parameter send: Signs with this key and this time.
  func signing<Value>(
    as identity: Identity, atMs timeMs: UInt64,
    _ send: (PrivateKey, _ timeMs: UInt64) async throws(ClientFault) -> Value
  ) async throws(ClientFault) -> Value {
    var (refusedKeys, isClockSet): ([PublicKey], Bool) = ([], false)
    while true {
      let key = identity.signing
      do {
        return try await send(key, nodeTime(at: timeMs))
      } catch {
        if let nodeMs = error.nodeTimeMs, !isClockSet {
          health.setClock(of: url, aheadMs: nodeMs - Int64(clamping: timeMs))
          isClockSet = true
          continue
        }
        refusedKeys.append(key.publicKey)
        guard error.refusesKey, try await identity.keys.turn(from: refusedKeys) else { throw error }
      }
    }
  }

  /// Waits for a node, but no longer than until a probe has found a better one.
  func unlessLeft<Value: Sendable>(
    _ work: @escaping @Sendable () async throws -> Value
  ) async throws(ClientFault) -> Value {
    do {
      guard health.hasChoice, !health.isLeft(url) else { return try await work() }
      return try await withThrowingTaskGroup(of: Value?.self) { tasks in
        tasks.addTask { try await work() }
        tasks.addTask {
          await health.waitUntilLeft(url)
          return nil
        }
        defer { tasks.cancelAll() }
        if let value = try await tasks.next() ?? nil { return value }
        throw ClientFault.unreachable(url: url, reason: health.obstacle(of: url) ?? "cancelled")
      }
    } catch {
      throw fault(error)
    }
  }
}

extension ClientFault {
  var refusesKey: Bool {
    guard case .refused(let report) = self else { return false }
    return report.code == Refusal.Code.wrongSignature.name
  }

  /// The node's time, which is the one number in its refusal of another time.
  fileprivate var nodeTimeMs: Int64? {
    guard case .refused(let report) = self, report.code == "query.out_of_time" else { return nil }
    return Int64(report.remedy.filter(\.isNumber))
  }
}
