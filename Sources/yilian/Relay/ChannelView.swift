internal import BuiltinContracts
internal import Cryptography
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

/// How far the other chain is followed.
struct ClientView: Encodable {
  enum State: String, Encodable {
    case good, frozen, expired

    var words: Words {
      switch self {
      case .good: "good"
      case .frozen: "frozen"
      case .expired: "expired"
      }
    }
  }

  var chain: String
  var revision: UInt64
  var epoch: UInt64
  /// Of the newest header that is known, or of the decision if there is none.
  var height: UInt64
  var time: String
  var ageMs: UInt64
  var trustingDays: UInt64
  /// Whether a router has brought a header since the decision.
  var isFollowed: Bool
  var state: State

  init(_ record: WireChainRecord, _ client: RelayClient?, nowMs: UInt64) {
    chain = record.name
    revision = record.revision
    epoch = client?.epoch ?? record.epoch
    height = client?.height ?? record.after
    let timeMs = client?.timeMs ?? record.timeMs
    time = isoTime(timeMs)
    ageMs = nowMs - min(nowMs, timeMs)
    trustingDays = record.trustingMs / ChainTrust.dayMs
    isFollowed = client != nil
    state =
      if client?.conflict.isEmpty == false { .frozen } else {
        ageMs > record.trustingMs ? .expired : .good
      }
  }
}

/// A channel as shown: terms, packets and light client.
struct ChannelView: Encodable {
  /// A packet whose outcome is not known here yet.
  struct Waiting: Encodable {
    var packet: String
    var messageType: String
    var recipient: String
    var timeout: String
    var timeoutMs: UInt64

    init(_ sent: RelaySentPacket) {
      let packet = sent.packet
      self.packet = "\(packet.channel):\(packet.sequence)"
      messageType = packet.messageType
      recipient = packet.recipient
      timeout = isoTime(packet.timeoutMs)
      timeoutMs = packet.timeoutMs
    }
  }

  /// The newest packets that the other chain has refused, and the last of them.
  struct Refused: Encodable {
    var count: Int
    var packet: String
    var cause: Words
  }

  /// Routers send a refused record again within an hour, so an older refusal waits for nothing.
  static let refusalsMs: UInt64 = 2 * 3_600_000

  /// Name of this chain.
  var chain: String
  var terms: TermsView
  /// Absent if the other end is a place without a chain.
  var client: ClientView?
  var sent: UInt64
  var unsettled: UInt32
  var received: UInt64
  /// Packets received here whose recipients have not decided.
  var open: UInt32
  /// Packets of a foreign chain whose evidence a reader found wrong; absent if there are none.
  var disputed: UInt32?
  /// The oldest packet sent from here that is not settled.
  var oldest: Waiting?
  /// Packets sent there and not received here, if the other chain was asked.
  var waitingHere: UInt64?
  /// Changes of records that the other chain has not acknowledged, by a router's word.
  var backlog: UInt64?
  /// The other chain, if no node of it answered here.
  var unreachable: String?
  /// Present if the other chain has closed the channel.
  var closedThere: Bool?
  var refused: Refused?
  /// What the channel waits for; the first sentence is the most pressing.
  var why: [Words] = []
  var proven: ProvenState

  init(
    _ terms: TermsView, from chain: String, client: ClientView?, state: RelayChannelState?,
    proven: ProvenState
  ) {
    self.chain = chain
    self.terms = terms
    self.client = client
    sent = state?.sent ?? 0
    unsettled = state?.unsettled ?? 0
    received = state?.received ?? 0
    open = state?.open ?? 0
    if terms.trust != nil, let count = state?.blamed, count > 0 { disputed = count }
    self.proven = proven
  }

  /// A router brings headers while packets are under way, so a client should not be older then.
  private static let quietMs: UInt64 = 60_000

  /// What the other end is called.
  private var other: String { client?.chain ?? terms.place ?? "" }

  /// What the channel waits for, in words.
  func reasons(nowMs: UInt64) -> [Words] {
    var reasons: [Words] = []
    if terms.closed {
      reasons.append(
        "closed by governance proposal: nothing new is sent, and packets under way are settled")
    }
    if closedThere == true { reasons.append("\(other) has closed the channel: ask its governors") }
    switch client?.state {
    case .frozen:
      reasons.append(
        "stalled: \(other) contradicted itself and is no longer trusted; find out why, then "
          + "renew the trust with 'yilian chain link --again'")
    case .expired:
      reasons.append(
        "stalled: the newest known header of \(other) is \(Age(client?.ageMs ?? 0).words) old, and "
          + "trusted for \(client?.trustingDays ?? 0) days; "
          + "renew the trust with 'yilian chain link --again'")
    case .good, nil: break
    }
    if let oldest {
      if oldest.timeoutMs <= nowMs {
        let age = Age(nowMs - oldest.timeoutMs).words
        reasons.append(
          terms.gateway.map {
            "stalled: \(oldest.packet) timed out \(age) ago, and \($0) has not reported its outcome"
          }
            ?? "stalled: \(oldest.packet) timed out \(age) ago, and no router has proven its "
            + "outcome"
        )
      }
      if unsettled >= terms.window {
        reasons.append("stalled: the window of \(terms.window) packets is full")
      }
      if let client, client.ageMs > Self.quietMs {
        reasons.append(
          client.isFollowed
            ? "no router has brought a header of \(client.chain) for \(Age(client.ageMs).words)"
            : "no router has brought a header of \(client.chain) yet")
      }
      reasons.append(
        "packets sent from here and not settled: \(unsettled); the oldest is \(oldest.packet) to "
          + "\(oldest.recipient), which times out at \(oldest.timeout)")
    }
    if let backlog, backlog > unsettled {
      reasons.append("changes of records that wait for \(other), as a router reports: \(backlog)")
    }
    if let waitingHere, waitingHere > 0 {
      reasons.append(
        "packets from \(other) not received here yet: \(waitingHere); the next one is "
          + "\(terms.channel):\(received + 1)")
    }
    if let refused {
      reasons.append(
        "\(other) has refused \(refused.count) of the newest packets, last \(refused.packet) "
          + "(\(refused.cause)): see 'yilian channel compare' and 'yilian router waiting'")
    }
    if reasons.isEmpty { reasons.append("nothing waits") }
    if let unreachable {
      reasons.append("no node of \(unreachable) answers here: its pending packets are unknown")
    }
    return reasons
  }

  func show() {
    var rows = terms.rows(from: chain, to: other)
    rows += [
      ["sent", "\(sent), of which \(unsettled) not settled"],
      ["received", open > 0 ? "\(received), of which \(open) wait to be decided" : "\(received)"],
    ]
    if let disputed {
      rows.append(["DISPUTED", "readers found the gateway's evidence wrong in \(disputed) packets"])
    }
    if let client {
      rows.append([
        "follows",
        "\(client.chain) up to height \(client.height) of epoch \(client.epoch), "
          + "\(client.time), \(Age(client.ageMs).words) ago, \(client.state.words)",
      ])
    }
    rows += why.enumerated().map { [$0.offset == 0 ? "why" : "", $0.element] }
    rows.append(["proven", proven.words])
    Terminal.print(table: rows)
  }
}
