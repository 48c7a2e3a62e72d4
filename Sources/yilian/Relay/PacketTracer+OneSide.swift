internal import BuiltinContracts
internal import Cryptography
internal import LedgerModel
internal import LightVerifier
internal import Wire
internal import Wording
internal import Workflows

// Only a chain's own members may see its packets. But each chain has checked the other's proofs
// before it received or settled a packet, and headers, terms and a channel's counts are public.

extension PacketTracer {
  /// Follows a packet for a member of its source.
  func traceAtSource() async throws -> PacketTrace {
    let (origin, header) = try await sentPart()
    var trace = PacketTrace(packet: PacketView(origin.value))
    addSending(of: origin, to: &trace)
    let (passed, otherHeader) = try await progress(on: destination, \.received)
    let hasPassed = passed >= name.sequence
    let there = destination.genesis.name
    trace.steps.append(
      PacketTrace.Step(
        chain: there, step: hasPassed ? "passed" : "not received",
        height: otherHeader.executed.height,
        detail: "it has received or skipped the packets up to \(name.channel):\(passed)"))
    try addEnd(of: origin, to: &trace)
    if origin.value.state != .sent, origin.value.outcome.failure != .timedOut {
      trace.expect("\(there) has passed the packet whose outcome it proved", hasPassed)
    }
    trace.refused = try await refusals(atSourceOf: origin)
    trace.closedSide = there
    trace.add(header, of: source)
    trace.add(otherHeader, of: destination)
    return trace
  }

  /// Follows a packet for a member of its destination.
  func traceAtDestination() async throws -> PacketTrace {
    let receivedAt = RelayContract.received(name.channel, name.sequence)
    let (arrival, header) = try await part(RelayReceivedPacket.self, receivedAt, on: destination)
    let (sent, otherHeader) = try await progress(on: source, \.sent)
    guard let arrival else {
      throw Failure.refused(
        "packet \(name) was not received here; \(source.genesis.name) has sent \(sent) packets, "
          + "and only its members see them")
    }
    var trace = PacketTrace(packet: PacketView(arrival.value))
    trace.steps.append(
      PacketTrace.Step(
        chain: source.genesis.name, step: "sent", time: isoTime(arrival.value.packet.sentMs),
        by: arrival.value.packet.sender, detail: "as the packet says, which that chain has proven"))
    try await add(arrival, of: nil, to: &trace)
    try await addBlames(to: &trace)
    trace.expect("\(source.genesis.name) has sent a packet of this number", sent >= name.sequence)
    trace.refused = try await destination.refusals(
      until: arrival.trail.current.leaf.position, since: arrival.value.packet.sentMs)
    trace.closedSide = source.genesis.name
    trace.add(otherHeader, of: source)
    trace.add(header, of: destination)
    return trace
  }

  private func progress(on chain: any PacketFacts, _ count: KeyPath<RelayChannelState, UInt64>)
    async throws -> (UInt64, BlockHeader)
  {
    let (value, header) = try await chain.value(of: RelayContract.channel(name.channel))
    let state = try value.map { try message(RelayChannelState.self, $0.value) }
    return (state?[keyPath: count] ?? 0, header)
  }
}
