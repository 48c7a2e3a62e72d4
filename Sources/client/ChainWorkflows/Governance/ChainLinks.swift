internal import BuiltinContracts
internal import Clocks
internal import Cryptography
package import LedgerClient
package import LedgerModel
internal import LightVerifier
package import Wire
internal import Wording

/// For how long another chain's newest known header is believed.
package enum ChainTrust {
  package static let dayMs: UInt64 = 24 * 3_600_000
  package static let standardDays: UInt64 = 30
  package static let standardMs = standardDays * dayMs
}

extension RemoteLedger {
  /// Whether the trust in a chain must move to its direct successor, or has expired. A chain that
  /// contradicted itself is left to people.
  func isDue(_ trust: WireChainRecord, for other: Genesis, atMs now: UInt64) async throws -> Bool {
    let asset = RelayContract.client(trust.chainID.octets, revision: trust.revision)
    let client = try await message(RelayClient.self, of: asset).message
    guard client?.conflict.octets.isEmpty ?? true else { return false }
    guard trust.idOfHeaders == other.chainID.bytes else {
      return trust.idOfHeaders == other.predecessor?.chainID.bytes
    }
    return now - min(now, client?.timeMs ?? trust.timeMs) > trust.trustingMs
  }

  /// Refuses to link a real chain to a trial, whose records and identity checks are made up.
  func checkMayAdmit(_ other: Genesis) throws {
    guard other.settings.providers.isTrial, !genesis.settings.providers.isTrial else { return }
    throw Objection(
      "\(other.name) is a trial, and \(genesis.name) is none: found that chain again, without "
        + "\"trial\" in its manifest")
  }

  /// Refuses a successor chain under version 1 of the rules, which cannot name one. A trial that
  /// is trusted already may be trusted again.
  func checkMayTrust(_ other: Genesis) async throws {
    if try await trustedChain(other.lineageID).record == nil { try checkMayAdmit(other) }
    guard other.predecessor != nil, try await settings().rulesVersion == 1 else { return }
    throw Objection(
      "\(other.name) is a successor chain, and \(genesis.name) needs protocol version 2 to "
        + "trust it: run 'yilian chain upgrade'")
  }
}

// Decisions about other chains.
extension JointDecision {
  /// Has this chain trust another. It votes for somebody else's proposal only if everything that
  /// it says about the other chain is proven here as well.
  /// - Parameters:
  ///   - other: Its nodes, to trust it from its newest header on; without them, from its genesis.
  ///   - show: Shows the record that is voted for.
  package func trust(
    _ genesis: Genesis, through other: RemoteLedger?, revision: UInt64, days: UInt64, hours: UInt64,
    by governors: [Governor], show: (WireChainRecord) -> Void
  ) async throws -> DecisionView {
    func record(after height: UInt64?) async throws -> WireChainRecord {
      guard other != nil || clock.nowMs() < genesis.timeMs + days * ChainTrust.dayMs else {
        throw Objection.usage(
          "\(genesis.name) was created more than \(days) days ago: name one of its nodes with "
            + "--chain-node, to trust it from its newest header on")
      }
      var record = try await other?.anchor(at: height) ?? WireChainRecord(first: genesis)
      record.revision = revision
      record.trustingMs = days * ChainTrust.dayMs
      return record
    }
    try await ledger.checkMayTrust(genesis)
    return try await settle(
      "trust-\(genesis.name.prefix(24))-\(genesis.chainID.hex.prefix(8))-\(revision)",
      [WireChange(.trustChain(record(after: nil)))],
      because: "to exchange packets with \(genesis.name)", hours: hours, by: governors,
      agrees: { changes in
        guard changes.count == 1, let proposed = changes.first?.trustChain else { return false }
        return try await proposed == record(after: proposed.after)
      }, show: { $0.first.map { show($0.trustChain) } })
  }

  /// Has a channel's terms decided, with the ranges of names that the other chain records.
  /// - Parameter governors: Called once there is something to decide.
  /// - Returns: `nil` if all of it is in force already.
  package func set(
    _ terms: WireChannelRecord, with registers: [WireRegister], hours: UInt64,
    by governors: () async throws -> [Governor]
  ) async throws -> DecisionView? {
    let (before, answer) = try await ledger.terms(terms.id)
    var changes = registers.map { WireChange(.setRegister($0)) }
    if terms != before {
      // A foreign chain is known by its channel alone, so its ranges follow the terms.
      let index = terms.trustRoot.isEmpty ? changes.count : 0
      changes.insert(WireChange(.setChannel(terms)), at: index)
    }
    guard !changes.isEmpty else { return nil }
    // The decisions on a channel are numbered, so that each has a name of its own.
    let number = (answer.fact?.leaf.sequence).map { $0 + 2 } ?? 1
    return try await settle(
      "channel-\(terms.id.prefix(40))-\(number)", changes, because: "as both chains agreed",
      hours: hours, by: governors(), agrees: { $0 == changes }, show: { _ in })
  }

  package func close(
    channel id: String, hours: UInt64, by governors: (WireChannelRecord) async throws -> [Governor]
  ) async throws -> (terms: WireChannelRecord, decision: DecisionView?) {
    var terms = try await ledger.existingTerms(id)
    terms.closed = true
    return (terms, try await set(terms, with: [], hours: hours) { try await governors(terms) })
  }
}
