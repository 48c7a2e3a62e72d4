internal import ArgumentParser
internal import ForeignChains
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

struct ChannelCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "channel",
    abstract: "Opens and closes channels to other chains, and shows their status.",
    subcommands: [
      ListChannels.self, OpenChannel.self, CloseChannel.self, ShowChannel.self, CompareChannel.self,
      ListDisclosures.self,
    ])
}

/// A joint decision that opens a channel, or changes its terms.
struct OpenChannel: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "open",
    abstract: "Opens a channel to another chain, or changes its terms: proposes or votes.",
    discussion: """
      Each of the two chains decides for itself, under the same id. Terms that are not given stay \
      as they are, so this also reopens a closed channel. With --dir, all governors whose keys \
      are in the folder vote; with --as or --key, only that member votes. The governors of other \
      organisations vote with the same command. The same decision accepts the ranges of invoices \
      that the other chain records. If both chains record the same range, no channel is opened.
      """)

  @Argument(help: "The channel's id, the same on both chains.")
  var id: String

  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var options: TermsOptions
  @OptionGroup var other: OtherChainOptions

  @Option(help: "Hours for voting, by the chain's clock.")
  var deadline: UInt64 = 168

  @Flag(help: .json) var json = false

  func run() async throws {
    try check(deadline: deadline)
    try await withLedger(connection) { ledger in
      let change = try options.change()
      let former = try await ledger.terms(id).terms
      let terms = try change.terms(id, former, of: ledger.genesis)
      let ending = (former?.grounds ?? []).filter { !terms.grounds.contains($0) }.map(\.words)
      let isCompared = options.chain != nil || !other.other.isEmpty
      var registers = isCompared ? try await missingRegisters(of: terms, on: ledger) : []
      if let root = change.trustRoot {
        registers = try await ledger.registers(for: root, over: terms)
      }
      let ceded = try await ceded(by: registers, on: ledger)
      let decision = try await JointDecision(on: ledger, json: json).set(
        terms, with: registers, hours: deadline
      ) {
        if !json { TermsView(terms).show() }
        for rule in ending where !json { Terminal.print("ends", rule) }
        for register in registers where !json { Terminal.print(register.words) }
        return try await connection.governors(on: ledger)
      }
      try show(terms, decision, ceded: ceded, ending: ending, json: json)
    }
  }

  /// Lists the invoices that this chain recorded in the ranges that it is about to accept.
  private func ceded(by registers: [WireRegister], on ledger: RemoteLedger) async throws
    -> CededInvoices?
  {
    guard !registers.isEmpty else { return nil }
    let own = try await ledger.registers().registers
    guard CededInvoices.arePossible(by: registers, among: own) else { return nil }
    let tell: (Words) -> Void = { json ? Terminal.error($0) : Terminal.print($0) }
    if connection.namesMember {
      let member = try await ledger.member(connection.identity().member)
      guard member.roles.contains(ExportOptions.auditor) || !member.wrappedIndexKey.isEmpty else {
        tell(
          "not checked: this chain may have recorded invoices in the other chain's ranges. Only an "
            + "auditor or an index-key holder sees them")
        return nil
      }
    }
    let ceded = try await CededInvoices(by: registers, among: own, on: ledger)
    guard ceded.count > 0 else { return ceded }
    for name in ceded.names where !json { Terminal.print("ceded", "invoice/\(name)") }
    tell(
      try await ledger.hasReservations()
        ? "\(ceded.count) invoices of this chain are in the other chain's ranges: they cannot be "
          + "reimbursed here until that chain shares them"
        : "\(ceded.count) invoices of this chain are in the other chain's ranges: protocol "
          + "version 1 lets both chains reimburse them")
    return ceded
  }

  /// Ranges that the other chain records and this one does not know of: as that chain has them now
  /// or, if none of its nodes is named, as it began.
  private func missingRegisters(
    of terms: WireChannelRecord, on ledger: RemoteLedger
  ) async throws -> [WireRegister] {
    guard !terms.leadsToPlace else { return [] }
    let own = try await ledger.registers().registers
    return try await withOther(other, of: terms.remoteChain.octets, beside: connection.dir) {
      if let other = $0 {
        return try await own.following(
          other.registers().registers, of: other.genesis, on: ledger.genesis)
      }
      guard let chain = options.chain else { return [] }
      let genesis = try Genesis(
        document: Files.read(URL(filePath: chain), atMost: Limits.genesisBytes))
      return try own.following(genesis.registers, of: genesis, on: ledger.genesis)
    }
  }
}

/// A joint decision that closes a channel.
struct CloseChannel: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "close",
    abstract: "Closes a channel by governance proposal; packets under way are settled.")

  @Argument(help: "The channel's id.")
  var id: String

  @OptionGroup var connection: ConnectionOptions

  @Option(help: "Hours for voting, by the chain's clock.")
  var deadline: UInt64 = 168

  @Flag(help: .json) var json = false

  func run() async throws {
    try check(deadline: deadline)
    try await withLedger(connection) { ledger in
      let (terms, decision) = try await JointDecision(on: ledger, json: json).close(
        channel: id, hours: deadline
      ) { terms in
        if !json { TermsView(terms).show() }
        return try await connection.governors(on: ledger)
      }
      try show(terms, decision, json: json)
    }
  }
}

/// What two chains send each other on a channel; all that is not named stays.
struct TermsOptions: ParsableArguments {
  @Option(help: "The other chain's genesis document (for a new channel).")
  var chain: String?

  @Option(help: "The name of a system without a chain (for a new channel to it).")
  var place: String?

  @Option(help: "With --place: the member of this chain that acts for the external system.")
  var gateway: String?

  @Option(help: """
    A JSON file with the trusted signers of a Fabric or FISCO BCOS chain, and a mapping of its \
    fields.
    """)
  var trustRoot: String?

  @Option(parsing: .upToNextOption, help: "Types of messages. (new channel: all known types)")
  var types: [String] = []

  @Option(help: """
    Maximum number of messages from here that await their answer, 1 to 4096. (new channel: 1024)
    """)
  var window: UInt32?

  @Option(help: "Maximum hours until a packet times out, 1 to 8784. (new channel: 168)")
  var maxTimeoutHours: UInt64?

  @Option(help: """
    The cryptography that protects content between routers: sm, intl or nist. (new channel: \
    intl)
    """)
  var mechanism: String?

  @Option(
    parsing: .upToNextOption,
    help: "Members of this chain with the role router, who may open content on its way.")
  var carriers: [String] = []

  @Option(
    parsing: .upToNextOption, help: "Key files of the other chain's routers: their public part.")
  var remoteRouters: [String] = []

  @Option(
    parsing: .upToNextOption,
    help: """
      MEMBER REGION PURPOSE: a member of the other chain who may request invoices of a region (0 \
      for all) without asking their owners. It replaces the former sharing rules.
      """)
  var release: [String] = []

  @Flag(
    inversion: .prefixedNo,
    help: "The sharing rules release an invoice only on its payer's application.")
  var onApplication: Bool?

  @Option(
    parsing: .upToNextOption,
    help: """
      KIND MEMBER REGION PURPOSE: routers forward these records of a region (0 for all) to a \
      member of the other chain. It replaces the former sharing rules; 'none' ends forwarding.
      """)
  var forward: [String] = []

  func change() throws -> ChannelChange {
    guard release.count.isMultiple(of: 3) else {
      throw Failure.usage("--release needs a member, a region and a purpose")
    }
    guard forward.count.isMultiple(of: 4) || forward == ["none"] else {
      throw Failure.usage("--forward needs a kind, a member, a region and a purpose")
    }
    var change = ChannelChange()
    change.chain = try chain.map {
      try Genesis(document: Files.read(URL(filePath: $0), atMost: Limits.genesisBytes))
    }
    change.place = place
    change.gateway = gateway
    change.trustRoot = try trustRoot.map { try TrustRoot(file: URL(filePath: $0)) }
    change.types = types
    change.onApplication = onApplication
    change.window = window
    change.maxTimeoutHours = maxTimeoutHours
    change.mechanism = mechanism
    change.carriers = carriers
    change.remoteRouters = remoteRouters
    if !release.isEmpty {
      change.releases = release.chunks(of: 3).map { rule(RecordKinds.invoice, $0) }
    }
    if !forward.isEmpty {
      change.forwarded = try forward.chunks(of: 4).filter { $0.count == 4 }.map {
        rule(try choice($0[0], "--forward", of: RecordKinds.forwarded), Array($0[1...]))
      }
    }
    return change
  }

  /// - Parameter words: Recipient, region and purpose.
  private func rule(_ kind: String, _ words: [String]) -> WireGround {
    .init(kind, to: words[0], region: words[1] == "0" ? "" : words[1], purpose: words[2])
  }
}

/// Shows what became of a channel's terms.
private func show(
  _ terms: WireChannelRecord, _ decision: DecisionView?, ceded: CededInvoices? = nil,
  ending: [Words] = [], json: Bool
) throws {
  var view = TermsView(terms)
  view.ceded = ceded
  view.ending = ending.isEmpty ? nil : ending
  view.decision = decision
  if json { return try Terminal.json(view) }
  if let missing = decision?.missing { Terminal.print(missing) }
  guard decision == nil else { return }
  view.show()
  Terminal.print("these terms are already in force")
}
