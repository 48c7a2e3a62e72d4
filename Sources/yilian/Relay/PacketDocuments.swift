internal import ArgumentParser
internal import BuiltinContracts
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

/// Sends a file as one of the documents or queries that contracts declare.
struct SendDocument: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "document",
    abstract: "Sends an encrypted document or query, such as voucher.report or policy.query.")

  @Argument(help: "The type of the message.")
  var type: String
  @Argument(
    help: "The document's key on both chains. A newer document replaces an older one of this key.")
  var name: String
  @Option(help: "The file to send; at most 2 MiB.")
  var file: String?
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions
  @Flag(help: .json) var json = false

  func run() async throws {
    let uploads = ["settlement.upload", "settlement.revoke"]
    let type = try choice(type, "TYPE", of: RelayContract.documentTypeNames + uploads)
    guard !uploads.contains(type) else {
      return try await connection.act { session in
        let plan = try await session.upload(
          settlement: name, revokes: type == uploads[1], over: crossing.needed())
        try await perform(plan, in: session, done: "forwarded \(name)", json: json)
      }
    }
    let content =
      try file.map { try Files.read(URL(filePath: $0), atMost: Limits.attachmentBytes) }
      ?? Array(name.utf8)
    try await connection.act { session in
      let plan = try await session.document(content, type, key: name, over: crossing.needed())
      try await perform(plan, in: session, done: "forwarded \(name)", json: json)
    }
  }
}

/// Saves the content of a packet that came here.
struct OpenPacket: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "open", abstract: "Saves a notice or document that arrived for this member.")

  @Argument(help: "The message between chains, as CHANNEL:SEQUENCE; 'packet list' shows them.")
  var packet: PacketName
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var opening: OpeningOptions
  @Option(help: "Write the content here.")
  var out: String
  @OptionGroup var foreign: EvidenceOptions

  func run(on ledger: RemoteLedger) async throws {
    let identity = try connection.identity()
    let (_, content, proof) = try await ledger.document(
      in: packet, for: identity, timeMs: nowMs(),
      because: opening.reason("packet open", by: identity))
    try Files.write(content, to: URL(filePath: out), isSecret: true)
    Terminal.print("wrote \(content.count) bytes to \(out), commitment checked")
    if let proof { Terminal.print("proven by", proof.grade.words) }
    try await foreign.save(proof, on: ledger, by: identity)
  }
}
