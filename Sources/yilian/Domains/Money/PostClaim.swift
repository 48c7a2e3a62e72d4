internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import Wording
internal import Workflows

struct PostClaim: RecordCommand {
  static let configuration = CommandConfiguration(
    commandName: "post", abstract: "Posts the granted amount on the claim's invoices (入账).",
    discussion: """
      Each invoice gets a share in proportion to its remaining amount. Invoices of another chain \
      are posted there as well, over --channel; the claim can be approved once that chain has \
      agreed. Repeating is safe.
      """)

  @OptionGroup var name: RecordName<Claims>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions

  func run(in session: Session) async throws {
    let wasLeft = try await session.post(claim: name.record, over: crossing.value) {
      plan, share in
      let done: Words = "posted \(Fen(rawValue: share.fen)) yuan of \(share.invoiceName)"
      try await perform(plan, in: session, done: done, json: false)
    }
    if !wasLeft { Terminal.print("nothing is left to post") }
  }
}

struct ApproveClaim: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "approve", abstract: "Approves a reviewed claim (终审), and posts its invoices.",
    discussion: """
      A reviewer who may post does both for this chain's invoices, or neither. Otherwise run \
      'yilian claim post' first.
      """)

  @OptionGroup var name: RecordName<Claims>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var decision: StepOptions
  @OptionGroup var differences: DifferencesOption
  @OptionGroup var options: CallOptions

  func run() async throws {
    let done: Words = "\(name.record) is \(ClaimState.inWords("approved"))"
    try await options.run(connection, as: Claims.recorder, done: done) { session in
      try await options.plan(in: session) {
        try await $0.approve(claim: name.record, differences.added(to: decision.value))
      }
    }
  }
}

/// Tells finance what became of the money for its invoices (入账反馈).
struct FeedBackClaim: RecordCommand {
  static let configuration = CommandConfiguration(
    commandName: "feedback",
    abstract: "Notifies finance of the postings and the payment of a claim (入账反馈).",
    discussion: """
      Sends 'posting.feedback' under the claim's name, with the invoices that the other chain \
      recorded, and this chain's own. Send it again if the payment bounces.
      """)

  @OptionGroup var name: RecordName<Claims>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions
  @Flag(help: .json) var json = false

  func run(in session: Session) async throws {
    let plan = try await session.feedBack(claim: name.record, over: crossing.needed())
    try await perform(plan, in: session, done: "forwarded \(name.record)", json: json)
  }
}
