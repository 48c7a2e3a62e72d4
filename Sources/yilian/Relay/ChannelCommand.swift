internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

struct ChannelCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "channel",
    abstract: "Opens and closes channels to other chains, and shows their status.",
    subcommands: [OpenChannel.self, CloseChannel.self, ShowChannel.self])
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

  @Option(help: "Hours for voting, at block time.")
  var deadline: UInt64 = 168

  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
      let (before, answer) = try await ledger.terms(id)
      let terms = try options.terms(id, before, of: ledger.genesis)
      let isCompared = options.chain != nil || !other.other.isEmpty
      let registers = isCompared ? try await missingRegisters(of: terms, on: ledger) : []
      try await ledger.set(terms, before, answer, registers, deadline: deadline, json: json) {
        try await connection.governors(on: ledger)
      }
    }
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
      let genesis = try Genesis(document: Files.read(URL(filePath: chain)))
      return try own.following(genesis.registers, of: genesis, on: ledger.genesis)
    }
  }
}

/// A joint decision that closes a channel.
struct CloseChannel: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "close",
    abstract: "Closes a channel by joint decision; packets under way are settled.")

  @Argument(help: "The channel's id.")
  var id: String

  @OptionGroup var connection: ConnectionOptions

  @Option(help: "Hours for voting, at block time.")
  var deadline: UInt64 = 168

  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
      let (before, answer) = try await ledger.terms(id)
      guard var terms = before else { throw Failure.noChannel(id, answer.header) }
      terms.closed = true
      try await ledger.set(terms, before, answer, [], deadline: deadline, json: json) {
        try await connection.governors(on: ledger)
      }
    }
  }
}

/// What two chains send each other on a channel; all that is not named stays.
struct TermsOptions: ParsableArguments {
  @Option(help: "The other chain's genesis document (for a new channel).")
  var chain: String?

  @Option(help: "The name of a system without a chain (for a new channel to it).")
  var place: String?

  @Option(help: "With --place: the member of this chain who speaks for the system.")
  var gateway: String?

  @Option(parsing: .upToNextOption, help: "Types of messages. (new channel: all known types)")
  var types: [String] = []

  @Option(help: "Maximum number of packets under way from here, 1 to 4096. (new channel: 1024)")
  var window: UInt32?

  @Option(help: "Maximum hours until a packet times out, 1 to 8784. (new channel: 168)")
  var maxTimeoutHours: UInt64?

  @Option(help: "Suite of content between routers: sm, intl or nist. (new channel: intl)")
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
      MEMBER REGION PURPOSE: a member of the other chain who may request invoices of a region \
      (0 for all) without asking their owners. It replaces the former grounds.
      """)
  var release: [String] = []

  @Option(
    parsing: .upToNextOption,
    help: """
      KIND MEMBER REGION PURPOSE: routers forward these records of a region (0 for all) to a \
      member of the other chain. It replaces what was forwarded before; 'none' ends forwarding.
      """)
  var forward: [String] = []

  /// Terms that are open, from those that hold.
  func terms(
    _ id: String, _ before: WireChannelRecord?, of genesis: Genesis
  ) throws -> WireChannelRecord {
    var terms = try before ?? new(id, from: genesis)
    terms.closed = false
    if let chain, before != nil {
      let other = try Genesis(document: Files.read(URL(filePath: chain)))
      guard other.chainID.bytes == terms.remoteChain.octets else {
        throw Failure.usage(
          "channel \(id) leads to chain \(terms.remoteChain.octets.hex), not to \(other.name): "
            + "open one with another id")
      }
    }
    if !types.isEmpty { terms.messageTypes = types }
    if !release.isEmpty {
      guard release.count.isMultiple(of: 3) else {
        throw Failure.usage("--release needs a member, a region and a purpose")
      }
      terms.grounds.removeAll { $0.kind == RecordKinds.invoice }
      terms.grounds.insert(
        contentsOf: stride(from: 0, to: release.count, by: 3).map {
          Self.ground(RecordKinds.invoice, Array(release[$0...]))
        }, at: 0)
    }
    if !forward.isEmpty {
      guard forward.count.isMultiple(of: 4) || forward == ["none"] else {
        throw Failure.usage("--forward needs a kind, a member, a region and a purpose")
      }
      terms.grounds.removeAll { $0.kind != RecordKinds.invoice }
      terms.grounds += try stride(from: 0, to: forward.count - 1, by: 4).map {
        Self.ground(
          try choice(forward[$0], "--forward", of: RecordKinds.forwarded),
          Array(forward[($0 + 1)...]))
      }
    }
    if let window { terms.window = window }
    if let maxTimeoutHours {
      guard 1...8_784 ~= maxTimeoutHours else {
        throw Failure.usage(
          "--max-timeout-hours is \(maxTimeoutHours): use 1 to 8784 hours (366 days)")
      }
      terms.maxTimeoutMs = maxTimeoutHours * 3_600_000
    }
    if terms.leadsToPlace {
      try set(&terms)
      return terms
    }
    if let mechanism { terms.mechanism = mechanism }
    if !carriers.isEmpty { terms.carriers = carriers }
    if !remoteRouters.isEmpty {
      terms.remoteRouters = try remoteRouters.map {
        try WireRouterRecord(keyFile: URL(filePath: $0))
      }
    }
    for router in terms.remoteRouters {
      try router.check(mechanism: terms.mechanism)
    }
    return terms
  }

  /// - Parameter words: Recipient, region and purpose come first.
  private static func ground(_ kind: String, _ words: [String]) -> WireGround {
    WireGround.with {
      ($0.kind, $0.recipient, $0.purpose) = (kind, words[0], words[2])
      $0.region = words[1] == "0" ? "" : words[1]
    }
  }

  /// Terms of a channel to a place without a chain.
  private func set(_ terms: inout WireChannelRecord) throws {
    let ofRouters = [
      ("chain", chain != nil), ("mechanism", mechanism != nil), ("carriers", !carriers.isEmpty),
      ("remote-routers", !remoteRouters.isEmpty),
    ]
    if let named = ofRouters.first(where: \.1) {
      throw Failure.usage(
        "--\(named.0) is for channels to chains: with --place, give only --gateway")
    }
    if let place, place != terms.place {
      throw Failure.usage(
        "channel \(terms.id) leads to \(terms.place), not to \(place): open one with another id")
    }
    if let gateway {
      terms.gateway = gateway
      terms.carriers = [gateway]
    }
  }

  private func new(_ id: String, from genesis: Genesis) throws -> WireChannelRecord {
    var terms = WireChannelRecord()
    terms.id = id
    terms.localChain = genesis.chainID.bytes.data
    terms.messageTypes = Array(RelayContract.messageTypeNames.prefix(Channel.messageTypesMax))
    terms.window = 1_024
    terms.maxTimeoutMs = 168 * 3_600_000
    if let place {
      guard let gateway else {
        throw Failure.usage(
          "\(place) has no chain: name the member who speaks for it with --gateway MEMBER")
      }
      terms.lead(to: place, through: gateway, suite: genesis.suite)
      return terms
    }
    guard let chain else {
      throw Failure.usage(
        "there is no channel \(id) yet: name the other chain with --chain GENESIS, or a system "
          + "without one with --place NAME --gateway MEMBER")
    }
    let other = try Genesis(document: Files.read(URL(filePath: chain)))
    terms.remoteChain = other.chainID.bytes.data
    terms.mechanism = ChainsManifest.mechanism
    terms.carriers =
      genesis.members.filter { $0.roles.contains(RelayContract.router) }.map(\.id)
    return terms
  }
}

extension WireRouterRecord {
  /// A router, from the public part of its key file.
  init(keyFile: URL) throws {
    let keys = try PublicIdentity(file: keyFile)
    self.init()
    name = keys.name
    signingKey = keys.signing.encoded.data
    sealingKey = keys.sealing.encoded.data
  }

  /// - Throws: `Failure` unless the keys are of this suite.
  func check(mechanism: String) throws {
    guard let suite = SuiteID(name: mechanism)?.suite else {
      throw Failure.usage("--mechanism is '\(mechanism)': use sm, intl or nist")
    }
    do {
      _ = try suite.publicKey(signingKey.octets, use: .signing)
      _ = try suite.publicKey(sealingKey.octets, use: .sealing)
    } catch {
      throw Failure.usage(
        "the keys of router \(name) are not of the channel's mechanism \(mechanism): make them "
          + "with 'yilian key create \(name) --suite \(mechanism)'")
    }
  }
}

extension RemoteLedger {
  /// Has a channel's terms decided, with the ranges of invoices that the other chain records.
  fileprivate func set(
    _ terms: WireChannelRecord, _ before: WireChannelRecord?,
    _ answer: ProvenAnswer<ProvenValue>, _ registers: [WireRegister], deadline: UInt64, json: Bool,
    by governors: () async throws -> [Governor]
  ) async throws {
    guard 1...8_784 ~= deadline else {
      throw Failure.usage("--deadline is \(deadline): use 1 to 8784 hours (366 days)")
    }
    var view = TermsView(terms)
    var changes = registers.map { register in WireChange.with { $0.setRegister = register } }
    if terms != before { changes.append(WireChange.with { $0.setChannel = terms }) }
    if !changes.isEmpty {
      // How often it was decided on, so that each decision has a name of its own.
      let number = (answer.fact?.leaf.sequence).map { $0 + 2 } ?? 1
      if !json {
        view.show()
        for register in registers { Terminal.print(register.words) }
      }
      let decision = JointDecision(ledger: self) { if !json { Terminal.print($0) } }
      view.decision = try await decision.settle(
        "channel-\(terms.id.prefix(40))-\(number)", changes,
        because: "as both chains agreed", hours: deadline, by: try await governors(),
        agrees: { $0 == changes }, show: { _ in })
    }
    if json { return try Terminal.json(view) }
    if let decision = view.decision {
      if let missing = decision.missing { Terminal.print(missing) }
    } else {
      view.show()
      Terminal.print("these terms are already in force")
    }
  }
}

extension Failure {
  static func noChannel(_ id: String, _ header: BlockHeader) -> Failure {
    .refused(
      "there is no channel \(id): its absence is proven at \(header.stateInWords)")
  }
}
