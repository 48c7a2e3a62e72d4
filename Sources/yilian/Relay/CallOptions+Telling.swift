internal import LedgerClient
internal import Wording
internal import Workflows

extension CallOptions {
  /// Runs a step that stands on this chain in any case, and then tells a channel's other chain.
  /// Repeating the command sends a packet that is still missing.
  func run(
    _ plan: Plan, in session: Session, done: Words, telling type: String, over crossing: Crossing?,
    _ tell: (Crossing) async throws -> [PacketName]
  ) async throws {
    guard let crossing else { return try await run(plan, in: session, done: done) }
    try await session.check(crossing, carries: type)
    guard !rehearse else { return try await run(plan, in: session, done: done) }
    let outcome = try await session.attempt(plan).outcome
    let packets = try await tell(crossing)
    guard outcome.done || !packets.isEmpty else { throw Failure.refused(outcome.sentence) }
    guard !json else {
      let last = packets.last.map { "\($0)" } ?? ""
      return try Terminal.json(["packet": last, "height": "\(outcome.height)"])
    }
    Terminal.print("\(done) here at height \(outcome.height), proven")
    for name in packets {
      Terminal.print("under way as packet \(name): 'yilian packet trace \(name)' shows its way")
    }
    if packets.isEmpty { Terminal.print("the other chain needs no further packet") }
  }
}
