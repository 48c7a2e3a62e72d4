internal import ArgumentParser
internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

/// How several organisations found a chain without anybody seeing another's private keys.
struct FoundCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "found",
    abstract: "Creates a chain together with others; private keys never leave their owners.",
    discussion: """
      Each founder runs 'found part' and sends the file that it writes to the others. With all \
      files, each runs 'found merge', compares the chain's id with the others, for example by \
      telephone, and starts its nodes. The chain begins when enough of them run.
      """, subcommands: [Part.self, Merge.self, Join.self])
}

extension FoundCommand {
  struct Part: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "part",
      abstract: "Creates the keys and nodes of one founder, and the public part for the others.")

    @Option(help: "A bureau.json, instead of --participants, --nodes, --host and --base-port.")
    var from: String?
    @Option(
      help: """
        The folder to create for the founder's keys and nodes; new or empty. (default with --from: \
        YILIAN_DIR, or /var/lib/yilian)
        """)
    var dir: String?

    @Option(help: "The founder's own organisations and members, as in genesis/province.json.")
    var participants: String?

    @Option(help: "The file to write for the other founders.")
    var out: String

    @Option(help: "Validators that this founder runs, each named after its first organisation.")
    var nodes = 1

    @Option(help: "The address at which the other founders reach this machine.")
    var host: String?

    @Option(help: "Port of the first node's client API; links use the port 1000 above.")
    var basePort = 7_100

    @Option(help: "Cryptography: sm, intl or nist; all founders choose the same.")
    var suite = "sm"

    @Option(help: "The protocol version that the chain begins with. (default: the newest)")
    var rulesVersion: UInt64?

    func validate() throws {
      guard from != nil else {
        guard dir == nil || participants == nil || host == nil else { return }
        throw ValidationError("Give --from bureau.json, or --dir, --participants and --host.")
      }
      guard participants == nil, host == nil, nodes == 1, basePort == 7_100 else {
        throw ValidationError(
          "bureau.json describes the members, hosts and ports: name them there.")
      }
    }

    private func create(from file: String) throws {
      let bureau = try BureauFile(file: URL(filePath: file))
      guard let suiteID = SuiteID(name: suite) else {
        throw Failure.usage("--suite is '\(suite)': use sm, intl or nist")
      }
      let dir = dir ?? FolderOption.inEnvironment ?? FolderOption.services
      let folder = NetworkFolder(dir)
      // It may be another founder's part.
      if FileManager.default.fileExists(atPath: out),
        try Files.read(URL(filePath: out))
          != (try? Files.read(folder.url.appending(path: "own.part")))
      {
        throw Failure.usage("\(out) already exists: choose another name or remove it")
      }
      let part = try BureauPart(
        bureau: bureau, folder: folder, suite: suiteID, rulesVersion: rulesVersion
      ).create()
      try Files.encode(part, to: URL(filePath: out))
      if let connection = bureau.postgresql, !connection.contains(#/pass(word|file)|:[^/]*@/#) {
        Terminal.error(
          "if PostgreSQL needs a password, add password=… to postgresql in \(file) and in its "
            + "copy in \(dir)")
      }
      Terminal.print("created \(dir) and \(out)")
      Terminal.print("send \(out) to the other founders; it holds nothing secret")
    }

    func run() async throws {
      do {
        if let from { return try create(from: from) }
        guard let dir, let file = participants, let host else { return }
        let participants = try Participants(file: URL(filePath: file))
        let members = participants.members
        if members.contains(where: { $0.flows != nil || $0.partners != nil || $0.desk != nil }) {
          Terminal.error(
            "note: no desk gets the flows, partners and posts of \(file): name them in desk.json, "
              + "or go live with --from bureau.json")
        }
        guard let organisation = participants.organisations.first else {
          throw Failure.usage("\(file) names no organisation: add the founder's own")
        }
        // It may be another founder's part.
        guard !FileManager.default.fileExists(atPath: out) else {
          throw Failure.usage("\(out) already exists: choose another name or remove it")
        }
        let creation = NetworkCreation(
          folder: NetworkFolder(dir), name: organisation.id, suite: suite, nodes: nodes,
          observers: 0, basePort: basePort, participants: participants,
          rules: try StartingRules(version: rulesVersion, participants: [participants]))
        try NetworkCreation.whole(creation.folder.url) {
          let part = try creation.createPart(named: organisation.id, host: host)
          try Files.encode(part, to: URL(filePath: out))
        }
        creation.showNote()
        Terminal.print("created \(dir) and \(out)")
        Terminal.print("send \(out) to the other founders; it holds nothing secret")
      } catch {
        throw Failure(error)
      }
    }
  }

  struct Merge: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "merge",
      abstract: "Merges the parts of all founders and shows the chain's id, the same for all.")

    @Argument(help: "The parts of all founders.")
    var parts: [String]

    @Option(help: "The chain's name; all founders choose the same.")
    var name: String

    @OptionGroup var folder: FolderOption
    @Option(help: "The connection profile to write, for other chains.")
    var out: String?

    @Option(
      help: """
        The protocol version; all founders choose the same. (default: the newest, unless a \
        founder named an older one for its part)
        """)
    var rulesVersion: UInt64?

    func run() async throws {
      do {
        if let out { try ChainCard.checkPlace(out) }
        let parts = try parts.map { try ChainPart(file: $0) }
        let rules = try ChainPart.rules(parts, version: rulesVersion)
        let document = try ChainPart.genesis(parts, name: name, rules: rules)
        let (dir, genesis) = (folder.dir, try Genesis(document: document))
        let own = NetworkFolder(dir)
        let bureau = own.hasBureau ? try own.bureau() : nil
        if let bureau {
          try own.adopt(genesis, parts, as: bureau)
        } else {
          try own.adopt(document, named: name, nodes: parts.flatMap(\.nodes))
        }
        for part in parts {
          Terminal.print(
            "\(part.participants.organisations.map(\.id).joined(separator: ", ")): "
              + "\(part.participants.members.count) members, nodes "
              + "\(part.nodes.map { "\($0.name)=\($0.host):\($0.port)" }.joined(separator: ", "))")
        }
        if let note = rules.note(chain: name) { Terminal.error(note) }
        Terminal.print("chain id \(genesis.chainID.hex)")
        if let out, let home = try own.firstNodes().nodes.first?.home {
          let node = try NodeConfiguration(home: home)
          try ChainCard(genesis, routers: parts.flatMap { $0.routers ?? [] }).publish(
            to: out,
            by: KeyFile(
              opening: home.resolving(node.key), passphrase: home.resolving(node.passphrase)))
        }
        guard bureau?.profile != .province else {
          return Terminal.print("compare it with the other founders, then: yilian network join")
        }
        Terminal.print(
          "compare it with the other founders, then: \(StartHint.command(dir: dir))")
      } catch {
        throw Failure(error)
      }
    }
  }

  struct Join: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "join",
      abstract: "Prepares a folder that 'found part' created for a chain that runs already.",
      discussion: """
        The organisations of the chain decide on the new participant's part with 'yilian \
        governance propose ID --admit PART'. Its nodes then follow the chain as observers.
        """)

    @Argument(
      help:
        "The new participant's own part, and those of the others, which give the nodes' addresses.")
    var parts: [String]

    @Option(help: "The chain's genesis document.")
    var genesis: String

    @Option(help: "This founder's folder, as 'found part' created it.")
    var dir: String

    func run() async throws {
      do {
        let document = try Files.read(URL(filePath: genesis), atMost: Limits.genesisBytes)
        let chain = try Genesis(document: document)
        let nodes = try parts.flatMap { try ChainPart(file: $0, of: chain.suiteID).nodes }
        try NetworkFolder(dir).adopt(document, named: chain.name, nodes: nodes)
        Terminal.print("chain id \(chain.chainID.hex)")
        Terminal.print(
          "compare it with the other founders, then: \(StartHint.command(dir: dir))")
      } catch {
        throw Failure(error)
      }
    }
  }
}

extension NetworkFolder {
  /// Gives the folders of both machines their chain. A bank gets its desk too.
  fileprivate func adopt(_ genesis: Genesis, _ parts: [ChainPart], as bureau: BureauFile) throws {
    guard genesis.name.isFolderName, genesis.name.utf8.count <= 30 else {
      throw Failure.usage("--name is '\(genesis.name)': use 1 to 30 letters, digits, '-' and '_'")
    }
    if let bank = bureau.bank, !genesis.organisations.contains(where: { $0.id == bank }) {
      throw Failure.usage("no part is of the bank \(bank): give its part as well")
    }
    // The folder's own document comes last, so with it all is done.
    if (try? Files.read(self.genesis)) != genesis.document {
      let standby = bureau.slots.filter(\.isStandby).map { $0.folder(in: self) }
      try check(readManifest(), canGet: genesis.document)
      for folder in standby + [self] {
        try folder.adopt(genesis.document, named: genesis.name, nodes: parts.flatMap(\.nodes))
      }
    }
    if bureau.profile == .bank { try BureauHomes(bureau: bureau, folder: self).write(hub: nil) }
  }

  /// Gives a founder's folder and its homes their chain, and tells each node whom to dial.
  /// - Parameter all: The nodes of all parts, this folder's among them.
  fileprivate func adopt(_ document: [UInt8], named name: String, nodes all: [ChainPart.Node])
    throws
  {
    var manifest = try readManifest()
    try check(manifest, canGet: document)
    var configurations: [(home: URL, configuration: NodeConfiguration)] = []
    for node in manifest.nodes {
      let home = home(of: node.home)
      var configuration = try NodeConfiguration(home: home)
      let key = try PublicIdentity(file: home.appending(path: configuration.key))
      guard all.contains(where: { $0.name == node.name && $0.key == key.signing.encoded.hex })
      else {
        throw Failure.refused(
          "no part has \(node.name) with the key that is in \(home.path): give the part that "
            + "this founder wrote as well")
      }
      configuration.peers = all.filter { $0.name != node.name }.map {
        NodeConfiguration.Peer(name: $0.name, host: $0.host, port: $0.port)
      }
      configurations.append((home, configuration))
    }
    for (home, configuration) in configurations {
      try Files.write(document, to: home.appending(path: genesis.lastPathComponent))
      try configuration.write(home: home)
    }
    manifest.name = name
    try manifest.write(to: self)
    try Files.write(document, to: genesis)
  }

  /// Refuses a folder whose chain has begun, or is another one.
  private func check(_ manifest: NetworkManifest, canGet document: [UInt8]) throws {
    for node in manifest.nodes where !NeverVoted(home: home(of: node.home)).isPresent {
      throw Failure.refused(
        "\(node.name) has run already, and its chain stays as it is: create another one in a "
          + "new folder. The addresses of other nodes are 'peers' in its node.json")
    }
    guard FileManager.default.fileExists(atPath: genesis.path), try Files.read(genesis) != document
    else { return }
    throw Failure.refused(
      "\(genesis.path) is of another chain than these parts and this name: give those of "
        + "that chain, or remove the file if the founders have agreed on these")
  }
}
