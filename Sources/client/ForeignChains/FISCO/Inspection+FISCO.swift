internal import Cryptography
internal import Foundation
internal import Wire

extension Inspection {
  /// Checks a block of FISCO BCOS by the sealers that it names itself, and a receipt against it.
  package init(fisco json: ForeignValue, receipt: ForeignValue?) throws(ForeignFault) {
    let header = try ForeignHeader(json: json)
    try header.checkForm()
    let stated = try json.data("hash").octets
    let suite =
      FISCOSuite.allCases.first { header.hash($0) == stated }
      ?? (header.seals.first?.signature.count == Signature.byteCount + 1 ? .ecdsa : .sm)
    self.init(chain: "fisco", cryptography: suite.rawValue)
    var block = Block(number: header.number, hash: header.hash(suite).hex)
    expect(block.hash == stated.hex, in: block.number, else: "its hash is not \(stated.hex)")
    block.signers = sealers(of: header, suite)
    // A node that is asked for the header alone gives no list.
    if let all = json["transactions"]?.elements {
      block.transactions = try transactions(all, of: header, suite)
    }
    blocks = [block]
    if let receipt { try prove(receipt, in: header, suite) }
  }

  /// The proof that a node gave with a receipt; empty if it gave none.
  package static func proof(in receipt: ForeignValue) throws(ForeignFault) -> [[UInt8]] {
    let name = ["txReceiptProof", "receiptProof"].first { receipt[$0]?.elements != nil }
    guard let name else { return [] }
    guard receipt[name]?.elements?.first?["left"] == nil else {
      throw ForeignFault(.oldNode, "\(name) has the form of FISCO BCOS 3.0 and 3.1")
    }
    return try receipt.list(name, \.hexadecimal)
  }

  private mutating func sealers(of header: ForeignHeader, _ suite: FISCOSuite) -> [Signer] {
    let number = header.number
    var weights = Dictionary(zip(header.sealers.map(\.octets), header.weights)) { first, _ in first
    }
    var (signers, sum) = ([Signer](), UInt64(0))
    for (key, isValid) in header.signers(suite) {
      let weight = weights.removeValue(forKey: key)
      signers.append(Signer(name: key.hex, valid: isValid, weight: weight))
      expect(isValid, in: number, else: "sealer \(key.prefix(8).hex) did not sign the header")
      guard isValid else { continue }
      sum += weight ?? 0
      if weight == nil { note(ForeignFault(.countedTwice, key.prefix(8).hex), in: number) }
    }
    let needed = max(1, FISCORoot.quorum(of: header.weights.reduce(0, +)))
    if sum < needed {
      note(ForeignFault(.tooFewSigners, "weight \(sum) signed, \(needed) is needed"), in: number)
    }
    return signers
  }

  private mutating func transactions(
    _ all: [ForeignValue], of header: ForeignHeader, _ suite: FISCOSuite
  ) throws(ForeignFault) -> [Transaction] {
    var hashes: [[UInt8]] = []
    for (index, json) in all.enumerated() {
      let stated = if let id = json.hexadecimal { id } else { try json.data("hash").octets }
      hashes.append(stated)
      guard json.hexadecimal == nil else { continue }
      let possible = try FISCOTransaction.hashes(of: json, suite)
      // Only a transaction of Web3 has version 0 and a limit of gas. Its hash is over other bytes.
      let isWeb3 = json["version"]?.text == "0" && json["gasLimit"] != nil
      guard !possible.contains(stated) else { continue }
      if possible.isEmpty || isWeb3 {
        unchecked.append(stated.hex)
      } else {
        let detail = "the hash of transaction \(index) is not \(stated.hex)"
        note(ForeignFault(.altered, detail), in: header.number)
      }
    }
    expect(
      FISCOTree(hashes, suite).root == header.transactionsRoot.octets,
      in: header.number, else: "txsRoot is not the root of its transactions")
    return hashes.map { Transaction(id: $0.hex) }
  }

  private mutating func prove(_ json: ForeignValue, in header: ForeignHeader, _ suite: FISCOSuite)
    throws(ForeignFault)
  {
    let read = try ForeignReceipt(json: json)
    let (hash, number) = (read.hash(suite), header.number)
    let index = FISCOTree.index(
      of: hash, by: try Self.proof(in: json), in: header.receiptsRoot.octets, suite)
    let isProven = index != nil && read.block == number
    receipt = Receipt(hash: hash.hex, proven: isProven, status: read.status, logs: read.logs.count)
    expect(isProven, in: number, else: "the receipt does not lead to its receiptsRoot")
    expect(
      json["hash"].map { $0.hexadecimal == hash } ?? true, in: number,
      else: "the receipt's hash is not the one that it states")
  }
}
