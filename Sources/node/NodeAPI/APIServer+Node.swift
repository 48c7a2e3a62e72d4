internal import Foundation
public import HTTPServer
internal import HTTPTypes
internal import HummingbirdCore
internal import LedgerModel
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
  private static let epochField: HTTPField.Name? = HTTPField.Name(KnownEpoch.field)

  /// Answers with a message whose proof has only the links that the caller lacks.
  func answer<Proven: WireMessage>(
    _ message: Proven, _ proof: WritableKeyPath<Proven, WireProofBundle>
  )
    throws -> Response
  {
    var message = message
    let known = try KnownEpoch(header: Self.epochField.flatMap { request.headers[$0] })
    if !message[keyPath: proof].epochs.isEmpty {
      message[keyPath: proof] = message[keyPath: proof].shortened(for: known)
    }
    return try Answer.message(message, as: form)
  }

  func answer(_ bundle: WireProofBundle) throws -> Response { try answer(bundle, \.self) }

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
