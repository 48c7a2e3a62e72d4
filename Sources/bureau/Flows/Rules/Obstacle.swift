internal import Documents
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wording
internal import Workflows

/// The reason why work cannot go on, as a to-do shows it.
package struct Obstacle: Error, Codable, Hashable, Sendable {
  private enum CodingKeys: CodingKey { case status, code, field, value, remedy, cause }

  /// The HTTP status with which a desk reports it.
  package let status: Int
  package let code: String
  package let field: String
  package let value: String
  package let remedy: String
  /// The code behind `desk.objection`, if the objection has one.
  package private(set) var cause: String?
  /// Seconds after which it may have passed by itself. Such an obstacle makes no to-do.
  package private(set) var retryAfter: Int?
  /// Records whose change wakes the job. They are not stored: each start tries the job again.
  private(set) var awaited: [AssetID] = []

  package init(
    _ code: String, status: Int, field: String, value: String, remedy: String,
    retryAfter: Int? = nil
  ) {
    self.status = status
    self.code = code
    self.field = field
    self.value = String(value.prefix(256))
    self.remedy = remedy
    self.retryAfter = retryAfter
  }

  /// - Returns: `nil` if the error is for the log only.
  package init?(_ error: any Error) {
    switch error {
    case let obstacle as Obstacle: self = obstacle
    case let fault as LedgerClientFault: self.init(fault: fault)
    case let wait as RecordWait:
      self.init(fault: wait.fault)
      awaited = wait.records
    case let objection as Objection:
      self.init("desk.objection", status: 422, field: "body", value: "", remedy: "\(objection)")
      cause = objection.cause
    case let fault as DocumentFault:
      let file = FileFault(fault)
      self.init(
        file.code, status: 422, field: file.place, value: "\(file.value)", remedy: "\(file.remedy)")
    default: return nil
    }
  }

  /// - Returns: `nil` if the error would meet other jobs too, or passes by itself.
  init?(ofOneJob error: any Error) {
    guard let obstacle = Obstacle(error),
      (error as? LedgerClientFault)?.isOfOneJob ?? (obstacle.retryAfter == nil)
    else { return nil }
    self = obstacle
  }

  package init(fault: LedgerClientFault) {
    switch fault {
    case .refused(let code, let field, let value, let remedy):
      // Contracts name fields as their schemas do: `amount_fen`.
      let field = field.replacing(#/_([a-z])/#) { $0.1.uppercased() }
      self.init(code, status: 409, field: field, value: value, remedy: remedy)
    case .node(.refused(let report)) where [404, 409, 422].contains(report.status):
      // Here these mean a proven absence or refusal, and a node may have executed what it denies.
      self.init(
        "desk.node_refused", status: 502, field: "nodes", value: report.code,
        remedy: "a node refused without proof: retry, and read the record before you use a new key")
    case .node(.refused(let report)):
      // 401 is about the member there, and would be about the operator here.
      let status = report.status == 401 ? 403 : 400..<600 ~= report.status ? report.status : 502
      self.init(
        report.code, status: status, field: report.field, value: report.value,
        remedy: report.remedy, retryAfter: report.retryAfter)
    case .node(.unreachable(ClientFault.keyDevice, _)):
      self.init(
        "desk.no_key_device", status: 503, field: "key", value: "", remedy: "\(fault)",
        retryAfter: 2)
    case .node where fault.isOfProxy:
      self.init("desk.proxy_refused", status: 502, field: "nodes", value: "", remedy: "\(fault)")
    case .node, .outdated:
      self.init(
        "desk.no_node", status: 503, field: "nodes", value: "",
        remedy:
          "no node has a current answer, see /v1/network: retry with the same Idempotency-Key",
        retryAfter: 2)
    case .notProven:
      self.init("desk.not_proven", status: 502, field: "nodes", value: "", remedy: "\(fault)")
    case .sealing, .cryptography:
      self.init("desk.cannot_open", status: 409, field: "content", value: "", remedy: "\(fault)")
    }
  }
}

extension LedgerClientFault {
  /// Whether no honest node answers so.
  package var isLie: Bool {
    switch self {
    case .notProven(.tooOld): false
    case .notProven, .node(.protocolViolation): true
    default: false
    }
  }

  /// Whether other jobs may succeed all the same.
  package var isOfOneJob: Bool {
    if case .refused(let code, _, _, _) = self, code.hasPrefix("transaction.") { return false }
    return isOfOneRecord && !isLie || isNotPermitted
  }
}
