/// The result of recomputing the hashes and signatures of foreign blocks.
package struct Inspection: Encodable, Sendable {
  package struct Signer: Encodable, Sendable {
    /// The name in its certificate, or its key.
    package var name: String
    package var organisation: String?
    package var valid: Bool
    /// Whether the file's configuration certifies it; absent if the file has none.
    package var certified: Bool?
    package var weight: UInt64?
  }

  package struct Transaction: Encodable, Sendable {
    package var id: String
    package var chaincode: String?
    package var function: String?
    package var event: String?
    package var creator: Signer?
    package var endorsers: [Signer]?
    /// The verdict of the peer that wrote the file. Nobody signs it.
    package var markedValid: Bool?
  }

  package struct Block: Encodable, Sendable {
    package var number: UInt64
    package var hash: String
    package var signers: [Signer] = []
    package var transactions: [Transaction] = []
  }

  package struct Receipt: Encodable, Sendable {
    package var hash: String
    package var proven: Bool
    package var status: UInt32
    package var logs: Int
  }

  /// `fabric` or `fisco`.
  package let chain: String
  package var cryptography: String
  package var blocks: [Block] = []
  package var receipt: Receipt?
  /// The transactions whose form is unknown, so that their content was not compared with their id.
  package var unchecked: [String] = []
  /// Everything that is wrong.
  package private(set) var faults: [String] = []
  package private(set) var valid: Bool = true

  package mutating func note(_ fault: ForeignFault, in block: UInt64) {
    faults.append("block \(block): \(fault)")
    valid = false
  }

  mutating func expect(_ isRight: Bool, in block: UInt64, else detail: @autoclosure () -> String) {
    if !isRight { note(ForeignFault(.altered, detail()), in: block) }
  }
}
