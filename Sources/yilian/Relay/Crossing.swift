internal import ArgumentParser
internal import LedgerModel
internal import Wording
internal import Workflows

/// Over which channel something is done on another chain as well.
struct CrossingOptions: ParsableArguments {
  @Option(help: """
    The id of a channel to another chain. Acts on that chain as well: on both or on neither.
    """)
  var channel: String?

  @Option(help: "The recipient, a member of the other chain (with --channel).")
  var to: String?

  @Option(help: "Seconds within which the other chain must receive it (with --channel).")
  var timeoutSeconds: UInt64 = 3_600

  @Option(help: "The purpose, in a sentence (with --channel).")
  var why = "reimbursement"

  @Option(help: "The regulation or agreement that allows sending it (with --channel).")
  var policy = "default"

  func validate() throws {
    guard (channel == nil) == (to == nil) else {
      throw ValidationError("--channel and --to must be given together.")
    }
    try checkTimeout(seconds: timeoutSeconds)
  }

  /// `nil` without a channel.
  var value: Crossing? {
    guard let channel, let to else { return nil }
    var crossing = Crossing(over: channel, to: to)
    crossing.timeoutSeconds = timeoutSeconds
    crossing.purpose = why
    crossing.policy = policy
    return crossing
  }

  /// The same for a command that does nothing without a channel.
  func needed() throws -> Crossing {
    guard let value else {
      throw Failure.usage("name the channel with --channel, and the recipient there with --to")
    }
    return value
  }
}

extension PacketName: ExpressibleByArgument {
  package init?(argument: String) { self.init(argument) }
}

/// A packet's --timeout-seconds: what terms of a channel can allow at most.
func checkTimeout(seconds: UInt64) throws {
  let most = Channel.timeoutMs.upperBound / 1_000
  guard 1...most ~= seconds else {
    throw ValidationError(
      "--timeout-seconds is \(seconds): use 1 to \(most), and no more than the channel's terms "
        + "allow ('yilian channel status').")
  }
}
