import Cryptography
import LedgerStore
import TestLedger
import Testing
import Transport

@testable import NodeAssembly

@Suite("Allowed peers") struct AllowedPeersTests {
  @Test("After a restart a key in node.json gets a link if it is new, and none if it was withdrawn")
  func withdrawn() throws {
    var chain = try TestLedger(TestWorld(.intl, validators: 4))
    try chain.endEpoch(electing: [0, 1, 2, 4])
    try chain.endEpoch(electing: [0, 1, 2, 3])
    let keys = chain.world.validatorKeys.map { PeerKey($0.publicKey.encoded) }

    let allowed = try AllowedPeers(
      chain.ledger,
      configured: [4, 5].map { PeerAddress(name: "\($0)", host: "", port: 1, key: keys[$0]) })

    #expect([3, 4, 5].map { allowed.contains(keys[$0]) } == [true, false, true])
  }
}
