internal import BuiltinContracts
internal import LedgerModel
internal import Synchronization

/// The stretches of the log in which searches have found no event of a namespace. The log only
/// grows while a node runs, so later searches pass over them.
final class LogGaps: Sendable {
  /// Gaps of one namespace: 1 MiB. The oldest are forgotten first.
  private static let gapsMax: Int = 65_536
  /// Only these are remembered. A caller can invent any number of further public namespaces.
  private static let remembered: Set<String> = Set(
    BuiltinContracts.all.flatMap(\.assets).map(\.namespace)
      + [RelayContract.identity([], "").namespace])

  private let gaps: Mutex<[String: RangeSet<UInt64>]> = Mutex([:])

  /// The first of some positions that may have an event of these namespaces, or else their end.
  func skip(_ positions: Range<UInt64>, for namespaces: Set<String>) -> UInt64 {
    gaps.withLock { gaps in
      namespaces.map { gaps[$0]?.range(around: positions.lowerBound)?.upperBound }
        .reduce(positions.upperBound) { min($0, $1 ?? positions.lowerBound) }
    }
  }

  func note(_ positions: Range<UInt64>, without namespaces: Set<String>) {
    gaps.withLock { gaps in
      for namespace in namespaces where Self.remembered.contains(namespace) {
        gaps[namespace, default: RangeSet()].insert(contentsOf: positions)
        if gaps[namespace]?.ranges.count ?? 0 > Self.gapsMax,
          let oldest = gaps[namespace]?.ranges.first
        {
          gaps[namespace]?.remove(contentsOf: oldest)
        }
      }
    }
  }
}

extension RangeSet<UInt64> {
  fileprivate func range(around position: UInt64) -> Range<UInt64>? {
    var (low, high) = (0, ranges.count)
    while low < high {
      let middle = (low + high) / 2
      if ranges[middle].contains(position) { return ranges[middle] }
      if position < ranges[middle].lowerBound { high = middle } else { low = middle + 1 }
    }
    return nil
  }
}
