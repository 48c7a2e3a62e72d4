import BuiltinContracts
import Flows
import LedgerModel
import LedgerStore
import Synchronization
import Workflows

/// Finds records by reading all of a kind. It can lag, as a desk's projection does.
final class ScanningFinder: RecordFinder {
  private let chain: MemoryChain
  private let stoppedAt = Mutex<UInt64?>(nil)

  init(on chain: MemoryChain) { self.chain = chain }

  /// While it lags, it learns of no new record.
  var lags: Bool {
    get { stoppedAt.withLock { $0 != nil } }
    set { stoppedAt.withLock { [now = position()] in $0 = newValue ? now : nil } }
  }

  func position() -> UInt64 {
    min(stoppedAt.withLock { $0 } ?? .max, chain.stored.executed.logSize)
  }

  func keys(of kind: String, where column: String, isAmong texts: [String], limit: Int) throws
    -> [String: [String]]
  {
    let namespace = RecordRoute.namespaces[kind] ?? kind
    let created = try chain.log(from: 0, for: "governor") {
      $0.sequence == 0 && $0.asset.namespace == namespace
    }
    var found: [String: [String]] = [:]
    for (at, event) in created.events.reversed() where at < position() {
      let text = try text(in: column, of: event.asset)
      if texts.contains(text) { found[text, default: []].append(event.asset.key) }
    }
    return found.mapValues { Array($0.prefix(limit)) }
  }

  private func text(in column: String, of asset: AssetID) throws -> String {
    let value = try chain.stored.asset(asset)?.value ?? []
    return switch (BuiltinContracts.record(value, in: asset.namespace), column) {
    case (let record?, "status"): Schema.name(ofStatus: record.statusName)
    case (let record as PublicationState, "sort"): Schema.name(ofStatus: "\(record.facts.sort)")
    case (let record as StatementState, "sort"): Schema.name(ofStatus: "\(record.facts.sort)")
    case (let record as SettlementState, "invoice"): record.facts.invoice
    case (let record as InvoiceState, "settledId"): record.facts.settled.id
    default: preconditionFailure("add the column \(column) of \(asset.namespace) here")
    }
  }
}
