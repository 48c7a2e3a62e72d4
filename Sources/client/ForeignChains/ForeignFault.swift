/// Why something of a foreign chain is not believed.
/// - Source: docs/spec/38-foreign-chains.md, "Causes".
package struct ForeignFault: Error, Hashable, Sendable, CustomStringConvertible {
  package enum Cause: String, CaseIterable, Sendable {
    case malformed
    case oldNode = "old_node"
    case trustRoot = "trust_root"
    case mapping
    case altered
    case tooFewSigners = "too_few_signers"
    case countedTwice = "counted_twice"
    case notPeer = "not_peer"
    case expired
    case unknownSigner = "unknown_signer"
    case otherCall = "other_call"
    case notCommitted = "not_committed"
    case oldAnswer = "old_answer"
    case otherSealers = "other_sealers"
    case unsignedPayload = "unsigned_payload"
    case nodesDisagree = "nodes_disagree"
    case withheld
    case otherFacts = "other_facts"
    case unknownRefusal = "unknown_refusal"
    case unknownResult = "unknown_result"
    case unconfirmed
    case noRecord = "no_record"
    case twoFacts = "two_facts"
    case otherRecords = "other_records"
    case ownerFirst = "owner_first"
  }

  package let cause: Cause
  /// The field and its value.
  package let detail: String

  package init(_ cause: Cause, _ detail: String) {
    self.cause = cause
    self.detail = String(detail.dropLast(detail.hasSuffix(".") ? 1 : 0).prefix(600))
  }

  /// The same, with the transaction that it was found in.
  package func about(_ transaction: String) -> ForeignFault {
    ForeignFault(cause, "transaction \(transaction): \(detail)")
  }

  /// Whether it is about one record or call. Other faults are about a node, and may hit them all.
  package var isOfRecord: Bool {
    [.mapping, .unknownRefusal, .unknownResult, .unconfirmed, .noRecord].contains(cause)
  }

  package var code: String { "foreign.\(cause.rawValue)" }

  package var description: String { "\(code): \(detail): \(remedy)" }

  package var remedy: String {
    switch cause {
    case .malformed: "use the data as a node of that chain gives it"
    case .oldNode: "ask a node of FISCO BCOS 3.2 or later: older proofs are not read"
    case .trustRoot: "correct the trust root: see docs/spec/38-foreign-chains.md"
    case .mapping:
      "have the record corrected, or correct the mapping in the trust root; use passOver there "
        + "only for a record that reverses no invoice"
    case .altered: "do not use this data: ask another node of that chain"
    case .tooFewSigners, .countedTwice:
      "ask another node of that chain, and compare the trust root with its configuration"
    case .notPeer, .expired, .unknownSigner:
      "have that chain renew the certificate, or decide on a trust root that names its authority"
    case .otherCall: "evidence must be an event or a query that the trust root's mapping names"
    case .notCommitted, .oldAnswer, .withheld:
      "ask another node of that chain: this one is behind or lies"
    case .otherSealers:
      "decide on a trust root with the new sealers, and with this block as firstBlock; PBFT only, "
        + "since the committee of rPBFT rotates"
    case .unsignedPayload:
      "the event may be forged: compare authors in the trust root with the payload's signer"
    case .nodesDisagree: "one of these nodes lies: have their administrators compare the receipt"
    case .otherFacts: "do not use the record, and have the gateway member replaced"
    case .unknownRefusal: "remove the cause there, or name it under refusals in the trust root"
    case .unknownResult: "declare what the value means under result in the trust root"
    case .unconfirmed:
      "see there whether the call had effect, and correct confirm or result in the trust root"
    case .noRecord: "have the record restored; use passOver only if it reverses no invoice"
    case .twoFacts:
      "ask that chain's administrators which one holds, have them report it under a higher version "
        + "or reverse the invoice, and then use passOver for this transaction"
    case .otherRecords:
      "wait until the gateway has shared the invoice again with its own file alone: see "
        + "docs/operating/upgrade-next.md"
    case .ownerFirst: "ask the record's owner to open it, and to grant it again"
    }
  }
}
