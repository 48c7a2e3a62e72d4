internal import BuiltinContracts
internal import Foundation
internal import HTTPServer
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

/// One operation of the API: who may ask, what it takes and gives, and how it is answered. Requests
/// are checked by it, and the OpenAPI document is written from it.
struct Route: Sendable {
  enum Body: Sendable {
    case none
    /// An object with these fields, each with its JSON Schema.
    case fields(JSON)
    case file
  }

  /// What a request gets that repeats an `Idempotency-Key`.
  enum Once: Sendable {
    /// The first answer.
    case answer
    /// A new answer under the first use: opened contents are never written to the disk.
    case use
  }

  /// Parameters that may name a person come as headers, `Yilian-NAME`: addresses end up in logs.
  static let personal: Set = ["about", "text"]

  let method: String
  /// With `{key}` in the place of a name.
  let path: String
  /// What generated clients call it.
  let name: String
  let summary: String
  /// The operator needs one of each.
  var roles: [[String]] = []
  /// Of the query, each with its JSON Schema.
  var parameters: JSON = [:]
  var body = Body.none
  /// The JSON Schema of the answer; `nil` for a file or stream.
  var answer: JSON?
  /// The media types that an answer without a schema may have.
  var types: [String] = []
  /// `nil` if it takes no `Idempotency-Key`.
  var once: Once?
  /// Most bytes of a body in JSON that carries a file.
  var bodyBytes: Int?
  /// Whether the desk that listens answers it, and not the operator's post.
  var isOfBureau: Bool = false
  /// Whether it is refused to programs.
  var isForPeople: Bool = false
  let handler: @Sendable (Desk, Call) async throws -> WebResponse

  var ofBureau: Route {
    var route = self
    route.isOfBureau = true
    return route
  }

  /// - Returns: What stands for `{key}`, empty without one; `nil` if the path is another.
  func key(in segments: [String]) -> String? {
    let own = path.utf8.split(separator: UInt8(ascii: "/"))
    guard own.count == segments.count else { return nil }
    var key = ""
    for (wanted, given) in zip(own, segments) {
      if wanted.first == UInt8(ascii: "{") {
        key = given
      } else if !wanted.elementsEqual(given.utf8) {
        return nil
      }
    }
    return key
  }
}

/// A request of an operator that has found its route.
struct Call: Sendable {
  let request: WebRequest
  let user: DeskOperator
  let key: String
  /// Texts by name.
  private(set) var query: JSON = [:]
  let body: [UInt8]
  private(set) var fields: JSON = [:]
  /// What is kept of it, if it has an idempotency key.
  var attempt: Attempts.Attempt?
  /// The epoch up to which the caller adds the links to proofs itself.
  var knownEpoch: KnownEpoch?
  /// Set if it is made for a station.
  var permit: Permit?

  init(
    _ request: WebRequest, to route: Route, by user: DeskOperator, key: String, body: [UInt8]
  ) throws(Problem) {
    (self.request, self.user, self.key, self.body) = (request, user, key, body)
    knownEpoch = try KnownEpoch(header: request.header(KnownEpoch.field))
    for part in request.query.replacing("+", with: " ").split(separator: "&") {
      let name = String(part.prefix { $0 != "=" })
      guard let value = part.dropFirst(name.count + 1).removingPercentEncoding, query[name] == nil
      else { throw .invalid(name, "", remedy: "give it once, percent-encoded as UTF-8") }
      query[name] = .text(value)
      try query.allow(Set(route.parameters.fields.keys).subtracting(Route.personal).sorted())
    }
    for name in Route.personal where route.parameters[name] != nil {
      query[name] = request.header("yilian-\(name)").map { .text($0.removingPercentEncoding ?? $0) }
    }
    guard case .fields(let known) = route.body, !body.isEmpty else { return }
    guard let json = JSON.read(body), case .object = json else {
      throw .invalid("body", "", remedy: "send a JSON object whose numbers are whole")
    }
    try json.allow(known.fields.keys.sorted())
    fields = .object(json.fields.filter { $0.value != .null })
  }

  /// A field of the body that must be there.
  func text(_ name: String) throws(Problem) -> String {
    guard let text = fields[name]?.text, !text.isEmpty else {
      throw .invalid(name, fields[name] ?? "", remedy: "give a text that is not empty")
    }
    return text
  }

  /// A parameter of the query as a number.
  func number(_ name: String, in range: ClosedRange<Int64> = 0...Int64.max) throws(Problem)
    -> Int64?
  {
    guard let value = query[name] else { return nil }
    guard let number = value.text.flatMap({ Int64($0) }), range ~= number else {
      throw .invalid(
        name, value, remedy: "give a whole number from \(range.lowerBound) to \(range.upperBound)")
    }
    return number
  }

  /// A parameter of the query that is `true` or `false`.
  func flag(_ name: String) throws(Problem) -> Bool {
    guard let value = query[name] else { return false }
    guard let flag = value.text.flatMap({ Bool($0) }) else {
      throw .invalid(name, value, oneOf: ["true", "false"])
    }
    return flag
  }
}

extension DeskOperator {
  /// Whether the operator has one role of each group.
  func has(_ groups: [[String]]) -> Bool {
    groups.allSatisfy { $0.contains(where: roles.contains) }
  }

  func need(_ groups: [[String]]) throws(Problem) {
    guard let missing = groups.first(where: { !has([$0]) }) else { return }
    throw Problem(
      "desk.not_permitted", status: 403, field: "operator", value: name,
      remedy: "this needs a desk user with the role \(missing.joined(separator: ", "))")
  }
}

extension [[String]] {
  static func only(_ role: DeskOperator.Role) -> Self { [[role.rawValue]] }
}
