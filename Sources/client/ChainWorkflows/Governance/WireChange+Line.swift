internal import BuiltinContracts
internal import Cryptography
package import LedgerClient
internal import LedgerModel
internal import NetworkLayout
package import Wire
internal import Wording

/// The names of the chains and systems that a proposal's changes speak of.
package struct ChainNames: Sendable {
  /// A chain that nobody has named is called by so many digits of its id.
  private static let digits: Int = 8

  /// By id, in hexadecimal digits.
  private var names: [String: String] = [:]

  /// - Parameter news: Only routers know the names of the chains behind a hub.
  package init(in changes: [WireChange], on ledger: RemoteLedger, _ news: NetworkNews) async throws
  {
    for origin in news.originsBehindHubs where !origin.name.isEmpty {
      names[origin.chain] = "\(origin.name) (\(origin.chain.prefix(Self.digits)))"
    }
    let named = changes.flatMap { change in
      [change.setChannel.remoteChain, change.setRegister.chain, change.retireChain.chain]
    }
    let ids = Set(named.map(\.octets)).filter { $0.count == Digest.byteCount }
    // A chain that is trusted already keeps its name, whatever a proposal calls it.
    let records =
      try await changes.map(\.trustChain)
      + ledger.read(WireChainRecord.self, ids.map(TrustedChain.asset)).map(\.value)
    for terms in changes.map(\.setChannel) where terms.leadsToPlace {
      names[terms.remoteChain.octets.hex] = terms.place
    }
    for record in records { names[record.chainID.octets.hex] = record.name }
  }

  /// The change in one line. `words` has its keys and all further details.
  package func line(_ change: WireChange) -> String {
    "\(brief(change))".replacing(/\b[0-9a-f]{64,}\b/) { name(of: String($0.output)) }
  }

  private func name(of id: String) -> String { names[id] ?? "\(id.prefix(Self.digits))…" }

  private func brief(_ change: WireChange) -> Words {
    switch change.kind {
    case .addValidator(let node): return "add validator \(node.name)"
    case .replaceValidatorKey(let node): return "replace the key of validator \(node.name)"
    case .addObserver(let node): return "add observer \(node.name)"
    case .replaceMemberKeys(let keys): return "replace the keys of member \(keys.member)"
    case .addMember(let member):
      let roles = member.roles.joined(separator: ", ")
      let words: Words = "add member \(member.id) of \(member.organisation), with roles [\(roles)]"
      return member.wrappedIndexKey.isEmpty ? words : "\(words) and the index key"
    case .trustChain(let chain):
      let fingerprint = String(chain.chainID.octets.hex.prefix(Self.digits))
      return "trust chain \(chain.name) (fingerprint \(fingerprint)) and its "
        + "\(chain.validators.count) validators, for \(Age(chain.trustingMs).words)"
    case .setChannel(let terms): return brief(terms)
    default: return change.words
    }
  }

  private func brief(_ terms: WireChannelRecord) -> Words {
    let other = name(of: terms.remoteChain.octets.hex)
    guard !terms.closed else { return "close channel \(terms.id) to \(other)" }
    let words: Words =
      "open channel \(terms.id) to \(other), for \(terms.messageTypes.count) types of messages"
    let released = Set(terms.grounds.filter { !$0.isOnApplication }.map(\.kind)).sorted()
    guard !released.isEmpty else { return words }
    return "\(words); it releases without their owners: \(released.joined(separator: ", "))"
  }
}
