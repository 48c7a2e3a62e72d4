internal import ArgumentParser
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

struct NetworkCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "network",
    abstract: "Creates, starts, monitors and stops a network, or several with their routers.",
    subcommands: [
      Create.self, Start.self, Status.self, Stop.self, TrialCommand.self, WriteCard.self,
      JoinNation.self, AdmitProvince.self, CheckNetwork.self,
    ])
}

extension NetworkCommand {
  struct Create: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "create",
      abstract: "Creates the folder of a new network: genesis document, nodes, members, keys.",
      discussion: """
        With --manifest, the folder holds several chains, each a network folder of its own, and \
        the homes of the routers between them; 'yilian network start' then links the chains and \
        opens the manifest's channels as well.
        """)

    @Option(help: "The folder to create; new or empty.")
    var dir: String

    @Option(help: "Validators, 1 to 31: with 3f + 1 of them, f may fail. (default: 4)")
    var nodes: Int?

    @Option(help: "Observers: nodes that follow without a vote, 0 to 64. (default: 0)")
    var observers: Int?

    @Option(help: """
      Cryptography: sm (SM2, SM3, SM4), intl (Ed25519) or nist (P-256, AES). (default: sm)
      """)
    var suite: String?

    @Option(help: "The chain's name. (default: province)")
    var name: String?

    @Option(help: "Port of the first node's client API; the others follow.")
    var basePort = 7_100

    @Option(help: "Organisations and members, as in genesis/province.json.")
    var participants: String?

    @Option(
      help:
        """
          Members who get an API server with browser pages (a desk), with commas, or none. \
          (default: the first three who issue or reimburse)
          """
    )
    var desks: String?

    @Option(help: "Several chains and their routers, as in genesis/three-chains.json.")
    var manifest: String?

    @Option(
      help: """
        The protocol version; with --manifest, of each chain that names none. (default: the \
        newest)
        """)
    var rulesVersion: UInt64?

    @Flag(help: """
      Changes nothing: every new chain has all the stricter rules that this once turned on.
      """)
    var allSafeguards: Bool = false

    func validate() throws {
      let isOfOneChain =
        nodes != nil || observers != nil || suite != nil || name != nil || participants != nil
        || desks != nil
      guard manifest == nil || !isOfOneChain else {
        throw ValidationError(
          "--manifest describes the chains: give only --base-port and --rules-version with it.")
      }
    }

    private func withDesks(of participants: Participants) -> [String] {
      if let desks { return desks == "none" ? [] : desks.split(separator: ",").map(String.init) }
      return participants.members.filter {
        $0.roles.contains(where: ["issuer", "reimburser"].contains)
      }
      .prefix(3).map(\.id)
    }

    func run() async throws {
      do {
        if let manifest {
          try ChainsCreation(
            folder: ChainsFolder(dir), manifest: ChainsManifest(file: URL(filePath: manifest)),
            basePort: basePort, rulesVersion: rulesVersion
          ).create()
        } else {
          let participants =
            try participants.map { try Participants(file: URL(filePath: $0)) } ?? .province
          let creation = NetworkCreation(
            folder: NetworkFolder(dir), name: name ?? "province", suite: suite ?? "sm",
            nodes: nodes ?? 4, observers: observers ?? 0, basePort: basePort,
            participants: participants,
            rules: try StartingRules(
              version: rulesVersion, participants: [participants]),
            desks: withDesks(of: participants))
          try creation.create()
          creation.showNote()
        }
        Terminal.print("created \(dir)")
        Terminal.print("start it with: \(StartHint.command(dir: dir))")
      } catch {
        throw Failure(error)
      }
    }
  }

  struct Start: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "start",
      abstract: "Starts the nodes in the background; returns when the chain advances.",
      discussion: """
        A node that waits for others is named after half a minute, with the reason. If the folder \
        was created from a manifest, it starts all chains, links them, opens their channels and \
        starts the routers. Completed steps are skipped.
        """)

    @OptionGroup var folder: FolderOption

    private var dir: String { folder.dir }

    func run() async throws {
      do {
        if let chains = try ChainsNetwork(ifIn: dir) {
          try await chains.start()
        } else {
          let nodes = try NetworkNodes(NetworkFolder(dir))
          try nodes.launch()
          try await nodes.waitUntilUp()
          try await NetworkFolder(dir).compare(with: [])
          for router in try RouterProcess.ofBureau(in: NetworkFolder(dir)) {
            try router.launchUnlessRunning()
            Terminal.print("\(router.name) is up at \(try await router.waitUntilUp())")
          }
          for desk in try DeskProcess.all(in: NetworkFolder(dir)) { try await desk.start() }
        }
      } catch {
        throw Failure(error)
      }
    }
  }

  struct Stop: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "stop",
      abstract: "Stops the nodes, and the routers.")

    @OptionGroup var folder: FolderOption

    private var dir: String { folder.dir }

    func run() async throws {
      do {
        if let chains = try ChainsNetwork(ifIn: dir) {
          try await chains.stop()
        } else {
          for desk in try DeskProcess.all(in: NetworkFolder(dir)) { try await desk.stop() }
          for router in try RouterProcess.ofBureau(in: NetworkFolder(dir)) {
            let wasRunning = try await router.stop()
            Terminal.print(wasRunning ? "\(router.name) stopped" : "\(router.name) was not running")
          }
          try await NetworkNodes(NetworkFolder(dir)).stop()
        }
      } catch {
        throw Failure(error)
      }
    }
  }
}
