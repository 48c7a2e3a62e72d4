internal import BuiltinContracts
package import Clocks
internal import Cryptography
internal import FoundationEssentials
package import LedgerClient
internal import LedgerModel
package import NetworkLayout
internal import SwiftProtobuf
package import Wire
internal import Wording

/// The known facts of a chain that another one is to link to.
struct LinkedChain {
  let id: Digest
  var ranges: Registers
  /// The genesis document, and the header from which on the chain is trusted; `nil` for a chain
  /// behind the hub.
  var trust: (genesis: Genesis, anchor: () async throws -> WireChainRecord)?
}

extension LinkedChain {
  init(_ ledger: RemoteLedger) async throws {
    id = ledger.genesis.lineageID
    ranges = try await ledger.registers().registers
    trust = (ledger.genesis, { try await ledger.anchor() })
  }
}

/// The links and channels that a manifest of several chains asks for.
package struct ManifestLinks {
  let manifest: ChainsManifest
  /// Gives a router's name and public keys.
  let record: (ChainsManifest.Router) throws -> WireRouterRecord
  /// The change that registers the providers which a chain lacks.
  var providers: (RemoteLedger) async throws -> [WireChange] = { _ in [] }
  /// The deciding chain's carriers, if the manifest does not have its members.
  var carriers: [String]?
  /// Whether governors ask for the links now. A folder's manifest neither adds a sharing rule to an
  /// open channel nor readmits a retired chain, because governors may have decided otherwise since.
  var isRequestedNow: Bool = false

  /// Has all governors of one chain decide what is missing there.
  /// - Parameters:
  ///   - ledgers: All chains of the manifest, by name.
  ///   - decided: Receives each change that came into force, with its proposal's id.
  package func decide(
    on chain: String, among ledgers: [String: RemoteLedger], clock: ProgramClock,
    by governors: (RemoteLedger) async throws -> [Governor], decided: (WireChange, String) -> Void
  ) async throws {
    guard let ledger = ledgers[chain] else { return }
    var chains: [String: LinkedChain] = [:]
    for (name, other) in ledgers { chains[name] = try await LinkedChain(other) }
    let open = try await decide(
      on: chain, among: chains, in: JointDecision(on: ledger, clock: clock) { _ in },
      by: governors, decided: decided)
    if let missing = open?.missing { throw Objection(missing) }
  }

  /// Proposes what is missing, 16 changes at a time, and votes. Each governor who has the same
  /// manifest comes to the same proposals.
  /// - Parameter show: Shows each change before the vote.
  /// - Returns: The decision that waits for votes; `nil` if all is in force.
  func decide(
    on chain: String, among chains: [String: LinkedChain], in decision: JointDecision,
    by governors: (RemoteLedger) async throws -> [Governor], show: (WireChange) -> Void = { _ in },
    decided: (WireChange, String) -> Void = { _, _ in }
  ) async throws -> DecisionView? {
    let ledger = decision.ledger
    try await decision.awaitOthers()
    var chains = chains
    chains[chain] = try await LinkedChain(ledger)
    let all = try await missing(chain, ledger, chains, decision.clock) + providers(ledger)
    for changes in all.chunks(of: Governance.changesPerProposal) {
      let view = try await decision.settle(
        Self.name(of: changes), changes, because: "as the manifest says", hours: 168,
        by: governors(ledger), agrees: { $0 == changes }, show: { $0.forEach(show) })
      guard view.inForce else { return view }
      for change in changes { decided(change, view.proposal) }
    }
    return nil
  }

  private static func name(of changes: [WireChange]) -> String {
    let bytes = changes.flatMap(\.encoded)
    return "join-\(SuiteID.sm.suite.hash(bytes.span).hex.prefix(8))"
  }

  /// The changes that a chain lacks, in this order: trust in its neighbours, its role as the hub,
  /// the neighbours' ranges, its channels, and the ranges that come through the hub.
  private func missing(
    _ chain: String, _ ledger: RemoteLedger, _ chains: [String: LinkedChain], _ clock: ProgramClock
  ) async throws -> [WireChange] {
    var links: [WireChange] = []
    for other in manifest.chains.map(\.name)
    where !manifest.channels(between: chain, and: other).isEmpty {
      guard let (remote, anchor) = chains[other]?.trust else { continue }
      let known = try await ledger.trustedChain(remote.lineageID).record
      if chains[chain]?.ranges.isRetired(remote.lineageID.bytes) == true {
        guard isRequestedNow else { continue }
      } else if let known, try await !ledger.isDue(known, for: remote, atMs: clock.nowMs()) {
        continue
      }
      try await ledger.checkMayTrust(remote)
      if known?.idOfHeaders != remote.chainID.bytes {
        try await ledger.checkNothingLost(by: remote)
      }
      var record = try await anchor()
      record.revision = (known?.revision ?? 0) + 1
      record.trustingMs = known?.trustingMs ?? ChainTrust.standardMs
      links.append(WireChange(.trustChain(record)))
    }
    let channels = try channels(of: chain, ledger.genesis, among: chains)
    var openings: [WireChange] = []
    for terms in channels {
      let open = try await ledger.terms(terms.id).terms
      if let new = try changed(open, toward: terms) {
        openings.append(WireChange(.setChannel(new)))
      }
    }
    let registers = try registers(of: chain, ledger.genesis, over: channels, among: chains)
    let direct = registers.filter { !$0.namesHub }.map { WireChange(.setRegister($0)) }
    let throughHub = registers.filter(\.namesHub).map { WireChange(.setRegister($0)) }
    if chain == manifest.hub, chains[chain]?.ranges.isHub == false,
      let organisation = ledger.genesis.organisations.first?.id
    {
      links.append(WireChange(.give(Registers.hub, "", to: organisation)))
    }
    return links + direct + openings + throughHub
  }

  /// The terms to decide: those of a new channel, or an open channel's with more sharing rules.
  /// - Returns: `nil` if the open channel stays as it is.
  private func changed(_ open: WireChannelRecord?, toward terms: WireChannelRecord) throws
    -> WireChannelRecord?
  {
    guard var open else { return terms }
    guard isRequestedNow else { return nil }
    guard open.remoteChain == terms.remoteChain else {
      throw Objection(
        "channel \(terms.id) leads to another chain of that name: found the chain under a new name")
    }
    let lacking = terms.grounds.filter { !open.grounds.contains($0) }
    open.grounds += lacking
    return lacking.isEmpty ? nil : open
  }

  /// Refuses a new folder whose chains would refuse the links that the manifest asks for.
  package func check(_ folder: ChainsFolder) throws {
    var documents: [String: Genesis] = [:]
    for chain in manifest.chains {
      documents[chain.name] = try Genesis(document: Files.read(folder.chain(chain.name).genesis))
    }
    let chains = documents.mapValues { LinkedChain(id: $0.lineageID, ranges: $0.registers) }
    for chain in manifest.chains.map(\.name) {
      guard let own = documents[chain] else { continue }
      let channels = try channels(of: chain, own, among: chains)
      for terms in channels { try Self.check(terms) }
      let registers = try registers(of: chain, own, over: channels, among: chains)
      guard let hub = manifest.hub, registers.contains(where: \.namesHub) else { continue }
      for name in [chain, hub] where documents[name]?.settings.rulesVersion == 1 {
        throw Objection.usage(
          "chain \(name) begins with protocol version 1, and a hub needs version 2: raise "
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
    of chain: String, _ own: Genesis, over channels: [WireChannelRecord],
    among chains: [String: LinkedChain]
  ) throws -> [WireRegister] {
    guard let before = chains[chain]?.ranges else { return [] }
    var after = before
    var missing: [WireRegister] = []
    for other in manifest.chains.map(\.name) {
      let hub = manifest.hubChannel(from: chain, to: other).flatMap { channel in
        channels.first { $0.id == channel.id }
      }
      guard let theirs = chains[other], isRequestedNow || !before.isRetired(theirs.id.bytes) else {
        continue
      }
      // Governors may have linked the two chains since the folder was made.
      let isThroughHub = hub != nil && !before.followsDirectly(theirs.id.bytes)
      guard isThroughHub || !manifest.channels(between: chain, and: other).isEmpty else { continue }
      let new = try before.following(theirs.ranges, of: (theirs.id, other), on: own, through: hub)
      for register in new {
        if let rival = after.rival(of: register) {
          let first =
            chains.first { $0.value.id.bytes == rival.chain.octets }?.key ?? chain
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
    of chain: String, _ own: Genesis, among chains: [String: LinkedChain]
  ) throws -> [WireChannelRecord] {
    var channels: [WireChannelRecord] = []
    for other in manifest.chains.map(\.name) {
      guard let remote = chains[other]?.id else { continue }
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
    _ own: Genesis, _ remote: Digest
  ) throws -> WireChannelRecord {
    var terms = try terms(channel, from: chain, own)
    terms.remoteChain = remote.bytes.data
    terms.mechanism = channel.mechanismOrDefault
    terms.carriers = carriers ?? manifest.carriers(of: chain)
    terms.remoteRouters = try manifest.routers(of: other, for: channel).map(record)
    return terms
  }
}

extension ManifestLinks {
  package init(_ manifest: ChainsManifest, in folder: ChainsFolder) {
    self.init(manifest: manifest) { router in
      let home = folder.home(ofRouter: router.name)
      let configuration = try RouterConfiguration(home: home)
      return try WireRouterRecord(keyFile: home.appending(path: configuration.key))
    } providers: {
      try await $0.registration(of: manifest.standIn(in: folder))
    }
  }
}
