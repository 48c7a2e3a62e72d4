internal import BuiltinContracts
internal import Cryptography
package import LedgerClient
internal import LedgerModel
internal import Wire

/// The proven terms and counts of one channel.
package struct ChannelFacts: Sendable {
  let terms: WireChannelRecord
  /// The name of the chain or system at the other end.
  let name: String
  let state: RelayChannelState
  /// The chains whose records come through the other end, as a hub.
  let behind: [[UInt8]]
}

extension RemoteLedger {
  /// Reads channels in a fixed number of queries, however long the chain is.
  package func facts(ofChannels ids: [String]) async throws -> [ChannelFacts] {
    let channels = try await read(WireChannelRecord.self, Set(ids).sorted().map(Channel.asset))
      .map(\.value)
    guard !channels.isEmpty else { return [] }
    let chains = try await messages(
      WireChainRecord.self, of: channels.map { TrustedChain.asset($0.remoteChain.octets) })
    let states = try await messages(
      RelayChannelState.self, of: channels.map { RelayContract.channel($0.id) })
    let registers = try await registers().registers.records
    return channels.enumerated().map { place, terms in
      let behind = registers.filter { $0.through == terms.id && !$0.chain.isEmpty }
      return ChannelFacts(
        terms: terms, name: chains[place]?.name ?? terms.place,
        state: states[place] ?? RelayChannelState(),
        behind: Set(behind.map(\.chain.octets)).sorted { $0.lexicographicallyPrecedes($1) })
    }
  }
}
