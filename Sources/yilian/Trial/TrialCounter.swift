internal import AsyncHTTPClient
internal import Foundation
internal import NIOCore
internal import NIOHTTP1
internal import NetworkLayout
internal import OutboundHTTP
internal import Wording
internal import Workflows

/// The counter of a trial's desk, used by its program. Only a desk keeps count of its refusals.
struct TrialCounter: Sendable {
  private struct Answer: Decodable {
    struct Calculation: Decodable { let grantedFen: Int64 }
    struct Problem: Decodable { let code: String }

    let calculation: Calculation?
    let problem: Problem?
    /// The code of a refused request.
    let code: String?
  }

  let home: URL

  /// Makes a visit's claim once its invoice has arrived. Repeating it changes nothing.
  func make(_ name: String, of visit: SampleMonth.Visit) async throws {
    let end = ContinuousClock.now + SampleClaims.patience
    var answer = try await post("calculate", name, visit)
    // The invoice is on its way, or the desk is busy.
    while ["application.no_check", "desk.too_many_requests"].contains(
      answer.problem?.code ?? answer.code),
      ContinuousClock.now < end
    {
      try await Task.sleep(for: .seconds(1))
      answer = try await post("calculate", name, visit)
    }
    if let fen = answer.calculation?.grantedFen {
      answer = try await post("make", name, visit, ["grantedFen": fen])
    }
    guard let code = answer.problem?.code ?? answer.code else { return }
    throw Failure.refused("the desk refuses the claim \(name): \(code)")
  }

  /// Brings a paid invoice again.
  func stopsAgain(_ visit: SampleMonth.Visit) async throws -> Bool {
    try await post("calculate", "460000:LX-AGAIN", visit).problem?.code == "claim.in_claim"
  }

  private func post(
    _ route: String, _ name: String, _ visit: SampleMonth.Visit, _ more: [String: Int64] = [:]
  ) async throws -> Answer {
    let application = Data((visit.application ?? "{}").utf8)
    var fields = try JSONSerialization.jsonObject(with: application) as? [String: Any] ?? [:]
    (fields["number"], fields["verify"]) = (nil, nil)
    fields.merge(more) { $1 }
    let token = String(
      decoding: try Files.read(home.appending(component: "first-token")), as: UTF8.self)
    var request = HTTPClientRequest(
      url: try DeskConfiguration(home: home).url + "/v1/claim/\(name)/\(route)")
    request.method = .POST
    request.headers.add(name: "Authorization", value: "Bearer \(token.filter { !$0.isNewline })")
    request.body = .bytes(Array(try JSONSerialization.data(withJSONObject: fields)))
    let client = WebClient(timeout: SampleClaims.patience)
    let body = try? await client.execute(request, timeout: TimeAmount(SampleClaims.patience)).body
      .collect(upTo: 1 << 20)
    await client.close()
    guard let body else { throw Failure.unreachable("the desk in \(home.path) does not answer") }
    return try JSONDecoder().decode(Answer.self, from: Data(body.readableBytesView))
  }
}
