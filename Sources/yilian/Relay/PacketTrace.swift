internal import BuiltinContracts
internal import Cryptography
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

/// The way of a packet over both chains.
struct PacketTrace: Encodable {
  /// Something that happened to the packet, as its chain proves it.
  struct Step: Encodable {
    var chain: String
    var step: Words
    var time: String?
    var height: UInt64?
    var by: String?
    var transaction: String?
    var detail: Words
  }

  /// Something that the two chains must agree on.
  struct Check: Encodable {
    var claim: Words
    var holds: Bool
  }

  /// A call that a chain refused while the packet was under way.
  struct Refused: Encodable {
    var chain: String
    var height: UInt64
    var by: String
    var method: String
    var sentence: Words
    /// How often the same was refused.
    var times: Int
  }

  struct Proof: Encodable {
    var chain: String
    var state: ProvenState
  }

  var packet: PacketView
  var steps: [Step] = []
  var checks: [Check] = []
  var refused: [Refused] = []
  var proven: [Proof] = []
  /// The chain whose own record of the packet the asker may not see; absent if there is none.
  var closedSide: String?

  /// Whether the chains agree on everything.
  var isSound: Bool { checks.allSatisfy(\.holds) }

  mutating func add(_ step: Words, _ event: AssetEvent, on chain: String, _ detail: Words) {
    steps.append(
      Step(
        chain: chain, step: step, time: isoTime(event.timeMs), height: event.height,
        by: event.actor, transaction: event.transactionID.hex, detail: detail))
  }

  mutating func add(_ header: BlockHeader, of chain: any PacketFacts) {
    proven.append(Proof(chain: chain.genesis.name, state: ProvenState(header)))
  }

  mutating func expect(_ claim: Words, _ holds: Bool) {
    checks.append(Check(claim: claim, holds: holds))
  }

  func show() {
    Terminal.print(
      "packet \(packet.packet): \(packet.messageType), business key \(packet.businessKey), "
        + "from \(packet.sender) to \(packet.recipient), times out at \(packet.timeout)")
    var rows: [[Words]] = [["CHAIN", "STEP", "TIME", "HEIGHT", "BY", "WHAT"]]
    for step in steps {
      rows.append([
        "\(step.chain)", step.step, "\(step.time ?? "")", "\(step.height.map { "\($0)" } ?? "")",
        "\(step.by ?? "")", step.detail,
      ])
    }
    Terminal.print(table: rows)
    for check in checks { Terminal.print(check.holds ? "proven" : "NOT TRUE", check.claim) }
    for refusal in refused {
      let times: Words = refusal.times > 1 ? " (\(refusal.times) times)" : ""
      Terminal.print(
        "refused",
        "on \(refusal.chain) at height \(refusal.height), \(refusal.method) by \(refusal.by): "
          + "\(refusal.sentence)\(times)")
    }
    if let closedSide {
      Terminal.print(
        "note",
        "only members of \(closedSide) see its own steps; this chain has checked its proofs")
    }
    for proof in proven {
      Terminal.print(
        "header", "\(proof.chain), \(proof.state.words)")
    }
  }
}
