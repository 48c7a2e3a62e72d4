internal import BuiltinContracts
internal import Documents
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Logging
internal import NetworkLayout
internal import Workflows

// The documents that packets bring. Records that arrive open by the routes of their kinds.
extension Packets {
  static let openRoute: Route = Route(
    method: "POST", path: "/v1/packets/{key}/open", name: "packetOpen",
    summary: "Opens the document that arrived for the member in packet CHANNEL:SEQUENCE.",
    roles: .only(.opener), body: .fields(["purpose": .string]),
    answer: .shape([
      "messageType": .string, "businessKey": .string, "sender": .string, "sourceChain": .digits,
      "files": .array(.shape(Desk.openedFileFields)), "proof": .file, "provenBy": .foreignGrade,
    ])
  ) { desk, call in try await desk.readers.use(by: call.user) { try await desk.openPacket(call) } }
}

extension Desk {
  fileprivate func openPacket(_ call: Call) async throws -> WebResponse {
    let name = try Packets.name(in: call)
    let reason = try reason(of: call, toOpen: Packets.received.namespace)
    let answer = try await ledger.value(of: RelayContract.received(name.channel, name.sequence))
    guard let value = answer.fact else { throw Problem.absent(call.key) }
    let document = try await ledger.document(
      in: name, for: identity, timeMs: nowMs(), because: reason)
    let packet = JSON(value.value[...], as: Packets.received.message)["packet"] ?? [:]
    let facts = ["messageType", "businessKey", "sender", "sourceChain"].map {
      ($0, packet[$0] ?? "")
    }
    let files = try await describe([.init(document.content)], of: value.asset)
    var opened = JSON(facts) + ["files": files, "proof": proof(answer.bundle, for: call)]
    opened["provenBy"] = document.foreign.map { JSON($0.grade) }
    return WebResponse(opened)
  }

  /// The purpose that a request gives for an opening, which this logs.
  func reason(of call: Call, toOpen kind: String) throws(Problem) -> AuthorisationReason {
    let purpose = try call.text("purpose")
    guard !purpose.allSatisfy(\.isWhitespace) else {
      throw .invalid("purpose", "", remedy: "say why the record is opened")
    }
    guard purpose.utf8.count <= 1_024 else {
      throw .invalid("purpose", "", remedy: "send at most \(1_024) bytes")
    }
    try audit("opens", by: call, ["kind": "\(kind)"])
    return AuthorisationReason(purpose, by: call.user.name)
  }
}
