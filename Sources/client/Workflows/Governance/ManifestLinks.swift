package import Clocks
internal import Cryptography
internal import FoundationEssentials
package import LedgerClient
internal import LedgerModel
package import NetworkLayout
package import Wire

/// The links and channels that a manifest of several chains asks for.
package struct ManifestLinks {
  let manifest: ChainsManifest
  let folder: ChainsFolder

  package init(_ manifest: ChainsManifest, in folder: ChainsFolder) {
    self.manifest = manifest
    self.folder = folder
  }

  /// Has all governors of one chain decide what is missing there.
  /// - Parameters:
  ///   - ledgers: All chains of the manifest, by name.
  ///   - decided: Receives each change that came into force, with its proposal's id.
  package func decide(
    on chain: String, among ledgers: [String: RemoteLedger], clock: ProgramClock,
    by governors: (RemoteLedger) async throws -> [Governor], decided: (WireChange, String) -> Void
  ) async throws {
    guard let ledger = ledgers[chain] else { return }
    let decision = JointDecision(on: ledger, clock: clock) { _ in }
    try await decision.awaitOthers()
    for changes in try await missing(chain, ledger, ledgers).chunks(
      of: Governance.changesPerProposal)
    {
      let id = "join-\(randomBytes(4).hex)"
      let governors = try await governors(ledger)
      try await decision.propose(
        id, changes, because: "as the manifest says", hours: 1, by: governors)
      try await decision.vote(id, by: governors)
      try await decision.awaitEffect(id)
      for change in changes { decided(change, id) }
    }
  }

  /// Chains that this one does not trust yet and should, then channels that it does not have yet.
  private func missing(
    _ chain: String, _ ledger: RemoteLedger, _ ledgers: [String: RemoteLedger]
  ) async throws -> [WireChange] {
    var links: [WireChange] = []
    let registers = try await ledger.registers().registers
    var shared: [WireChange] = []
    var openings: [WireChange] = []
    for other in manifest.chains.map(\.name) {
      let channels = manifest.channels.filter {
        $0.chains.contains(chain) && $0.other(than: chain) == other
      }
      guard !channels.isEmpty, let remote = ledgers[other] else { continue }
      if try await ledger.trustedChain(remote.genesis.chainID).record == nil {
        var record = try await remote.anchor()
        record.revision = 1
        record.trustingMs = ChainTrust.standardMs
        links.append(WireChange(.trustChain(record)))
      }
      for register in try await registers.following(
        remote.registers().registers, of: remote.genesis, on: ledger.genesis)
      {
        shared.append(WireChange(.setRegister(register)))
      }
      for channel in channels where try await ledger.terms(channel.id).terms == nil {
        let terms = try terms(channel, from: chain, to: other, ledger, remote)
        openings.append(WireChange(.setChannel(terms)))
      }
    }
    for channel in manifest.channels where channel.chains == [chain] {
      guard let place = channel.place, let gateway = channel.gateway,
        try await ledger.terms(channel.id).terms == nil
      else { continue }
      var terms = try terms(channel, from: chain, ledger)
      terms.lead(to: place, through: gateway, suite: ledger.suite)
      openings.append(WireChange(.setChannel(terms)))
    }
    return links + shared + openings
  }

  /// The terms that do not depend on the other end.
  private func terms(
    _ channel: ChainsManifest.Channel, from chain: String, _ ledger: RemoteLedger
  ) throws -> WireChannelRecord {
    var terms = WireChannelRecord()
    terms.id = channel.id
    terms.localChain = ledger.genesis.chainID.bytes.data
    terms.messageTypes = channel.messageTypes
    terms.window = channel.window
    terms.maxTimeoutMs = channel.maxTimeoutHours * 3_600_000
    terms.grounds = try (channel.grounds ?? []).filter { $0.chain == chain }.map { ground in
      let kind = try choice(
        ground.kind ?? RecordKinds.invoice, "grounds.kind",
        of: [RecordKinds.invoice] + RecordKinds.forwarded)
      return WireGround(
        kind, to: ground.recipient, region: ground.region ?? "", purpose: ground.purpose)
    }
    return terms
  }

  private func terms(
    _ channel: ChainsManifest.Channel, from chain: String, to other: String,
    _ ledger: RemoteLedger, _ remote: RemoteLedger
  ) throws -> WireChannelRecord {
    var terms = try terms(channel, from: chain, ledger)
    terms.remoteChain = remote.genesis.chainID.bytes.data
    terms.mechanism = channel.mechanismOrDefault
    terms.carriers = manifest.carriers(of: chain)
    terms.remoteRouters = try manifest.routers(of: other, for: channel).map { router in
      let home = folder.home(ofRouter: router.name)
      let configuration = try RouterConfiguration(home: home)
      return try WireRouterRecord(keyFile: home.appending(path: configuration.key))
    }
    return terms
  }
}
