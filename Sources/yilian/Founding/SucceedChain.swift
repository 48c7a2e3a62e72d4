internal import ArgumentParser
internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import Succession
internal import Wording
internal import Workflows

struct SucceedChain: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "succeed",
    abstract: "Carries a stopped chain over into a successor chain, in a new folder.",
    discussion: """
      Use it for a chain of release 0.2.0, or for one whose validators' keys are lost. It \
      verifies the old chain from its genesis document, and writes nothing into its folder. Every \
      founder runs it with the same --height, --node-key and --without, and all compare the chain \
      id.
      """)

  @Option(help: "The folder of the stopped network: of one chain, or of several.")
  var dir: String

  @Option(help: "The folder to create for the successor.")
  var out: String

  @Option(help: "The node whose data is read. (default: the one that came furthest)")
  var node: String?

  @Option(help: "The height of the old chain's last header. (default: the last certified one)")
  var height: UInt64?

  @Option(
    help: """
      A node's new key: a key file, or the output of 'key show --json'. It replaces the key of the \
      node of its name, or adds a validator. Repeatable.
      """)
  var nodeKey: [String] = []

  @Option(help: "A node that leaves the chain. Repeatable.")
  var without: [String] = []

  func run() throws {
    do {
      var folder = SuccessorFolder(of: URL(filePath: dir), at: URL(filePath: out))
      folder.terms.keys = try nodeKey.map { try PublicIdentity(file: URL(filePath: $0)) }
      (folder.node, folder.terms.height, folder.terms.leaving) = (node, height, without)
      var shown = ContinuousClock.now
      let outcome = try folder.make(isRunning: Self.isRunning) { stage, done, all in
        guard .now >= shown + .seconds(5) else { return }
        shown = .now
        switch stage {
        case .blocks: Terminal.error("verified \(done) of \(all) blocks")
        case .records: Terminal.error("carried over \(done) of \(all) log records")
        }
      }
      for (successor, folder) in outcome.chains {
        try show(successor, in: NetworkFolder(folder.path))
      }
      for file in outcome.pointingBack.sorted() {
        Terminal.print(
          "\(file) names files in the old folder: correct these paths before you start")
      }
      for file in outcome.unsettled.sorted() {
        Terminal.print(
          "\(file) has no known outcome: look for its records on the successor, and repeat its "
            + "command if they are missing")
      }
      Terminal.print(
        "if the founders' heights differ, all run this again with the lowest as --height")
      Terminal.print("never start the old nodes again: both chains could pay the same invoice")
      Terminal.print(
        "compare the chain id with the other founders, then: \(StartHint.command(dir: out))")
    } catch {
      throw Failure(error)
    }
  }

  private static func isRunning(in home: URL) -> Bool {
    [HomeProgram.node, .router, .desk].contains { HomeProcess(home: home, program: $0).any != nil }
  }

  private func show(_ successor: Successor, in folder: NetworkFolder) throws {
    let genesis = successor.genesis
    guard let old = genesis.predecessor else { return }
    Terminal.print(
      "\(genesis.name): verified up to height \(old.height), with \(old.logSize) log records")
    Terminal.print("last block at \(isoTime(genesis.timeMs)): check that the chain stopped then")
    Terminal.print(
      "validators: \(genesis.validators.validators.map(\.name).joined(separator: ", "))")
    Terminal.print("chain id \(genesis.chainID.hex)")
    if successor.uncommittedRecords > 0 {
      Terminal.print(
        "no header commits to the last \(successor.uncommittedRecords) log records: only equal "
          + "chain ids from several nodes confirm them")
    }
    if successor.holdsMoney {
      Terminal.print("money waits for the banks and the neighbours: see 'yilian chain compare'")
    }
    try showMissingKeys(of: genesis, in: folder)
    if let gaps = successor.legacy { show(gaps, dir: folder.url.path) }
    Terminal.print("")
  }

  private func showMissingKeys(of genesis: Genesis, in folder: NetworkFolder) throws {
    let registered = genesis.validators.validators + genesis.observers.nodes
    for node in try folder.firstNodes().nodes + folder.joinedNodes().nodes {
      let file = URL(filePath: try NodeConfiguration(home: node.home).key, relativeTo: node.home)
      guard let key = registered.first(where: { $0.name == node.name })?.publicKey,
        (try? PublicIdentity(file: file))?.signing.encoded != key.encoded
      else { continue }
      Terminal.print("\(node.name) lacks its key: put the key file at \(file.path)")
    }
  }

  private func show(_ gaps: LegacyGaps, dir: String) {
    for (owner, count) in gaps.invoicesByOwner.sorted(by: { $0.key < $1.key }) {
      Terminal.print(
        "\(count) invoices take no posting until their owner runs: yilian invoice supply --dir "
          + "\(dir) --as \(owner)")
    }
    if !gaps.openCodes.isEmpty {
      Terminal.print(
        "no register has these invoice codes: \(gaps.openCodes.joined(separator: ", "))")
    }
    if gaps.lacksSharingRules {
      Terminal.print(
        "other chains can request no invoices until you decide: yilian channel open CHANNEL "
          + "--release MEMBER REGION PURPOSE")
    }
    if gaps.lacksRegisterForNewCodes {
      Terminal.print(
        "to record invoices of a code that 'yilian register list' lacks, decide: yilian governance "
          + "propose ID --give-invoices CODE ORGANISATION")
    }
  }
}
