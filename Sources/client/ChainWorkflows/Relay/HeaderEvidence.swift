internal import BuiltinContracts
internal import Clocks
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording

/// Proofs of what another chain has, against headers that this chain knows.
struct HeaderEvidence {
  let ledger: RemoteLedger
  let other: RemoteLedger
  let clock: ProgramClock

  private static let pause = Duration.milliseconds(200)
  /// Most proofs that wait for their headers; the newest are kept.
  private static let kept = 256

  /// What the other chain has registered of a member.
  /// - Parameter router: Makes the newest header known; `nil`: a router that runs does so in time.
  func registration(
    of member: String, router: Identity?, seconds: UInt64
  ) async throws -> (header: RelayHeaderName, proof: Data) {
    var proofs: [(header: RelayHeaderName, proof: Data)] = []
    let found: (header: RelayHeaderName, proof: Data)? = try await clock.poll(
      seconds: seconds, every: Self.pause
    ) {
      let (_, header, proof) = try await other.registration(of: member)
      if let (name, updates) = try await ledger.prepareUpdates(to: header, of: other) {
        if let router { for update in updates { try await bring(update, by: router) } }
        if router != nil || updates.isEmpty { return (name, proof.data) }
        if proofs.last?.header != name { proofs.append((name, proof.data)) }
      }
      proofs.removeFirst(max(0, proofs.count - Self.kept))
      let known = try await ledger.messages(
        WireProvenHeader.self,
        of: proofs.map {
          RelayContract.header(
            $0.header.chainID.octets, revision: $0.header.revision, height: $0.header.height)
        })
      return known.lastIndex { $0 != nil }.map { proofs[$0] }
    }
    guard let found else {
      throw Objection(
        "no new header of \(other.genesis.name) is known: wait until a router carries a packet, "
          + "or use --dir with a folder that holds a router's key")
    }
    return found
  }

  /// Another router may have been first.
  private func bring(_ update: PreparedCall, by router: Identity) async throws {
    let receipts = try await ledger.submit([update.call], by: router)
    guard let receipt = receipts.first, !receipt.isDone else { return }
    let outcome = ReceiptOutcome(receipt)
    guard outcome.code == "relay.known_header" else { throw Objection(outcome.sentence) }
  }
}
