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

  package init(
    chain: String, group: String, blockLimit: UInt64, nonce: String, to: String, input: [UInt8]
  ) {
    (self.chain, self.group, self.blockLimit) = (chain, group, blockLimit)
    (self.nonce, self.to, self.input) = (nonce, to, input)
  }

  package func hash(_ suite: FISCOSuite) -> [UInt8] {
    let head = UInt32(0).bigEndianBytes + Array((chain + group).utf8) + blockLimit.bigEndianBytes
    return suite.hash(head + Array((nonce + to).utf8) + input)
  }

  /// The hashes that a transaction in a node's JSON may have: from 3.3 on, a node prints the nonce
  /// in hexadecimal, and an earlier one as it is.
  /// - Returns: None for a version above 2.
  static func hashes(of json: ForeignValue, _ suite: FISCOSuite) throws(ForeignFault) -> [[UInt8]] {
    func text(_ name: String) throws(ForeignFault) -> [UInt8] { Array(try json.words(name).utf8) }
    let version: UInt32 = try json.number("version")
    guard version <= 2 else { return [] }
    var head = try version.bigEndianBytes + text("chainID") + text("groupID")
    head += (try json.number("blockLimit") as Int64).bigEndianBytes
    var tail = try text("to") + json.data("input").octets
    tail += (json["abi"]?.text ?? "").utf8
    if version >= 1 {
      tail += try text("value") + text("gasPrice")
      tail += (try json.number("gasLimit") as Int64).bigEndianBytes
      tail += try text("maxFeePerGas") + text("maxPriorityFeePerGas")
    }
    if version >= 2 {
      tail += try json.list("extension") { byte in
        byte.text.flatMap { UInt8($0) ?? Int8($0).map(UInt8.init(bitPattern:)) }
      }
    }
    let nonces = [try text("nonce"), json["nonce"]?.hexadecimal].compactMap(\.self)
    return nonces.map { suite.hash(head + $0 + tail) }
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
