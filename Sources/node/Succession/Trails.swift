internal import Cryptography
internal import LedgerModel
internal import LedgerStore
internal import SwiftProtobuf
internal import Wire

/// An event on its way into the first state, with the value that it leads to.
struct Step {
  var event: WireAssetEvent
  /// `nil` if a later step gives the asset its value.
  var value: [UInt8]?
  var closed: [UInt8] = []

  var asset: AssetID { AssetID(namespace: event.namespace, key: event.key) }

  /// Changes the value, if the step has one.
  mutating func change<Value: Message>(_ type: Value.Type, _ edit: (inout Value) throws -> Void)
    throws
  {
    guard var message = try value.map({ try Value(stored: $0) }) else { return }
    try edit(&message)
    value = message.encoded
  }
}

/// The trails of a first state. All their records have height 0 (SC3).
struct Trails {
  let draft: FirstStateDraft
  /// The predecessor's last header.
  let end: BlockHeader

  private var suite: any CryptoSuite { end.suite.suite }

  func value<Value: Message>(of asset: AssetID, as type: Value.Type) throws -> Value? {
    try draft.asset(asset.indexKey(suite)).map { try Value(stored: $0.value) }
  }

  /// A predecessor's event, marked with the chain on which it first happened.
  func step(for event: AssetEvent, value: AssetValue?) throws -> Step {
    var wire = try WireAssetEvent(stored: event.encoded)
    wire.height = 0
    if !wire.hasOrigin {
      (wire.origin.chainID, wire.origin.transactionID) = (
        end.chainID.bytes.data, wire.transactionID
      )
    }
    return Step(event: wire, value: value?.value, closed: value?.closed ?? [])
  }

  /// Links a step to its asset's trail.
  func append(_ step: Step) throws {
    let key = step.asset.indexKey(suite)
    let before = try draft.asset(key)?.leaf
    var event = step.event
    event.sequence = before.map { $0.sequence + 1 } ?? 0
    event.previous = (before?.head ?? .zero).bytes.data
    event.previousPosition = before?.position ?? 0
    let digest = suite.valueDigest(
      step.value ?? [], closed: suite.closedDigest(step.closed, of: key))
    if step.value != nil { event.valueDigest = digest.bytes.data }
    let record = LogRecord.event(event.encoded)
    let leaf = AssetLeaf(
      sequence: event.sequence, head: record.digest(suite), valueDigest: digest,
      position: draft.logSize)
    draft.set(key, to: AssetState(leaf: leaf, value: step.value ?? [], closed: step.closed))
    try draft.append(record)
  }

  func append(_ old: Receipt) throws {
    let receipt = Receipt(
      transactionID: old.transactionID, callIndex: old.callIndex, height: 0, member: old.member,
      contract: old.contract, method: old.method, outcome: old.outcome)
    try draft.append(.receipt(receipt.encoded))
  }

  /// Gives an asset a value that the predecessor did not have, by an event of its own.
  func found(_ asset: AssetID, with value: some Message) throws {
    var event = WireAssetEvent()
    (event.namespace, event.key) = (asset.namespace, asset.key)
    (event.operation, event.actor) = ("genesis", "genesis")
    (event.transactionID, event.timeMs) = (end.hash.bytes.data, end.timeMs)
    try append(Step(event: event, value: value.encoded))
  }
}

extension Message {
  init(stored bytes: [UInt8]) throws { try self.init(strict: bytes, limit: bytes.count) }
}
