import BuiltinContracts
import LedgerModel
import SwiftProtobuf

extension RelayRefusal {
  /// Calls about a packet that a hub holds.
  static let holding: [RelayRefusal] = [
    RelayRefusal("The hub's member does not decide a posting", "held", "packet", "north:1") { _ in
      let story = try HubChains.holding()
      let call = RelayDecide.with { ($0.channel, $0.sequence) = ("north", 1) }
      return try story.hub.submit("patient", Exchange.call("decide", call, of: RelayContract.name))
    },
    RelayRefusal("A held posting does not lapse", "held", "packet", "north:1") { _ in
      let story = try HubChains.holding()
      let call = RelayLapse.with { ($0.channel, $0.sequence) = ("north", 1) }
      return try story.hub.submit(
        "router", Exchange.call("lapse", call, of: RelayContract.name),
        at: story.hub.timeMs + 7_200_000)
    },
  ]
}
