internal import Clocks
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

/// The chains and routers of a folder that was made from a manifest.
struct ChainsNetwork {
  let folder: ChainsFolder
  let manifest: ChainsManifest

  /// - Returns: `nil` if the folder is not of several chains.
  init?(ifIn dir: String) throws {
    folder = ChainsFolder(dir)
    guard folder.isPresent else { return nil }
    manifest = try folder.readManifest()
  }

  /// Starts what does not run, and does what the manifest says and was not done yet.
  func start() async throws {
    let networks = try manifest.chains.map {
      try NetworkNodes(folder.chain($0.name), prefix: "\($0.name): ")
    }
    for network in networks { try network.launch() }
    try standIn?.launchUnlessRunning()
    for network in networks { try await network.waitUntilUp() }
    try await standIn?.waitUntilUp()
    try await join()
    for router in routers { try router.launchUnlessRunning() }
    for router in routers {
      Terminal.print("\(router.name) is up at \(try await router.waitUntilUp())")
    }
    for desk in try desks() { try await desk.start() }
  }

  /// Stops the desks and routers, then the chains.
  func stop() async throws {
    for desk in try desks() { try await desk.stop() }
    try await standIn?.stop()
    for router in routers {
      let wasRunning = try await router.stop()
      Terminal.print(wasRunning ? "\(router.name) stopped" : "\(router.name) was not running")
    }
    for chain in manifest.chains {
      try await NetworkNodes(folder.chain(chain.name), prefix: "\(chain.name): ").stop()
    }
  }

  func desks() throws -> [DeskProcess] {
    try manifest.chains.flatMap {
      try DeskProcess.all(in: folder.chain($0.name), prefix: "\($0.name)/")
    }
  }

  private var standIn: StandInProcess? { manifest.standIn(in: folder).map(StandInProcess.init) }

  private var routers: [RouterProcess] {
    manifest.routers.map { RouterProcess($0.name, in: folder) }
  }

  func status() async throws -> ChainsStatus {
    var status = ChainsStatus(chains: [], routers: [])
    for chain in manifest.chains {
      status.chains.append(
        ChainsStatus.Chain(
          name: chain.name, suite: chain.suite,
          nodes: try await NodeStatus.all(in: folder.chain(chain.name))))
    }
    for router in routers {
      status.routers.append(try await RouterStatus(of: router.configuration()))
    }
    status.provider = try await standIn?.status()
    return status
  }
}

/// How several chains and their routers do.
struct ChainsStatus: Encodable {
  struct Chain: Encodable {
    var name: String
    var suite: String
    var nodes: [NodeStatus]
  }

  var chains: [Chain]
  var routers: [RouterStatus]
  var provider: StandInProcess.Status?

  func show(why: Bool) {
    for chain in chains {
      Terminal.print("chain \(chain.name), suite \(chain.suite)")
      NodeStatus.show(chain.nodes, why: why)
      Terminal.print("")
    }
    if !routers.isEmpty { RouterStatus.show(routers, why: why) }
    if let provider { Terminal.print(provider.words) }
  }
}

// Links and channels.
extension ChainsNetwork {
  /// On each chain, all governors decide together what is missing there of the manifest's links
  /// and channels.
  private func join() async throws {
    var ledgers: [String: RemoteLedger] = [:]
    for chain in manifest.chains {
      ledgers[chain.name] = try await folder.chain(chain.name).ledger()
    }
    do {
      for chain in manifest.chains {
        try await ManifestLinks(manifest, in: folder).decide(
          on: chain.name, among: ledgers, clock: .system, by: folder.chain(chain.name).governors
        ) { Terminal.print("\(chain.name): \($0.inShort), by decision \($1)") }
      }
      let names = manifest.chains.map(\.name)
      for chain in names {
        let neighbours = names.filter { !manifest.channels(between: chain, and: $0).isEmpty }
        try await folder.chain(chain).compare(with: neighbours.compactMap { ledgers[$0] })
      }
    } catch {
      for ledger in ledgers.values { await ledger.connection.close() }
      throw error
    }
    for ledger in ledgers.values { await ledger.connection.close() }
  }
}

extension WireChange {
  /// What a link or a channel's opening is about.
  fileprivate var inShort: Words {
    switch kind {
    case .trustChain(let chain): "trusts \(chain.name)"
    case .setChannel(let terms): "opened channel \(terms.id)"
    case .setRegister(let register): register.words
    case .setSettings(let settings) where !settings.providers.isEmpty:
      "registered provider \(settings.providers.map(\.name).joined(separator: ", "))"
    default: "\(operation)"
    }
  }
}
