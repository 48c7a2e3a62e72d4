internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

struct IdentityCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "identity",
    abstract: "Recognises members of other chains as members of this one.",
    subcommands: [
      StateIdentity.self, RecogniseIdentity.self, RevokeIdentity.self, ShowIdentity.self,
      ListIdentities.self,
    ])
}

/// A statement with the signatures that it has so far, in a file that members pass on.
struct StatementFile {
  let message: RelayRecognise

  init(_ message: RelayRecognise) { self.message = message }

  init(_ path: String) throws {
    do {
      let text = String(decoding: try Files.read(URL(filePath: path)), as: UTF8.self)
      message = try RelayRecognise(jsonString: text)
    } catch let fault as LayoutFault {
      throw fault
    } catch {
      throw Failure.usage("\(path) is not a statement: 'yilian identity statement' writes one")
    }
  }

  func statement(in path: String) throws -> RelayIdentityStatement {
    do {
      return try RelayIdentityStatement(
        strict: message.statement.octets, limit: Limits.argumentBytes)
    } catch {
      throw Failure.usage("\(path) is not a statement: 'yilian identity statement' writes one")
    }
  }

  func write(to path: String) throws {
    var options = JSONEncodingOptions()
    options.preserveProtoFieldNames = true
    let text = try message.jsonString(options: options) + "\n"
    try Files.write(Array(text.utf8), to: URL(filePath: path))
  }
}

/// The first of two signatures: of the member that will act on the other chain.
struct StateIdentity: SessionCommand {
  static let configuration = CommandConfiguration(
    commandName: "statement",
    abstract: "Signs a statement that this member is a certain member of another chain.",
    discussion: """
      That member accepts the file there with 'yilian identity recognise FILE'. Then 'yilian \
      packet call' calls methods there as that member.
      """)

  @Argument(help: "The member of the other chain.")
  var member: String
  @Option(help: "A channel to the other chain.")
  var channel: String
  @Option(
    parsing: .upToNextOption, help: "Methods that may be called, such as invoice.lock.")
  var scope: [String]
  @Option(help: "Days for which the statement is valid from now on, 1 to 366.")
  var days: UInt64 = 365
  @Option(help: "The file to write.")
  var out: String
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var otherChain: OtherChainOptions
  @Flag(help: .json) var json = false

  func validate() throws {
    guard 1...366 ~= days else { throw ValidationError("--days is \(days): use 1 to 366.") }
    if let unknown = scope.first(where: { !RelayContract.callable.contains($0) }) {
      throw ValidationError(
        "--scope names '\(unknown)': use \(RelayContract.callable.joined(separator: ", ")).")
    }
  }

  func run(in session: Session) async throws {
    let chain = try await session.ledger.existingTerms(channel).remoteChain.octets
    try await withOther(otherChain, of: chain, beside: connection.dir) { other in
      guard let other else { throw Failure.otherChainMissing(chain) }
      let (statement, message) = try await session.state(
        being: member, on: other, scope: scope, days: days)
      try StatementFile(message).write(to: out)
      let view = StatementView(statement)
      if json { return try Terminal.json(view) }
      view.show()
      Terminal.print(
        "signed by \(statement.remoteMember) in \(out): \(member) accepts it on "
          + "\(other.genesis.name) with 'yilian identity recognise \(out)'")
    }
  }
}

/// The second signature, and the call that makes the statement count.
struct RecogniseIdentity: SessionCommand {
  static let configuration = CommandConfiguration(
    commandName: "recognise",
    abstract: "Accepts a statement about this member: signs and submits it.",
    discussion: """
      The other member's key is proven against a header of the other chain. With --dir, a router \
      whose key is in the folder brings the newest header. Without one, the command waits until a \
      router brings it with a packet.
      """)

  @Argument(help: "The statement's file, signed by the member of the other chain.")
  var file: String
  @Option(help: "Seconds to wait for a header if no router's key is here.")
  var wait: UInt64 = 60
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var otherChain: OtherChainOptions
  @Flag(help: .json) var json = false

  func run(in session: Session) async throws {
    let signed = try StatementFile(file)
    let statement = try signed.statement(in: file)
    guard statement.localMember == session.identity.member else {
      throw Failure.usage(
        "\(file) is about \(statement.localMember): only that member can accept it")
    }
    if !json { StatementView(statement).show() }
    let chain = statement.remoteChain.octets
    let plan = try await withOther(otherChain, of: chain, beside: connection.dir) { other in
      guard let other else { throw Failure.otherChainMissing(chain) }
      return try await session.recognise(
        signed.message, of: statement.remoteMember, on: other,
        router: connection.router(on: session.ledger), waitSeconds: wait)
    }
    let done: Words = "\(statement.remoteMember) is recognised as \(statement.localMember)"
    try await perform(plan, in: session, done: done, json: json)
  }
}

extension Failure {
  static func otherChainMissing(_ chain: [UInt8]) -> Failure {
    .usage("chain \(chain.hex) is not found: name it with --other DIR, or --other URL GENESIS")
  }
}

extension ConnectionOptions {
  /// A router of this chain whose key is in the folder, if there is one.
  func router(on ledger: RemoteLedger) async throws -> Identity? {
    guard let dir else { return nil }
    let folder = NetworkFolder(dir)
    for id in try folder.readManifest().members {
      let member = try await ledger.member(id)
      guard member.roles.contains(RelayContract.router), !member.isSuspended else { continue }
      return try Identity.open(folder.key(of: id), passphrase: folder.passphrase)
    }
    return nil
  }
}
