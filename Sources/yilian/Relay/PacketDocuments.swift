internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

/// Sends a file as one of the documents or queries that contracts declare.
struct SendDocument: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "document",
    abstract: "Sends a sealed document or query, such as voucher.report or policy.query.")

  @Argument(help: "The type of the message.")
  var type: String
  @Argument(help: "What both chains call it. A newer document replaces an older one of this key.")
  var name: String
  @Option(help: "The file to send; at most 2 MiB.")
  var file: String?
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    let type = try choice(type, "TYPE", of: RelayContract.documentTypeNames)
    try await withLedger(connection) { ledger in
      try await crossing.send(
        document: file.map { try Files.read(URL(filePath: $0)) } ?? Array(name.utf8), type,
        key: name, by: connection.identity(), on: ledger, json: json)
    }
  }
}

/// Saves the content of a packet that came here.
struct OpenPacket: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "open", abstract: "Saves a notice or document that came for this member.")

  @Argument(help: "CHANNEL:SEQUENCE")
  var packet: PacketName
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "Write the content here.")
  var out: String

  func run() async throws {
    try await withLedger(connection) { ledger in
      let content = try await ledger.document(in: packet, for: connection.identity()).content
      try Files.write(content, to: URL(filePath: out), isSecret: true)
      Terminal.print("wrote \(content.count) bytes to \(out), commitment checked")
    }
  }
}

extension RemoteLedger {
  /// Opens the notice or document that a packet brought for a member.
  func document(
    in packet: PacketName, for identity: Identity
  ) async throws -> (type: String, content: [UInt8]) {
    let received = try await message(
      RelayReceivedPacket.self, of: RelayContract.received(packet.channel, packet.sequence)
    ).message?.packet
    guard let received, !RelayContract.isOfRecord(received),
      let content = try await content(
        ofPacket: packet.sequence, received: packet.channel, source: sourceSuite(of: received),
        by: identity, timeMs: nowMs())
    else {
      throw Failure.refused(
        "packet \(packet) brought no document for \(identity.member): records open with 'show'")
    }
    return (received.messageType, content)
  }

  /// A place without a chain commits in this chain's suite.
  private func sourceSuite(of packet: RelayPacket) async throws -> any CryptoSuite {
    let chain = try await trustedChain(Digest(packet.sourceChain.octets) ?? .zero).record
    return chain.flatMap { SuiteID(name: $0.suite) }?.suite ?? suite
  }
}
