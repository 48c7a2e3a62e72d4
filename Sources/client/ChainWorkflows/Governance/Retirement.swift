internal import BuiltinContracts
internal import Cryptography
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
package import Wire
internal import Wording

// The retirement of another chain. The contract can neither list that chain's channels nor read
// their past, so each governor does (G14).

extension JointDecision {
  /// Retires another chain.
  /// - Parameter hub: The hub's ledger, if that chain is behind one.
  /// - Returns: No decision if all of it is in force already.
  package func retire(
    _ chain: [UInt8], hub: RemoteLedger?, hours: UInt64, by governors: [Governor],
    show: (WireChange) -> Void
  ) async throws -> DecisionView? {
    let retirement = try await ledger.retirement(of: chain, hub: hub)
    let registers = try await ledger.registers().registers
    if registers.path(to: chain) != nil,
      try await hub?.registers().registers.isRetired(chain) != true
    {
      throw Objection(
        "that chain is behind a hub, which must retire it first: name the hub with "
          + "--other URL GENESIS"
      )
    }
    let frees = retirement.freesRanges && registers.haveRanges(of: chain)
    guard !registers.isRetired(chain) || frees else { return nil }
    let change = WireChange(.retireChain(retirement))
    return try await settle(
      "retire-\(chain.prefix(4).hex)", [change], because: "that chain has left", hours: hours,
      by: governors, agrees: { $0 == [change] }, show: { $0.forEach(show) })
  }
}

extension RemoteLedger {
  /// Packets that are read at once in the search for a record.
  private static let searchedAtOnce: UInt64 = 1_024

  /// Refuses a retirement that leaves out a channel, or frees ranges that may have been in use.
  func checkRetirements(among changes: [WireChange]) async throws {
    for case .retireChain(let proposed) in changes.compactMap(\.kind) {
      let expected = try await retirement(of: proposed.chain.octets, hub: nil)
      let freesTooMuch = proposed.freesRanges && !expected.freesRanges
      guard proposed.channels != expected.channels || freesTooMuch else { continue }
      throw Objection(
        "this retirement leaves out a channel, or frees ranges that may have been in use: vote "
          + "with 'yilian chain retire', which checks both")
    }
  }

  fileprivate func retirement(of chain: [UInt8], hub: RemoteLedger?) async throws -> WireRetirement
  {
    try await require(.retiredChains)
    let all = try await read(WireChannelRecord.self, channelIDs().map(Channel.asset))
    let channels = all.map(\.value).filter { $0.remoteChain.octets == chain }
    if let open = channels.first(where: { !$0.closed }) {
      throw Objection("channel \(open.id) is open: first run 'yilian channel close \(open.id)'")
    }
    var retirement = WireRetirement()
    retirement.chain = chain.data
    retirement.channels = channels.map(\.id).sorted()
    retirement.freesRanges = try await isUnusedAtHub(chain, hub)
    for id in retirement.channels where retirement.freesRanges {
      retirement.freesRanges = try await !hasCarriedRecord(id)
    }
    return retirement
  }

  /// A hub has carried all that crossed through it, so its own decision shows that nothing did. A
  /// direct channel takes the hub out of the registers, but not out of their history.
  private func isUnusedAtHub(_ chain: [UInt8], _ hub: RemoteLedger?) async throws -> Bool {
    let events = try await trail(of: Registers.asset).fact?.events ?? []
    let ranges = events.compactMap { try? WireAppliedChange(serializedBytes: $0.details) }
      .map(\.change.setRegister)
    let present = try await registers().registers.records
    let hubs = (ranges + present).filter { $0.chain.octets == chain && $0.namesHub }.map(
      \.hub.octets)
    guard !hubs.isEmpty else { return true }
    guard let hub, Set(hubs) == [hub.genesis.lineageID.bytes] else { return false }
    let hubRegisters = try await hub.registers().registers
    return hubRegisters.isRetired(chain) && !hubRegisters.haveRanges(of: chain)
  }

  private func hasCarriedRecord(_ channel: String) async throws -> Bool {
    let state = try await message(RelayChannelState.self, of: RelayContract.channel(channel))
      .message
    guard let state else { return false }
    for part in (1..<state.received + 1).parts(of: Self.searchedAtOnce) {
      let assets = part.map { RelayContract.received(channel, $0) }
      let packets = try await messages(RelayReceivedPacket.self, of: assets).compactMap(\.self)
      if packets.contains(where: \.mayHaveBroughtRecord) { return true }
    }
    for part in (1..<state.sent + 1).parts(of: Self.searchedAtOnce) {
      let assets = part.map { RelayContract.sent(channel, $0) }
      let packets = try await messages(RelaySentPacket.self, of: assets).compactMap(\.self)
      if packets.contains(where: \.mayHaveTakenRecord) { return true }
    }
    return false
  }
}

extension RelayPacket {
  /// Notices and queries leave nothing that could be paid.
  fileprivate var isNoticeOrQuery: Bool {
    messageType.hasPrefix("notice") || messageType.hasSuffix(".query")
  }

  fileprivate var isOfPublication: Bool {
    messageType.hasPrefix("policy.") || messageType.hasPrefix("catalogue.")
  }
}

extension RelayReceivedPacket {
  fileprivate var mayHaveBroughtRecord: Bool { outcome.failure == .none && !packet.isNoticeOrQuery }
}

extension RelaySentPacket {
  /// A hub sends its publications to every chain that joins.
  fileprivate var mayHaveTakenRecord: Bool {
    outcome.failure == .none && !packet.isNoticeOrQuery && !packet.isOfPublication
  }
}
