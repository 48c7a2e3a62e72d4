internal import BuiltinContracts
internal import Foundation
internal import SwiftProtobuf

/// The OpenAPI document that follows from the contracts' declarations: a route for each kind of
/// value, and the schemas of all values and arguments.
struct ContractsDocument {
  /// As `GET /v1/contracts` answers and docs/contracts-openapi.json has it.
  static let builtin = ContractsDocument(BuiltinContracts.all).encoded

  private typealias Object = [String: Any]

  private var paths: Object = [:]
  private var schemas: Object = [:]
  private var methods: Object = [:]

  init(_ contracts: [Contract]) {
    for contract in contracts {
      for kind in contract.assets {
        guard let value = kind.value.map({ schema(of: $0.protoMessageName) }) else { continue }
        let path = "/v1/records/\(kind.namespace)/{key}"
        paths[path] = route(kind, of: contract, value, "Answer")
        paths[path + "/trail"] = route(kind, of: contract, value, "Trail")
      }
      for method in contract.methods {
        var described: Object = [
          "roles": method.roles, "arguments": schema(of: method.arguments.protoMessageName),
        ]
        described["from"] = method.transition?.from
        described["to"] = method.transition?.to
        methods["\(contract.name).\(method.name)"] = described
      }
    }
    let (text, number) = (schema(of: "string"), schema(of: "uint64"))
    let proof = schema(of: "bytes")
    let event = Self.object([
      "sequence": number, "operation": text, "actor": text, "height": number, "timeMs": number,
      "transaction": text, "record": text,
    ])
    schemas["Answer"] = Self.object(["proof": proof])
    schemas["Trail"] = Self.object([
      "proof": proof, "earlier": number, "events": ["type": "array", "items": event] as Object,
    ])
  }

  var encoded: [UInt8] {
    let member = ["type": "http", "scheme": "Yilian"]
    let document: Object = [
      "openapi": "3.1.0", "info": ["title": "yilian.records", "version": "1"], "paths": paths,
      "components": ["schemas": schemas, "securitySchemes": ["member": member]],
      "x-methods": methods,
    ]
    let json = try? JSONSerialization.data(
      withJSONObject: document, options: [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes])
    return Array(json ?? Data()) + [0x0a]
  }

  private mutating func route(
    _ kind: AssetKind, of contract: Contract, _ value: Object, _ answer: String
  ) -> Object {
    var properties: Object = ["value": ["oneOf": [value, ["type": "null"]]]]
    if !kind.sums.isEmpty {
      let fen = schema(of: "sint64")
      properties["sums"] = Self.object(Object(uniqueKeysWithValues: kind.sums.map { ($0, fen) }))
    }
    let body = ["schema": ["allOf": [Self.reference(answer), Self.object(properties)]]]
    let parameters: [Object] = [
      ["name": "key", "in": "path", "required": true, "schema": ["type": "string"]],
      ["name": "at_least", "in": "query", "schema": ["type": "integer"]],
    ]
    let found: Object = ["description": kind.namespace, "content": ["application/json": body]]
    let security: [[String: [String]]] = kind.isPublic ? [] : [["member": []]]
    let operation: Object = [
      "operationId": "\(kind.namespace).\(answer.lowercased())", "tags": [contract.name],
      "parameters": parameters, "responses": ["200": found], "security": security,
    ]
    return ["get": operation]
  }

  /// The schema of a type in the JSON of Protocol Buffers. Messages are described once, by name.
  private mutating func schema(of type: String) -> Object {
    switch type {
    case "string": return ["type": "string"]
    case "bool": return ["type": "boolean"]
    case "uint32": return ["type": "integer"]
    case "uint64", "sint64": return ["type": "string", "format": "int64"]
    case "bytes": return ["type": "string", "contentEncoding": "base64"]
    default: break
    }
    guard schemas[type] == nil else { return Self.reference(type) }
    let fields = Schema.fields(of: type)
    guard !Schema.isEnumeration(type) else {
      return ["type": "string", "enum": fields.map(\.name)]
    }
    var properties: Object = [:]
    for field in fields {
      var one = schema(of: field.type)
      if field.isRepeated { one = ["type": "array", "items": one] }
      if !field.comment.isEmpty { one["description"] = field.comment }
      properties[field.name] = one
    }
    schemas[type] = Self.object(properties)
    return Self.reference(type)
  }

  private static func object(_ properties: Object) -> Object {
    ["type": "object", "properties": properties]
  }

  private static func reference(_ name: String) -> Object {
    ["$ref": "#/components/schemas/\(name)"]
  }
}
