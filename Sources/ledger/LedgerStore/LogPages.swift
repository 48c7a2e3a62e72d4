internal import Cryptography
internal import Merkle
internal import Storage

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
