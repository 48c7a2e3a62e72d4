internal import Cryptography
internal import Merkle
internal import Storage
internal import Synchronization

/// Reads index nodes from the store.
struct IndexNodes: IndexNodeSource {
  let store: any KeyValueStore

  func node(_ key: NodeKey) throws(LedgerFault) -> IndexNode? {
    let bytes: [UInt8]?
    do { bytes = try store.get(Tables.nodes, key.encoded) } catch { throw .storage(error) }
    guard let bytes else { return nil }
    do {
      return try IndexNode(decoding: bytes)
    } catch {
      throw .malformed(what: "index node", place: key.encoded.hex, reason: "\(error)")
    }
  }
}

/// The same with the upper levels of the newest state kept in memory: updates and proofs read them
/// again and again, while a deeper node or one of an older state is hardly ever read twice.
final class RecentNodes: IndexNodeSource, Sendable {
  /// Half-bytes that lead to the deepest nodes kept. These are at most 69,905 of 1.2 KB each.
  private static let depthMax = 4

  private let source: IndexNodes
  /// One node for each path.
  private let recent = Mutex<[Int: (version: IndexVersion, node: IndexNode)]>([:])

  init(_ source: IndexNodes) {
    self.source = source
  }

  func node(_ key: NodeKey) throws(LedgerFault) -> IndexNode? {
    let kept = Self.slot(of: key).flatMap { slot in recent.withLock { $0[slot] } }
    return kept?.version == key.version ? kept?.node : try source.node(key)
  }

  /// Takes over the nodes of an update that was written.
  func adopt(_ update: IndexUpdate) {
    recent.withLock { recent in
      for (key, node) in update.newNodes {
        if let slot = Self.slot(of: key) { recent[slot] = (key.version, node) }
      }
    }
  }

  /// The path as a number that begins with the digit 1.
  private static func slot(of key: NodeKey) -> Int? {
    guard key.nibbleCount <= depthMax else { return nil }
    return (0..<key.nibbleCount).reduce(1) { $0 << 4 | key.path.nibble($1) }
  }
}

/// Reads full log pages from the store.
struct LogPages: LogPageSource {
  let store: any KeyValueStore

  func digests(level: UInt8, index: UInt64) throws(LedgerFault) -> [Digest]? {
    let key = LogPage.key(level: level, index: index)
    let bytes: [UInt8]?
    do { bytes = try store.get(Tables.pages, key) } catch { throw .storage(error) }
    guard let bytes else { return nil }
    let page: LogPage
    do {
      page = try LogPage(decoding: bytes)
    } catch {
      throw .malformed(what: "log page", place: "level \(level), \(index)", reason: "\(error)")
    }
    return page.level == level && page.index == index ? page.digests : nil
  }
}
