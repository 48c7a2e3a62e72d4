import Cryptography
import LedgerModel
import LedgerStore
import LightVerifier
import TestLedger
import Testing
import Wire

@Suite("The format of proofs does not change unnoticed")
struct GoldenTests {
  @Test("A bundle of fixed content has the bytes that it always had")
  func bundle() throws {
    let sample = try sampleLedger(validators: 4)
    let absent = try sample.absentNote(besideLeaf: true)
    let bytes = try sample.bundle { ledger, anchor in
      [
        try ledger.prove(Notes.asset("ten"), at: anchor),
        try ledger.proveTrail(Notes.asset("ten"), at: anchor),
        try ledger.prove(absent, at: anchor),
        try ledger.proveRecord(at: 0, at: anchor),
        try ledger.proveRecord(at: 20, at: anchor),
        try ledger.proveConsistency(from: 2, at: anchor),
      ]
    }.encoded
    // All keys and inputs are constant and Ed25519 signs the same way twice. Other bytes mean
    // another format of proofs, headers, certificates, events or the genesis document: clients
    // that have the old one can no longer read new proofs.
    #expect(bytes.count == 4_864)
    let digest = "e015f1556a0fb67d0c4b5dfb7482e7ab3fdf2bd4fcbf0e9fa07c6f2be81dc58e"
    #expect(IntlSuite().hash(bytes.span).hex == digest)
  }

  @Test("A bundle with links between epochs has the bytes that it always had")
  func links() throws {
    let sample = try epochLedger(epochs: 2)
    let bytes = try sample.bundle { ledger, anchor in
      [
        try ledger.prove(Notes.asset("a"), at: anchor),
        try ledger.proveConsistency(from: 2, at: anchor),
      ]
    }.encoded
    #expect(bytes.count == 3_516)
    let digest = "066eef13f221924fd261e9ad97e5ead21a10127a893d85bf194e0491aa6a2058"
    #expect(IntlSuite().hash(bytes.span).hex == digest)
  }
}
