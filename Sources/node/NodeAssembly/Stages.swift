internal import Synchronization
internal import Telemetry
internal import Wire

/// CPU time by stage since the start, measured on the thread that does the work.
final class Stages: Sendable {
  let records = Atomic<UInt64>(0)
  let transactions = Atomic<UInt64>(0)
  let blocks = Atomic<UInt64>(0)
  /// Executed calls that were refused, by code.
  let refusedCalls = Tally()
  let decode = StageTimer()
  let verify = StageTimer()
  let journal = StageTimer()
  let execute = StageTimer()
  let merkle = StageTimer()
  let store = StageTimer()
  let sign = StageTimer()

  var wire: WireStageTimes {
    var times = WireStageTimes()
    times.records = records.load(ordering: .relaxed)
    times.transactions = transactions.load(ordering: .relaxed)
    times.blocks = blocks.load(ordering: .relaxed)
    times.decodeNs = decode.nanoseconds
    times.verifyNs = verify.nanoseconds
    times.journalNs = journal.nanoseconds
    times.executeNs = execute.nanoseconds
    times.merkleNs = merkle.nanoseconds
    times.storeNs = store.nanoseconds
    times.signNs = sign.nanoseconds
    return times
  }
}
