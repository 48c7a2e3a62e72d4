internal import BuiltinContracts
internal import Cryptography
public import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire

/// Runs calls on proven values without signing them (预演): contracts are a library.
///
/// Each call sees what those before it did. The ledger may change before a call is submitted, and
/// limits of a whole block are not tried.
/// - Source: docs/spec/25-records.md, rule J17.
public struct Rehearsal: Sendable {
  /// Stands for whom the node does not name to this member. Without a tag it is in no list.
  private static let somebody = RecordSubjects.with { $0.subjects = [RecordSubject()] }.encoded

  /// Only keepers may read these, and the calls of other members are rehearsed without them.
  private static let ofKeepers: [String] = [
    "invoice.paper", "settlement.between", "settlement.alike",
  ]

  private let ledger: RemoteLedger
  private let caller: Member
  private let standing: Standing
  private let contracts: [String: Contract]
  private let header: BlockHeader
  private let timeMs: UInt64
  /// What was asked for; `nil` for what is proven not to exist.
  private var assets: [AssetID: AssetValue?] = [:]
  /// Whether the last call's own records were read, so that only those which they name were left.
  package private(set) var hasReadNamedAssets: Bool = false

  /// - Parameter timeMs: The time that a block would have.
  public init(on ledger: RemoteLedger, as member: String, timeMs: UInt64) async throws {
    let answer = try await ledger.values(of: Standing.assets)
    let read = { (asset: AssetID) in answer.values.first { $0?.asset == asset }??.value }
    let version = try ChainSettings(decoding: read(ChainSettings.asset) ?? []).rulesVersion
    guard 1...BuiltinContracts.rules.newest ~= version else {
      throw LedgerClientFault.refused(
        code: "client.unknown_rules", field: "rules_version", value: "\(version)",
        remedy: "install a newer release of this program")
    }
    (self.ledger, self.timeMs, header) = (ledger, timeMs, answer.header)
    contracts = BuiltinContracts.rules.contracts(ofVersion: version)
    standing = try Standing(read: read)
    caller = try await ledger.member(member)
  }

  /// - Returns: Why the contract would refuse the call; `nil` if it would carry it out.
  /// - Throws: If the member may not ask for something that the call reads.
  public mutating func run(_ call: Transaction.Call) async throws -> Receipt.Refused? {
    hasReadNamedAssets = false
    do {
      guard let method = contracts[call.contract]?.method(call.method) else {
        throw Refusal(.unknownMethod, field: "method", value: "\(call.contract).\(call.method)")
      }
      try caller.checkStanding(atMs: timeMs, roster: standing.roster)
      let decoded = try method.prepare(call.arguments)
      try method.permit(caller, of: call.contract, standing.permissions)
      try await load(decoded.touches)
      hasReadNamedAssets = true
      // As a node does: what was derived may name further assets.
      var derived: [AssetID] = []
      for _ in 0..<Limits.derivations {
        derived = decoded.derived { assets[$0] ?? nil }
        try await load(derived)
      }
      let scope = CallScope(
        chainID: ledger.genesis.chainID, caller: caller, height: header.height + 1, timeMs: timeMs,
        attachments: call.attachments, suite: ledger.suite, standing: standing,
        contracts: contracts, lineageID: ledger.genesis.lineageID,
        touches: decoded.touches + derived,
        read: { [assets] in assets[$0] ?? nil })
      for event in try decoded.run(scope) { apply(event) }
      return nil
    } catch let refusal as Refusal {
      return Receipt.Refused(refusal)
    }
  }

  private mutating func load(_ wanted: [AssetID]) async throws(LedgerClientFault) {
    // Malformed arguments name assets that cannot be: the contract says what is wrong with them.
    let missing = wanted.filter { assets[$0] == nil && AssetID(named: "\($0)") == $0 }
      .filter { !caller.wrappedIndexKey.isEmpty || !Self.ofKeepers.contains($0.namespace) }
    for (asset, value) in zip(missing, try await ledger.allValues(of: missing)) {
      assets[asset] = .some(
        value.map {
          AssetValue(
            value: $0.value, closed: $0.closed ?? Self.somebody, eventCount: $0.leaf.sequence + 1)
        })
    }
  }

  private mutating func apply(_ event: PendingEvent) {
    assets[event.asset] = event.value(after: assets[event.asset] ?? nil)
  }
}
