internal import BuiltinContracts
package import Clocks
internal import Cryptography
internal import FoundationEssentials
package import LedgerClient
internal import LedgerModel
package import NetworkLayout
package import Wire
internal import Wording

/// The links and channels that a manifest of several chains asks for.
package struct ManifestLinks {
  let manifest: ChainsManifest
  let standIn: StandInHome?
  /// Gives a router's name and public keys.
  let record: (ChainsManifest.Router) throws -> WireRouterRecord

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
    let standIn = try await ledger.registration(of: standIn)
    for changes in try await (missing(chain, ledger, ledgers, clock) + standIn).chunks(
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

  /// Chains that this one does not trust and should, their ranges, channels that it does not
  /// have yet, and then the ranges that come through the hub.
  private func missing(
    _ chain: String, _ ledger: RemoteLedger, _ ledgers: [String: RemoteLedger],
    _ clock: ProgramClock
  ) async throws -> [WireChange] {
    var links: [WireChange] = []
    var ranges: [String: Registers] = [:]
    for (name, remote) in ledgers { ranges[name] = try await remote.registers().registers }
    for other in manifest.chains.map(\.name)
    where !manifest.channels(between: chain, and: other).isEmpty {
      guard let remote = ledgers[other] else { continue }
      let known = try await ledger.trustedChain(remote.genesis.lineageID).record
      if let known, try await !ledger.isDue(known, for: remote.genesis, atMs: clock.nowMs()) {
        continue
      }
      try await ledger.checkMayTrust(remote.genesis)
      if known?.idOfHeaders != remote.genesis.chainID.bytes {
        try await ledger.checkNothingLost(by: remote.genesis)
      }
      var record = try await remote.anchor()
      record.revision = (known?.revision ?? 0) + 1
      record.trustingMs = known?.trustingMs ?? ChainTrust.standardMs
      links.append(WireChange(.trustChain(record)))
    }
    let documents = ledgers.mapValues(\.genesis)
    let channels = try channels(of: chain, among: documents)
    var openings: [WireChange] = []
    for terms in channels where try await ledger.terms(terms.id).terms == nil {
      openings.append(WireChange(.setChannel(terms)))
    }
    let registers = try registers(of: chain, over: channels, among: documents, ranges)
    let direct = registers.filter { !$0.namesHub }.map { WireChange(.setRegister($0)) }
    let passed = registers.filter(\.namesHub).map { WireChange(.setRegister($0)) }
    if chain == manifest.hub, ranges[chain]?.isHub == false,
      let organisation = ledger.genesis.organisations.first?.id
    {
      links.append(WireChange(.give(Registers.hub, "", to: organisation)))
    }
    return links + direct + openings + passed
  }

  /// Refuses a new folder whose chains would refuse the links that the manifest asks for.
  package func check(_ folder: ChainsFolder) throws {
    var documents: [String: Genesis] = [:]
    for chain in manifest.chains {
      documents[chain.name] = try Genesis(document: Files.read(folder.chain(chain.name).genesis))
    }
    for chain in manifest.chains.map(\.name) {
      let channels = try channels(of: chain, among: documents)
      for terms in channels { try Self.check(terms) }
      let registers = try registers(
        of: chain, over: channels, among: documents, documents.mapValues(\.registers))
      guard let hub = manifest.hub, registers.contains(where: \.namesHub) else { continue }
      for name in [chain, hub] where documents[name]?.settings.rulesVersion == 1 {
        throw Objection.usage(
          "chain \(name) begins with version 1 of the rules, and a hub needs version 2: raise "
            + "its rulesVersion, or leave \"hub\" out")
      }
    }
  }

  private static func check(_ terms: WireChannelRecord) throws {
    let known = RelayContract.messageTypeNames
    if let type = terms.messageTypes.first(where: { !known.contains($0) }) {
      throw Objection.usage(
        "channel \(terms.id) has the message type '\(type)': use some of "
          + "\(known.joined(separator: ", "))")
    }
    do throws(ModelFault) {
      try Channel.check(terms)
    } catch {
      throw Objection.usage("channel \(terms.id) cannot be opened: \("\(error)")")
    }
  }

  /// The registers that a chain lacks: of its neighbours, and of the chains behind the hub.
  private func registers(
    of chain: String, over channels: [WireChannelRecord], among documents: [String: Genesis],
    _ ranges: [String: Registers]
  ) throws -> [WireRegister] {
    guard let own = documents[chain], let before = ranges[chain] else { return [] }
    var after = before
    var missing: [WireRegister] = []
    for other in manifest.chains.map(\.name) {
      let hub = manifest.hubChannel(from: chain, to: other).flatMap { channel in
        channels.first { $0.id == channel.id }
      }
      guard let genesis = documents[other], let theirs = ranges[other] else { continue }
      // Governors may have linked the two chains since the folder was made.
      let isPassed = hub != nil && !before.followsDirectly(genesis.lineageID.bytes)
      guard isPassed || !manifest.channels(between: chain, and: other).isEmpty else { continue }
      for register in try before.following(theirs, of: genesis, on: own, through: hub) {
        if let rival = after.rival(of: register) {
          let first =
            documents.first { $0.value.lineageID.bytes == rival.chain.octets }?.key ?? chain
          throw Objection(
            "chains \(first) and \(other) both record \(register.kind) '\(register.prefix)…', and "
              + "\(chain) can take a range from one chain only: give each chain ranges of its own "
              + "under \"registers\" of its participants, or \"registers\": [] for none")
        }
        after.set(register)
        missing.append(register)
      }
    }
    return missing
  }

  /// The terms of a chain's channels: to other chains, then to external systems.
  private func channels(
    of chain: String, among documents: [String: Genesis]
  ) throws -> [WireChannelRecord] {
    guard let own = documents[chain] else { return [] }
    var channels: [WireChannelRecord] = []
    for other in manifest.chains.map(\.name) {
      guard let remote = documents[other] else { continue }
      channels += try manifest.channels(between: chain, and: other).map {
        try terms($0, from: chain, to: other, own, remote)
      }
    }
    for channel in manifest.channels where channel.chains == [chain] {
      guard let place = channel.place, let gateway = channel.gateway else { continue }
      var terms = try terms(channel, from: chain, own)
      terms.lead(to: place, through: gateway, suite: own.suite)
      channels.append(terms)
    }
    return channels
  }

  /// The terms that do not depend on the other end.
  private func terms(
    _ channel: ChainsManifest.Channel, from chain: String, _ own: Genesis
  ) throws -> WireChannelRecord {
    var terms = WireChannelRecord()
    terms.id = channel.id
    terms.localChain = own.lineageID.bytes.data
    terms.messageTypes = channel.messageTypes
    terms.window = channel.window
    terms.maxTimeoutMs = channel.maxTimeoutHours * 3_600_000
    terms.grounds = try (channel.grounds ?? []).filter { $0.chain == chain }.flatMap { ground in
      let kind = try choice(
        ground.kind ?? RecordKinds.invoice, "grounds.kind",
        of: [RecordKinds.invoice] + RecordKinds.forwarded)
      let rule = WireGround(
        kind, to: ground.recipient, region: ground.region ?? "", purpose: ground.purpose)
      guard ground.onApplication == true else { return [rule] }
      guard kind == RecordKinds.invoice else {
        throw Objection.usage("grounds.onApplication is for invoices: leave it out for \(kind)")
      }
      return [rule, rule.condition]
    }
    return terms
  }

  private func terms(
    _ channel: ChainsManifest.Channel, from chain: String, to other: String,
    _ own: Genesis, _ remote: Genesis
  ) throws -> WireChannelRecord {
    var terms = try terms(channel, from: chain, own)
    terms.remoteChain = remote.lineageID.bytes.data
    terms.mechanism = channel.mechanismOrDefault
    terms.carriers = manifest.carriers(of: chain)
    terms.remoteRouters = try manifest.routers(of: other, for: channel).map(record)
    return terms
  }
}

extension ManifestLinks {
  package init(_ manifest: ChainsManifest, in folder: ChainsFolder) {
    self.init(manifest: manifest, standIn: manifest.standIn(in: folder)) { router in
      let home = folder.home(ofRouter: router.name)
      let configuration = try RouterConfiguration(home: home)
      return try WireRouterRecord(keyFile: home.appending(path: configuration.key))
    }
  }
}
