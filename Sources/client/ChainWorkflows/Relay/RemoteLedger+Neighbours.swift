internal import Cryptography
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
package import Wire

// A chain's channels, and the names of the chains that they lead to.
extension RemoteLedger {
  /// The ids of all channels. No asset lists them, but a decision opened each of them.
  package func channelIDs() async throws -> [String] {
    let starts = try await trail(of: Registry.validators).fact?.events ?? []
    let proposals = try starts.filter { $0.operation == Governance.startEpoch }.flatMap {
      try WireEpochStart(strict: $0.details, limit: Limits.valueBytes).proposals
    }
    return try await messages(WireProposal.self, of: proposals.map(Governance.proposal))
      .flatMap { $0?.changes ?? [] }.map(\.setChannel.id).filter { !$0.isEmpty }
  }

  /// The terms of the open channels that lead to Yilian chains.
  package func channelsToChains() async throws -> [WireChannelRecord] {
    try await read(WireChannelRecord.self, channelIDs().map(Channel.asset)).map(\.value)
      .filter { !$0.closed && !$0.leadsToPlace }
  }

  /// How a refusal names each of these chains: by its name or else its id, with the hub on the way
  /// there. A foreign chain or a place has no entry.
  package func names(
    ofChains chains: [[UInt8]], _ registers: Registers
  ) async throws -> [[UInt8]: String] {
    guard !chains.isEmpty else { return [:] }
    let hubs = chains.map { chain in
      registers.records.first { $0.chain.octets == chain && $0.namesHub }?.hub.octets
    }
    let trusted = try await read(
      WireChainRecord.self, (chains + hubs.compactMap(\.self)).map(TrustedChain.asset))
    let known = Dictionary(trusted.map { ($1.chainID.octets, $1.name) }) { first, _ in first }
    var names: [[UInt8]: String] = [:]
    for (chain, hub) in zip(chains, hubs) {
      names[chain] = known[chain]
      guard let hub else { continue }
      let description: String = "\(known[chain] ?? chain.hex) via \(known[hub] ?? hub.hex)"
      names[chain] = description
    }
    return names
  }
}

extension Registers {
  /// Whether another chain keeps any range of names.
  package var areLinked: Bool { records.contains { !$0.chain.isEmpty } }
}
