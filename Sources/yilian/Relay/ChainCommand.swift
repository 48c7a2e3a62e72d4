internal import ArgumentParser
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

struct ChainCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "chain",
    abstract: "Upgrades this chain, lets it trust another, or carries it over.",
    subcommands: [
      UpgradeChain.self, LinkChain.self, InspectChain.self, SucceedChain.self, CompareChain.self,
      RetireChain.self,
    ])
}

/// A joint decision to believe another chain's headers.
struct LinkChain: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "link",
    abstract: "Makes this chain trust another by governance proposal: proposes or votes.",
    discussion: """
      With --dir, all governors whose keys are in the folder vote; with --as or --key, only that \
      member votes. The governors of other organisations vote with the same command. It votes for \
      a proposal only if everything that it says about the other chain is proven here as well.
      """)

  @OptionGroup var connection: ConnectionOptions

  @Option(help: "The other chain's genesis document.")
  var chain: String

  @Option(help: "A node of the other chain, to start from its newest epoch instead of its first.")
  var chainNode: String?

  @Option(help: "Days for which the newest known header of the other chain is trusted, 7 to 366.")
  var trustingDays = ChainTrust.standardDays

  @Flag(help: "Trust it again, after it contradicted itself or expired.")
  var again = false

  @Option(help: """
    If the other chain continues a stopped chain: the genesis document of that stopped chain.
    """)
  var succeeds: String?

  @Flag(help: "Trust a successor although it lacks records of its predecessor.")
  var despiteLoss = false

  @Option(help: "Hours for voting, by the chain's clock.")
  var deadline: UInt64 = 168

  @Flag(help: .json) var json = false

  func validate() throws {
    guard 7...366 ~= trustingDays else {
      throw ValidationError("--trusting-days is \(trustingDays): use 7 to 366.")
    }
    guard 1...8_784 ~= deadline else {
      throw ValidationError("--deadline is \(deadline): use 1 to 8784 hours (366 days).")
    }
  }

  func run(on ledger: RemoteLedger) async throws {
    let genesis = try Genesis(
      document: Files.read(URL(filePath: chain), atMost: Limits.genesisBytes))
    guard genesis.lineageID != ledger.genesis.lineageID else {
      throw Failure.usage("\(chain) is this chain's own genesis document: name another chain's")
    }
    try checkPredecessor(of: genesis)
    guard let chainNode else { return try await link(ledger, genesis, nil) }
    let node = try NodeConnection(url: chainNode)
    do {
      try await link(ledger, genesis, RemoteLedger(connection: node, genesis: genesis))
    } catch {
      await node.close()
      throw error
    }
    await node.close()
  }

  /// A successor takes over the ranges and channels of its predecessor, and any document can claim
  /// to be one. So the governor must name the predecessor.
  private func checkPredecessor(of genesis: Genesis) throws {
    let named = try succeeds.map {
      try Genesis(
        document: Files.read(URL(filePath: $0), atMost: Limits.genesisBytes), admitsLegacy: true)
    }
    let claimed = genesis.predecessor
    guard named?.chainID != claimed?.chainID || named?.lineageID != claimed?.lineageID else {
      return
    }
    guard let claimed else { throw Failure.usage("\(chain) is no successor: leave out --succeeds") }
    throw Failure.usage(
      "\(chain) claims to continue chain \(claimed.chainID.hex): if that chain's founders confirm "
        + "it, name its genesis document with --succeeds")
  }

  private func link(
    _ ledger: RemoteLedger, _ genesis: Genesis, _ other: RemoteLedger?
  ) async throws {
    let known = try await ledger.trustedChain(genesis.lineageID).record
    let isNext = genesis.predecessor != nil && known?.idOfHeaders != genesis.chainID.bytes
    var view: TrustView
    if let known, !again, !isNext {
      view = TrustView(known)
      if !json {
        view.show()
        Terminal.print("already trusted, revision \(known.revision): use --again to trust it again")
      }
    } else {
      if isNext, !despiteLoss { try await ledger.checkNothingLost(by: genesis) }
      view = TrustView(WireChainRecord(first: genesis))
      let decision = try await JointDecision(on: ledger, json: json).trust(
        genesis, through: other, revision: (known?.revision ?? 0) + 1, days: trustingDays,
        hours: deadline, by: connection.governors(on: ledger)
      ) { record in
        view = TrustView(record)
        if !json { view.show() }
      }
      view.decision = decision
    }
    if let other {
      let back = try await other.trustedChain(ledger.genesis.lineageID).record
      view.trustsBack = back?.idOfHeaders == ledger.genesis.chainID.bytes
    }
    if json { return try Terminal.json(view) }
    if let missing = view.decision?.missing { Terminal.print(missing) }
    if view.trustsBack == false {
      Terminal.print(
        "\(genesis.name) does not trust \(ledger.genesis.name) yet: run 'yilian chain link' "
          + "there as well"
      )
    }
  }
}

/// From where on another chain is believed.
struct TrustView: Encodable {
  struct Validator: Encodable {
    var name: String
    var key: String
  }

  var chain: String
  var chainID: String
  var successor: String?
  var suite: String
  var revision: UInt64
  var epoch: UInt64
  var after: UInt64
  var time: String
  var trustingDays: UInt64
  var validators: [Validator]
  var decision: DecisionView?
  /// Whether the other chain trusts this one, if it was asked.
  var trustsBack: Bool?

  init(_ record: WireChainRecord, decision: DecisionView? = nil) {
    chain = record.name
    chainID = record.chainID.octets.hex
    successor = record.successor.isEmpty ? nil : record.successor.octets.hex
    suite = record.suite
    revision = record.revision
    epoch = record.epoch
    after = record.after
    time = isoTime(record.timeMs)
    trustingDays = record.trustingMs / ChainTrust.dayMs
    validators = record.validators.map {
      Validator(name: $0.name, key: $0.signingKey.octets.hex)
    }
    self.decision = decision
  }

  func show() {
    var rows: [[Words]] = [
      ["chain", "\(chain), revision \(revision)"],
      ["id", "\(chainID)"],
      ["suite", "\(suite)"],
      ["trusted", "from epoch \(epoch) on, above height \(after) of \(time)"],
      ["expires", "when no header of it is known for \(trustingDays) days"],
    ]
    if let successor { rows.insert(["successor", "\(successor)"], at: 2) }
    for (index, validator) in validators.enumerated() {
      rows.append([index == 0 ? "validators" : "", "\(validator.name)  \(validator.key)"])
    }
    Terminal.print(table: rows)
  }
}
