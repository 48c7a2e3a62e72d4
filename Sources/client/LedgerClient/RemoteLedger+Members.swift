internal import BuiltinContracts
internal import Cryptography
public import LedgerModel
internal import LightVerifier
public import Wire

// Members, and what the chain gave them.

extension RemoteLedger {
  /// The member of this id, proven.
  public func member(_ id: String) async throws(LedgerClientFault) -> Member {
    guard isOfOneJob else {
      return try member(id, in: await registered(Member.asset(id)).fact)
    }
    // Most jobs begin with their member, and ask for the standing next.
    return try member(id, in: await registeredValues(of: [Member.asset(id)] + Standing.assets)[0])
  }

  private func member(_ id: String, in value: ProvenValue?) throws(LedgerClientFault) -> Member {
    guard let value else {
      throw .refused(.unknownMember, field: "member", value: id)
    }
    do { return try Member(decoding: value.value) } catch { throw .notProven(.malformed(error)) }
  }

  /// The chain's blind index under its newest key, which the member must have.
  public func blindIndex(for identity: Identity) async throws(LedgerClientFault) -> BlindIndex {
    try await blindIndex(of: member(identity.member), identity)
  }

  private func blindIndex(of member: Member, _ identity: Identity) async throws(LedgerClientFault)
    -> BlindIndex
  {
    guard !member.wrappedIndexKey.isEmpty else {
      throw .refused(
        code: "registry.no_index_key", field: "member", value: identity.member,
        remedy: "act as an index-key holder, or have the key given to this member: 'yilian "
          + "governance propose --give-index-key'")
    }
    // Anybody may read the registry, so no node need have refused a replaced key yet.
    _ = try await identity.hasSigningKey(member.signingKey)
    return try index(
      under: member.wrappedIndexKey, generation: member.indexGeneration, for: identity)
  }

  /// The same, or `nil` for a member who was not given the key.
  public func newestIndex(for identity: Identity) async throws(LedgerClientFault) -> BlindIndex? {
    let member = try await member(identity.member)
    return member.wrappedIndexKey.isEmpty ? nil : try await blindIndex(of: member, identity)
  }

  /// The blind index under a key that is wrapped to this member.
  public func index(
    under wrapped: [UInt8], generation: UInt32, for identity: Identity
  ) throws(LedgerClientFault) -> BlindIndex {
    do {
      return BlindIndex(
        key: try identity.unwrap(indexKey: wrapped, suite: suite),
        generation: UInt8(truncatingIfNeeded: generation), suite: suite)
    } catch {
      throw LedgerClientFault(ofKey: error)
    }
  }

  /// The blind index under each key that the chain had, the newest first: what was recorded before
  /// a key was replaced is found under that one.
  public func blindIndexes(for identity: Identity) async throws(LedgerClientFault) -> [BlindIndex] {
    let values = try await registeredValues(of: [
      Member.asset(identity.member), BlindIndexKey.asset,
    ])
    let newest = try await blindIndex(of: member(identity.member, in: values[0]), identity)
    let record = try indexKey(in: values[1])
    guard record.generation == newest.generation else {
      throw .refused(
        code: "registry.index_key_replaced", field: "generation", value: "\(record.generation)",
        remedy: "the chain's index key was replaced just now: repeat the command")
    }
    return [newest] + (try formers(record.former.map(\.octets), under: newest)).reversed()
  }

  /// The former keys that a decision about the index key brings, the oldest first.
  public func formers(
    _ sealed: [[UInt8]], under newest: BlindIndex
  ) throws(LedgerClientFault) -> [BlindIndex] {
    var formers: [BlindIndex] = []
    for (generation, key) in sealed.prefix(Int(newest.generation)).enumerated() {
      do {
        formers.append(
          try newest.former(key, generation: UInt8(generation), on: genesis.lineageID))
      } catch {
        throw .refused(
          code: "registry.index_key_differs", field: "former", value: "\(generation)",
          remedy: "the newest index key does not open this former one: ask the proposer")
      }
    }
    return formers
  }

  /// Who has the key of the blind index, and which it is; nobody and 0 if there is none.
  public func indexKey() async throws(LedgerClientFault) -> WireIndexKey {
    try indexKey(in: await registered(BlindIndexKey.asset).fact)
  }

  private func indexKey(in value: ProvenValue?) throws(LedgerClientFault) -> WireIndexKey {
    guard let value else { return WireIndexKey() }
    do {
      return try BlindIndexKey.record(decoding: value.value)
    } catch {
      throw .notProven(.malformed(error))
    }
  }
}

extension LedgerClientFault {
  /// What the ledger would refuse, found before asking it.
  static func refused(
    _ code: Refusal.Code, field: String, value: String
  ) -> LedgerClientFault {
    .refused(code: code.name, field: field, value: value, remedy: code.remedy)
  }
}
