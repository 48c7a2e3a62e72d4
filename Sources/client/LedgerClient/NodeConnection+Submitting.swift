internal import Cryptography
package import LedgerModel
internal import Pacing
package import Wire

extension NodeConnection {
  /// However much a node says that it has to send.
  private static let sendingMax: Duration = .seconds(600)

  /// Submits a transaction. A large one is not sent again while the node still passes it on to the
  /// validators, which may take longer than a node lets a request wait.
  /// - Returns: The node's word, perhaps without the receipts.
  package func submitOnce(_ transaction: Transaction) async throws(ClientFault)
    -> WireSubmitResponse
  {
    let bytes = transaction.encoded()
    do {
      return try await submit(bytes)
    } catch {
      guard case .refused(let report) = error, report.code == "node.not_ordered_yet",
        bytes.count > Transfer.sliceBytes,
        let response = try await execution(of: transaction.id, byteCount: bytes.count)
      else { throw error }
      return response
    }
  }

  /// Waits while the node is ready and holds enough unordered bytes, for as long as those may take
  /// on the slowest line.
  /// - Returns: `nil` if the transaction is not executed by then.
  private func execution(
    of id: Digest, byteCount: Int
  ) async throws(ClientFault) -> WireSubmitResponse? {
    var deadline: ContinuousClock.Instant?
    var emptyLooks = 0
    // An ordered transaction is no longer held, and is executed a moment later.
    while emptyLooks < 3, .now < deadline ?? .now + Self.sendingMax {
      let status = try await status()
      if (try? await receipts(of: id)) != nil {
        var response = WireSubmitResponse()
        response.transactionID = id.bytes.data
        response.height = status.executedHeight
        return response
      }
      let heldBytes =
        Int(UInt32(clamping: status.poolBytes)) + Int(UInt32(clamping: status.batchBytes))
      let copies = min(Int(status.validators), Committee.countMax)
      let sending = Duration.seconds(heldBytes * copies / MovingDeadline.slowestLine)
      deadline = deadline ?? .now + max(.seconds(3), min(sending, Self.sendingMax))
      // The node counts a transaction without its framing.
      emptyLooks = 2 * heldBytes < byteCount ? emptyLooks + 1 : 0
      guard try await obstacle(within: timeout).isEmpty,
        (try? await Task.sleep(for: .seconds(1))) != nil
      else { break }
    }
    return nil
  }
}
