internal import Foundation
public import HTTPServer
internal import HTTPTypes
internal import HummingbirdCore
public import Logging
internal import Wire

extension APIServer {
  /// Prepares the server; nothing listens before `run()`.
  /// - Parameters:
  ///   - metrics: Counts the requests.
  ///   - onServerRunning: Called once with the port that was bound.
  /// - Throws: `APIFault.certificate` if the files of HTTPS cannot be used.
  public init(
    service: any NodeService, configuration: APIConfiguration, metrics: RequestMetrics? = nil,
    logger: Logger, onServerRunning: @escaping @Sendable (_ port: Int) async -> Void = { _ in }
  ) throws(APIFault) {
    let routes = NodeRoutes(
      service: service, limits: configuration.limits, refusals: metrics?.refusals)
    try self.init(
      routes: routes.all.filter { configuration.servesMetrics || $0.path != "/metrics" },
      configuration: configuration, metrics: metrics, logger: logger,
      onServerRunning: onServerRunning)
    eventStreams = routes.events.places
  }

  /// Prepares the operators' listener: metrics, health and status, and nothing of the ledger.
  /// - Throws: `APIFault.certificate` if the files of HTTPS cannot be used.
  public init(
    operating service: any NodeService, configuration: APIConfiguration, logger: Logger
  ) throws(APIFault) {
    let paths = ["/metrics", "/healthz", "/readyz", "/v1/status"]
    let routes = NodeRoutes(service: service, limits: configuration.limits).all
    try self.init(
      routes: routes.filter { paths.contains($0.path) }, configuration: configuration,
      logger: logger, onServerRunning: { _ in })
  }
}

extension Call {
  /// The request as a question, with who asks.
  func question(body: [UInt8]? = nil) throws(Problem) -> Question {
    let words = (request.headers[.authorization] ?? "").split(separator: " ")
    var signed: [UInt8]?
    if words.first == "Yilian" {
      guard words.count == 2, let data = Data(base64Encoded: String(words[1])) else {
        throw .invalidParameter(
          "authorization", "", remedy: "write Yilian and a SignedQuery in Base64")
      }
      signed = data.octets
    }
    return Question(
      signed: signed, target: "\(request.method.rawValue) \(request.head.path ?? "")", body: body)
  }
}
