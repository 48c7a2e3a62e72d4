internal import BuiltinContracts
internal import Cryptography
package import LedgerClient
package import LedgerModel
internal import Wire
internal import Wording

// Checks that a successor chain has all that this chain has seen of its predecessor.
extension RemoteLedger {
  /// Refuses a successor that lacks records which this chain has seen of its predecessor.
  package func checkNothingLost(by successor: Genesis) async throws {
    let lost = try await records(lostBy: successor)
    guard lost > 0 else { return }
    throw Objection(
      "\(successor.name) lacks \(lost) log records that \(genesis.name) has seen of its "
        + "predecessor, so it could pay twice: make it from newer data. If there is none, use "
        + "'yilian chain link --despite-loss' and 'yilian chain compare'")
  }

  /// By how many records the newest known header of a predecessor is ahead of its successor.
  package func records(lostBy successor: Genesis) async throws -> UInt64 {
    guard let inherited = successor.predecessor?.logSize,
      let trust = try await trustedChain(successor.lineageID).record
    else { return 0 }
    let chain = successor.lineageID.bytes
    for revision in stride(from: trust.revision, to: 0, by: -1) {
      let followed = RelayContract.client(chain, revision: revision)
      guard let client = try await message(RelayClient.self, of: followed).message,
        let known = try await message(
          WireProvenHeader.self,
          of: RelayContract.header(chain, revision: revision, height: client.height)
        ).message,
        let header = try? BlockHeader(decoding: known.header.octets, suite: successor.suite),
        header.chainID != successor.chainID
      else { continue }
      return header.executed.logSize - min(header.executed.logSize, inherited)
    }
    return 0
  }
}
