internal import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import HTTPServer
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

// Values for programs without the schemas: docs/spec/14-api.md, "Decoded records".

extension LedgerService {
  var contractsDocument: [UInt8] { ContractsDocument.builtin }

  func decoded(
    namespace: String, key: String, withTrail: Bool, atLeast height: UInt64
  ) async throws(Problem) -> [UInt8] {
    guard let kind = BuiltinContracts.assets(in: namespace), let type = kind.value else {
      throw Problem(
        "request.invalid", status: 404, field: "namespace", value: namespace,
        remedy: "use a namespace that /v1/contracts lists")
    }
    let bundle =
      withTrail
      ? try await trail(namespace: namespace, key: key, atLeast: height)
      : try await asset(namespace: namespace, key: key, atLeast: height)
    return try await work { () throws(Problem) in
      do {
        return try Self.answer(bundle, type, sums: kind.sums)
      } catch {
        throw Problem(
          "node.undecodable", status: 500, field: "key", value: key,
          remedy: "ask /v1/assets for the value's bytes")
      }
    }
  }

  private static func answer(
    _ bundle: WireProofBundle, _ type: any Message.Type, sums: [String]
  ) throws -> [UInt8] {
    var answer: [String: Any] = [
      "value": NSNull(), "proof": Data(bundle.encoded).base64EncodedString(),
    ]
    var current: WireValueProof?
    switch bundle.items.first?.proof {
    case .value(let value): current = value
    case .trail(let trail):
      current = trail.current
      answer["earlier"] = "\(trail.earlier)"
      answer["events"] = try trail.events.map {
        try object(AssetEvent(decoding: $0.octets), isListed: type == RecordTotals.self)
      }
    default: break
    }
    if let current {
      let value = try type.init(serializedBytes: current.value)
      let json = try JSONSerialization.jsonObject(with: value.jsonUTF8Data())
      answer["value"] = named(json, type.protoMessageName)
      if let totals = value as? RecordTotals {
        answer["sums"] = Dictionary(uniqueKeysWithValues: zip(sums, totals.fen.map { "\($0)" }))
      }
    }
    return Array(
      try JSONSerialization.data(
        withJSONObject: answer, options: [.sortedKeys, .withoutEscapingSlashes]))
  }

  /// The JSON of Protocol Buffers leaves out the first value of each enumeration. A status should
  /// never be missing.
  private static func named(_ json: Any, _ message: String) -> Any {
    if let list = json as? [Any] { return list.map { named($0, message) } }
    guard var object = json as? [String: Any] else { return json }
    for field in Schema.fields(of: message) {
      if let value = object[field.name] {
        object[field.name] = named(value, field.type)
      } else if let usual = field.usual {
        object[field.name] = usual
      }
    }
    return object
  }

  private static func object(_ event: AssetEvent, isListed: Bool) -> [String: String] {
    var object = [
      "sequence": "\(event.sequence)", "operation": event.operation, "actor": event.actor,
      "height": "\(event.height)", "timeMs": "\(event.timeMs)",
      "transaction": event.transactionID.hex,
    ]
    if isListed {
      object["record"] = try? RecordListed(strict: event.details, limit: Limits.valueBytes).record
    }
    return object
  }
}
