internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

/// Shows which member a member of another chain acts as.
struct ShowIdentity: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "show",
    abstract: "Shows as which member here a member of another chain is recognised, proven.")

  @Argument(help: "The member of the other chain.")
  var member: String
  @Option(help: "A channel to the other chain.")
  var channel: String
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: .json) var json = false

  func run(on ledger: RemoteLedger) async throws {
    let terms = try await ledger.existingTerms(channel)
    let chain = terms.remoteChain.octets
    let (identity, header) = try await IdentityView.read(of: member, from: chain, on: ledger)
    guard let view = identity else {
      throw Failure.refused(
        "\(member) is not recognised here: proven at \(header.stateInWords)")
    }
    if json { try Terminal.json(view) } else { view.show() }
  }
}

/// Lists all members of other chains who are or were recognised.
struct ListIdentities: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "list",
    abstract: "Lists the members of other chains who are or were recognised here, each proven.",
    discussion: """
      The command searches the whole operation log, which takes time if the log is long. That the \
      list is complete is not proven.
      """)

  @OptionGroup var connection: ConnectionOptions
  @Flag(help: .json) var json = false

  func run(on ledger: RemoteLedger) async throws {
    var views: [IdentityView] = []
    for (chain, member) in try await names(on: ledger) {
      let view = try await IdentityView.read(of: member, from: chain, on: ledger).view
      if let view { views.append(view) }
    }
    if json { return try Terminal.json(views) }
    if views.isEmpty {
      Terminal.print("the node reports no member of another chain that was recognised here")
    }
    for view in views { view.show() }
  }

  /// In the order in which they were first recognised.
  private func names(
    on ledger: RemoteLedger
  ) async throws -> [(chain: [UInt8], member: String)] {
    var names: [(chain: [UInt8], member: String)] = []
    try await ledger.scan(
      [RelayContract.identity([], "").namespace], sinceMs: 0, progress: { _, _ in },
      each: { event in
        if event.sequence == 0, let name = RelayContract.identified(by: event.asset) {
          names.append(name)
        }
      })
    return names
  }
}

extension IdentityView {
  /// As whom a member of another chain is recognised here, proven; `nil` if nothing was ever said
  /// of it.
  /// - Returns: Also the height at which that is proven.
  fileprivate static func read(
    of member: String, from chain: [UInt8], on ledger: RemoteLedger
  ) async throws -> (view: IdentityView?, header: BlockHeader) {
    let (identity, answer) = try await ledger.identity(of: member, from: chain)
    guard let identity else { return (nil, answer.header) }
    var key: [UInt8]?
    if let newest = identity.recognitions.last {
      key = try await ledger.member(newest.statement.localMember).signingKey
    }
    let view = IdentityView(
      identity, of: member, from: chain, localKey: key, header: answer.header)
    return (view, answer.header)
  }
}
