internal import Cryptography
package import Wire

// G13. A register may name the hub through which the records of its origin come.

extension WireRegister {
  /// Whether it has a field that version 1 of the rules does not know.
  package var namesHub: Bool { !through.isEmpty || !hub.isEmpty }

  /// The chain whose packets bring these records: the hub, or else the origin.
  package var source: [UInt8] { hub.isEmpty ? chain.octets : hub.octets }

  func checkPath() throws(ModelFault) {
    _ = try through.checkedName(field: "register.through")
    guard chain.count == Digest.byteCount, hub.count == Digest.byteCount, chain != hub else {
      throw .invalid(
        field: "register.hub", value: hub.octets.prefix(40).hex,
        remedy: "name the chain ids of the origin and of another chain that is its hub")
    }
    guard kind != Registers.chain || prefix == chain.octets.hex else {
      throw .invalid(
        field: "register.prefix", value: prefix, remedy: "use the chain's id in hexadecimal")
    }
  }
}

extension Registers {
  /// The kind of registers that name the hub of another chain. Their prefix is that chain's id.
  package static let chain: String = "chain"

  /// The kind of the register that makes this chain a hub. Its prefix is empty.
  package static let hub: String = "hub"

  /// Whether this chain passes on the records of its neighbours.
  package var isHub: Bool { register(Self.hub, for: "") != nil }

  /// The register of the hub that speaks for a chain; `nil` if no hub does.
  package func path(to origin: [UInt8]) -> WireRegister? {
    register(Self.chain, for: origin.hex).flatMap {
      $0.namesHub && $0.chain.octets == origin ? $0 : nil
    }
  }

  /// The register that keeps a range on another chain than a new one would.
  package func rival(of record: WireRegister) -> WireRegister? {
    guard record.kind != Self.organisation, let known = register(record.kind, for: record.prefix),
      known.chain != record.chain, known.prefix == record.prefix || !known.prefix.isEmpty
    else { return nil }
    return known
  }
}

extension Registry {
  /// The channel leads to the hub, and the origin is a third chain. This chain believes the hub's
  /// headers, so it need not trust the origin.
  func checkHub(of record: WireRegister, _ field: String) throws(Refusal) {
    guard let terms = channels[record.through], !terms.leadsToPlace else {
      throw Refusal(.unknownSubject, field: "\(field).through", value: record.through)
    }
    guard terms.remoteChain == record.hub else {
      throw Refusal(.malformedChange, field: "\(field).hub", value: record.hub.octets.hex)
    }
    guard terms.localChain != record.chain else {
      throw Refusal(.malformedChange, field: "\(field).chain", value: record.chain.octets.hex)
    }
  }
}
