internal import BuiltinContracts
internal import HTTPServer
internal import LedgerModel
internal import SwiftProtobuf
internal import Workflows

extension Desk {
  /// The answer to `GET /v1/openapi.json`, which depends on no home.
  package static var openAPI: [UInt8] { OpenAPI.document.encoded }
}

/// The OpenAPI 3.1 document of the routes. No schema is closed: answers may get further fields.
enum OpenAPI {
  static let response = WebResponse(document)

  /// All messages and enumerations that values, arguments and lists are made of.
  static let messages: [String] = {
    var left = Kind.all.flatMap { kind in
      (kind.contract.assets.compactMap(\.value) + kind.contract.methods.map(\.arguments))
        .map { $0.protoMessageName }
    }
    left += [RecordListed.protoMessageName, PublicationChange.protoMessageName]
    left += Packets.both.map(\.message)
    return messages(reachedFrom: left)
  }()

  /// Some messages, with all messages and enumerations that they are made of.
  static func messages(reachedFrom roots: [String]) -> [String] {
    var left = roots
    var found: Set<String> = []
    while let next = left.popLast() {
      let fields = Schema.fields(of: next)
      if !fields.isEmpty, found.insert(next).inserted { left += fields.map(\.type) }
    }
    return found.sorted()
  }

  static let schemas =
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
        "cause": .string,
        "proof": .file + ["description": "With `record.not_found`: the proof of the absence."],
      ])
    ]

  /// The only operation that needs no operator.
  private static let logIn: JSON = [
    "operationId": "logIn", "security": [], "summary": "Begins a person's session.",
    "requestBody": content(.shape(["operator": .string, "password": .string]), "logIn", "request"),
    "responses": responses(.shape(["token": .string, "idleSeconds": .whole]), of: "logIn"),
  ]

  fileprivate static var document: JSON {
    var paths: [String: JSON] = ["/v1/sessions": ["post": logIn]]
    for route in Desk.routes {
      paths[route.path, default: [:]][route.method.lowercased()] = operation(route)
    }
    return [
      "openapi": "3.1.0",
      "info": [
        "title": "yilian-desk", "version": .text(Release.version),
        "description": "In examples, lists and Base64 texts are cut short.",
      ],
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

  /// Of parameters that mean the same in every route.
  private static let meanings = [
    "key": "The record's key, as imports and searches give it.",
    "limit": "The limit of hits on the page.", "cursor": "The cursor that the previous page gave.",
    "rehearse": "Only try the step: nothing is signed.",
    "name": "The file's name. Lines of JSON need one that ends with .jsonl.",
    "owner": "The member who owns the records, if it is not the desk's own.",
    "update": "Give records that are there a new version.",
    "Idempotency-Key": "A request that repeats it within seven days gets the first outcome.",
    "Last-Event-ID": "The last id that the stream gave. It goes on after that, whatever `from` is.",
    "Yilian-Text": "Words that the contents must have, percent-encoded.",
  ]

  private static func operation(_ route: Route) -> JSON {
    var parameters = route.parameters.fields.sorted { $0.key < $1.key }.map {
      name, schema -> JSON in
      Route.personal.contains(name)
        ? ["name": "Yilian-\(name.capitalised)", "in": "header", "schema": schema]
        : ["name": .text(name), "in": "query", "schema": schema]
    }
    if route.path.contains("{key}") {
      var key: JSON = ["name": "key", "in": "path", "required": true, "schema": .string]
      key["example"] = Examples.key(of: route)
      parameters.append(key)
    }
    if route.once != nil {
      parameters.append(["name": "Idempotency-Key", "in": "header", "schema": .string])
    }
    if route.types == [Notices.type] {
      parameters.append(["name": "Last-Event-ID", "in": "header", "schema": .string])
    }
    for place in parameters.indices {
      let name = parameters[place]["name"]?.text ?? ""
      parameters[place]["description"] =
        meanings[name].map(JSON.text) ?? parameters[place]["schema"]?["description"]
    }
    var operation: JSON = [
      "operationId": .text(route.name), "summary": .text(route.summary),
      "tags": [.text(Kind.all.map(\.name).first(where: route.name.hasPrefix) ?? "desk")],
      "parameters": .list(parameters),
      "responses": responses(route.answer, types: route.types, of: route.name),
      "x-roles": .list(route.roles.map(JSON.texts)),
    ]
    switch route.body {
    case .none: break
    case .fields(let fields):
      operation["requestBody"] = content(.shape(fields), route.name, "request")
    case .file: operation["requestBody"] = files(["application/octet-stream"]) + ["required": true]
    }
    return operation
  }

  private static func responses(_ schema: JSON?, types: [String] = [], of operation: String) -> JSON
  {
    let refusal = content(.problem, operation, "refusal", type: "application/problem+json")
    return [
      "200": (schema.map { content($0, operation, "answer") } ?? files(types)) + [
        "description": "Done"
      ],
      "default": refusal + ["description": "Refused"],
    ]
  }

  private static func files(_ types: [String]) -> JSON {
    let binary: JSON = ["type": "string", "format": "binary"]
    return [
      "content": JSON(types.map { ($0, ["schema": $0.hasPrefix("text/") ? .string : binary]) })
    ]
  }

  private static func content(
    _ schema: JSON, _ operation: String, _ part: String, type: String = "application/json"
  ) -> JSON {
    let example = Examples.recorded[operation]?[part] ?? Examples.composed(as: schema) ?? [:]
    return ["content": [type: ["schema": schema, "example": example]]]
  }
}

// JSON Schemas.
extension JSON {
  static let string: JSON = ["type": "string"]
  static let whole: JSON = ["type": "integer", "format": "int64"]
  static let boolean: JSON = ["type": "boolean"]
  static let file: JSON = ["type": "string", "contentEncoding": "base64"]
  static let digits: JSON = ["type": "string", "contentEncoding": "base16"]
  static let problem: JSON = ["$ref": "#/components/schemas/Problem"]

  static func shape(_ properties: JSON) -> JSON { ["type": "object", "properties": properties] }

  static func array(_ items: JSON) -> JSON { ["type": "array", "items": items] }

  static func choice(_ values: [String]) -> JSON { ["type": "string", "enum": .texts(values)] }

  static func schema(of type: String) -> JSON {
    switch type {
    case "string": .string
    case "bool": .boolean
    case "uint32", "uint64", "sint64": .whole
    case "bytes": .digits
    default: ["$ref": "#/components/schemas/\(OpenAPI.title(of: type))"]
    }
  }

  static func schema(of field: Schema.Field) -> JSON {
    var schema = field.isRepeated ? array(schema(of: field.type)) : schema(of: field.type)
    if !field.comment.isEmpty { schema["description"] = .text(field.comment) }
    return schema
  }
}
