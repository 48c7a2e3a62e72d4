internal import Cryptography
internal import HTTPServer
internal import LedgerModel
internal import LedgerStore
internal import NIOPosix
internal import NodeCore
internal import Synchronization
internal import TransactionPool
internal import Wire

// However many transactions a request has, it takes one hop to a worker and one back.
extension LedgerService {
  func submit(_ bytes: [UInt8]) async throws(Problem) -> WireSubmitResponse {
    try await submit(each: [bytes])[0].get()
  }

  func submit(each transactions: [[UInt8]]) async throws(Problem) -> [Submissions.Reply] {
    guard failure.error == nil else { throw .stopping }
    if let inTheWay { throw inTheWay.problem(why: why()) }
    guard !transactions.isEmpty else { return [] }
    admission.begin()
    return await withCheckedContinuation { continuation in
      workers.submit { state in
        guard state == .active else {
          return continuation.resume(returning: transactions.map { _ in .failure(.stopping) })
        }
        let request = Submissions.Request(transactions.count, to: submissions, continuation)
        let isFirst = admit(transactions, request)
        // The orderer is woken by the first to wait and by the last one judged, not by each.
        if admission.end() || isFirst { mailbox.send(.event(.work)) }
      }
    }
  }

  /// Judges the transactions, and lets those that are new wait for their block.
  /// - Returns: Whether no other waited in the pool.
  private func admit(_ transactions: [[UInt8]], _ request: Submissions.Request) -> Bool {
    var judging = admission.beginJudging()
    var accepted: [Transaction] = []
    var group: [Admission.Signed] = []
    let width = SignatureClaim.groupCount
    for (place, bytes) in transactions.enumerated() {
      if place.isMultiple(of: width) {
        group = admission.verify(transactions[place...].prefix(width), &judging)
      }
      let height = ledger.executed.height
      do throws(Problem) {
        switch try admission.judge(group[place % width], bytes: bytes.count, &judging) {
        case .repeated(let id, let outcome):
          request.reply(.success(outcome.response(to: id, isRepeated: true)), at: place)
        case .new(let transaction):
          guard try submissions.wait(for: transaction.id, in: request, at: place) else { continue }
          // Another node's batch may have brought it meanwhile: that block is not seen again.
          if ledger.executed.height > height, let answer = ledger.earlierAnswer(to: transaction) {
            submissions.resolve(transaction.id, answer)
          } else {
            accepted.append(transaction)
          }
        }
      } catch {
        request.reply(.failure(error), at: place)
      }
    }
    return enqueue(accepted, epoch: judging.epoch)
  }

  private func enqueue(_ transactions: [Transaction], epoch: UInt64) -> Bool {
    var refused: [(id: Digest, fault: PoolFault)] = []
    let isFirst = admission.pool.withLock { pool in
      let wasEmpty = pool.isEmpty
      for transaction in transactions {
        do throws(PoolFault) { _ = try pool.add(transaction, epoch: epoch) } catch {
          refused.append((transaction.id, error))
        }
      }
      return wasEmpty && !pool.isEmpty
    }
    for (id, fault) in refused { submissions.resolve(id, .failure(Problem(fault))) }
    return isFirst
  }
}
