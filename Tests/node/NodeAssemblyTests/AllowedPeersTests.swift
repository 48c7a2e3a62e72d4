import Cryptography
import LedgerStore
import TestLedger
import Testing
import Transport

@testable import NodeAssembly

@Suite("Allowed peers") struct AllowedPeersTests {
  @Test("At a start or a reload, a new key in node.json gets a link, and a withdrawn one none")
  func withdrawn() throws {
    var chain = try TestLedger(TestWorld(.intl, validators: 4))
    try chain.endEpoch(electing: [0, 1, 2, 4])
    try chain.endEpoch(electing: [0, 1, 2, 3])
    let keys = chain.world.validatorKeys.map { PeerKey($0.publicKey.encoded) }

    let peers = [4, 5].map { PeerAddress(name: "\($0)", host: "", port: 1, key: keys[$0]) }
    let started = try AllowedPeers(chain.ledger, configured: peers)
    let reloaded = try AllowedPeers(chain.ledger, configured: [])
    reloaded.replace(configured: peers)

    for allowed in [started, reloaded] {
      #expect([3, 4, 5].map { allowed.contains(keys[$0]) } == [true, false, true])
    }
  }
}
