internal import Backup
internal import Foundation
internal import LedgerModel
internal import LedgerStore
internal import NetworkLayout
internal import RocksStorage
internal import Storage

/// One founder's folder of a stopped chain. Nothing in it is ever written.
struct StoppedNetwork {
  let folder: NetworkFolder
  let document: [UInt8]
  let nodes: [(node: LocalNode, home: NodeHome)]

  init(_ folder: NetworkFolder) throws {
    self.folder = folder
    let (first, joined) = (try folder.firstNodes(), try folder.joinedNodes())
    if let fault = (first.faults + joined.faults).first { throw fault }
    document = try Files.read(folder.genesis)
    nodes = try (first.nodes + joined.nodes).map { ($0, try NodeHome(ofAnyRelease: $0.home)) }
    for (node, home) in nodes {
      guard home.genesis.document == document else {
        throw SuccessionFault.refused(
          reason:
            "\(node.name) has another genesis document than \(folder.genesis.path): give both "
            + "the chain's own")
      }
      guard node.home.lies(in: folder.url) else {
        throw SuccessionFault.refused(
          reason: "the home of \(node.name) is outside \(folder.url.path): link to it from there, "
            + "and name the link in network.json")
      }
      guard !home.isInUse else { throw SuccessionFault.running(node.home) }
    }
  }

  /// The ledger of the node of this name, or else of the one that came furthest. It refuses one
  /// that lacks records of which the folder knows, since a lost posting could be paid again.
  func ledger(of name: String?) throws -> StoppedLedger {
    let names = nodes.map(\.node.name)
    if let name, !names.contains(name) {
      throw SuccessionFault.refused(
        reason: "--node is '\(name)': use one of \(names.joined(separator: ", "))")
    }
    let ledgers = try ledgers(needing: name.map { [$0] } ?? names)
    let candidates = ledgers.filter { $1.holdsAllBlocks && (name == nil || $0.name == name) }
    guard let (node, ledger) = candidates.max(by: { $0.ledger.height < $1.ledger.height }) else {
      throw SuccessionFault.refused(
        reason: "\(name ?? folder.url.path) has no data from block 1 on that this user can read: "
          + "restore a backup, or run this as the nodes' user. A chain that never ran needs no "
          + "successor")
    }
    if let ahead = ledgers.first(where: { $0.ledger.logSize > ledger.logSize })?.node {
      throw SuccessionFault.refused(
        reason: "\(ahead.name) has records that \(node.name) lacks, which would be lost: read data "
          + "that came as far. Only if no founder has such data whole, move that node's data away")
    }
    let mark = node.home.appending(path: "newest-vote").path
    if let voted = WatermarkFile.number(at: mark), let held = try ledger.newestVote(), held < voted
    {
      throw SuccessionFault.refused(
        reason: "the data of \(node.name) is older than its newest vote, and may lack records: "
          + "read another node's. Only if no founder has newer data, move \(mark) away")
    }
    return ledger
  }

  /// - Parameter needing: The nodes whose data must open if they have any.
  private func ledgers(needing: [String]) throws -> [(node: LocalNode, ledger: StoppedLedger)] {
    try nodes.filter(\.home.hasData).compactMap { node, home in
      do {
        return (node, try home.stoppedLedger())
      } catch _ where !needing.contains(node.name) {
        return nil
      } catch let fault as StorageFault {
        throw SuccessionFault.notProven("\(node.name): \(LedgerFault.storage(fault))")
      } catch {
        if case LedgerFault.otherChain = error { throw error }
        throw SuccessionFault.notProven("\(node.name): \(error)")
      }
    }
  }
}
