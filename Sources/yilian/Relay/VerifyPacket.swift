internal import ArgumentParser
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

  @Option(help: """
    The genesis document of the chain that sent the packet, unless it is Fabric or FISCO BCOS.
    """)
  var source: String?

  @Option(help: "The genesis document of the chain that received it.")
  var destination: String

  @Flag(help: .json) var json = false

  func run() async throws {
    do {
      let own = try Genesis(file: URL(filePath: destination))
      let bytes = try ProofFile.bytes(at: file)
      if let foreign = try ForeignProof(saved: bytes, genesis: own) {
        return try show(ForeignView(foreign))
      }
      let proof = try read(bytes)
      guard let source else {
        throw Failure.usage("name the genesis document of the packet's source with --source")
      }
      let trace = try await PacketTrace(
        proof, named: file, source: facts(proof.source, source),
        destination: facts(proof.destination, destination))
      try show(trace)
      try trace.checkSoundness()
    } catch {
      throw Failure(error)
    }
  }

  private func show(_ view: some ProofView) throws {
    if json { try Terminal.json(view) } else { view.show() }
  }

  private func read(_ bytes: [UInt8]) throws -> WirePacketProof {
    do {
      return try WirePacketProof(strict: bytes, limit: Limits.bundleBytes)
    } catch {
      throw Failure.refused("NOT PROVEN: \(file): \(ModelFault.wire(error))")
    }
  }

  private func facts(_ proofs: WireChainProofs, _ path: String) throws -> KeptFacts {
    let genesis = try Genesis(file: URL(filePath: path))
    do throws(ProofFault) {
      return try KeptFacts(proofs, genesis: genesis, by: LightVerifier(genesis: genesis))
    } catch {
      throw Failure.refused(
        "NOT PROVEN: the part of \(genesis.name) in \(file): \(error); check that \(path) is the "
          + "right genesis document")
    }
  }
}
