public import ArgumentParser
internal import AsyncHTTPClient
internal import Foundation
internal import LedgerModel
internal import NIOCore
internal import NIOHTTP1
internal import OutboundHTTP
internal import Telemetry

/// Sends a program's spans to an OpenTelemetry collector, by OTLP over HTTP in JSON.
///
/// A collector that is slow or away costs spans and nothing else: none is sent twice.
struct TraceExport: Sendable {
  private static let interval = Duration.seconds(1)
  private static let timeout = TimeAmount.seconds(2)
  private static let client: WebClient = WebClient(timeout: Duration(timeout))

  private let url: String
  private let headers: HTTPHeaders
  private let service: String
  private let tracer: Tracer

  /// Reads OpenTelemetry's standard variables.
  /// - Returns: `nil` if they name no collector.
  init?(program: String, environment: [String: String]) throws {
    guard let endpoint = environment["OTEL_EXPORTER_OTLP_ENDPOINT"], !endpoint.isEmpty else {
      return nil
    }
    guard endpoint.hasPrefix("http://") || endpoint.hasPrefix("https://") else {
      throw ValidationError("OTEL_EXPORTER_OTLP_ENDPOINT is '\(endpoint)': use http://HOST:4318.")
    }
    let ratio = environment["OTEL_TRACES_SAMPLER_ARG"] ?? "1"
    let nowNs: @Sendable () -> UInt64 = { UInt64(max(0, Date().timeIntervalSince1970) * 1e9) }
    guard let share = Double(ratio), let tracer = Tracer(ratio: share, nowNs: nowNs) else {
      throw ValidationError("OTEL_TRACES_SAMPLER_ARG is '\(ratio)': use a number from 0 to 1.")
    }
    url = endpoint + (endpoint.hasSuffix("/") ? "" : "/") + "v1/traces"
    headers = try Self.headers(in: environment["OTEL_EXPORTER_OTLP_HEADERS"] ?? "")
    service = environment["OTEL_SERVICE_NAME"] ?? program
    self.tracer = tracer
  }

  private static func headers(in list: String) throws -> HTTPHeaders {
    var headers = HTTPHeaders()
    for pair in list.split(separator: ",") {
      let parts = pair.split(separator: "=", maxSplits: 1)
        .compactMap { $0.trimmingCharacters(in: .whitespaces).removingPercentEncoding }
      // The refusal does not repeat the value, which holds a token.
      guard parts.count == 2 else {
        throw ValidationError("OTEL_EXPORTER_OTLP_HEADERS is malformed: use NAME=VALUE,NAME=VALUE.")
      }
      headers.add(name: parts[0], value: parts[1])
    }
    return headers
  }

  /// Exports until the task is cancelled, and then what is left.
  func run() async {
    while !Task.isCancelled {
      try? await Task.sleep(for: Self.interval)
      // In a task of its own, which the cancellation does not reach.
      await Task { await export() }.value
    }
    await Task { await export() }.value
  }

  func install() { tracer.install() }

  private func export() async {
    let spans = tracer.take()
    guard !spans.isEmpty else { return }
    if (try? await post(spans)) != .ok { tracer.countDropped(spans.count) }
  }

  private func post(_ spans: [TraceSpan]) async throws -> HTTPResponseStatus {
    let document = try TraceSpan.document(
      spans, resource: ["service.name": service, "service.version": Release.version])
    var request = HTTPClientRequest(url: url)
    request.method = .POST
    request.headers = headers
    request.headers.add(name: "content-type", value: "application/json")
    request.body = .bytes(ByteBuffer(bytes: document))
    return try await Self.client.execute(request, timeout: Self.timeout).status
  }
}

extension AsyncParsableCommand {
  /// Runs one of this program's commands, and exports its spans if the environment asks for that.
  public static func runTraced(_ command: any ParsableCommand) async throws {
    var command = command
    guard var asynchronous = command as? any AsyncParsableCommand else { return try command.run() }
    let export = try TraceExport(
      program: configuration.commandName ?? _commandName,
      environment: ProcessInfo.processInfo.environment)
    guard let export else { return try await asynchronous.run() }
    export.install()
    try await withThrowingTaskGroup(of: Void.self) { group in
      group.addTask { await export.run() }
      defer { group.cancelAll() }
      try await asynchronous.run()
    }
  }
}
