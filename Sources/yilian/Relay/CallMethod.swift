internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// Calls a method of another chain as the member that one is there.
struct CallMethod: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "call",
    abstract:
      "Calls a method on the channel's other chain, as the member that the caller is there.",
    discussion: """
      The member who acts must be recognised there as the member in --to ('yilian identity'), with \
      the method in the statement's scope. If the method refuses, 'yilian packet show' shows its \
      code.
      """)

  @Argument(help: "The method, such as invoice.print.")
  var method: String
  @Argument(help: #"Its arguments as JSON, such as '{"code": "46060225", "number": "1"}'."#)
  var arguments: String
  @Option(help: "A unique name for the call. (default: random)")
  var id: String?
  @OptionGroup var crossing: CrossingOptions
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func validate() throws {
    guard crossing.channel != nil else {
      throw ValidationError("Name the channel with --channel and the member there with --to.")
    }
  }

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity()
      guard let type = Self.arguments(of: method) else {
        throw Failure.usage(
          "'\(method)' cannot be called: use \(RelayContract.callable.joined(separator: ", "))")
      }
      var call = RelayMemberCall()
      call.id = id ?? randomBytes(12).hex
      do {
        call.arguments = try type.init(jsonString: arguments).encoded.data
      } catch {
        throw Failure.usage(
          "the arguments of \(method) are not the JSON of a \(type.protoMessageName) (\(error)): "
            + "the contract's .proto file names its fields")
      }
      let parts = method.split(separator: ".", maxSplits: 1).map(String.init)
      (call.contract, call.method) = (parts[0], parts[1])
      call.key = try await ledger.member(identity.member).signingKey.data
      guard let packet = crossing.packet("member.call", call) else { return }
      try await cross(
        packet, content: nil, by: identity, on: ledger, done: "sent call \(call.id) of \(method)",
        json: json)
    }
  }

  /// The argument message of a method that can be called.
  static func arguments(of name: String) -> (any Message.Type)? {
    let parts = name.split(separator: ".", maxSplits: 1).map(String.init)
    guard RelayContract.callable.contains(name), parts.count == 2 else { return nil }
    return BuiltinContracts.all.first { $0.name == parts[0] }?.method(parts[1])?.arguments
  }
}
