internal import ArgumentParser
internal import BuiltinContracts
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

/// Follows a packet over both chains.
struct TracePacket: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "trace",
    abstract: "Shows how a packet passed both chains, each step proven.",
    discussion: """
      Each chain proves what happened on it. The command then checks that the two agree on the \
      packet's bytes, on the header that proved it, on the records of re-encryption and on the \
      outcome. It also shows calls of routers that were refused meanwhile. Without a member's \
      key of the other chain, it shows this chain's steps and what is public there. Exit code 1 if \
      the chains disagree.
      """)

  @Argument(help: "The message between chains, as CHANNEL:SEQUENCE; 'packet list' shows them.")
  var packet: PacketName

  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var otherChain: OtherChainOptions
  @OptionGroup var direction: DirectionOptions

  @Option(help: "Write the proof of both chains here; check it offline with 'yilian verify'.")
  var bundle: String?

  @Flag(help: .json) var json = false

  func run(on ledger: RemoteLedger) async throws {
    let terms = try await ledger.existingTerms(packet.channel)
    guard !terms.leadsToPlace else {
      throw Failure.usage(
        "\(terms.place) is a system without a chain: see 'yilian packet show \(packet)'")
    }
    let remote = terms.remoteChain.octets
    try await withOther(otherChain, of: remote, beside: connection.dir) { other in
      guard let other else {
        throw Failure.usage("name the other chain with --other DIR, or --other URL GENESIS")
      }
      let source = AskedFacts(direction.received ? other : ledger)
      let destination = AskedFacts(direction.received ? ledger : other)
      let tracer = PacketTracer(name: packet, source: source, destination: destination)
      let trace = try await trace(with: tracer, seesBoth: maySee(other))
      if json { try Terminal.json(trace) } else { trace.show() }
      if let bundle {
        let size = try save(
          source.proofs, destination.proofs, isWhole: trace.closedSide == nil,
          to: URL(filePath: bundle))
        if !json { Terminal.print("proof", "\(bundle), \(size) bytes") }
      }
      guard trace.isSound else {
        throw Failure.refused("the two chains do not agree on packet \(packet)")
      }
    }
  }

  /// Whether a key at hand may see the packet on the other chain.
  private func maySee(_ other: RemoteLedger) async throws -> Bool {
    let there =
      direction.received
      ? RelayContract.sent(packet.channel, packet.sequence)
      : RelayContract.received(packet.channel, packet.sequence)
    do {
      _ = try await other.value(of: there)
      return true
    } catch {
      guard case .node(.refused) = error, !error.isOutage else { throw error }
      return false
    }
  }

  private func trace(with tracer: PacketTracer, seesBoth: Bool) async throws -> PacketTrace {
    if seesBoth { return try await tracer.trace() }
    return try await direction.received ? tracer.traceAtDestination() : tracer.traceAtSource()
  }

  private func save(
    _ source: WireChainProofs, _ destination: WireChainProofs, isWhole: Bool, to file: URL
  ) throws -> Int {
    var proof = WirePacketProof()
    proof.format = isWhole ? 1 : WirePacketProof.oneSideFormat
    proof.channel = packet.channel
    proof.sequence = packet.sequence
    proof.source = source
    proof.destination = destination
    let bytes = proof.encoded
    try Files.write(bytes, to: file, isSecret: true)
    return bytes.count
  }
}

extension WirePacketProof {
  /// The format of a proof that has the packet's own record on one chain only.
  static let oneSideFormat: UInt32 = 2
}
