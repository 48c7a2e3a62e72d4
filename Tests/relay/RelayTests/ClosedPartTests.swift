import BuiltinContracts
import Cryptography
import Foundation
import LedgerModel
import LedgerStore
import LightVerifier
import Testing
import Wire

/// Values whose closed part is left out of an answer.
struct ClosedPartTests {
  private let story: Exchange
  private let asset = InvoiceContract.asset(code: Exchange.code, number: "1")

  init() throws {
    story = try Exchange()
    try story.givenRecorded("1", on: story.finance)
    try story.givenRecorded("2", on: story.finance)
  }

  private func verified(
    showsClosed: Bool, _ change: (inout WireValueProof) -> Void = { _ in }
  ) throws -> ProvenValue {
    let ledger = story.finance.ledger
    let anchor = try #require(try ledger.anchor())
    var proof = try ledger.prove(asset, at: anchor, showsClosed: showsClosed).value
    change(&proof)
    return try anchor.proven.header.verify(proof)
  }

  @Test("A value proves the same with its closed part and with the digest in its place")
  func both() throws {
    let (shown, withheld) = (try verified(showsClosed: true), try verified(showsClosed: false))
    #expect(shown.value == withheld.value && shown.leaf == withheld.leaf)
    #expect(shown.closed == Exchange.attributed.encoded)
    #expect(withheld.closed == nil)
  }

  @Test("A closed part that was altered, exchanged or left out without its digest is noticed")
  func lies() throws {
    #expect(throws: ProofFault.wrongValue(asset)) {
      try verified(showsClosed: true) { $0.closed[5] ^= 1 }
    }
    #expect(throws: ProofFault.wrongValue(asset)) {
      try verified(showsClosed: true) { $0.closed.removeAll() }
    }
    #expect(throws: ProofFault.wrongValue(asset)) {
      try verified(showsClosed: false) { $0.closedDigest[5] ^= 1 }
    }
    for lie in [Array(repeating: 0, count: 32), [1]] as [[UInt8]] {
      #expect(throws: ProofFault.self) {
        try verified(showsClosed: false) { $0.closedDigest = lie.data }
      }
    }
    #expect(throws: ProofFault.self) {
      try verified(showsClosed: false) { $0.closed = Exchange.attributed.encoded.data }
    }
  }
}
