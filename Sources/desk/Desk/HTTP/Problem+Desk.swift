internal import BuiltinContracts
internal import Documents
internal import Flows
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Projection
internal import Wording
internal import Workflows

extension Problem {
  static let notLoggedIn = Problem(
    "desk.not_logged_in", status: 401, field: "authorization", value: "",
    remedy: "log in with your name and password, or send a program's token as a bearer")

  static let busy = Problem(
    "desk.too_many_requests", status: 429, field: "request", value: "",
    remedy: "send it again after a moment", retryAfter: 1)

  static let failed = Problem(
    "desk.failed", status: 500, field: "desk", value: "",
    remedy: "the desk's administrator finds the reason in its log")

  static func invalid(_ field: String, _ value: JSON, remedy: String) -> Problem {
    Problem(
      "request.invalid", status: 400, field: field,
      value: value.text ?? String(decoding: value.encoded, as: UTF8.self), remedy: remedy)
  }

  static func invalid(_ field: String, _ value: JSON, oneOf values: [String]) -> Problem {
    .invalid(field, value, remedy: "choose from \(values.joined(separator: ", "))")
  }

  /// Refuses what names nothing on a chain: no node could prove even its absence.
  static func check(name: String, of field: String) throws(Problem) {
    guard AssetID(named: "any/\(name)") == nil else { return }
    throw .invalid(
      field, .text(name), remedy: "a key has at most 128 characters of ASCII, and no blanks")
  }

  static func absent(_ key: String) -> Problem {
    Problem(
      Records.notFound.name, status: 404, field: "key", value: key, remedy: Records.notFound.remedy)
  }

  /// What a caller may be told of an error; `nil` if it is for the log only.
  init?(_ error: any Error) {
    switch error {
    case let problem as Problem: self = problem
    case let fault as ProviderFault: self.init(fault: fault)
    case let fault as DocumentFault: self.init(fault: FileFault(fault))
    case let fault as ProjectionFault where fault == .searchTooCostly:
      self = .invalid("query", "", remedy: "\(fault)")
    case let fault as ProjectionFault: self.init(fault: fault)
    default:
      guard let obstacle = Obstacle(error) else { return nil }
      self.init(obstacle: obstacle)
    }
  }

  /// The reason of a refused login and the path of a file are for the log only.
  private init?(fault: ProjectionFault) {
    let told: ProjectionFault
    switch fault {
    case .unreachable, .refused, .malformed: told = .unreachable
    case .silent, .locked, .outcomeUnknown, .readOnly, .wentBack: told = fault
    case .damaged(let path): told = .damaged(path: String(path.split(separator: "/").last ?? ""))
    case .cannotOpen, .otherSource, .unfit, .positionTooLarge, .searchTooCostly, .failed: return nil
    }
    self.init(
      "desk.no_database", status: 503, field: "postgresql", value: "", remedy: "\(told)",
      retryAfter: 5)
  }

  init(fault: FileFault) {
    // An option of the command line is a parameter here.
    let remedy = "\(fault.remedy)".replacing(#/--([a-z]+)(?:-([a-z]+))?/#) { option in
      let name = option.1 + String(option.2 ?? "").capitalised
      let isParameter = Kind.all.contains { $0.importer?.parameters[String(name)] != nil }
      return isParameter ? "?\(name)=" : String(option.0)
    }
    self.init(fault.code, status: 422, field: fault.place, value: "\(fault.value)", remedy: remedy)
  }

  init(fault: LedgerClientFault) { self.init(obstacle: Obstacle(fault: fault)) }

  init(obstacle: Obstacle) {
    self.init(
      obstacle.code, status: obstacle.status, field: obstacle.field, value: obstacle.value,
      remedy: obstacle.remedy, retryAfter: obstacle.retryAfter)
    cause = obstacle.cause
  }

  /// In the caller's language.
  var json: JSON {
    var json: JSON = [
      "status": .number(status), "code": .text(code), "field": .text(field), "value": .text(value),
      "remedy": .text(Words(remedy: remedy, of: code).description),
    ]
    json["cause"] = cause.map { .text($0) }
    return json
  }
}

extension WebResponse {
  init(status: Int = 200, _ json: JSON) {
    let type = status < 400 ? "application/json" : "application/problem+json"
    self.init(status: status, contentType: type, json.encoded + [0x0a])
  }

  init(encoding value: some Encodable) throws {
    self.init(status: 200, contentType: "application/json", try JSON.bytes(of: value) + [0x0a])
  }

  /// - Parameter details: Further fields of the problem document (RFC 9457).
  init(problem: Problem, _ details: JSON = [:]) {
    self.init(status: problem.status, problem.json + details)
    headers["retry-after"] = problem.retryAfter.map { "\($0)" }
    // A 401 must name its scheme (RFC 9110, 15.5.2).
    if problem.status == 401 { headers["www-authenticate"] = #"Bearer realm="yilian-desk""# }
  }
}
