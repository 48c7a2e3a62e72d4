internal import BuiltinContracts
internal import ForeignChains
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

extension PacketTrace: ProofView {
  /// Traces a packet by its saved proof.
  init(_ proof: WirePacketProof, named file: String, source: KeptFacts, destination: KeptFacts)
    async throws
  {
    guard 1...WirePacketProof.oneSideFormat ~= proof.format else {
      throw Failure.refused(
        "NOT PROVEN: \(file) has format \(proof.format): this version reads formats 1 and 2")
    }
    guard let name = PacketName(argument: "\(proof.channel):\(proof.sequence)") else {
      throw Failure.refused("NOT PROVEN: \(file) does not name a packet")
    }
    let tracer = PacketTracer(name: name, source: source, destination: destination)
    if proof.format != WirePacketProof.oneSideFormat {
      self = try await tracer.trace()
    } else if (try? source.trail(of: RelayContract.sent(name.channel, name.sequence))) != nil {
      self = try await tracer.traceAtSource()
    } else {
      self = try await tracer.traceAtDestination()
    }
  }

  func checkSoundness() throws {
    guard isSound else {
      throw Failure.refused("NOT PROVEN: the two chains do not agree on packet \(packet.packet)")
    }
  }

  var summary: Words {
    let about: Words =
      "packet \(packet.packet), \(packet.messageType), \(packet.businessKey.quoted)"
    guard let last = steps.last else { return about }
    return "\(about); its last step on \(last.chain.quoted): \(last.step)"
  }
}

/// The packet that a foreign chain's evidence proves.
struct ForeignView: ProofView {
  let packet: String
  let messageType: String
  let body: ForeignValue?
  let provenBy: ForeignGrade

  init(_ proof: ForeignProof) {
    packet = "\(proof.packet.channel):\(proof.packet.sequence)"
    messageType = proof.packet.messageType
    body = StandardDocument.fields(of: proof.packet.body.octets, type: messageType)
    provenBy = proof.grade
  }

  private var bodyText: String { String(decoding: body?.json ?? [], as: UTF8.self) }

  var summary: Words {
    "packet \(packet) of a foreign chain, \(messageType), \(bodyText); proven by \(provenBy.words)"
  }

  func show() {
    Terminal.print(table: [
      ["packet", "\(packet), \(messageType)"], ["body", "\(bodyText)"],
      ["proven by", provenBy.words],
    ])
  }
}
