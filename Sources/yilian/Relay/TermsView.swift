internal import Cryptography
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

/// The terms of a channel as shown.
struct TermsView: Encodable {
  struct Router: Encodable {
    var name: String
    var signingKey: String
  }

  var channel: String
  var localChain: String
  var remoteChain: String
  var closed: Bool
  var messageTypes: [String]
  var window: UInt32
  var maxTimeoutHours: UInt64
  var mechanism: String
  var carriers: [String]
  var remoteRouters: [Router]
  /// What leaves this chain without its owner.
  var grounds: [Words]
  /// The former sharing rules that these terms end.
  var ending: [Words]?
  /// Of a channel to a place without a chain: its name, and who speaks for it here.
  var place: String?
  var gateway: String?
  /// Of a foreign chain: whom its trust root trusts.
  var trust: Words?
  /// Set by the command that has the terms decided.
  var decision: DecisionView?
  /// The invoices of this chain in the ranges that the decision accepts.
  var ceded: CededInvoices?

  init(_ terms: WireChannelRecord) {
    channel = terms.id
    localChain = terms.localChain.octets.hex
    remoteChain = terms.remoteChain.octets.hex
    closed = terms.closed
    messageTypes = terms.messageTypes
    window = terms.window
    maxTimeoutHours = terms.maxTimeoutMs / 3_600_000
    mechanism = terms.mechanism
    carriers = terms.carriers
    grounds = terms.grounds.map(\.words)
    if terms.leadsToPlace {
      place = terms.place
      gateway = terms.gateway
      trust = terms.trustWords
    }
    remoteRouters = terms.remoteRouters.map {
      Router(name: $0.name, signingKey: $0.signingKey.octets.hex)
    }
  }

  /// With the names of the chains, if they are known.
  func rows(from local: String? = nil, to remote: String? = nil) -> [[Words]] {
    let content: [[Words]] =
      if let place, let gateway, let trust {
        [["foreign chain", "\(place)"], ["trusted", trust], ["gateway", "\(gateway)"]]
      } else if let place, let gateway {
        [
          ["system", "\(place), without a chain: nothing is proven there"],
          ["gateway", "\(gateway)"],
        ]
      } else {
        [
          ["content", "between routers in \(mechanism), opened here by \(Self.list(carriers))"],
          ["routers there", Self.list(remoteRouters.map(\.name))],
        ]
      }
    let released: [[Words]] = grounds.map { ["releases", $0] }
    return [
      ["channel", closed ? "\(channel), closed" : "\(channel)"],
      ["from", "\(local.map { "\($0), " } ?? "")\(localChain)"],
      ["to", "\(remote.map { "\($0), " } ?? "")\(remoteChain)"],
      ["messages", "\(messageTypes.joined(separator: ", "))"],
      ["window", "\(window) packets, each times out after \(maxTimeoutHours) h at most"],
    ] + released + content
  }

  func show() {
    Terminal.print(table: rows())
  }

  private static func list(_ names: [String]) -> Words {
    names.isEmpty ? "nobody" : "\(names.joined(separator: ", "))"
  }
}
