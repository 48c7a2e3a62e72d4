internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import LightVerifier
internal import Merkle
internal import Wire

/// A record of the operation log with its inclusion proof checked.
struct ProvenLogRecord {
  let fact: AuditEntry.Fact
  /// Commits to all records before it; its size is the record's position.
  let frontier: LogFrontier
}

extension Evidence {
  /// Verifies a bundle that proves one log record.
  mutating func logRecord(_ bundle: WireProofBundle) throws(AuditFault) -> ProvenLogRecord {
    let verified = try add(bundle)
    let fact: AuditEntry.Fact
    switch verified.facts.first {
    case .event(let event, _): fact = .event(event)
    case .receipt(let receipt, _): fact = .receipt(receipt)
    default: throw .malformed(field: "log.last")
    }
    let proof = bundle.items[0].log
    let inclusion = InclusionProof(
      leafIndex: proof.position, treeSize: verified.header.executed.logSize,
      path: proof.path.compactMap { Digest($0.octets) })
    return ProvenLogRecord(fact: fact, frontier: LogFrontier(before: inclusion))
  }

  /// The header that a proof begins with.
  func header(_ proof: WireHeaderProof) throws(AuditFault) -> BlockHeader {
    // The verifier refuses an empty list.
    try proving { () throws(ProofFault) in try verifier.verify(proof.headers)[0] }
  }
}

extension AuditEntry.Fact {
  init(_ record: LogRecord) throws(ModelFault) {
    switch record {
    case .event(let bytes): self = .event(try AssetEvent(decoding: bytes))
    case .receipt(let bytes): self = .receipt(try Receipt(decoding: bytes))
    }
  }

  var height: UInt64 {
    switch self {
    case .event(let event): event.height
    case .receipt(let receipt): receipt.height
    }
  }
}
