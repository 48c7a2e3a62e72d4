internal import Cryptography
internal import LedgerModel
internal import Storage

/// The tables that are keyed by hashes, as of one state. Format 1, a snapshot or a first state has
/// filled them, and no block adds to them.
struct BaseTables {
  /// The entries that the tables have from blocks after the state.
  struct Later {
    var assets: [Digest] = []
    var transactions: [(key: Digest, id: Digest, receipts: ReceiptPlace)] = []
  }

  let store: any KeyValueStore
  let state: ExecutedState

  /// The encoded state of an asset; `nil` if it came later or never.
  func asset(_ key: Digest) throws(LedgerFault) -> [UInt8]? {
    guard let newest = try store.value(Tables.assets, key.bytes) else { return nil }
    guard try isLater(newest, key) else { return newest }
    var replaced: [UInt8]?
    let later = KeyRange(
      from: key.bytes + (state.height + 1).bigEndianBytes, to: key.bytes + UInt64.max.bigEndianBytes
    )
    try store.each(Tables.history, in: later) { _, value in
      replaced = value
      return false
    }
    guard let replaced, try !isLater(replaced, key) else { return nil }
    return replaced
  }

  /// The value of a key that the state's index has.
  func value(_ key: Digest) throws(LedgerFault) -> LeafValue {
    if let asset = try asset(key) { return .asset(asset) }
    guard let id = try store.value(Tables.submissions, key.bytes).flatMap({ Digest($0) }) else {
      throw .missing(what: "asset", place: key.hex)
    }
    return .transaction(id)
  }

  /// Gives `take` all values of the state in portions, each of which follows the one before in the
  /// order of keys. Of an asset's state only the leaf is kept.
  func readAll(
    portion: Int, take: ([(key: Digest, value: LeafValue)]) throws(LedgerFault) -> Void
  ) throws(LedgerFault) -> Later {
    let receipts = try laterReceipts()
    var later = Later()
    var next: [UInt8]? = []
    while let start = next {
      let assets = try rows(of: Tables.assets, in: KeyRange(from: start), most: portion)
      let used = try rows(
        of: Tables.submissions, in: KeyRange(from: start, to: assets.end?.bytes), most: portion)
      let end = used.end ?? assets.end
      var values: [(key: Digest, value: LeafValue)] = []
      for (key, leaf) in assets.rows where end.map({ key < $0 }) ?? true {
        let isLater = try isLater(leaf, key)
        if isLater { later.assets.append(key) }
        if let state = isLater ? try asset(key) : leaf { values.append((key, .asset(state))) }
      }
      for (key, bytes) in used.rows {
        let id = try Self.digest(bytes, in: Tables.submissions)
        if let place = receipts[id] {
          later.transactions.append((key, id, place))
        } else {
          values.append((key, .transaction(id)))
        }
      }
      try take(values)
      next = end?.bytes
    }
    return later
  }

  /// The values that the block of this state set, which are among the later entries.
  func values(after parent: ExecutedState, among later: Later) throws(LedgerFault) -> BlockValues {
    let earlier = BaseTables(store: store, state: parent)
    var (changes, bytes): ([ChangedAssets.Change], [UInt8]) = ([], [])
    func state(_ stored: [UInt8], _ key: Digest) throws(LedgerFault) -> ChangedAssets.State {
      ChangedAssets.State(try AssetState(decodingStored: stored, place: key.hex), into: &bytes)
    }
    for key in later.assets {
      guard let after = try asset(key), try earlier.isLater(after, key) else { continue }
      let before = try earlier.asset(key).map { (old) throws(LedgerFault) in try state(old, key) }
      changes.append(
        ChangedAssets.Change(
          name: 0..<0, indexKey: key, before: before, after: try state(after, key)))
    }
    return BlockValues(
      log: parent.logSize..<self.state.logSize, assets: ChangedAssets(changes, values: bytes),
      transactions: later.transactions.filter { $0.receipts.height == self.state.height })
  }

  private func isLater(_ stored: [UInt8], _ key: Digest) throws(LedgerFault) -> Bool {
    try AssetState.leaf(ofStored: stored, place: key.hex).position >= state.logSize
  }

  private func laterReceipts() throws(LedgerFault) -> [Digest: ReceiptPlace] {
    var later: [Digest: ReceiptPlace] = [:]
    try store.each(Tables.receipts, in: KeyRange()) { (key, value) throws(LedgerFault) in
      let id = try Self.digest(key, in: Tables.receipts)
      let place = try ReceiptPlace(decoding: value, of: id)
      if place.height > state.height { later[id] = place }
      return true
    }
    return later
  }

  /// The beginnings of the first rows in a range, and the key of the next row if there is one.
  private func rows(
    of table: Table, in range: KeyRange, most: Int
  ) throws(LedgerFault) -> (rows: [(Digest, [UInt8])], end: Digest?) {
    var rows: [(Digest, [UInt8])] = []
    try store.each(table, in: range) { (key, value) throws(LedgerFault) in
      rows.append((try Self.digest(key, in: table), Array(value.prefix(AssetLeaf.byteCount))))
      return rows.count <= most
    }
    let end = rows.count > most ? rows.removeLast().0 : nil
    return (rows, end)
  }

  private static func digest(_ bytes: [UInt8], in table: Table) throws(LedgerFault) -> Digest {
    guard let digest = Digest(bytes) else {
      throw .malformed(what: "digest", place: table.name, reason: "\(bytes.count) bytes")
    }
    return digest
  }
}
