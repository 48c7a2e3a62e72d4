// Runs a follower's path over made-up invoices, for Benchmarks/counts. It is synchronous, because
// Valgrind 3.19 crashes on programs with an async main.
internal import CMalloc
internal import Cryptography
internal import Foundation
internal import LedgerStore
internal import TestLedger

let usage = """
  usage: yilian-replay FOLDER light|real|single BLOCKS COUNTED
         yilian-replay FOLDER fill ASSETS
         yilian-replay FOLDER checkpoints LEAVES
  Adds BLOCKS of 1,024 records to the ledger in FOLDER, and then COUNTED more. Prints the
  microseconds of CPU for each record of the former, with checkpoints and merging.
  'fill' adds ASSETS keys without records to its index; a million take 0.2 GB of disk.
  'checkpoints' adds such keys with a checkpoint after each LEAVES, and prints its bytes for each.
  """

func microseconds(_ clock: clockid_t) -> Int {
  var time = timespec()
  clock_gettime(clock, &time)
  return time.tv_sec * 1_000_000 + time.tv_nsec / 1_000
}

/// Tells the counting library, if one is preloaded.
func setCounting(_ isOn: Bool) {
  guard let symbol = dlsym(nil, "set_counting") else { return }
  unsafeBitCast(symbol, to: (@convention(c) (Bool) -> Void).self)(isOn)
}

func fill(_ arguments: [String]) throws {
  guard arguments.count == 4, let assets = Int(arguments[3]), 1...1_000_000_000 ~= assets else {
    throw ReplayFault(description: "ASSETS is one number from 1 to 1000000000\n\(usage)")
  }
  var filler = Filler(try Follower(folder: arguments[1], isReal: false).chain)
  try filler.add(assets: assets)
}

func checkpoints(_ arguments: [String]) throws {
  guard arguments.count == 4, let leaves = Int(arguments[3]), 1...1 << 24 ~= leaves else {
    throw ReplayFault(description: "LEAVES is one number from 1 to 16777216\n\(usage)")
  }
  var filler = Filler(try Follower(folder: arguments[1], isReal: false).chain)
  print("bytes", try filler.checkpointBytes(every: leaves, in: "\(arguments[1])/index.checkpoint"))
}

func replay(_ arguments: [String]) throws {
  guard arguments.count == 5, ["light", "real", "single"].contains(arguments[2]),
    let blocks = Int(arguments[3]), let counted = Int(arguments[4]), blocks > 0, counted >= 0
  else { throw ReplayFault(description: usage) }
  let follower = try Follower(folder: arguments[1], isReal: arguments[2] == "real")
  let calls = arguments[2] == "single" ? 1 : Follower.blockRecords
  let first = Int(follower.chain.height) + 1

  var spent = -microseconds(CLOCK_PROCESS_CPUTIME_ID)
  for height in first..<first + blocks {
    spent += microseconds(CLOCK_THREAD_CPUTIME_ID)
    let batches = try follower.batches(ofBlock: height, calls: calls)
    spent -= microseconds(CLOCK_THREAD_CPUTIME_ID)
    try follower.follow(batches)
  }
  spent += microseconds(CLOCK_PROCESS_CPUTIME_ID)
  print("microseconds", Double(spent) / Double(blocks * Follower.blockRecords))

  let last = try (0..<counted).map {
    try follower.batches(ofBlock: first + blocks + $0, calls: calls)
  }
  setCounting(true)
  for batches in last { try follower.follow(batches) }
  setCounting(false)
  follower.chain.ledger.saveIndex()
}

// As a node does.
yilian_keep_freed_memory()
SM2Verification.tables.adopt()
do {
  let arguments = CommandLine.arguments
  switch arguments.dropFirst(2).first {
  case "fill": try fill(arguments)
  case "checkpoints": try checkpoints(arguments)
  default: try replay(arguments)
  }
} catch {
  FileHandle.standardError.write(Data("\(error)\n".utf8))
  exit(1)
}
