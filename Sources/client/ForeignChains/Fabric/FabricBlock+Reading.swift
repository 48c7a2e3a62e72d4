internal import Foundation
internal import SwiftProtobuf
internal import Wire

extension FabricBlock {
  /// The blocks of a peer's block file, or the one block that `peer channel fetch` wrote.
  package static func blocks(in file: [UInt8]) throws(ForeignFault) -> [FabricBlock] {
    // A peer's file begins with a length, and no block has as few bytes as this tag would say.
    if file.first == 0x0a { return [try FabricBlock(foreign: file)] }
    var (rest, blocks) = (file[...], [FabricBlock]())
    while !rest.isEmpty {
      guard var stored = rest.takeBytes(), let block = FabricBlock(stored: &stored), stored.isEmpty
      else {
        throw ForeignFault(.malformed, "no whole block of Fabric follows \(blocks.count) blocks")
      }
      blocks.append(block)
    }
    return blocks
  }

  private init?(stored bytes: inout ArraySlice<UInt8>) {
    self.init()
    guard let number = bytes.popVarint(), let data = bytes.takeBytes(),
      let previous = bytes.takeBytes(), let transactions = bytes.takeList(),
      let further = bytes.takeList()
    else { return nil }
    (head.number, head.dataHash, head.previousHash) = (number, Data(data), Data(previous))
    (envelopes.parts, metadata.parts) = (transactions, further)
  }

  /// The header in ASN.1, as it is hashed and signed.
  var encodedHead: [UInt8] {
    func value(_ tag: UInt8, _ bytes: [UInt8]) -> [UInt8] {
      [tag, UInt8(truncatingIfNeeded: bytes.count)] + bytes
    }
    let digits = (0..<8).map { UInt8(truncatingIfNeeded: head.number >> (56 - 8 * $0)) }
      .drop { $0 == 0 }
    let number = ((digits.first ?? 0x80) >= 0x80 ? [0] : []) + digits
    return value(
      0x30, value(2, number) + value(4, head.previousHash.octets) + value(4, head.dataHash.octets))
  }

  /// Whether the header's data hash is that of the envelopes.
  package var isWhole: Bool {
    head.dataHash.octets == sha256(envelopes.parts.flatMap(\.octets))
  }

  /// The peer's own verdict on a transaction, which nobody signs: 0 for a valid one.
  package func verdict(on index: Int) -> UInt8? {
    metadata.parts.dropFirst(2).first?.dropFirst(index).first
  }
}

extension ArraySlice<UInt8> {
  fileprivate mutating func takeBytes() -> ArraySlice<UInt8>? {
    guard let length = popVarint(), length <= count else { return nil }
    defer { removeFirst(Int(length)) }
    return prefix(Int(length))
  }

  fileprivate mutating func takeList() -> [Data]? {
    guard let length = popVarint(), length <= count else { return nil }
    let list = (0..<length).compactMap { _ in takeBytes().map { Data($0) } }
    return list.count == length ? list : nil
  }
}
