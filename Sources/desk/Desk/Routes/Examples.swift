internal import HTTPServer
internal import Workflows

/// Examples for the OpenAPI document: what real desks were asked in `Tests/desk/DeskStories`, and
/// what they answered. With `YILIAN_WRITE_FIXTURES=1`, `test-desk` and `test-flows` renew them.
enum Examples {
  /// For each operation its `key`, `request`, `answer` and `refusal`, as far as a story had them.
  static let recorded = Workbench.embedded("/examples.json").flatMap(JSON.read) ?? [:]

  /// The first value that each name of a field has in them; those of requests come first.
  private static let values: [String: JSON] = {
    var values = Desk.examples.fields
    func collect(_ json: JSON, named name: String) {
      switch json {
      case .object(let fields):
        for (name, value) in fields.sorted(by: { $0.key < $1.key }) { collect(value, named: name) }
      case .list(let items): for item in items { collect(item, named: name) }
      case .null, .text(""), .integer(0): break
      default: values[name] = values[name] ?? json
      }
    }
    let operations = recorded.fields.sorted { $0.key < $1.key }.map(\.value)
    for part in ["request", "answer"] {
      for operation in operations { collect(operation[part] ?? .null, named: "") }
    }
    return values
  }()

  /// That of the operation, or of another one about the same kind.
  static func key(of route: Route) -> JSON? {
    let kind = Kind.all.first { route.path.hasPrefix("/v1/\($0.name)/") }
    return recorded[route.name]?["key"] ?? kind.flatMap { recorded["\($0.name)Show"]?["key"] }
  }

  /// For what no story has: recorded values in this shape. A field without one is left out.
  static func composed(as schema: JSON, named name: String = "") -> JSON? {
    if schema == .problem { return Problem.notLoggedIn.json }
    if let title = schema["$ref"]?.text?.split(separator: "/").last {
      return composed(as: OpenAPI.schemas[String(title)] ?? [:], named: name)
    }
    if case .list(let choices) = schema["enum"] { return choices.first }
    switch (schema["type"]?.text, values[name]) {
    case ("object", _):
      return JSON(
        (schema["properties"] ?? [:]).fields.compactMap { name, schema in
          composed(as: schema, named: name).map { (name, $0) }
        })
    case ("array", _):
      return .list(composed(as: schema["items"] ?? [:], named: name).map { [$0] } ?? [])
    case ("boolean", _): return false
    case ("integer", .integer?), ("string", .text?): return values[name]
    default: return nil
    }
  }
}
