internal import BuiltinContracts
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import NIOPosix
internal import RouterCore
internal import Wire

/// Answers the questions of other routers from the own chain.
struct Answering: Sendable {
  let chain: LocalChain
  let carrier: PacketCarrier
  let workers: NIOThreadPool
  let board: ChangeBoard
  let clock: @Sendable () -> RouterMoment

  /// Waits until there is something to answer, at most as long as the question allows.
  /// - Throws: `LedgerClientFault`, `RouterFault` or `CryptographyFault`.
  func answer(_ ask: WireRouterAsk, to router: RouterID) async throws -> WireRouterAnswer {
    let wait = UInt64(min(ask.waitMs, Serving.Limit.waitMs))
    let deadline = clock().steadyMs + wait
    while true {
      let seen = board.version(of: ask.channel)
      guard let view = seen.view, let record = view.router(router) else {
        throw RouterFault.otherAnswer(field: "channel", value: ask.channel)
      }
      let serving = try Serving(ask, view)
      let now = clock().steadyMs
      let isLast = now >= deadline
      if serving.isWorthAsking || isLast {
        let answer = try await answer(serving, view, record)
        if isLast || !answer.packets.isEmpty || !answer.outcomes.isEmpty || !answer.absences.isEmpty
        {
          return answer
        }
      }
      try Task.checkCancellation()
      await board.wait(ask.channel, after: seen.number, milliseconds: Int(deadline - now))
    }
  }

  private func answer(
    _ serving: Serving, _ view: ChannelView, _ record: WireRouterRecord
  ) async throws -> WireRouterAnswer {
    // Without anything to prove the newest header is still worth telling. All channels share it.
    let names = serving.assets.isEmpty ? [ChainSettings.asset] : serving.assets
    let timeMs = clock().wallMs
    // The node has none for packets without content, and passes over those that we may not open.
    async let given = chain.contents(view.id, serving.packets, timeMs: timeMs)
    let proven = try await chain.prove(names)
    var passed: (header: WireProvenHeader, timeMs: UInt64)?
    if !serving.ask.overdue.isEmpty,
      let wire = try await chain.certified(atOrBelow: proven.header.executed.height)
    {
      let header = try BlockHeader(decoding: wire.header.octets, suite: chain.suite)
      passed = (wire, header.timeMs)
    }
    var (answer, packets) = serving.answer(
      proven.bundle.items, header: proven.bundle.header,
      links: Array(proven.bundle.epochs.dropFirst(Int(clamping: serving.ask.knownEpoch))),
      passed: passed)
    try Task.checkCancellation()
    let contents = try await given
    // The node hands out as many as fit: what comes after is asked for again.
    if let missing = packets.firstIndex(where: {
      $0.sent.hasSealed && $0.sent.state == .sent && contents[$0.sent.packet.sequence] == nil
    }), missing > 0 {
      packets.removeSubrange(missing...)
    }
    answer.packets = try await workers.map(packets) { [carrier] packet in
      try carrier.carry(
        packet.proof, packet.sent, ciphertext: contents[packet.sent.packet.sequence], to: record,
        timeMs: timeMs)
    }
    await giveUp(
      zip(packets, answer.packets).filter { packet, carried in
        guard let content = contents[packet.sent.packet.sequence] else { return false }
        return !carried.withheld.isEmpty || content.count > Self.contentBytes
      }.map(\.0.sent))
    return answer
  }

  /// A larger ciphertext may not fit a call in the destination's suite.
  private static let contentBytes = Limits.attachmentBytes - 32

  /// R12. The next answer then proves that nobody need wait for these contents.
  private func giveUp(_ packets: [RelaySentPacket]) async {
    let calls = packets.filter { $0.state == .sent && $0.awaits(chain.identity.member) }.map {
      var call = RelayGiveUp()
      (call.channel, call.sequence) = ($0.packet.channel, $0.packet.sequence)
      return chain.ledger.prepare(RelayContract.name, "giveUp", call).call
    }
    // If this fails, it is repeated with the next question.
    if !calls.isEmpty { _ = try? await chain.ledger.submit(calls, by: chain.identity) }
  }
}
