internal import Foundation
internal import LedgerModel
internal import Wire

/// A transaction of version 0, which every node of FISCO BCOS 3 takes.
package struct FISCOTransaction: Hashable, Sendable {
  private let chain: String
  private let group: String
  /// The last block that may execute it.
  private let blockLimit: UInt64
  private let nonce: String
  private let to: String
  private let input: [UInt8]
  private var abi: String = ""

  package init(
    chain: String, group: String, blockLimit: UInt64, nonce: String, to: String, input: [UInt8]
  ) {
    (self.chain, self.group, self.blockLimit) = (chain, group, blockLimit)
    (self.nonce, self.to, self.input) = (nonce, to, input)
  }

  package init(json: ForeignValue) throws(ForeignFault) {
    self.init(
      chain: try json.words("chainID"), group: try json.words("groupID"),
      blockLimit: try json.number("blockLimit"), nonce: try json.words("nonce"),
      to: try json.words("to"), input: try json.data("input").octets)
    abi = json["abi"]?.text ?? ""
  }

  package func hash(_ suite: FISCOSuite) -> [UInt8] {
    let head = UInt32(0).bigEndianBytes + Array((chain + group).utf8) + blockLimit.bigEndianBytes
    return suite.hash(head + Array((nonce + to).utf8) + input + Array(abi.utf8))
  }

  /// In Tars, as `sendTransaction` takes it. A field begins with its tag and its type in one byte.
  package func encoded(hash: [UInt8], signature: [UInt8]) -> [UInt8] {
    func text(_ tag: UInt8, _ text: String) -> [UInt8] {
      let count = text.utf8.count
      let head =
        count < 256 ? [tag << 4 | 6, UInt8(count)] : [tag << 4 | 7] + UInt32(count).bigEndianBytes
      return head + text.utf8
    }
    func bytes(_ tag: UInt8, _ bytes: [UInt8]) -> [UInt8] {
      [tag << 4 | 13, 0, 2] + UInt32(bytes.count).bigEndianBytes + bytes
    }
    let (begin, zero, long, end): (UInt8, UInt8, UInt8, UInt8) = (10, 12, 3, 11)
    let parts: [[UInt8]] = [
      [1 << 4 | begin, 1 << 4 | zero], text(2, chain), text(3, group), [4 << 4 | long],
      blockLimit.bigEndianBytes, text(5, nonce), text(6, to), bytes(7, input), [end],
      bytes(2, hash), bytes(3, signature),
      // The attribute that says: the input is in Solidity's encoding.
      [5 << 4, 1],
    ]
    return parts.flatMap(\.self)
  }
}
