internal import ArgumentParser
internal import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

struct SendPacket: SessionCommand {
  static let configuration = CommandConfiguration(
    commandName: "send",
    abstract: "Sends an encrypted notice to a member of the channel's other chain."
  )

  @OptionGroup var connection: ConnectionOptions
  @Argument(help: "The channel's id.")
  var channel: String
  @Option(help: "The member of the other chain who can open it.")
  var to: String
  @Option(help: "The file to send; at most 2 MiB.")
  var file: String
  @Option(help: "A unique name for the notice, such as a case number.")
  var businessKey: String
  @Option(help: "The code of the administrative matter (事项编码).")
  var matter = "notice"
  @Option(help: "The purpose, in a sentence.")
  var purpose = "information"
  @Option(help: "A name of your choice for the regulation or agreement that allows sending it.")
  var policy = "default"
  @Option(help: "Seconds within which it must be received.")
  var timeoutSeconds: UInt64 = 3_600
  @Flag(help: .json) var json = false

  func validate() throws { try checkTimeout(seconds: timeoutSeconds) }

  func run(in session: Session) async throws {
    let content = try Files.read(URL(filePath: file), atMost: Self.contentMax)
    var crossing = Crossing(over: channel, to: to)
    crossing.timeoutSeconds = timeoutSeconds
    crossing.purpose = purpose
    crossing.policy = policy
    let (name, height) = try await session.send(
      session.notice(content, matter: matter, key: businessKey, over: crossing))
    if json {
      try Terminal.json(["packet": "\(name)", "height": "\(height)"])
    } else {
      Terminal.print("sent packet \(name) at height \(height)")
    }
  }

  /// Room for the nonce, the blinding and the tag.
  private static let contentMax = Limits.attachmentBytes - 128
}
