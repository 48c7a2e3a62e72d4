internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

// Headers and receipts as a node's JSON has them, and their hashes.

extension ForeignHeader {
  package init(json: ForeignValue) throws(ForeignFault) {
    self.init()
    version = try json.number("version")
    for parent in json["parentInfo"]?.elements ?? [] {
      var read = Parent()
      read.number = try parent.number("blockNumber")
      read.digest = try parent.data("blockHash")
      parents.append(read)
    }
    transactionsRoot = try json.data("txsRoot")
    receiptsRoot = try json.data("receiptsRoot")
    stateRoot = try json.data("stateRoot")
    number = try json.number("number")
    gasUsed = try json.words("gasUsed")
    timeMs = try json.number("timestamp")
    sealer = try json.number("sealer")
    sealers = try json.list("sealerList") { $0.hexadecimal?.data }
    extra = try json.data("extraData")
    weights = try json.list("consensusWeights") { $0.text.flatMap { UInt64($0) } }
    for seal in json["signatureList"]?.elements ?? [] {
      var read = Seal()
      read.sealer = try seal.number("sealerIndex")
      read.signature = try seal.data("signature")
      seals.append(read)
    }
  }

  package func hash(_ suite: FISCOSuite) -> [UInt8] {
    var bytes = version.bigEndianBytes
    for parent in parents { bytes += parent.number.bigEndianBytes + parent.digest.octets }
    for root in [transactionsRoot, receiptsRoot, stateRoot] { bytes += root.octets }
    bytes += number.bigEndianBytes + Array(gasUsed.utf8)
    bytes += timeMs.bigEndianBytes + sealer.bigEndianBytes
    bytes += sealers.flatMap(\.octets) + extra.octets + weights.flatMap(\.bigEndianBytes)
    return suite.hash(bytes)
  }

  /// Fields are hashed without lengths. With these lengths, no root can move into another field.
  func checkForm() throws(ForeignFault) {
    let digests = parents.map(\.digest) + [transactionsRoot, receiptsRoot, stateRoot]
    guard number > 0, parents.map(\.number) == [number - 1],
      digests.allSatisfy({ $0.count == Digest.byteCount }),
      sealers.allSatisfy({ $0.count == FISCORoot.keyBytes }), weights.count == sealers.count,
      sealers.count <= FISCORoot.sealersMax, seals.count <= FISCORoot.sealersMax,
      weights.allSatisfy({ $0 <= UInt32.max })
    else {
      throw ForeignFault(
        .malformed, "header \(number) lacks its one parent, a root, or a weight for each sealer")
    }
  }

  /// The key that each seal names, and whether it signed this header.
  func signers(_ suite: FISCOSuite) -> [(key: [UInt8], isValid: Bool)] {
    let digest = hash(suite)
    return seals.map { seal in
      let key = sealers.dropFirst(Int(clamping: seal.sealer)).first?.octets ?? []
      return (key, suite.isValid(seal.signature.octets, of: digest, by: key))
    }
  }
}

extension ForeignReceipt {
  package init(json: ForeignValue) throws(ForeignFault) {
    self.init()
    version = try json.number("version")
    gasUsed = try json.words("gasUsed")
    created = try json.words("contractAddress").withoutHexMark
    status = UInt32(truncatingIfNeeded: try json.number("status") as Int32)
    output = try json.data("output")
    if version > 0 { gasPrice = try json.words("effectiveGasPrice") }
    for log in json["logEntries"]?.elements ?? [] {
      var read = Log()
      read.address = try log.words("address").withoutHexMark
      read.topics = try log.list("topics") { $0.hexadecimal?.data }
      read.data = try log.data("data")
      logs.append(read)
    }
    block = try json.number("blockNumber")
  }

  package func hash(_ suite: FISCOSuite) -> [UInt8] {
    var bytes = version.bigEndianBytes + Array((gasUsed + created).utf8)
    bytes += status.bigEndianBytes + output.octets + Array(gasPrice.utf8)
    for log in logs { bytes += Array(log.address.utf8) + log.topics.joined() + log.data.octets }
    return suite.hash(bytes + block.bigEndianBytes)
  }
}

extension ForeignValue {
  /// A node's answer, with or without the frame of JSON-RPC.
  package var result: ForeignValue { self["result"] ?? self }

  func words(_ name: String) throws(ForeignFault) -> String { try read(name) { $0.text } }

  func data(_ name: String) throws(ForeignFault) -> Data { try read(name) { $0.hexadecimal?.data } }

  func number<Number: FixedWidthInteger>(_ name: String) throws(ForeignFault) -> Number {
    try read(name) { $0.text.flatMap { Number($0) } }
  }

  func list<Element>(_ name: String, _ element: (ForeignValue) -> Element?) throws(ForeignFault)
    -> [Element]
  {
    try read(name) { value in
      let elements = value.elements?.compactMap(element)
      return elements?.count == value.elements?.count ? elements : nil
    }
  }

  private func read<Value>(_ name: String, _ convert: (ForeignValue) -> Value?)
    throws(ForeignFault) -> Value
  {
    guard let value = self[name].flatMap(convert) else {
      let found = self[name].map { "'\(String(decoding: $0.content.prefix(80), as: UTF8.self))'" }
      throw ForeignFault(.malformed, "\(name) is \(found ?? "missing")")
    }
    return value
  }
}
