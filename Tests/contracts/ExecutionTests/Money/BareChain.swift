import Cryptography
import LedgerModel
import Wire

@testable import BuiltinContracts

/// The contracts of one chain without blocks, signatures and trails: fast enough for a million
/// calls. It keeps what it wrote decoded, for checks after every call.
final class BareChain {
  /// Makes calls, and holds the values.
  private(set) var chain: TestChain
  let id: Digest
  var standing: Standing
  /// Records and lists by namespace and key.
  private(set) var records: [String: [String: any Recorded]] = [:]
  private(set) var lists: [AssetID: RecordTotals] = [:]
  /// The names of each kind's records, the oldest first.
  private(set) var names: [String: [String]] = [:]

  /// Those of the chain's version of the rules.
  private let contracts: [String: Contract]

  init(_ chain: TestChain, number: UInt8) throws {
    self.chain = chain
    id = chain.suite.hash(.query, [number])
    standing = try Standing { chain.asset($0)?.value }
    contracts = BuiltinContracts.rules.contracts(ofVersion: standing.settings.rulesVersion)
  }

  func all<State: Recorded>(_ kind: String, _ type: State.Type) -> [(name: String, state: State)] {
    (names[kind] ?? []).compactMap { name in (records[kind]?[name] as? State).map { (name, $0) } }
  }

  func hasEndedRecord(of claim: ClaimFacts) -> Bool {
    claim.invoices.contains { (records["invoice"]?[$0] as? InvoiceState)?.counts != true }
      || claim.settlements.contains {
        (records["settlement"]?[$0] as? SettlementState)?.isInForce != true
      }
  }

  func decide(_ registers: [WireRegister]) throws {
    var wire = standing.registers.wire
    wire.registers += registers
    standing.registers = try Registers(decoding: wire.encoded)
  }

  /// Registers members, so that contents can be sealed to them.
  func register(_ members: [Member]) {
    for member in members {
      let value = AssetValue(value: member.wire.encoded, eventCount: 1)
      chain.state.put(value, at: Member.asset(member.id).indexKey(chain.suite))
    }
  }

  func wait(_ milliseconds: UInt64) { chain.timeMs += milliseconds }

  /// Runs a call as the executor does.
  /// - Returns: Its refusal, if it has one.
  func call(_ caller: Member, _ request: Request) -> Refusal? {
    do throws(Refusal) {
      guard let method = contracts[request.contract]?.method(request.method) else {
        throw Refusal(.unknownMethod, field: "method", value: request.method)
      }
      try method.permit(caller, of: request.contract, standing.permissions)
      let call = try method.prepare(request.arguments)
      var loaded = Set(call.touches)
      var derived: [AssetID] = []
      for _ in 0..<Limits.derivations {
        let next = call.derived { loaded.contains($0) ? value($0) : nil }
        guard next != derived else { break }
        loaded.formUnion(next)
        derived = next
      }
      let attachments = request.contents.map { chain.suite.hash(.attachment, $0) }
      apply(try call.run(scope(caller, call.touches + derived, attachments)))
      return nil
    } catch {
      return error
    }
  }

  func scope(_ caller: Member, _ touches: [AssetID], _ attachments: [Digest] = []) -> CallScope {
    let values = Dictionary(touches.compactMap { id in value(id).map { (id, $0) } }) { $1 }
    var scope = CallScope(
      chainID: id, caller: caller, height: 1, timeMs: chain.timeMs, attachments: attachments,
      suite: chain.suite, standing: standing, contracts: contracts, touches: touches,
      read: { values[$0] })
    scope.rules = standing.settings.rulesVersion
    return scope
  }

  func value(_ asset: AssetID) -> AssetValue? { chain.asset(asset).map(AssetValue.init) }

  func apply(_ events: [PendingEvent]) {
    for event in events {
      let asset = event.asset
      chain.state.put(event.value(after: value(asset)), at: asset.indexKey(chain.suite))
      if BuiltinContracts.assets(in: asset.namespace)?.value == RecordTotals.self {
        lists[asset] = try? RecordTotals(strict: event.value, limit: Limits.valueBytes)
      } else if let record = BuiltinContracts.record(event.value, in: asset.namespace),
        records[asset.namespace, default: [:]].updateValue(record, forKey: asset.key) == nil
      {
        names[asset.namespace, default: []].append(asset.key)
      }
    }
  }
}
