package import Clocks
package import Cryptography
package import ForeignChains
package import ForeignGateway
internal import Foundation
internal import GatewayKit
internal import LedgerClient
internal import Wire

/// A group of FISCO BCOS 3, through any of some nodes, of which several may have to agree.
/// - Source: docs/spec/38-foreign-chains.md, "FISCO BCOS".
package struct FISCOChain: ForeignChain {
  /// A block whose header a quorum signed, with all of its transactions' ids and receipts.
  struct Block: Sendable {
    let header: ForeignHeader
    let transactions: [[UInt8]]
    let receipts: [ForeignReceipt]
    let tree: FISCOTree
  }

  /// A log, and the evidence that it shares with the others of its receipt.
  package struct Logged: Sendable {
    let log: ForeignReceipt.Log
    let evidence: [UInt8]
  }

  struct BlockName: Hashable, Sendable {
    let number: UInt64
    let root: FISCORoot
  }

  let nodes: NodeRotation<any FISCONode>
  /// The account that sends calls; none if the channel only collects.
  let key: ForeignKey?
  /// The blocks that executed the newest calls.
  let blocks: Memo<BlockName, Block> = Memo(capacity: 8)
  /// The first 8 bytes of each transaction's id, for the blocks that may have executed a call.
  let listed: Memo<BlockName, Set<UInt64>> = Memo(capacity: 1_200)

  /// - Parameter nodes: Distinct, and of different organisations if several must agree.
  package init(_ nodes: [any FISCONode], key: ForeignKey?, clock: ProgramClock = .system) {
    self.nodes = NodeRotation(nodes.map { ($0.name, $0) }, clock: clock)
    self.key = key
  }

  package var troubles: [String] { nodes.troubles }

  package func close() async {
    for node in nodes.nodes { await node.close() }
  }

  /// The height that enough nodes have reached.
  package func height(under root: TrustRoot) async throws -> UInt64 {
    let fisco = try root.fiscoPart
    return try await nodes.height(of: needed(fisco)) { node in
      let answer = try await node.ask("getBlockNumber", in: fisco)
      guard let height = answer.text.flatMap({ UInt32($0) }) else {
        throw ForeignFault(.malformed, "\(node.name) gives no height of \(fisco.group)")
      }
      return UInt64(height)
    }
  }

  package func events(in number: UInt64, under root: TrustRoot) async throws
    -> [ForeignEvent<Logged>]
  {
    let fisco = try root.fiscoPart
    let block = try await block(number, fisco)
    var events: [ForeignEvent<Logged>] = []
    for (index, receipt) in block.receipts.enumerated() {
      let id = block.transactions[index].hex
      guard !root.passesOver(id) else { continue }
      events += try fisco.hints(in: receipt, of: block.header, by: root) {
        block.tree.proof(of: index)
      }.map { hint in
        let place = EventPlace(
          root, block: number, transaction: index, item: hint.log, rule: hint.rule)
        let logged = Logged(log: receipt.logs[hint.log], evidence: hint.evidence)
        return ForeignEvent(at: place, in: id, logged)
      }
    }
    return events
  }

  package func evidence(for event: ForeignEvent<Logged>, under root: TrustRoot) -> [UInt8] {
    event.subject.evidence
  }

  package func clues(to event: ForeignEvent<Logged>, evidence: [UInt8]?, under root: TrustRoot)
    -> [[UInt8]]
  {
    event.subject.log.clues(by: (root.collect ?? [])[event.place.rule])
  }

  /// How many nodes must give the same answer.
  func needed(_ fisco: FISCORoot) throws(ForeignFault) -> Int {
    let needed = fisco.agreeingNodes ?? 1
    guard nodes.nodes.count >= needed else {
      throw ForeignFault(
        .trustRoot, "agreeingNodes is \(needed): name so many nodes as url and witnesses")
    }
    return needed
  }

  /// A block that enough nodes give alike. One whose copy does not verify is left out.
  func block(_ number: UInt64, _ fisco: FISCORoot) async throws -> Block {
    let copies = try await nodes.ask(needed(fisco), having: number) { node in
      (name: node.name, block: try await node.block(number, in: fisco))
    }
    if let other = copies.first(where: { $0.block.receipts != copies[0].block.receipts }) {
      throw ForeignFault(
        .nodesDisagree, "\(copies[0].name) and \(other.name) differ on a receipt of block \(number)"
      )
    }
    return copies[0].block
  }
}

extension FISCONode {
  /// A header that a quorum signed, and the ids of all of its transactions.
  func listing(_ number: UInt64, in fisco: FISCORoot) async throws -> (ForeignHeader, [[UInt8]]) {
    let json = try await find(
      "getBlockByNumber", in: fisco, .number("\(number)"), .flag(false), .flag(true))
    guard let json, case let header = try ForeignHeader(json: json), header.number == number else {
      throw ForeignFault(.withheld, "\(name) does not give block \(number)")
    }
    _ = try fisco.signers(of: header)
    let ids = (json["transactions"]?.elements ?? []).compactMap(\.hexadecimal)
    guard FISCOTree(ids, fisco.cryptography).root == header.transactionsRoot.octets else {
      throw ForeignFault(.withheld, "\(name) does not list all transactions of block \(number)")
    }
    return (header, ids)
  }

  /// A proof shows that an event happened, never that none is missing. So every receipt is read.
  fileprivate func block(_ number: UInt64, in fisco: FISCORoot) async throws -> FISCOChain.Block {
    let (header, ids) = try await listing(number, in: fisco)
    let receipts = try await ids.mapInParallel { id in
      guard let receipt = try await receipt(of: id, in: fisco) else {
        throw ForeignFault(.withheld, "\(name) does not give the receipt of \(id.hex)")
      }
      return receipt
    }.map { try $0.get() }
    let tree = FISCOTree(receipts.map { $0.hash(fisco.cryptography) }, fisco.cryptography)
    guard tree.root == header.receiptsRoot.octets else {
      throw ForeignFault(.altered, "the receipts of block \(number) do not give its receiptsRoot")
    }
    return FISCOChain.Block(header: header, transactions: ids, receipts: receipts, tree: tree)
  }

  func ask(_ method: String, in fisco: FISCORoot, _ parameters: ForeignValue...) async throws
    -> ForeignValue
  {
    try await call(method, [.text(fisco.group), .text("")] + parameters)
  }

  /// - Returns: `nil` for an error or null. That proves no absence: a failed disk gives the same.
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
