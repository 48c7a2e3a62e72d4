package import Cryptography
internal import FISCOGateway
package import ForeignChains
internal import Foundation
package import GatewayConformance
internal import GatewayKit
internal import SwiftProtobuf
internal import Synchronization
internal import Wire

/// A group of FISCO BCOS in memory: four of its seven keys seal, and its nodes can be told to lie.
///
/// Its contract takes every call, and its first argument is a text.
package final class MemoryFISCO: Sendable {
  package enum Lie: Sendable {
    case withholdsBlock, dropsTransaction, withholdsReceipt, altersLog, posesOutputAsLog
  }

  fileprivate struct Block {
    let header: ForeignHeader
    let ids: [[UInt8]]
    let receipts: [ForeignReceipt]
  }

  package struct State: Sendable {
    /// Indexes of the keys that the next headers list, and of those that sign them.
    package var (listed, signing) = ([0, 1, 2, 3], [0, 1, 2])
    /// Of the node `first` only.
    package var lie: Lie?
    package var disturbance: Disturbance?
    /// By the first argument of a call.
    package var verdicts: [String: Verdict] = [:]
    /// The inputs of the calls that had effect.
    package fileprivate(set) var calls: [[UInt8]] = []
    /// Nodes answer with an error for every receipt, as with a failed disk.
    package var losesReceipts = false
    fileprivate var blocks: [Block] = []
    /// The logs that a lying node makes of outputs, by transaction.
    fileprivate var posed: [[UInt8]: ForeignReceipt.Log] = [:]
    fileprivate var nonces: Set<[UInt8]> = []
    fileprivate var losesAnswers = false
  }

  package struct Node: FISCONode {
    package let name: String
    fileprivate let chain: MemoryFISCO

    package func call(_ method: String, _ parameters: [ForeignValue]) throws -> ForeignValue {
      try chain.call(method, Array(parameters.dropFirst(2)), lies: name == "first")
    }

    package func close() {}
  }

  package static let contract = String(repeating: "c4", count: 20)

  package let suite: FISCOSuite
  private let keys: [ForeignKey]
  private let state = Mutex(State())

  package init(_ suite: FISCOSuite) throws {
    self.suite = suite
    keys = try (1...7).map {
      try ForeignKey(SecretBytes(copying: [UInt8](repeating: $0, count: 32)), on: suite.curve)
    }
  }

  package func node(_ name: String) -> Node { Node(name: name, chain: self) }

  /// The part of a trust root that trusts it.
  /// - Parameter logs: `authors` or `agreeingNodes`.
  package func trust(_ logs: String, sealers: [Int] = [0, 1, 2, 3]) -> String {
    let list = sealers.map { #"{"key": "\#(keys[$0].point.dropFirst().hex)", "weight": 1}"# }
    return """
      "fisco": {"chain": "chain0", "group": "group0", "cryptography": "\(suite)", \(logs),
        "contract": "0x\(Self.contract)", "sealers": [\(list.joined(separator: ", "))]}
      """
  }

  @discardableResult
  package func with<Value: Sendable>(_ change: (inout State) -> Value) -> Value {
    state.withLock { change(&$0) }
  }

  /// Adds a block with an event of the contract, between two receipts without one.
  /// - Parameter asOutput: Another contract only returns the bytes of that log.
  package func emit(_ event: String, _ values: [ForeignValue], asOutput: Bool = false) throws {
    try emit(event, each: [values], asOutput: asOutput)
  }

  /// The same for several events of one transaction.
  package func emit(_ event: String, each events: [[ForeignValue]], asOutput: Bool = false) throws {
    let declared = try Solidity(event)
    let logs = try events.map { values in
      var log = ForeignReceipt.Log()
      log.address = Self.contract
      log.topics = [declared.topic(suite).data]
      log.data = try declared.encode(values).data
      return log
    }
    let log = logs[0]
    var receipt = ForeignReceipt()
    if asOutput {
      receipt.output = Data(log.address.utf8) + log.topics[0] + log.data
    } else {
      receipt.logs = logs
    }
    try state.withLock { state in
      let ids = (0..<3).map { sha256([$0] + "\(state.blocks.count)".utf8) }
      if asOutput { state.posed[ids[1]] = log }
      try seal(ids, [ForeignReceipt(), receipt, ForeignReceipt()], &state)
    }
  }

  private func seal(_ ids: [[UInt8]], _ bare: [ForeignReceipt], _ state: inout State) throws {
    let number = UInt64(state.blocks.count + 1)
    var (header, receipts) = (ForeignHeader(), bare)
    for index in receipts.indices {
      (receipts[index].block, receipts[index].gasUsed) = (number, "\(21_000 + index)")
    }
    let parent = state.blocks.last?.header.hash(suite) ?? Digest.zero.bytes
    header.parents = [.with { ($0.number, $0.digest) = (number - 1, parent.data) }]
    (header.version, header.number, header.gasUsed) = (0x0303_0000, number, "63003")
    header.transactionsRoot = FISCOTree(ids, suite).root.data
    header.receiptsRoot = FISCOTree(receipts.map { $0.hash(suite) }, suite).root.data
    (header.stateRoot, header.timeMs) = (Digest.zero.bytes.data, 1_800_000_000_000 + number)
    header.sealers = state.listed.map { Data(keys[$0].point.dropFirst()) }
    header.weights = state.listed.map { _ in 1 }
    let digest = header.hash(suite)
    header.seals = try state.signing.map { key in
      let signature = try suite.sign(digest, with: keys[key]).prefix(suite == .sm ? 64 : 65)
      return .with {
        ($0.sealer, $0.signature) = (UInt64(state.listed.firstIndex(of: key) ?? 0), Data(signature))
      }
    }
    state.blocks.append(Block(header: header, ids: ids, receipts: receipts))
  }

  private func call(_ method: String, _ given: [ForeignValue], lies: Bool) throws -> ForeignValue {
    try state.withLock { state in
      switch state.disturbance {
      case .unreachable: throw GatewayFault.unreachable(reason: "as told")
      case .busy: throw GatewayFault.busy(retryAfter: nil)
      case .answerLost where state.losesAnswers: throw GatewayFault.timedOut
      case .answerLost, nil: state.losesAnswers = false
      }
      let lie = lies ? state.lie : nil
      switch method {
      case "getBlockNumber": return .number("\(state.blocks.count)")
      case "getBlockByNumber":
        guard lie != .withholdsBlock, let number = given[0].text.flatMap({ Int($0) }),
          let block = state.blocks.dropFirst(number - 1).first
        else { throw NodeError(code: -32_603, reason: "no such block") }
        return json(block.header, block.ids.dropLast(lie == .dropsTransaction ? 1 : 0))
      case "getTransactionReceipt":
        if state.losesReceipts { throw NodeError(code: 3_008, reason: "storage error") }
        return receipt(given[0].hexadecimal ?? [], lie, given[1] == .flag(true), state)
      case "call":
        guard try isAdmitted(callerOf: given) else {
          return .fields(["status": .number("16"), "output": .text("0x")])
        }
        let text = try Self.firstText(given[1].hexadecimal ?? [])
        let count = try state.calls.count { try Self.firstText($0) == text }
        let output = try Solidity("r(uint256)").encode([.number("\(count)")])
        return .fields(["status": .number("0"), "output": .text("0x" + output.hex)])
      default:
        try execute(given[0].hexadecimal ?? [], &state)
        state.losesAnswers = state.disturbance == .answerLost
        if state.losesAnswers { throw GatewayFault.timedOut }
        return .null
      }
    }
  }

  /// A node takes a query's caller from its signature, and the contract answers no anonymous one.
  private func isAdmitted(callerOf query: [ForeignValue]) throws -> Bool {
    guard query.count == 3, let signature = query[2].hexadecimal else { return false }
    let hash = suite.hash(Array(Self.contract.utf8) + (query[1].hexadecimal ?? []))
    return suite.isValid(signature, of: hash, by: try signer(of: signature))
  }

  /// With SM2 a signature brings its public key.
  private func signer(of signature: [UInt8]) throws -> [UInt8] {
    suite == .sm ? Array(signature.dropFirst(64)) : Array(try Self.account(suite).point.dropFirst())
  }

  private func receipt(_ id: [UInt8], _ lie: Lie?, _ proves: Bool, _ state: State) -> ForeignValue {
    guard lie != .withholdsReceipt, let block = state.blocks.first(where: { $0.ids.contains(id) }),
      let index = block.ids.firstIndex(of: id)
    else { return .null }
    var receipt = block.receipts[index]
    if lie == .altersLog, !receipt.logs.isEmpty { receipt.logs[0].data[100] ^= 1 }
    if lie == .posesOutputAsLog, let log = state.posed[id] {
      (receipt.output, receipt.logs) = (Data(), [log])
    }
    let logs = receipt.logs.map {
      ForeignValue.fields([
        "address": .text($0.address), "topics": .list($0.topics.map(hex)), "data": hex($0.data),
      ])
    }
    let proof =
      proves ? FISCOTree(block.receipts.map { $0.hash(suite) }, suite).proof(of: index) : []
    return .fields([
      "version": .number("0"), "gasUsed": .text(receipt.gasUsed), "contractAddress": .text(""),
      "status": .number("\(receipt.status)"), "output": hex(receipt.output),
      "logEntries": .list(logs),
      "blockNumber": .number("\(receipt.block)"),
      "txReceiptProof": .list(proof.map { .text($0.hex) }),
    ])
  }

  private func json(_ header: ForeignHeader, _ ids: [[UInt8]]) -> ForeignValue {
    let parents = header.parents.map {
      ForeignValue.fields(["blockNumber": .number("\($0.number)"), "blockHash": hex($0.digest)])
    }
    let seals = header.seals.map {
      ForeignValue.fields(["sealerIndex": .number("\($0.sealer)"), "signature": hex($0.signature)])
    }
    return .fields([
      "version": .number("\(header.version)"), "parentInfo": .list(parents),
      "txsRoot": hex(header.transactionsRoot), "receiptsRoot": hex(header.receiptsRoot),
      "stateRoot": hex(header.stateRoot), "number": .number("\(header.number)"),
      "gasUsed": .text(header.gasUsed), "timestamp": .number("\(header.timeMs)"),
      "sealer": .number("0"), "sealerList": .list(header.sealers.map(hex)),
      "extraData": .text("0x"),
      "consensusWeights": .list(header.weights.map { .number("\($0)") }),
      "signatureList": .list(seals), "hash": hex(header.hash(suite).data),
      "transactions": .list(ids.map { hex($0.data) }),
    ])
  }

  private func hex(_ bytes: Data) -> ForeignValue { .text("0x" + bytes.hex) }

  /// Reads the transaction from Tars, and checks its hash and signature as a node does.
  private func execute(_ bytes: [UInt8], _ state: inout State) throws {
    var rest = bytes[...]
    let fields = Self.tars(&rest, below: "")
    func field(_ tag: String) -> [UInt8] { fields[tag] ?? [] }
    let id = suite.hash([0, 0, 0, 0] + ["1.2", "1.3", "1.4", "1.5", "1.6", "1.7"].flatMap(field))
    let account = try signer(of: field("3"))
    guard id == field("2"), suite.isValid(field("3"), of: id, by: account),
      field("1.6") == Array("0x\(Self.contract)".utf8)
    else { throw NodeError(code: 10_008, reason: "InvalidSignature") }
    let verdict = state.verdicts[try Self.firstText(field("1.7"))] ?? .takes
    guard verdict != .holds else { return }
    guard state.nonces.insert(field("1.5")).inserted else {
      throw NodeError(code: 10_000, reason: "NonceCheckFail")
    }
    var receipt = ForeignReceipt()
    if case .refuses(let reason) = verdict {
      let error = try Solidity("Error(string)")
      (receipt.status, receipt.output) = (
        16, Data(try error.topic(suite).prefix(4) + error.encode([.text(reason)]))
      )
    } else if case .returns(let number, let hasEffect) = verdict {
      receipt.output = try Solidity("r(int256)").encode([.number("\(number)")]).data
      if hasEffect { state.calls.append(field("1.7")) }
    } else {
      state.calls.append(field("1.7"))
    }
    try seal([id], [receipt], &state)
  }

  /// Adds blocks of other contracts' transactions.
  package func idle(blocks count: Int) throws {
    try state.withLock { state in
      for _ in 0..<count {
        try seal([sha256(Array("idle \(state.blocks.count)".utf8))], [ForeignReceipt()], &state)
      }
    }
  }

  package static func account(_ suite: FISCOSuite) throws -> ForeignKey {
    try ForeignKey(SecretBytes(copying: [UInt8](repeating: 9, count: 32)), on: suite.curve)
  }

  private static func number(_ bytes: some Sequence<UInt8>) -> Int {
    bytes.reduce(0) { $0 << 8 | Int($1) }
  }

  private static func firstText(_ input: [UInt8]) throws -> String {
    let start = 4 + number(input[32..<36])
    return String(
      decoding: input[(start + 32)...].prefix(number(input[start + 28..<start + 32])), as: UTF8.self
    )
  }

  private static func tars(_ rest: inout ArraySlice<UInt8>, below path: String) -> [String: [UInt8]]
  {
    func take(_ count: Int) -> [UInt8] {
      defer { rest = rest.dropFirst(count) }
      return Array(rest.prefix(count))
    }
    var fields: [String: [UInt8]] = [:]
    while let head = rest.popFirst(), head & 15 != 11 {
      let tag = "\(path)\(head >> 4)"
      switch head & 15 {
      case 0...3: fields[tag] = take(1 << Int(head & 15))
      case 6: fields[tag] = take(number(take(1)))
      case 7: fields[tag] = take(number(take(4)))
      case 10: fields.merge(tars(&rest, below: tag + ".")) { first, _ in first }
      case 13: fields[tag] = take(number(take(1 << Int(take(2)[1]))))
      default: break
      }
    }
    return fields
  }
}
