internal import ArgumentParser
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

struct WriteCard: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "card",
    abstract: "Writes the connection profile with which other chains link to this one.",
    discussion: "Tell them its fingerprint separately from the file, for example by telephone.")

  @OptionGroup var folder: FolderOption
  @Option(help: "The file to write.")
  var out: String
  @Option(help: "The address at which other chains reach this machine's routers, if not their own.")
  var host: String?

  func run() async throws {
    let own = NetworkFolder(folder.dir)
    try await withLedger(try ConnectionOptions.parse(["--dir=\(folder.dir)"])) { ledger in
      let homes = try ChainHomes(own).routers.filter {
        $0.configuration.mechanism == ChainsManifest.mechanism
      }
      guard let first = homes.first else {
        throw Failure.usage("\(folder.dir) has no router with the mechanism intl: set one up first")
      }
      let routers = try homes.map { home, router in
        guard host != nil || router.linkHost != "0.0.0.0" else {
          throw Failure.usage(
            "router \(router.name) listens at all addresses: name one with --host")
        }
        return ChainCard.Router(
          try PublicIdentity(file: home.resolving(router.key)), host: host ?? router.linkHost,
          port: router.linkPort)
      }
      // A bureau's own part also has the router of its second machine.
      let part = try? ChainPart(file: own.url.appending(path: "own.part").path)
      let others = (part?.routers ?? []).filter { known in
        !routers.contains {
          ($0.host, $0.port) == (known.host, known.port) || $0.name == known.name
        }
      }
      let signer = try KeyFile(
        opening: first.home.resolving(first.configuration.key),
        passphrase: first.home.resolving(first.configuration.passphrase))
      try await ChainCard.of(ledger, routers: routers + others).publish(to: out, by: signer)
    }
  }
}

struct JoinNation: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "join",
    abstract: "Writes a bureau's routers and desks, and links its chain to the hub.",
    discussion: """
      It proposes and votes, and names the votes that are missing. The governor of each other \
      organisation of the chain runs it too. Completed steps are skipped.
      """)

  @OptionGroup var given: CardOptions
  @OptionGroup var connection: ConnectionOptions

  func run() async throws {
    var started: NetworkNodes?
    do {
      let card = try given.card()
      if let folder = connection.dir.map(NetworkFolder.init), folder.hasBureau {
        try writeHomes(in: folder, card)
        started = try await startNodes(in: folder)
      }
      try await withLedger(connection) { ledger in
        try await checkAdvances(ledger)
        let links = try await CardLinks(joining: card, on: ledger, nowMs: nowMs())
        _ = try await given.decide(links, on: ledger, connection)
      }
    } catch {
      try? await Terminal.quietly { try await started?.stop() }
      throw Failure(error)
    }
    guard let started, let dir = connection.dir else { return }
    try await Terminal.quietly { try await started.stop() }
    Terminal.print("start it with: \(StartHint.command(dir: dir))")
  }

  private func writeHomes(in folder: NetworkFolder, _ card: ChainCard) throws {
    let bureau = try folder.bureau()
    let channel = try CardLinks.channel(of: Genesis(file: folder.genesis), toHubOf: card)
    guard bureau.profile == .province else { return }
    for home in try BureauHomes(bureau: bureau, folder: folder).write(hub: (channel, card.routers))
    {
      Terminal.print("created \(home.path)")
    }
  }

  /// A decision needs a node before the services run.
  /// - Returns: `nil` if a node runs already.
  private func startNodes(in folder: NetworkFolder) async throws -> NetworkNodes? {
    let nodes = try NetworkNodes(folder)
    guard nodes.all.allSatisfy({ HomeProcess(home: $0.home).any == nil }) else { return nil }
    try nodes.launch()
    do { try await Terminal.quietly { try await nodes.waitUntilUp() } } catch {
      try? await Terminal.quietly { try await nodes.stop() }
      throw error
    }
    return nodes
  }

  private func checkAdvances(_ ledger: RemoteLedger) async throws {
    var obstacle = ""
    for _ in 0..<20 {
      obstacle = try await ledger.connection.obstacle(within: .seconds(5))
      if obstacle.isEmpty { return }
      try await Task.sleep(for: .milliseconds(500))
    }
    let reason = obstacle.trimmingCharacters(in: .newlines)
    throw Failure.unreachable(
      "the chain does not advance (\(Words(finished: reason))): start the nodes of its other "
        + "machines, and repeat this command")
  }
}

struct AdmitProvince: LedgerCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "admit", abstract: "Links this chain to a new province: proposes or votes.",
    discussion: """
      The hub opens a channel, and tells its running routers and desk. Another chain takes the \
      province's records through the hub, and adds to its sharing rules. Completed steps are \
      skipped. With --archives, a province and its government's chain (政务链) each admit the \
      other.
      """)

  @OptionGroup var given: CardOptions
  @OptionGroup var connection: ConnectionOptions
  @Option(
    help: ArgumentHelp(
      "Send the province's archives to this member of the government's chain.", valueName: "member")
  )
  var archives: String?
  @Option(
    help: """
      This chain's channel to the national chain (the hub), if it reaches no chain through it yet.
      """)
  var through: String?

  func run(on ledger: RemoteLedger) async throws {
    let card = try given.card()
    let links =
      if let archives {
        try await CardLinks(sharingArchivesWith: card, to: archives, on: ledger, nowMs: nowMs())
      } else {
        try await CardLinks(admitting: card, on: ledger, through: through, nowMs: nowMs())
      }
    guard try await given.decide(links, on: ledger, connection), let channel = links.channel else {
      return
    }
    let homes = try connection.dir.map { try ChainHomes(NetworkFolder($0)) }
    try homes?.serve(channel, to: card)
    if homes?.routers.isEmpty ?? true {
      Terminal.print("now repeat this command with --dir on each machine with a router or desk")
    }
  }
}

/// A card, and the fingerprint that its maker has told.
struct CardOptions: ParsableArguments {
  @Argument(help: "The other chain's connection profile (card).")
  var file: String
  @Option(help: "The profile's fingerprint, as its sender told you separately.")
  var id: String

  func card() throws -> ChainCard { try ChainCard.read(file, fingerprint: id) }

  /// - Returns: Whether all is in force.
  func decide(_ links: CardLinks, on ledger: RemoteLedger, _ connection: ConnectionOptions)
    async throws -> Bool
  {
    let open = try await links.decide(
      in: JointDecision(on: ledger, json: false), by: connection.governors
    ) { Terminal.print($0.words) }
    Terminal.print(open?.missing ?? "all decisions of \(ledger.genesis.name) are in force")
    return open == nil
  }
}

extension ChainCard {
  /// Only a card is replaced: the file may be another founder's part.
  static func checkPlace(_ path: String) throws {
    guard let bytes = try? Files.read(URL(filePath: path)),
      (try? JSONDecoder().decode(ChainCard.self, from: Data(bytes))) == nil
    else { return }
    throw Failure.usage("\(path) already exists: choose another name or remove it")
  }

  func publish(to path: String, by keys: KeyFile) throws {
    try Self.checkPlace(path)
    try write(to: path, signedWith: keys.signing)
    Terminal.print("created \(path); it holds nothing secret")
    Terminal.print("fingerprint \(try fingerprint())")
  }
}
