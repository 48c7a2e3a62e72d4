internal import Cryptography
internal import LedgerModel
internal import PagedIndex
internal import Storage
internal import Synchronization

// From an index key to its value: now, and as of an earlier block.

extension Ledger {
  /// The newest values of these keys. A key that does not exist costs no read of a table.
  func values(of keys: [Digest]) throws(LedgerFault) -> [LeafValue?] {
    try index.read { (state) throws(LedgerFault) in
      let addresses = try state.version.addresses(of: keys)
      return try keys.indices.map { (position) throws(LedgerFault) in
        addresses[position] == .nowhere
          ? nil : try newestValue(of: keys[position], at: addresses[position], in: state)
      }
    }
  }

  /// Each block reads the same few public assets: settings, registers and members.
  private func newestValue(
    of key: Digest, at address: ValueAddress, in state: IndexState
  ) throws(LedgerFault) -> LeafValue {
    guard !key.bit(0) else { return try value(of: key, at: address, in: state) }
    if let known = publicValues.withLock({ $0[key] }), known.address == address {
      return known.value
    }
    let value = try value(of: key, at: address, in: state)
    publicValues.withLock { known in
      if known.count >= Self.publicValuesMax { known.removeAll(keepingCapacity: true) }
      known[key] = (address, value)
    }
    return value
  }

  private static let publicValuesMax: Int = 128

  func value(of entry: IndexEntry, in state: IndexState) throws(LedgerFault) -> LeafValue {
    try value(of: entry.key, at: ValueAddress(entry.address), in: state)
  }

  private func value(
    of key: Digest, at address: ValueAddress, in state: IndexState
  ) throws(LedgerFault) -> LeafValue {
    address == .base
      ? try BaseTables(store: store, state: state.executed).value(key)
      : try StoredValue(of: key, at: address, in: store).value
  }

  /// The value that an asset had after any earlier block: each state names the one before it.
  func value(ofAsset key: Digest, asOf past: ExecutedState) throws(LedgerFault) -> LeafValue? {
    let firstLater = ValueAddress(segment: past.logSize, offset: 0).number
    var address = try index.read { (state) throws(LedgerFault) in
      try state.version.addresses(of: [key])[0]
    }
    if address != .nowhere, address.number >= firstLater {
      let jumps = KeyRange(
        from: key.bytes + firstLater.bigEndianBytes, to: key.bytes + address.number.bigEndianBytes)
      try scan(Tables.jumps, in: jumps) { jump, _ in
        address = ValueAddress(jump.integer(at: jump.count - 8))
        return false
      }
    }
    while address != .nowhere, address != .base {
      let stored = try StoredValue(of: key, at: address, in: store)
      if address.number < firstLater { return stored.value }
      guard stored.previous == .nowhere || stored.previous.number < address.number else {
        throw .malformed(what: "asset", place: key.hex, reason: "a state follows a later one")
      }
      address = stored.previous
    }
    guard address == .base else { return nil }
    return try BaseTables(store: store, state: past).asset(key).map { .asset($0) }
  }
}

extension LeafValue {
  /// The state, for the key of an asset.
  func state(place: @autoclosure () -> String) throws(LedgerFault) -> AssetState {
    guard case .asset(let bytes) = self else {
      throw .malformed(what: "asset", place: place(), reason: "it is a transaction's id")
    }
    return try AssetState(decodingStored: bytes, place: place())
  }
}
