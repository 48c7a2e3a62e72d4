internal import BuiltinContracts
internal import Cryptography
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

/// A packet as one chain has it.
struct PacketView: Encodable {
  var packet: String
  var state: Words
  var outcome: Words?
  var sourceChain = ""
  var destinationChain = ""
  var messageType = ""
  var schema = ""
  var sender = ""
  var recipient = ""
  var timeout = ""
  var policy = ""
  var purpose = ""
  var businessKey = ""
  /// In hexadecimal digits: the message type's own message.
  var body = ""
  var commitment = ""
  /// Digest of the ciphertext on this chain.
  var attachment = ""
  /// Members of this chain who can open it.
  var openedBy: [String] = []
  var proven: ProvenState?

  init(_ sent: RelaySentPacket) {
    self.init(sent.packet, sent.sealed, state: sent.state.words)
    if sent.state != .sent { outcome = sent.outcome.words }
  }

  init(_ received: RelayReceivedPacket) {
    self.init(received.packet, received.sealed, state: received.outcome.state)
    let isHeld = received.outcome.open && RelayContract.isHeld(open: received.packet)
    outcome = isHeld ? "held until the invoice's origin answers" : received.outcome.words
  }

  /// A packet that was passed over after its timeout: nothing of it is kept.
  init(skipped name: String) {
    packet = name
    state = "skipped"
  }

  private init(_ packet: RelayPacket, _ sealed: RelaySealed, state: Words) {
    self.packet = "\(packet.channel):\(packet.sequence)"
    self.state = state
    sourceChain = packet.sourceChain.octets.hex
    destinationChain = packet.destinationChain.octets.hex
    messageType = packet.messageType
    schema = packet.schema == 0 ? "" : "\(packet.schema)/\(packet.schemaVersion)"
    sender = packet.sender
    recipient = packet.recipient
    timeout = isoTime(packet.timeoutMs)
    policy = packet.policy
    purpose = packet.purpose
    businessKey = packet.businessKey
    body = packet.body.octets.hex
    commitment = packet.commitment.octets.hex
    attachment = sealed.attachment.octets.hex
    openedBy = sealed.keys.map(\.recipient)
  }

  func show() {
    var rows: [[Words]] = [["packet", "\(packet)"], ["state", state]]
    if let outcome { rows.append(["outcome", outcome]) }
    rows += [
      ["from", "\(sender) on chain \(sourceChain)"],
      ["to", "\(recipient) on chain \(destinationChain)"],
      ["message", "\(messageType), business key \(businessKey)"],
      ["times out", "\(timeout)"],
      ["policy", "\(policy)"],
      ["purpose", "\(purpose)"],
      ["body", "\(body)"],
    ]
    if schema.isEmpty {
      rows.append(["content", "none"])
    } else {
      rows += [
        ["content", "schema \(schema), commitment \(commitment)"],
        ["ciphertext", attachment.isEmpty ? "none here" : "\(attachment)"],
        ["opened by", "\(openedBy.joined(separator: ", "))"],
      ]
    }
    if let proven { rows.append(["proven", proven.words]) }
    Terminal.print(table: rows)
  }
}

extension RelaySentPacket.State {
  var words: Words {
    switch self {
    case .sent: "under way"
    case .acknowledged: "acknowledged"
    case .failed: "failed"
    case .timedOut: "timed out"
    case .compensated: "compensated"
    case .UNRECOGNIZED(let number): "state \(number)"
    }
  }
}

extension RelayAcknowledgement {
  /// What became of a packet that was received.
  var state: Words {
    guard failure == .none else { return "no effect" }
    return open ? "open" : "done"
  }

  var words: Words {
    let what: Words = failure == .none && open ? "waits for its recipient" : failure.words
    let outcome: Words = "\(what), at height \(height) there"
    guard !result.isEmpty else { return outcome }
    // The destination says beside why it refused, by its code, or gives an answer.
    return failure == .effect
      ? "\(outcome): \(String(decoding: result.octets, as: UTF8.self))"
      : "\(outcome), answer \(result.octets.hex)"
  }
}

extension RelayFailure {
  /// Why a packet has no effect.
  var words: Words {
    switch self {
    case .none: "done"
    case .timedOut: "it was not received before its timeout"
    case .messageType: "the channel does not take this type of message there"
    case .body: "its form, or the public part of the message, was not accepted"
    case .unknownRecipient: "its recipient is not a member there"
    case .businessKey: "its business key was used by an earlier packet there"
    case .otherPacket: "a packet of another chain arrived there under its name"
    case .content: "its content does not open, or does not match its commitment"
    case .refused: "its recipient refused it"
    case .undecided: "its recipient did not decide before its timeout"
    case .effect: "its request was refused there"
    case .UNRECOGNIZED(let number): "failure \(number)"
    }
  }
}
