internal import BuiltinContracts
internal import HTTPServer
internal import LedgerClient
internal import Projection
internal import Workflows

extension Desk {
  static let findingRoutes: [Route] = ImportLists.routes + [scanRoute]
}

// The filters of a search: whole facts, ranges, parts of names, and numbers without their place.
extension Kind {
  /// The columns of free text.
  private var textColumns: [String] { columns.filter { $0.field.type == "string" }.map(\.name) }

  /// The parameters for facts, each with its JSON Schema.
  var filterParameters: JSON {
    var parameters: JSON = [:]
    for column in columns {
      for ending in column.field.isInteger ? ["", ".min", ".max"] : [""] {
        parameters[column.name + ending] = .schema(of: column.field)
      }
    }
    // One month has more claims than a search returns, and would hide all others.
    if name == Claims.name { parameters["business.not"] = parameters["business"] }
    return parameters + JSON(nameColumns.map { ("\($0).part", .string) })
  }

  /// The columns that name an institution or a document, and so are searched by parts.
  private var nameColumns: [String] {
    textColumns.filter(["institution", "institutionName", "title"].contains)
  }

  private var textPlaces: [String] {
    ["number", "beginning", "end"] + nameColumns + textColumns.filter { $0 == "application" }
  }

  /// A typed text may name a person, so it comes as a header also when it is meant for facts.
  var textInParameter: JSON {
    .choice(textPlaces) + [
      "description":
        "The text is a bare number, its beginning or end, an application's, or a part of a name."
    ]
  }

  func filters(of call: Call) throws(Problem) -> [Projection.Filter] {
    var filters = try textFilters(of: call)
    for name in nameColumns {
      guard let part = call.query["\(name).part"]?.text else { continue }
      filters.append(.init(column: name, comparison: .contains, value: .text(part)))
    }
    for (name, field, _) in columns {
      func value(_ text: String, of field: Schema.Field) throws(Problem) -> Projection.Value {
        let values = field.parts.map(\.name)
        guard !values.isEmpty else { return .text(text) }
        // Commands print them in small letters.
        let spellings = [text.uppercased(), Schema.name(ofStatus: text)]
        guard let known = values.first(where: spellings.contains) else {
          throw .invalid(name, .text(text), oneOf: values)
        }
        return .text(known)
      }
      if let text = call.query["\(name).not"]?.text {
        filters.append(.init(column: name, comparison: .unequal, value: try value(text, of: field)))
      }
      if !field.isInteger, let text = call.query[name]?.text {
        filters.append(.init(column: name, comparison: .equal, value: try value(text, of: field)))
        continue
      }
      for ending in ["", ".min", ".max"] {
        guard let number = try call.number(name + ending, in: .min ... .max) else { continue }
        filters.append(
          .init(
            column: name, comparison: [".min": .atLeast, ".max": .atMost][ending] ?? .equal,
            value: .integer(number)))
      }
    }
    return filters
  }

  private func textFilters(of call: Call) throws(Problem) -> [Projection.Filter] {
    guard let place = call.query["textIn"]?.text else { return [] }
    guard textPlaces.contains(place) else {
      throw .invalid("textIn", .text(place), oneOf: textPlaces)
    }
    guard let text = call.query["text"]?.text, !text.isEmpty else {
      throw .invalid("text", "", remedy: "give a text that is not empty")
    }
    func filter(_ column: String, _ comparison: Projection.Comparison, _ text: String)
      -> Projection.Filter
    {
      Projection.Filter(column: column, comparison: comparison, value: .text(text))
    }
    // A number that is a fact has an index; keys are read one by one.
    let (key, isFact) = (Projection.Filter.key, textColumns.contains("number"))
    return switch (place, isFact) {
    case ("number", true): [filter("number", .equal, text)]
    case ("number", false): [filter(key, .endsWith, ":\(RecordNumber.of(text))")]
    case ("beginning", true):
      [filter("number", .atLeast, text), filter("number", .atMost, text + "\u{10FFFF}")]
    case ("beginning", false): [filter(key, .contains, ":\(text)")]
    case ("end", _): [filter(key, .endsWith, text)]
    case ("application", _): [filter(place, .equal, text)]
    default: [filter(place, .contains, text)]
    }
  }
}

extension Projection.Row {
  /// Compares as the projection does: texts by their bytes.
  func passes(_ filter: Projection.Filter) -> Bool {
    let value = filter.column == Projection.Filter.key ? .text(key) : values[filter.column]
    return switch (filter.comparison, value, filter.value) {
    case (.atLeast, .integer(let value), .integer(let bound)): value >= bound
    case (.atMost, .integer(let value), .integer(let bound)): value <= bound
    case (.atLeast, .text(let text), .text(let bound)):
      !text.utf8.lexicographicallyPrecedes(bound.utf8)
    case (.atMost, .text(let text), .text(let bound)):
      !bound.utf8.lexicographicallyPrecedes(text.utf8)
    case (.contains, .text(let text), .text(let part)):
      part.isEmpty || text.utf8.firstRange(of: part.utf8) != nil
    case (.endsWith, .text(let text), .text(let end)):
      text.utf8.reversed().starts(with: end.utf8.reversed())
    case (.unequal, let value?, let unwanted): value != unwanted
    case (_, let value, let wanted): value == wanted
    }
  }
}
