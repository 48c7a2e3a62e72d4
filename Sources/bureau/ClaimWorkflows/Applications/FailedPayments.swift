package import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

// A claim whose payment failed is approved again, and its copy shows no more than that. So a notice
// tells the applicant's chain which version of the claim followed a failure.

extension Session {
  private static let failureMatter: String = "application.failed"

  /// Tells once that the bank did not pay an application's claim.
  package func tellFailure(of claim: ClaimState, named name: String, over crossing: Crossing)
    async throws
  {
    var packet = RelayPacket("notice", RelayNotice.with { $0.matter = Self.failureMatter })
    packet.businessKey = Self.failureKey(claim, named: name)
    guard try await sentNotice(packet.businessKey).map({ $0.status == .undelivered }) ?? true,
      try await ledger.existingTerms(crossing.channel).messageTypes.contains(packet.messageType)
    else { return }
    try await submit(plan(address(packet, crossing)))
  }

  /// Whether the province has told over a channel that the payment of a claim's copy failed.
  func hasFailed(_ claim: ClaimState, named name: String, over channel: String?) async throws
    -> Bool
  {
    guard claim.status == .approved else { return false }
    let asset = AssetID(namespace: Arrival.notices, key: Self.failureKey(claim, named: name))
    do {
      let notice = try await ledger.message(RelayReceivedNotice.self, of: asset).message
      return notice.map { $0.channel == channel } ?? false
    } catch {
      guard error.isNotPermitted else { throw error }
      return false
    }
  }

  private static func failureKey(_ claim: ClaimState, named name: String) -> String {
    "\(failureMatter):\(Digest(ofLines: [name, "\(claim.head.version)"]).hex.prefix(32))"
  }
}
