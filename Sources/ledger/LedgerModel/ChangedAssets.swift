package import Cryptography

/// The assets that a block changed, as ranges of two buffers.
package struct ChangedAssets: Sendable {
  /// An `AssetState` whose parts lie in `values`.
  package struct State: Sendable {
    package let leaf: AssetLeaf
    package let value: Range<Int>
    package let closed: Range<Int>

    package init(leaf: AssetLeaf, value: Range<Int>, closed: Range<Int>) {
      (self.leaf, self.value, self.closed) = (leaf, value, closed)
    }

    /// Appends the parts of a state to `values`.
    package init(_ state: AssetState, into values: inout [UInt8]) {
      leaf = state.leaf
      value = values.count..<values.count + state.value.count
      closed = value.upperBound..<value.upperBound + state.closed.count
      values += state.value
      values += state.closed
    }
  }

  package struct Change: Sendable {
    /// Where the asset's `hashedName` lies in `names`.
    let name: Range<Int>
    package let indexKey: Digest
    package let before: State?
    package let after: State

    package init(name: Range<Int>, indexKey: Digest, before: State?, after: State) {
      (self.name, self.indexKey, self.before, self.after) = (name, indexKey, before, after)
    }
  }

  /// In the order of their index keys.
  package let changes: [Change]
  package let values: [UInt8]
  private let names: [UInt8]

  package init(_ changes: [Change] = [], names: [UInt8] = [], values: [UInt8] = []) {
    (self.changes, self.names, self.values) = (changes, names, values)
  }

  /// The new state of an asset; `nil` if it did not change.
  package func state(of indexKey: Digest) -> AssetState? {
    var (low, high) = (0, changes.count)
    while low < high {
      let middle = (low + high) / 2
      if changes[middle].indexKey < indexKey { low = middle + 1 } else { high = middle }
    }
    guard low < changes.count, changes[low].indexKey == indexKey else { return nil }
    return copy(changes[low].after)
  }

  /// Copies of the changed assets that everybody may ask for.
  package var publicUpdates: [BlockResult.Update] {
    changes.prefix { !$0.indexKey.bit(0) }.map(update)
  }

  func update(_ change: Change) -> BlockResult.Update {
    BlockResult.Update(
      asset: AssetID(hashedName: names.span.extracting(change.name)), indexKey: change.indexKey,
      before: change.before.map(copy), after: copy(change.after))
  }

  private func copy(_ state: State) -> AssetState {
    AssetState(
      leaf: state.leaf, value: Array(values[state.value]), closed: Array(values[state.closed]))
  }
}
