internal import Cryptography
internal import Execution
internal import Foundation
internal import HTTPServer
internal import LedgerModel
internal import LedgerStore
internal import Logging
internal import NodeCore
internal import Synchronization
internal import Telemetry
internal import Waiting

/// Executes finalised blocks in order on one thread, and writes and acknowledges them on another,
/// so that executing a block overlaps with writing the one before.
final class ExecutionDriver: Sendable {
  private struct Executed: Sendable {
    let work: FinalBlock
    /// When its execution began, if transactions are traced.
    let startNs: UInt64?
    let result: BlockResult
  }

  private let ledger: Ledger
  private let executor: BlockExecutor
  private let pending: PendingState
  private let submissions: Submissions
  private let stages: Stages
  private let proposedRules: ProposedRules
  private let toExecute = Mailbox<FinalBlock?>()
  private let toWrite = Mailbox<Executed?>()
  /// Blocks that the writing thread was given and has not written; `nil` once it has ended.
  private let unwritten = Monitor<Int?>(0)
  /// Executing further ahead would gain nothing, and each lookup passes all of these blocks.
  private static let unwrittenMax = 4
  /// Log records of a block that is written in less time than handing it over takes.
  private static let smallBlockRecords = 64
  /// Called after each block with the state that is now on disk.
  private let executed: @Sendable (ExecutedState) -> Void
  /// Called once if the ledger cannot be read or written.
  private let failed: @Sendable (any Error) -> Void

  init(
    ledger: Ledger, executor: BlockExecutor, submissions: Submissions, stages: Stages,
    proposedRules: ProposedRules,
    executed: @escaping @Sendable (ExecutedState) -> Void,
    failed: @escaping @Sendable (any Error) -> Void
  ) {
    self.ledger = ledger
    self.executor = executor
    pending = PendingState(ledger)
    self.submissions = submissions
    self.stages = stages
    self.proposedRules = proposedRules
    self.executed = executed
    self.failed = failed
  }

  /// Queues a block; the machine bounds how many and how large those are.
  func execute(_ work: FinalBlock) { toExecute.send(work) }

  /// Ends both threads once what is queued is done.
  func stop() { toExecute.send(nil) }

  /// The executing thread's loop.
  func runExecution() {
    defer { toWrite.send(nil) }
    while true {
      for work in toExecute.receive(waitMs: 60_000) {
        guard let work, let waiting = waitForWriter() else { return }
        do {
          let startNs = Tracer.shared?.nowNs()
          let block = Executed(work: work, startNs: startNs, result: try result(of: work))
          try pass(block, behind: waiting)
        } catch {
          return failed(error)
        }
      }
    }
  }

  /// The writing thread's loop.
  func runWriting() {
    defer { unwritten.change { $0 = nil } }
    while true {
      for block in toWrite.receive(waitMs: 60_000) {
        guard let block else { return }
        do {
          try write(block)
          pending.removeOldest()
          unwritten.change { $0? -= 1 }
        } catch {
          return failed(error)
        }
      }
    }
  }

  /// Waits until another block may be executed.
  /// - Returns: The blocks that are still unwritten; `nil` if writing has failed.
  private func waitForWriter() -> Int? {
    func hasRoom(_ count: Int?) -> Bool { count ?? 0 < Self.unwrittenMax }
    while true {
      let count = unwritten.wait(upToMs: 60_000, until: hasRoom) { $0 }
      if hasRoom(count) { return count }
    }
  }

  /// Has a block written after so many before it.
  private func pass(_ block: Executed, behind waiting: Int) throws(LedgerFault) {
    let isQuick = block.work.isDurable && block.result.log.count <= Self.smallBlockRecords
    if isQuick, waiting == 0 { return try write(block) }
    pending.add(block.result)
    unwritten.change { $0? += 1 }
    toWrite.send(block)
  }

  private func result(of work: FinalBlock) throws(StateFault) -> BlockResult {
    let bytes = work.batches.reduce(0) { $0 + $1.byteCount }
    return try stages.execute.time(bytes: bytes) { () throws(StateFault) in
      try executor.result(of: work, logSize: pending.logSize, on: pending)
    }
  }

  /// Writes a block with its certificate in one batch, then tells who waits.
  private func write(_ block: Executed) throws(LedgerFault) {
    let state = try ledger.commit(block.result, of: block.work.block, sync: !block.work.isDurable) {
      (stage, body) throws(LedgerFault) in
      switch stage {
      case .merkle: try stages.merkle.time(bytes: block.result.log.bytes.count, body)
      case .store: try stages.store.time(bytes: block.result.log.bytes.count, body)
      }
    }
    stages.blocks.add(1, ordering: .relaxed)
    trace(block)
    acknowledge(block.work, block.result)
    proposedRules.look(at: block.result)
    executed(state)
  }

  private func trace(_ block: Executed) {
    guard let tracer = Tracer.shared, let startNs = block.startNs else { return }
    for executed in block.result.transactions where tracer.traces(executed.id) {
      tracer.record(
        TraceSpan(
          "execute and write", of: executed.id, startNs: startNs,
          attributes: ["yilian.height": "\(block.result.height)"],
          failure: executed.receipts.firstRefusal))
    }
  }

  private func acknowledge(_ work: FinalBlock, _ result: BlockResult) {
    for executed in result.transactions {
      stages.transactions.add(1, ordering: .relaxed)
      stages.records.add(UInt64(executed.receipts.count), ordering: .relaxed)
      for receipt in executed.receipts {
        if case .refused(let refused) = receipt.outcome { stages.refusedCalls.count(refused.code) }
      }
      submissions.resolve(
        executed.id,
        .success(Submissions.Outcome(height: result.height, receipts: executed.receipts)))
    }
    // X1: one that had no effect is answered with what had its idempotency key before.
    for transaction in work.transactions where submissions.isAwaited(transaction.id) {
      if let answer = ledger.earlierAnswer(to: transaction) {
        submissions.resolve(transaction.id, answer)
      }
    }
  }
}

extension [Receipt] {
  /// The code of the first call that was refused.
  fileprivate var firstRefusal: String? {
    for receipt in self { if case .refused(let refused) = receipt.outcome { return refused.code } }
    return nil
  }
}

extension Ledger {
  /// What the submitter of a transaction is told whose idempotency key is used (T5): the receipts,
  /// if it was executed before itself. `nil` if the key is free.
  func earlierAnswer(to transaction: Transaction) -> Submissions.Answer? {
    do throws(LedgerFault) {
      let holder: Digest?
      do throws(StateFault) { holder = try self.transaction(transaction.submission) } catch {
        return .failure(Problem(stateFault: error))
      }
      guard let holder else { return nil }
      guard holder == transaction.id else {
        return .failure(
          Problem(
            Refusal(
              .idempotencyConflict, field: "idempotency_key",
              value: transaction.idempotencyKey.hex), status: 409))
      }
      return .success(try outcome(of: holder))
    } catch {
      return .failure(Problem(error))
    }
  }

  /// The receipts of a transaction that was executed.
  private func outcome(of id: Digest) throws(LedgerFault) -> Submissions.Outcome {
    guard let place = try receipts(of: id) else { throw notHeld("receipts of \(id)") }
    let records = try records(place.position..<place.position + UInt64(place.count))
    var receipts: [Receipt] = []
    for record in records {
      do {
        receipts.append(try Receipt(decoding: record.bytes))
      } catch {
        throw .malformed(what: "receipt", place: id.hex, reason: "\(error)")
      }
    }
    return Submissions.Outcome(height: place.height, receipts: receipts)
  }
}
