internal import ArgumentParser
internal import Cryptography
internal import Wording
internal import Workflows

/// Calls a method of another chain as the member that one is there.
struct CallMethod: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "call",
    abstract:
      "Calls a method on the channel's other chain, as the member that the caller is there.",
    discussion: """
      The acting member must be recognised there as the member in --to ('yilian identity'), with \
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
  @Flag(help: .json) var json = false

  func validate() throws {
    guard crossing.channel != nil else {
      throw ValidationError("Name the channel with --channel and the member there with --to.")
    }
  }

  func run() async throws {
    let id = id ?? randomBytes(12).hex
    try await connection.act { session in
      let plan = try await session.callAbroad(
        method, json: arguments, id: id, over: crossing.needed())
      try await perform(plan, in: session, done: "sent call \(id) of \(method)", json: json)
    }
  }
}
