package import Cryptography
package import ForeignChains
package import ForeignGateway
internal import Foundation
internal import GatewayKit
internal import Wire

/// A group of FISCO BCOS 3, through one of its nodes and perhaps some that must agree with it.
/// - Source: docs/spec/38-foreign-chains.md, "FISCO BCOS".
package struct FISCOChain: ForeignChain {
  /// A block whose header a quorum signed, with all of its transactions' ids and receipts.
  struct Block {
    let header: ForeignHeader
    let transactions: [[UInt8]]
    let receipts: [ForeignReceipt]
    let tree: FISCOTree
  }

  let node: any FISCONode
  /// The account that sends calls; none if the channel only collects.
  let key: ForeignKey?
  private let witnesses: [any FISCONode]

  /// - Parameter witnesses: Nodes of other organisations.
  package init(_ node: any FISCONode, witnesses: [any FISCONode], key: ForeignKey?) {
    self.node = node
    self.witnesses = witnesses
    self.key = key
  }

  package func close() async {
    for node in [node] + witnesses { await node.close() }
  }

  /// The height that enough nodes have reached.
  package func height(under root: TrustRoot) async throws -> UInt64 {
    let fisco = try root.fiscoPart
    var lowest = UInt64.max
    for node in try nodes(fisco) {
      let answer = try await node.ask("getBlockNumber", in: fisco)
      guard let height = answer.text.flatMap({ UInt32($0) }) else {
        throw ForeignFault(.malformed, "\(node.name) gives no height of \(fisco.group)")
      }
      lowest = min(lowest, UInt64(height))
    }
    return lowest
  }

  package func events(in number: UInt64, under root: TrustRoot) async throws
    -> [ForeignEvent<[UInt8]>]
  {
    let fisco = try root.fiscoPart
    let block = try await block(number, fisco)
    var events: [ForeignEvent<[UInt8]>] = []
    for (index, receipt) in block.receipts.enumerated() {
      let id = block.transactions[index].hex
      guard !root.passesOver(id) else { continue }
      events += try fisco.hints(in: receipt, of: block.header, by: root) {
        block.tree.proof(of: index)
      }.map { hint in
        let place = EventPlace(
          root, block: number, transaction: index, item: hint.log, rule: hint.rule)
        return ForeignEvent(at: place, in: id, hint.evidence)
      }
    }
    return events
  }

  package func evidence(for event: ForeignEvent<[UInt8]>, under root: TrustRoot) -> [UInt8] {
    event.subject
  }

  /// The nodes whose answers must agree.
  func nodes(_ fisco: FISCORoot) throws(ForeignFault) -> [any FISCONode] {
    let (all, needed) = ([node] + witnesses, fisco.agreeingNodes ?? 1)
    guard Set(all.prefix(needed).map(\.name)).count == needed else {
      throw ForeignFault(
        .trustRoot, "agreeingNodes is \(needed): name so many nodes as url and witnesses")
    }
    return Array(all.prefix(needed))
  }

  /// A proof shows that an event happened, never that none is missing. So every receipt is read.
  func block(_ number: UInt64, _ fisco: FISCORoot) async throws -> Block {
    let json = try await node.find(
      "getBlockByNumber", in: fisco, .number("\(number)"), .flag(false), .flag(true))
    guard let json, case let header = try ForeignHeader(json: json), header.number == number else {
      throw ForeignFault(.withheld, "\(node.name) does not give block \(number)")
    }
    _ = try fisco.signers(of: header)
    let suite = fisco.cryptography
    let ids = (json["transactions"]?.elements ?? []).compactMap(\.hexadecimal)
    guard FISCOTree(ids, suite).root == header.transactionsRoot.octets else {
      throw ForeignFault(
        .withheld, "\(node.name) does not list all transactions of block \(number)")
    }
    let nodes = try nodes(fisco)
    let receipts = try await ids.mapInParallel {
      try await Self.receipt(of: $0, from: nodes, fisco)
    }
    .map { try $0.get() }
    let tree = FISCOTree(receipts.map { $0.hash(suite) }, suite)
    guard tree.root == header.receiptsRoot.octets else {
      throw ForeignFault(.altered, "the receipts of block \(number) do not give its receiptsRoot")
    }
    return Block(header: header, transactions: ids, receipts: receipts, tree: tree)
  }

  private static func receipt(of id: [UInt8], from nodes: [any FISCONode], _ fisco: FISCORoot)
    async throws -> ForeignReceipt
  {
    var receipts: [ForeignReceipt] = []
    for node in nodes {
      guard let receipt = try await node.receipt(of: id, in: fisco) else {
        throw ForeignFault(.withheld, "\(node.name) does not give the receipt of \(id.hex)")
      }
      guard receipt == receipts.first ?? receipt else {
        throw ForeignFault(
          .nodesDisagree, "\(nodes[0].name) and \(node.name) differ on the receipt of \(id.hex)")
      }
      receipts.append(receipt)
    }
    return receipts[0]
  }
}

extension FISCONode {
  func ask(_ method: String, in fisco: FISCORoot, _ parameters: ForeignValue...) async throws
    -> ForeignValue
  {
    try await call(method, [.text(fisco.group), .text("")] + parameters)
  }

  /// - Returns: `nil` if the node does not have it, which nodes say with an error or with null.
  func find(_ method: String, in fisco: FISCORoot, _ parameters: ForeignValue...) async throws
    -> ForeignValue?
  {
    do {
      let answer = try await call(method, [.text(fisco.group), .text("")] + parameters)
      return answer == .null ? nil : answer
    } catch is NodeError {
      return nil
    }
  }

  func receipt(of id: [UInt8], in fisco: FISCORoot) async throws -> ForeignReceipt? {
    try await find("getTransactionReceipt", in: fisco, .text("0x" + id.hex), .flag(false))
      .map(ForeignReceipt.init(json:))
  }
}

extension TrustRoot {
  var fiscoPart: FISCORoot {
    get throws(ForeignFault) {
      guard let fisco else { throw ForeignFault(.trustRoot, "it is not of FISCO BCOS, and url is") }
      return fisco
    }
  }
}
