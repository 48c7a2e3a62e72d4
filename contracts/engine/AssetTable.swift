package import Cryptography
package import LedgerModel
package import Wire

/// The assets and events of a block while it is executed, as ranges of two buffers.
///
/// A call first *names* its assets, and gets a number for each. The names of many calls are then
/// hashed and looked up together.
package struct AssetTable: Sendable {
  /// An `AssetValue` whose parts lie in `values`.
  package struct Value: Sendable {
    package let open: Range<Int>
    package let closed: Range<Int>
    package let eventCount: UInt64
  }

  package struct Asset: Sendable {
    /// Where its `hashedName` lies in `names`.
    package let name: Range<Int>
    package let indexKey: Digest
    package fileprivate(set) var loaded: ChangedAssets.State?
    package fileprivate(set) var current: Value?
  }

  /// The call that causes an event.
  package struct Cause: Sendable {
    package let transactionID: Digest
    package let callIndex: Int
    /// A range of `values`.
    package let actor: Range<Int>
  }

  package struct Event: Sendable {
    /// Position in `assets`.
    package let asset: Int
    package let cause: Cause
    /// A range of `values`.
    package let operation: Range<Int>
    package let details: Range<Int>
    /// In the operation log.
    package let position: UInt64
    package let after: Value
    fileprivate let before: Value?
  }

  package private(set) var names: HashQueue = HashQueue()
  package private(set) var values: WireWriter = WireWriter()
  package private(set) var assets: [Asset] = []
  package private(set) var events: [Event] = []
  /// Size of the operation log with what was logged so far.
  package var logSize: UInt64
  /// The position in `assets` for each name that is loaded, and for each index key.
  private var named: [Int] = []
  private var positions: [HashedKey: Int] = [:]
  private var waiting: [(name: Range<Int>, isPublic: Bool)] = []

  /// - Parameter calls: About how many will run. Most name three assets, and change two.
  package init(logSize: UInt64, calls: Int) {
    self.logSize = logSize
    names = HashQueue(capacity: 256 * calls)
    values = WireWriter(capacity: 640 * calls)
    positions.reserveCapacity(3 * calls + 16)
    assets.reserveCapacity(3 * calls + 16)
    events.reserveCapacity(2 * calls)
  }

  // MARK: Naming and loading

  /// The number that the next name gets.
  package var nameCount: Int { named.count + waiting.count }

  package mutating func name(_ asset: AssetID) {
    name(isPublic: asset.isPublic) { $0 += asset.hashedName }
  }

  /// Names the asset whose key the closure appends.
  mutating func name(in namespace: Namespace, key: (inout [UInt8]) -> Void) {
    name(isPublic: namespace.isPublic) { bytes in
      bytes.append(namespace.prefix.indices, of: namespace.prefix)
      key(&bytes)
    }
  }

  private mutating func name(isPublic: Bool, append: (inout [UInt8]) -> Void) {
    let message = names.add(domain: Domain.assetKey.rawValue) { append(&$0.bytes) }
    waiting.append((message.dropFirst(), isPublic))
  }

  /// Loads the assets that were named since the last call, unless they are here already.
  package mutating func load<Fault: Error>(
    _ suite: any CryptoSuite, read: ([Digest]) throws(Fault) -> [AssetState?]
  ) throws(Fault) {
    let first = assets.count
    for (asset, digest) in zip(waiting, names.digests(suite)) {
      let key = digest.beginning(withBit: !asset.isPublic)
      // Most assets are new to the block, and take one lookup.
      let known = positions.updateValue(assets.count, forKey: HashedKey(key: key))
      named.append(known ?? assets.count)
      if let known {
        positions[HashedKey(key: key)] = known
      } else {
        assets.append(Asset(name: asset.name, indexKey: key))
      }
    }
    waiting.removeAll(keepingCapacity: true)
    guard assets.count > first else { return }
    let states = try read(assets[first...].map(\.indexKey))
    for case (let position, let state?) in zip(first..., states) {
      let loaded = ChangedAssets.State(state, into: &values.bytes)
      assets[position].loaded = loaded
      assets[position].current = Value(
        open: loaded.value, closed: loaded.closed, eventCount: state.leaf.sequence + 1)
    }
  }

  // MARK: Reading

  /// The asset of a name as it is now; `nil` if it does not exist.
  subscript(name: Int) -> Value? { assets[named[name]].current }

  package func copy(of name: Int) -> AssetValue? {
    self[name].map {
      AssetValue(
        value: Array(values.bytes[$0.open]), closed: Array(values.bytes[$0.closed]),
        eventCount: $0.eventCount)
    }
  }

  /// Where the key of a name lies in `names`.
  func key(of name: Int, in namespace: Namespace) -> Range<Int> {
    assets[named[name]].name.dropFirst(namespace.prefix.count)
  }

  // MARK: Writing

  /// Adds bytes to `values`.
  /// - Returns: Where they lie.
  mutating func write(_ body: (inout WireWriter) -> Void) -> Range<Int> {
    let start = values.bytes.count
    body(&values)
    return start..<values.bytes.count
  }

  mutating func write(text: String) -> Range<Int> { write { $0.bytes += text.utf8 } }

  /// Appends an event to the trail of a name's asset. The ranges are of `values`.
  /// - Parameter closed: `nil` to keep the closed part.
  mutating func append(
    to name: Int, _ operation: Range<Int>, value: Range<Int>, closed: Range<Int>? = nil,
    details: Range<Int>, by cause: Cause
  ) {
    let before = self[name]
    let after = Value(
      open: value, closed: closed ?? before?.closed ?? 0..<0,
      eventCount: (before?.eventCount ?? 0) + 1)
    events.append(
      Event(
        asset: named[name], cause: cause, operation: operation, details: details,
        position: logSize, after: after, before: before))
    assets[named[name]].current = after
    logSize += 1
  }

  package mutating func append(
    _ event: PendingEvent, to name: Int, transactionID: Digest, callIndex: Int
  ) {
    let cause = Cause(
      transactionID: transactionID, callIndex: callIndex, actor: write(text: event.actor))
    append(
      to: name, write(text: event.operation), value: write { $0.bytes += event.value },
      closed: write { $0.bytes += event.closed }, details: write { $0.bytes += event.details },
      by: cause)
  }

  /// Takes back the events from a position on, which lies after the newest receipt.
  package mutating func undo(from position: UInt64) {
    while logSize > position, let event = events.popLast() {
      assets[event.asset].current = event.before
      logSize -= 1
    }
  }
}

/// An index key that the table has computed itself. Nobody can find many names whose keys end
/// alike, so the dictionary's keyed hash needs only one word of it.
private struct HashedKey: Hashable {
  let key: Digest

  func hash(into hasher: inout Hasher) { hasher.combine(key.lastWord) }
}

/// A namespace, ready for naming many assets.
struct Namespace: Sendable {
  fileprivate let prefix: [UInt8]
  fileprivate let isPublic: Bool

  init(_ name: String) {
    let asset = AssetID(namespace: name, key: "")
    (prefix, isPublic) = (asset.hashedName, asset.isPublic)
  }
}
