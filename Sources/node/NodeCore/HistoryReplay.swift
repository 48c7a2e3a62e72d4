internal import Cryptography
public import Execution
package import LedgerModel
public import LedgerStore
internal import Synchronization

/// Executes the blocks behind a node's snapshot on a second ledger, and gives the node's own ledger
/// those blocks with their results (N13).
///
/// Each step takes long, so drivers run it beside the machine and give the machine what came of it.
public final class HistoryReplay: Sendable {
  /// Where the second ledger lies.
  public struct Workspace: Sendable {
    let open: @Sendable () throws -> Ledger
    let discard: @Sendable () -> Void
    let freeBytes: @Sendable () -> UInt64

    /// - Parameter open: Opens the second ledger, or begins it at the genesis.
    public init(
      open: @escaping @Sendable () throws -> Ledger, discard: @escaping @Sendable () -> Void,
      freeBytes: @escaping @Sendable () -> UInt64
    ) {
      self.open = open
      self.discard = discard
      self.freeBytes = freeBytes
    }
  }

  /// The result of a step.
  public enum Outcome: Sendable {
    case needs(height: UInt64)
    /// The answer is empty, or not the chain's.
    case refused(CatchUpFault)
    /// The node itself cannot go on for now.
    case stopped(reason: String)
    case complete
  }

  /// The disk that a log record needs in both ledgers, with its share of a sealed invoice.
  private static let bytesPerRecord: UInt64 = 3 << 10
  private static let bytesPerBlock: UInt64 = 2 << 10
  /// The disk space that stays free for new blocks.
  private static let reserveBytes: UInt64 = 4 << 30

  private let ledger: Ledger
  private let executor: BlockExecutor
  private let workspace: Workspace
  private let replayed: Mutex<Ledger?> = Mutex(nil)

  public init(_ ledger: Ledger, executor: BlockExecutor, in workspace: Workspace) {
    self.ledger = ledger
    self.executor = executor
    self.workspace = workspace
  }

  /// Takes a peer's answer to a catch-up request.
  /// - Parameter answer: Without one, it only finds out what is needed.
  public func step(_ answer: [UInt8]?) -> Outcome {
    let outcome: Outcome = replayed.withLock { replayed in
      do {
        guard let end = try ledger.missingHistory() else { return .complete }
        if let reason = try lackOfRoom(upTo: end) { return .stopped(reason: reason) }
        let second = try replayed ?? open()
        replayed = second
        if let answer { try take(answer, upTo: end.height, on: second) }
        guard try ledger.missingHistory() != nil else { return .complete }
        return .needs(height: try reached(on: second) + 1)
      } catch let fault as CatchUpFault {
        return .refused(fault)
      } catch {
        return .stopped(reason: "\(error)")
      }
    }
    if case .complete = outcome {
      replayed.withLock { $0 = nil }
      workspace.discard()
    }
    return outcome
  }

  /// The second ledger is derived, so one that does not open begins again.
  private func open() throws -> Ledger {
    if let second = try? workspace.open() { return second }
    workspace.discard()
    return try workspace.open()
  }

  /// After a power cut, either ledger may have lost its newest blocks.
  private func reached(on second: Ledger) throws -> UInt64 {
    min(second.executed.height, try ledger.fetchedHeight())
  }

  private func take(_ answer: [UInt8], upTo last: UInt64, on second: Ledger) throws {
    let height = try reached(on: second)
    guard let epoch = try second.epoch(ofBlock: height + 1) else {
      throw LedgerFault.missing(what: "epoch", place: "height \(height + 1)")
    }
    let check = CatchUpCheck(
      parent: try second.block(at: height)?.header, epoch: epoch, chainID: ledger.genesis.chainID,
      suite: ledger.suite)
    let blocks = try check.check(answer).filter { $0.block.header.height <= last }
    guard !blocks.isEmpty else { throw CatchUpFault.empty }
    for block in blocks where block.block.header.height > second.executed.height {
      let result = try executor.result(of: block, logSize: second.executed.logSize, on: second)
      // It refuses a header that commits to another state than was computed here (L7).
      try second.commit(result, of: block.block, sync: false)
    }
    try ledger.addHistory(blocks.map { ($0.block, $0.batches) }, from: second)
  }

  private func lackOfRoom(upTo end: ExecutedState) throws -> String? {
    let height = try ledger.fetchedHeight()
    let logSize = try ledger.executed(at: height)?.logSize ?? 0
    let recordBytes = (end.logSize - logSize) * Self.bytesPerRecord
    let blockBytes = (end.height - height) * Self.bytesPerBlock
    let neededBytes = recordBytes + blockBytes + Self.reserveBytes
    let freeBytes = workspace.freeBytes()
    guard freeBytes < neededBytes else { return nil }
    return "it needs \(neededBytes >> 20) MiB of free disk, and has \(freeBytes >> 20) MiB"
  }
}

extension BlockExecutor {
  /// Executes a final block on the state before it.
  package func result(
    of block: FinalBlock, logSize: UInt64, on state: some StateView
  ) throws(StateFault) -> BlockResult {
    let header = block.block.header
    let end = EpochEnd(epoch: header.epoch, executedHeight: header.executed.height)
    return try execute(
      block.transactions, height: header.height, timeMs: header.timeMs, logSize: logSize,
      endingEpoch: header.endsEpoch ? end : nil, state: state)
  }
}
