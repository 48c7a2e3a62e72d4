internal import ArgumentParser
internal import BuiltinContracts
internal import ForeignChains
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

/// Checks the saved proof of a packet offline: with nothing but the genesis documents.
struct VerifyPacket: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "verify",
    abstract: "Checks a packet's saved proof offline; exit code 0 only if all of it is proven.",
    discussion: "Refused calls are not in the file, since a node cannot prove where they are.")

  @Argument(help: "The proof, from 'yilian packet trace --bundle' or from --evidence.")
  var file: String

  @Option(help: "The genesis document of the chain that sent the packet, unless that is foreign.")
  var source: String?

  @Option(help: "The genesis document of the chain that received it.")
  var destination: String

  @Flag(help: .json) var json = false

  func run() async throws {
    do {
      let own = try Genesis(file: URL(filePath: destination))
      if let foreign = try ForeignProof(saved: Files.read(URL(filePath: file)), genesis: own) {
        return try show(foreign)
      }
      let proof = try read()
      guard let source else {
        throw Failure.usage("name the genesis document of the packet's source with --source")
      }
      guard let name = PacketName(argument: "\(proof.channel):\(proof.sequence)") else {
        throw Failure.refused("NOT PROVEN: \(file) does not name a packet")
      }
      let tracer = PacketTracer(
        name: name, source: try facts(proof.source, source),
        destination: try facts(proof.destination, destination))
      let trace = try await trace(with: tracer, format: proof.format)
      if json { try Terminal.json(trace) } else { trace.show() }
      guard trace.isSound else {
        throw Failure.refused("NOT PROVEN: the two chains do not agree on packet \(name)")
      }
    } catch {
      throw Failure(error)
    }
  }

  private func trace(with tracer: PacketTracer, format: UInt32) async throws -> PacketTrace {
    guard format == WirePacketProof.oneSideFormat else { return try await tracer.trace() }
    let sentAt = RelayContract.sent(tracer.name.channel, tracer.name.sequence)
    let hasSource = (try? await tracer.source.trail(of: sentAt)) != nil
    return try await hasSource ? tracer.traceAtSource() : tracer.traceAtDestination()
  }

  private struct ForeignView: Encodable {
    let packet: String
    let messageType: String
    let body: ForeignValue?
    let provenBy: ForeignGrade
  }

  private func show(_ proof: ForeignProof) throws {
    let packet = proof.packet
    let view = ForeignView(
      packet: "\(packet.channel):\(packet.sequence)", messageType: packet.messageType,
      body: StandardDocument.fields(of: packet.body.octets, type: packet.messageType),
      provenBy: proof.grade)
    if json { return try Terminal.json(view) }
    Terminal.print(table: [
      ["packet", "\(view.packet), \(view.messageType)"],
      ["body", "\(String(decoding: view.body?.json ?? [], as: UTF8.self))"],
      ["proven by", proof.grade.words],
    ])
  }

  private func read() throws -> WirePacketProof {
    let proof: WirePacketProof
    do {
      proof = try WirePacketProof(
        strict: Files.read(URL(filePath: file)), limit: Limits.bundleBytes)
    } catch let fault as WireFault {
      throw Failure.refused("NOT PROVEN: \(file): \(ModelFault.wire(fault))")
    }
    guard 1...WirePacketProof.oneSideFormat ~= proof.format else {
      throw Failure.refused(
        "NOT PROVEN: \(file) has format \(proof.format): this version reads formats 1 and 2")
    }
    return proof
  }

  private func facts(_ proofs: WireChainProofs, _ path: String) throws -> KeptFacts {
    let genesis = try Genesis(file: URL(filePath: path))
    do throws(ProofFault) {
      return try KeptFacts(proofs, genesis: genesis)
    } catch {
      throw Failure.refused(
        "NOT PROVEN: the part of \(genesis.name) in \(file): \(error); check that \(path) is the "
          + "right genesis document")
    }
  }
}
