internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerClient
internal import Wire
internal import Wording
internal import Workflows

/// Ends a recognition, on this chain or on the other.
struct RevokeIdentity: SessionCommand {
  static let configuration = CommandConfiguration(
    commandName: "revoke",
    abstract: "Revokes the recognition of a member of another chain.",
    discussion: """
      With MEMBER, this chain no longer recognises that member of the other chain as the acting \
      member, or as a member of its organisation if a governor acts. With --to, a packet makes the \
      other chain no longer recognise the acting member.
      """)

  @Argument(help: "The member of the other chain.")
  var member: String?
  @Option(help: "A channel to the other chain.")
  var channel: String
  @Option(help: "Without MEMBER: the packet's recipient, any member of the other chain.")
  var to: String?
  @Option(help: "Without MEMBER: the newest signed version. (default: the newest recognised one)")
  var signed: UInt32?
  @Option(help: "Seconds within which the other chain must receive the packet.")
  var timeoutSeconds: UInt64 = 3_600
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var otherChain: OtherChainOptions
  @Flag(help: .json) var json = false

  func validate() throws {
    guard (member == nil) != (to == nil) else {
      throw ValidationError(
        "Give either MEMBER, who is recognised here, or --to, the recipient of a packet.")
    }
    try checkTimeout(seconds: timeoutSeconds)
  }

  func run(in session: Session) async throws {
    let terms = try await session.ledger.existingTerms(channel)
    if let member {
      let plan = session.revokeRecognition(of: member, terms)
      return try await perform(
        plan, in: session, done: "\(member) is no longer recognised", json: json)
    }
    let version =
      if let signed { signed } else { try await recognised(session.identity.member, terms) }
    var crossing = Crossing(over: channel, to: to ?? "")
    crossing.timeoutSeconds = timeoutSeconds
    crossing.purpose = "identity"
    try await perform(
      session.revokeStatements(upTo: version, over: crossing), in: session,
      done: "sent the revocation of statements up to version \(version)", json: json)
  }

  /// The newest version that the other chain knows.
  private func recognised(_ member: String, _ terms: WireChannelRecord) async throws -> UInt32 {
    let chain = terms.remoteChain.octets
    let version = try await withOther(otherChain, of: chain, beside: connection.dir) { other in
      guard let other else { throw Failure.otherChainMissing(chain) }
      return try await other.identity(of: member, from: terms.localChain.octets).identity?.version
    }
    guard let version else {
      throw Failure.refused("\(member) was never recognised there: there is nothing to revoke")
    }
    return version
  }
}
