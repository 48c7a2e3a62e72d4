internal import BuiltinContracts
internal import LedgerModel
internal import NodeAPI
internal import SwiftProtobuf

/// The OpenAPI 3.1 document of the routes. No schema is closed: answers may get further fields.
enum OpenAPI {
  static let response = WebResponse(document)

  /// All messages and enumerations that values, arguments and lists are made of.
  static let messages: [String] = {
    var left = Kind.all.flatMap { kind in
      (kind.contract.assets.compactMap(\.value) + kind.contract.methods.map(\.arguments))
        .map { $0.protoMessageName }
    }
    left += [RecordListed.protoMessageName] + Packets.both.map(\.message)
    var found: Set<String> = []
    while let next = left.popLast() {
      let fields = Schema.fields(of: next)
      if !fields.isEmpty, found.insert(next).inserted { left += fields.map(\.type) }
    }
    return found.sorted()
  }()

  private static let schemas =
    JSON(
      messages.map { message in
        let fields = Schema.fields(of: message)
        return (
          title(of: message),
          Schema.isEnumeration(message)
            ? .choice(fields.map(\.name)) : .shape(JSON(fields.map { ($0.name, .schema(of: $0)) }))
        )
      }) + [
      "Problem": .shape([
        "status": .whole, "code": .string, "field": .string, "value": .string, "remedy": .string,
      ])
    ]

  /// The only operation that needs no operator.
  private static let logIn: JSON = [
    "operationId": "logIn", "security": [], "summary": "Begins a person's session.",
    "requestBody": content(.shape(["operator": .string, "password": .string])),
    "responses": responses(.shape(["token": .string, "idleSeconds": .whole])),
  ]

  private static var document: JSON {
    var paths: [String: JSON] = ["/v1/sessions": ["post": logIn]]
    for route in Desk.routes {
      paths[route.path, default: [:]][route.method.lowercased()] = operation(route)
    }
    return [
      "openapi": "3.1.0", "info": ["title": "yilian-desk", "version": .text(Release.version)],
      "paths": .object(paths), "security": [["operator": []]],
      "components": [
        "schemas": schemas, "securitySchemes": ["operator": ["type": "http", "scheme": "bearer"]],
      ],
    ]
  }

  /// `yilian.records.v1.Head` is `RecordsHead`.
  static func title(of message: String) -> String {
    message.split(separator: ".").dropFirst().filter { $0 != "v1" }.map { String($0).capitalised }
      .joined()
  }

  private static func operation(_ route: Route) -> JSON {
    var parameters = route.parameters.fields.sorted { $0.key < $1.key }.map {
      name, schema -> JSON in
      Route.personal.contains(name)
        ? ["name": "Yilian-\(name.capitalised)", "in": "header", "schema": schema]
        : ["name": .text(name), "in": "query", "schema": schema]
    }
    if route.path.contains("{key}") {
      parameters.append(["name": "key", "in": "path", "required": true, "schema": .string])
    }
    if route.isOnce {
      parameters.append(["name": "Idempotency-Key", "in": "header", "schema": .string])
    }
    var operation: JSON = [
      "operationId": .text(route.name), "summary": .text(route.summary),
      "tags": [.text(Kind.all.map(\.name).first(where: route.name.hasPrefix) ?? "desk")],
      "parameters": .list(parameters), "responses": responses(route.answer),
      "x-roles": .list(route.roles.map(JSON.texts)),
    ]
    switch route.body {
    case .none: break
    case .fields(let fields): operation["requestBody"] = content(.shape(fields))
    case .file: operation["requestBody"] = content(nil) + ["required": true]
    }
    return operation
  }

  private static func responses(_ schema: JSON?) -> JSON {
    [
      "200": content(schema) + ["description": "Done"],
      "default": content(.problem, type: "application/problem+json") + ["description": "Refused"],
    ]
  }

  private static func content(_ schema: JSON?, type: String = "application/json") -> JSON {
    guard let schema else {
      return content(["type": "string", "format": "binary"], type: "application/octet-stream")
    }
    return ["content": [type: ["schema": schema, "example": example(of: schema)]]]
  }

  /// A value of this shape. How a field's name ends tells its unit.
  private static func example(of schema: JSON, named name: String = "") -> JSON {
    if let title = schema["$ref"]?.text?.split(separator: "/").last {
      return example(of: schemas[String(title)] ?? [:])
    }
    if case .list(let values) = schema["enum"] { return values.first ?? .null }
    switch schema["type"]?.text {
    case "object":
      return JSON((schema["properties"] ?? [:]).fields.map { ($0, example(of: $1, named: $0)) })
    case "array": return [example(of: schema["items"] ?? [:], named: name)]
    case "boolean": return false
    case "integer":
      let units: KeyValuePairs = ["Fen": 10_000, "Date": 20_250_810, "Ms": 1_798_761_600_000]
      return .number(units.first { name.capitalised.hasSuffix($0.key) }?.value ?? 1)
    default:
      if let encoding = schema["contentEncoding"] {
        return encoding == "base16" ? "5e0a91c7" : "CAESoAM="
      }
      return Desk.examples[name] ?? "…"
    }
  }
}

// JSON Schemas.
extension JSON {
  static let string: JSON = ["type": "string"]
  static let whole: JSON = ["type": "integer", "format": "int64"]
  static let boolean: JSON = ["type": "boolean"]
  static let file: JSON = ["type": "string", "contentEncoding": "base64"]
  static let problem: JSON = ["$ref": "#/components/schemas/Problem"]

  static func shape(_ properties: JSON) -> JSON { ["type": "object", "properties": properties] }

  static func array(_ items: JSON) -> JSON { ["type": "array", "items": items] }

  static func choice(_ values: [String]) -> JSON { ["type": "string", "enum": .texts(values)] }

  static func schema(of type: String) -> JSON {
    switch type {
    case "string": .string
    case "bool": .boolean
    case "uint32", "uint64", "sint64": .whole
    case "bytes": ["type": "string", "contentEncoding": "base16"]
    default: ["$ref": "#/components/schemas/\(OpenAPI.title(of: type))"]
    }
  }

  static func schema(of field: Schema.Field) -> JSON {
    var schema = field.isRepeated ? array(schema(of: field.type)) : schema(of: field.type)
    if !field.comment.isEmpty { schema["description"] = .text(field.comment) }
    return schema
  }
}
