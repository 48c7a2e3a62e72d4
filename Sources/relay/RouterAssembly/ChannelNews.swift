internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import Logging
internal import RouterCore
internal import Telemetry
internal import Wire

/// Follows what is executed on the own chain, and tells the drivers which channels it concerns.
struct ChannelNews: Sendable {
  static let namespaces: Set<String> = [
    "relay.channel", "registry.channel", "relay.received", "relay.sent", "relay.client",
    SharingDriver.requests,
  ]

  let chain: LocalChain
  /// The channels whose packets the router carries.
  let carried: Set<String>
  /// Those, and the channels over which it only shares.
  let channels: Set<String>
  let board: ChangeBoard
  let driver: RouterDriver
  let sharing: SharingDriver
  let logger: Logger

  /// Runs until the task is cancelled.
  func follow() async {
    var traces = Tracer.shared.map(PacketTraces.init)
    while !Task.isCancelled {
      do {
        let log = chain.following.log
        var position = try await log.mark(covering: 0).logSize
        // Their changes while nobody followed are unknown.
        for channel in channels { await changed(channel, at: 0, mayBeAsked: true) }
        while !Task.isCancelled {
          await log.wait(for: position)
          let page = try await log.page(PageRequest(for: "channels", from: position) { _ in true })
          for (_, event) in page.events { traces?.note(event) }
          await tell(page.events.map(\.event))
          position = page.next
        }
      } catch {
        logger.info("the node's events ended", metadata: ["reason": "\(error)"])
        chain.moveOn()
      }
      try? await Task.sleep(for: .milliseconds(500))
    }
  }

  /// A channel is read once for all its events of a page.
  private func tell(_ events: [AssetEvent]) async {
    var heights: [String: UInt64] = [:]
    for event in events {
      for (channel, sequence) in places(of: event) where channels.contains(channel) {
        chain.want(height: event.height)
        if event.asset.namespace != "relay.sent" {
          heights[channel] = event.height
        } else if let sequence, carried.contains(channel) {
          await driver.settled(channel, sequence)
        }
      }
    }
    let asked = events.map(\.asset).filter { $0.namespace == SharingDriver.requests }.map(\.key)
    for (channel, height) in heights {
      await changed(
        channel, at: height, mayBeAsked: asked.contains(channel) || !carried.contains(channel))
    }
  }

  private func changed(_ channel: String, at height: UInt64, mayBeAsked: Bool) async {
    if carried.contains(channel) { await driver.changed(channel) }
    await sharing.changed(channel, height: height, mayBeAsked: mayBeAsked)
  }

  /// The channels that an event is about, each with the packet.
  private func places(of event: AssetEvent) -> [(channel: String, sequence: UInt64?)] {
    let key = event.asset.key
    switch event.asset.namespace {
    case "relay.client":
      return board.views.filter { view in
        RelayContract.client(view.chain.chainID.octets, revision: view.chain.revision)
          == event.asset
      }.map { ($0.id, nil) }
    case "relay.sent" where ["send", "giveUp"].contains(event.operation): return []
    case "relay.received", "relay.sent":
      // The id of a channel may have colons itself.
      guard let colon = key.lastIndex(of: ":") else { return [] }
      return [(String(key[..<colon]), UInt64(key[key.index(after: colon)...]))]
    default: return [(key, nil)]
    }
  }
}
