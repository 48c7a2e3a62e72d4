import BuiltinContracts
import Clocks
import Foundation
import LedgerClient
import LedgerModel
import LedgerStore
import SwiftProtobuf
import TestSupport

@testable import ChainWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

// What any dishonest member does with its key alone. This knows no method by its name, so a new
// method is tried as soon as it is declared.
extension History {
  func rawSteps() throws -> [Step] {
    let chain = network.chain(of: dishonest)
    let (roles, contracts) = (
      network.roles(of: dishonest), BuiltinContracts.rules.contracts(ofVersion: rules)
    )
    func maySign(_ method: Method) -> Bool {
      method.roles.isEmpty || method.roles.contains(where: roles.contains)
    }
    var steps = [
      Step(member: dishonest, label: "asks for all sealed contents", weight: 2) { [self] in
        try await pry(on: chain)
      }
    ]
    // An earlier call of any member, maybe under another method that takes the same arguments.
    let replays = chain.calls.suffix(24).flatMap { earlier in
      let contract = contracts[earlier.call.contract]
      let own = contract?.method(earlier.call.method)
      return (contract?.methods ?? []).filter { $0.arguments == own?.arguments && maySign($0) }
        .map { (earlier, $0) }
    }
    if let (earlier, method) = pick(replays) {
      let label = "replays \(earlier.call.contract).\(earlier.call.method) as \(method.name)"
      steps.append(
        Step(member: dishonest, label: label, weight: 8) { [self] in
          let call = Transaction.Call(
            contract: earlier.call.contract, method: method.name,
            arguments: try mutated(earlier.call, as: method.arguments, on: chain),
            attachments: earlier.call.attachments)
          let receipts = try chain.execute([call], attachments: earlier.attachments, by: dishonest)
          if let refused = receipts.refusal { throw LedgerClientFault(refused) }
        })
    }
    if let record = pick(allRecords(on: chain)),
      let method = pick(
        contracts[record.namespace]?.methods.filter { maySign($0) && $0.naming != nil } ?? [])
    {
      steps.append(
        Step(member: dishonest, label: "calls \(method.name) on \(record)") { [self] in
          let session = network[dishonest]
          try await session.submit(
            session.call(
              method, of: record.namespace, on: record, given: [], .of(session.identity.member)))
        })
    }
    return steps
  }

  private func allRecords(on chain: MemoryChain) -> [AssetID] {
    [InvoiceContract.name, Settlements.name, Claims.name, "payee", Funds.name].flatMap { kind in
      chain.names(in: kind).map { AssetID(namespace: kind, key: $0) }
    }
  }

  /// Asks for every packet, and for some records: under a new use, and under anybody's old one.
  private func pry(on chain: MemoryChain) async throws {
    let session = network[dishonest]
    for channel in [Network.invoices, Network.payments] {
      for received in [false, true] {
        _ = try? await chain.ledger.packetContents(
          channel: channel, received: received, sequences: Array(1...8), by: session.identity,
          timeMs: session.clock.nowMs())
      }
    }
    let namespace = AuthorisationContract.asset(ofUse: "").namespace
    let uses = chain.names(in: namespace).suffix(2).map(AuthorisationContract.asset(ofUse:))
    for record in allRecords(on: chain).shuffled(using: &random).prefix(3) {
      let own = try? await session.open([record], for: "curiosity", by: nil)
      for use in uses + (own.map { [$0] } ?? []) {
        _ = try? await session.content(of: record, under: use)
      }
    }
  }

  /// The arguments with some values changed, and mostly with the record's present version.
  private func mutated(
    _ call: Transaction.Call, as type: any Message.Type, on chain: MemoryChain
  ) throws -> [UInt8] {
    let json = try type.init(serializedBytes: call.arguments).jsonUTF8Data()
    var fields =
      mutated(try JSONSerialization.jsonObject(with: json), "", of: call.contract, on: chain)
      as? [String: Any] ?? [:]
    if fields["version"] != nil, let name = fields["record"] as? String, random.chance(90) {
      let value = try chain.stored.asset(AssetID(namespace: call.contract, key: name))?.value
      fields["version"] = value.flatMap(Records.head)?.version ?? 0
    }
    let changed = try? type.init(jsonUTF8Data: JSONSerialization.data(withJSONObject: fields))
    return try changed?.serializedBytes() ?? call.arguments
  }

  private func mutated(
    _ value: Any, _ key: String, of contract: String, on chain: MemoryChain
  ) -> Any {
    if let fields = value as? [String: Any] {
      let keys = fields.keys.sorted()
      let values = keys.map { mutated(fields[$0] ?? "", $0, of: contract, on: chain) }
      return Dictionary(uniqueKeysWithValues: zip(keys, values))
    }
    if let list = value as? [Any] { return list.map { mutated($0, key, of: contract, on: chain) } }
    guard key != "sender" else { return dishonest }
    guard let text = value as? String else { return value }
    let others: [String] =
      switch key {
      case "record": chain.names(in: contract)
      case "name" where text.contains(":"), "postingId": ["\(text)X"]
      case "payment", "payments", "replaces": chain.names(in: Payments.name)
      case "claims": chain.names(in: Claims.name)
      case "member", "owner": [dishonest]
      case "account": [Holder.thief.account]
      case "recipient" where contract == RelayContract.name: ["insurer", "examiner", "nobody"]
      case "status": ["PAID", "FAILED", "BOUNCED"]
      case _ where key.hasSuffix("Fen"):
        Int64(text).map { ["\($0 * 2)", "\($0 - 1)", "\(-$0)"] } ?? []
      default: []
      }
    guard !others.isEmpty, random.chance(key.hasSuffix("Fen") ? 15 : 50) else { return value }
    return pick(others) ?? text
  }
}
