internal import ArgumentParser
internal import Clocks
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

struct UpgradeChain: LedgerCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "upgrade",
    abstract: "Moves this chain to the newest protocol version with all safeguards.",
    discussion: """
      Payments and readings under a consent wait for version 4 and the safeguards. The command \
      first lists what people must prepare. It then decides the version, the safeguards, and the \
      message types of each channel whose other chain has moved. With --dir, all governors whose \
      keys are in the folder vote; otherwise each governor runs it. It is safe to repeat, and ends \
      with exit code 1 while the chain's move lacks votes. The move cannot be undone.
      """)

  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var other: OtherChainOptions
  @Flag(help: "A dry run (预演): lists what people must prepare, and proposes nothing.")
  var rehearse: Bool = false
  @Option(help: "Hours for voting, by the chain's clock.")
  var deadline: UInt64 = 168
  @Flag(help: .json) var json: Bool = false

  private struct View: Encodable {
    var preparations: [Words]
    /// Whether payments wait. A chain of version 4 pays.
    var needsUpgrade: Bool
    var rulesVersion: UInt64 = 0
    /// The decision that lacks votes.
    var decision: DecisionView?
    /// The channels that still lack message types.
    var waiting: [Words] = []
  }

  func run(on ledger: RemoteLedger) async throws {
    try check(deadline: deadline)
    var view = try await prepare(on: ledger)
    if !rehearse {
      let upgrade = ChainUpgrade(
        JointDecision(on: ledger, json: json), by: try await connection.governors(on: ledger),
        hours: deadline)
      view.decision = try await upgrade.move()
      view.needsUpgrade = try await ledger.settings().needsUpgrade
      if !view.needsUpgrade { view.waiting = try await openChannels(by: upgrade) }
    }
    view.rulesVersion = try await ledger.settings().rulesVersion
    if json { try Terminal.json(view) } else { show(view) }
    if let missing = view.decision?.missing { throw Objection(missing) }
  }

  private func prepare(on ledger: RemoteLedger) async throws -> View {
    guard try await ledger.settings().needsUpgrade else {
      return View(preparations: [], needsUpgrade: false)
    }
    let keeper = try await keeper(on: ledger).map { identity in
      Session(ledger.asked(by: Asker(nowMs: nowMs) { identity }), as: identity, clock: .system)
    }
    let lines = try await UpgradePreparations(on: ledger, keeper: keeper).lines()
    if !json {
      Terminal.print("to prepare:")
      for line in lines { Terminal.print("- \(line)") }
    }
    return View(preparations: lines, needsUpgrade: true)
  }

  /// A member with the index key whose key is at hand.
  private func keeper(on ledger: RemoteLedger) async throws -> Identity? {
    guard let dir = connection.dir, !connection.namesMember else {
      return try await connection.keeper(on: ledger)
    }
    return try await NetworkFolder(dir).keeper(on: ledger)
  }

  /// A neighbour that does not answer keeps only its own channel waiting.
  private func openChannels(by upgrade: ChainUpgrade) async throws -> [Words] {
    try await upgrade.openChannels { id in
      try? await withOther(other, of: id, beside: connection.dir) {
        try await $0?.settings().rulesVersion
      }
    }
  }

  private func show(_ view: View) {
    guard !view.needsUpgrade else {
      if rehearse { Terminal.print("nothing was proposed: repeat this without --rehearse") }
      return
    }
    Terminal.print("the chain has protocol version \(view.rulesVersion) and all safeguards")
    for line in view.waiting { Terminal.print("waits: \(line)") }
    guard !view.preparations.isEmpty else { return }
    Terminal.print(
      "a linked chain reports its earlier papers and shares before its next order: a desk does "
        + "that by itself, and so does 'yilian claim report-earlier'")
  }
}
