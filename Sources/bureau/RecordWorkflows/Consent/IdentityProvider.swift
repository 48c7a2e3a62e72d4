internal import AsyncHTTPClient
internal import BuiltinContracts
internal import ChainWorkflows
package import Foundation
internal import LedgerClient
internal import NIOCore
internal import NIOHTTP1
package import NetworkLayout
internal import OutboundHTTP
package import Wording

/// A provider gave no outcome. Nothing was recorded.
package struct ProviderFault: Error, CustomStringConvertible {
  package enum Kind: String, Sendable {
    case away, slow, refused
    case wrongAnswer = "wrong_answer"
  }

  package let kind: Kind
  package let reason: Words

  package var description: String { reason.description }
}

/// The client of a service that checks identities. Call `close()` at its end.
///
/// It sends each request once: a provider may charge for a check, and counts attempts.
/// - Source: docs/provider-openapi.yaml.
package struct IdentityProvider: Sendable {
  /// Most bytes of an answer.
  private static let answerBytes: Int = 16 << 10
  /// Most characters of a provider's own words that are shown.
  private static let noticeLength: Int = 300

  package let url: String
  /// Called before a patient's code is checked.
  package var willCheckCode: @Sendable () -> Void = {}
  private let token: String?
  private let seconds: Int
  private let client: WebClient

  /// - Parameter home: The folder to which the paths of `access` are relative.
  package init(_ access: ProviderAccess, home: URL) throws {
    func file(_ path: String) -> URL {
      path.hasPrefix("/") ? URL(filePath: path) : home.appending(path: path)
    }
    let address = URLComponents(string: access.url)
    let isLocal = ProtectedHosts.isLoopback(address?.host ?? "")
    let hasSafeScheme = address?.scheme == "https" || (address?.scheme == "http" && isLocal)
    guard address?.host?.isEmpty == false, address?.user == nil, address?.query == nil,
      hasSafeScheme
    else {
      throw Objection.usage(
        "the provider's url is '\(access.url)': use https://HOST, or http:// on loopback")
    }
    seconds = access.timeoutSeconds ?? 10
    guard 1...60 ~= seconds else {
      throw Objection.usage("the provider's timeoutSeconds is \(seconds): use 1 to 60")
    }
    url = access.url.hasSuffix("/") ? String(access.url.dropLast()) : access.url
    token = try access.tokenFile.map {
      String(decoding: try Files.read(file($0)), as: UTF8.self)
        .trimmingCharacters(in: .whitespacesAndNewlines)
    }
    client = WebClient(trust: try Self.trust(access, file), timeout: .seconds(seconds))
  }

  private static func trust(_ access: ProviderAccess, _ file: (String) -> URL) throws -> ServerTrust
  {
    guard (access.tlsCertificate == nil) == (access.tlsKey == nil) else {
      throw Objection.usage("the provider needs both tlsCertificate and tlsKey, or neither")
    }
    var field = "trustRoots"
    do throws(ServerTrust.Unreadable) {
      var trust = ServerTrust.external
      if let path = access.trustRoots { trust = try .only(file(path).path) }
      field = "certificate"
      if let path = access.certificate { try trust.pin(file(path).path) }
      field = "tlsCertificate or tlsKey"
      if let path = access.tlsCertificate, let key = access.tlsKey {
        try trust.identify(certificate: file(path).path, key: file(key).path, checksName: true)
      }
      return trust
    } catch {
      throw Objection.usage("the provider's \(field) is '\(error.path)': name a PEM file")
    }
  }

  package func close() async { await client.close() }

  /// Has the provider send a code to the person's phone.
  package func sendCode(
    to phone: String, number: String, name: String, showing payee: ShownPayee? = nil,
    for consent: ShownConsent? = nil
  ) async throws -> SentCode {
    try CheckEvidence.check([("person", number), ("name", name), ("phone", phone)])
    try CheckEvidence.check([("holder", payee?.name), ("account", payee?.account)])
    try CheckEvidence.check([("grantee", consent?.grantee), ("purpose", consent?.purpose)])
    var sent: SentCode = try await post(
      CodeRequest(
        number: BlindIndex.normalised(number), name: name, phone: phone, payee: payee,
        consent: consent),
      to: "/v1/codes")
    sent.notice = sent.notice.map(Self.shown)
    return sent
  }

  /// The outcome of a check. It is about the request; its signature is not verified yet.
  func check(_ request: CheckRequest) async throws -> CheckOutcome {
    var answer: CheckOutcome = try await post(request, to: "/v1/checks")
    let signed = answer.signed
    var expected = request.outcome(
      signed.outcome, by: signed.provider, standIn: signed.standIn, atMs: signed.timeMs)
    expected.signature = signed.signature
    if !expected.application.isEmpty, signed.purpose.hasPrefix(ShownPayee.purposePrefix) {
      expected.purpose = signed.purpose
    }
    if signed.showedConsent { expected.markConsentShown() }
    guard signed.signedText == expected.signedText else {
      throw wrongAnswer("it is about another check")
    }
    answer.notice = answer.notice.map(Self.shown)
    return answer
  }

  private func post<Answer: Decodable>(
    _ body: some Encodable, to path: String
  ) async throws -> Answer {
    var request = HTTPClientRequest(url: url + path)
    request.method = .POST
    request.headers.add(name: "Content-Type", value: "application/json")
    if let token { request.headers.add(name: "Authorization", value: "Bearer \(token)") }
    request.body = .bytes(Array(try JSONEncoder().encode(body)))
    let (status, data) = try await exchange(request)
    guard status == 200 else { throw refusal(status, data) }
    guard let answer = try? JSONDecoder().decode(Answer.self, from: data) else {
      throw wrongAnswer("it is not the JSON of the interface")
    }
    return answer
  }

  /// The time limit covers the whole answer: a body that trickles would outlast that of the head.
  private func exchange(_ request: HTTPClientRequest) async throws -> (status: UInt, body: Data) {
    do {
      return try await withThrowingTaskGroup(of: (UInt, Data).self) { group in
        group.addTask {
          let response = try await client.execute(request, timeout: .seconds(Int64(seconds)))
          let body = try await response.body.collect(upTo: Self.answerBytes)
          return (response.status.code, Data(body.readableBytesView))
        }
        group.addTask {
          try await Task.sleep(for: .seconds(seconds))
          throw HTTPClientError.deadlineExceeded
        }
        defer { group.cancelAll() }
        guard let first = try await group.next() else { throw CancellationError() }
        return first
      }
    } catch is NIOTooManyBytesError {
      throw wrongAnswer("it has more than \(Self.answerBytes) bytes")
    } catch  where WebClient.isTimeout(error) {
      throw ProviderFault(
        kind: .slow,
        reason: "the provider at \(url) gave no answer within \(seconds) s: try again")
    } catch {
      try Task.checkCancellation()
      throw away(Self.shown("\(error)"))
    }
  }

  private func refusal(_ status: UInt, _ body: Data) -> ProviderFault {
    struct Explanation: Decodable { var detail: String }
    guard status < 500, status != 408, status != 429 else { return away("HTTP \(status)") }
    guard status >= 400 else { return wrongAnswer("its status is \(status)") }
    let detail = (try? JSONDecoder().decode(Explanation.self, from: body))?.detail ?? "-"
    return ProviderFault(
      kind: .refused,
      reason: "the provider at \(url) refuses with HTTP \(status) (\(Self.shown(detail))): "
        + "correct the request, or the provider's url and token")
  }

  private func away(_ cause: String) -> ProviderFault {
    ProviderFault(
      kind: .away,
      reason: "the provider at \(url) is not available (\(cause)): try again, or check at the "
        + "counter")
  }

  private func wrongAnswer(_ cause: Words) -> ProviderFault {
    ProviderFault(
      kind: .wrongAnswer,
      reason: "the answer of the provider at \(url) cannot be used, because \(cause): tell the "
        + "provider")
  }

  /// A provider's own words, short and without control characters.
  private static func shown(_ text: String) -> String {
    let plain = text.unicodeScalars.filter { $0.properties.generalCategory != .control }
    return String(String.UnicodeScalarView(plain.prefix(noticeLength)))
  }
}
