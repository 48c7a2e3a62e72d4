internal import BuiltinContracts
internal import Clocks
internal import Cryptography
internal import ForeignChains
internal import Foundation
internal import GatewayKit
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import NIOPosix
internal import Wire

/// The mailbox in plain JSON. The system's routes and its folders both end here.
struct PlainExchange: Sendable {
  /// A content in base64, and the fields around it.
  static let jsonBytes: Int = 3 * 1_024 * 1_024
  private static let fields: [String] = [
    "type", "recipient", "purpose", "body", "text", "file", "sender", "policy", "timeoutHours",
  ]

  let mailbox: Mailbox
  let chain: Digest
  let suite: any CryptoSuite
  let clock: ProgramClock

  /// Sends a document to the chain. Repeating it has no further effect.
  func send(_ json: [UInt8], as key: String) async throws -> ForeignValue {
    let plain = try Self.object(json, with: Self.fields)
    let document = try await NIOThreadPool.singleton.runIfActive {
      try self.document(plain, key)
    }
    return Self.status(try await mailbox.put(document, digest: sha256(plain.json)), of: key)
  }

  func status(of key: String) async throws -> ForeignValue {
    guard let outcome = try await mailbox.outcome(ofOutgoing: key) else {
      throw Problem(
        "connector.unknown_document", status: 404, field: "key", value: key,
        remedy: "use the key of a document that was sent")
    }
    return Self.status(outcome, of: key)
  }

  func waiting(after last: UInt64 = 0) async throws -> [(number: UInt64, json: ForeignValue)] {
    try await mailbox.waiting(after: last).map { number, document in
      let heading = document.heading
      var fields: [String: ForeignValue] = [
        "number": .number("\(number)"), "id": .text("\(document.id)"),
        "type": .text(heading.messageType), "sender": .text(heading.sender),
        "recipient": .text(heading.recipient), "purpose": .text(heading.purpose),
        "businessKey": .text(heading.businessKey), "timeoutMs": .number("\(heading.timeoutMs)"),
      ]
      fields["body"] = StandardDocument.fields(of: document.body, type: heading.messageType)
      fields["recordStatus"] = Self.recordStatus(in: document).map(ForeignValue.text)
      if let bytes = document.content?.bytes {
        let text = bytes.contains(0) ? nil : String(validating: bytes, as: UTF8.self)
        fields[text == nil ? "file" : "text"] = text.map(ForeignValue.text) ?? .bytes(bytes)
      }
      return (number, .fields(fields))
    }
  }

  /// The status of a forwarded record. One that has ended comes without its file.
  private static func recordStatus(in document: GatewayDocument) -> String? {
    guard !document.told.isEmpty else { return nil }
    var packet = RelayPacket()
    packet.messageType = document.heading.messageType
    packet.body = document.body.data
    return RelayContract.record(broughtBy: packet)
      .flatMap { BuiltinContracts.record(document.told, in: $0.namespace) }?.statusName
  }

  func answer(_ json: [UInt8], to name: String) async throws {
    let plain = try Self.object(json, with: ["status", "code", "result"])
    guard let number = UInt64(name) else {
      throw Self.invalid("number", .text(name), "use the number of an incoming document")
    }
    let result = try Self.base64(plain, "result") ?? []
    switch (plain["status"]?.text, plain["code"].map { $0.text.flatMap(GatewayCode.init) }) {
    case ("done", nil) where result.count <= GatewayLimits.resultBytes:
      try await mailbox.answer(number, result.isEmpty ? .done : .answered(result))
    case ("refused", let code??) where result.isEmpty:
      try await mailbox.answer(number, .refused(code))
    case ("refused", .some(nil)):
      throw Self.invalid("code", plain["code"], "use a-z, 0-9, '.', '_' and '-'")
    default:
      throw Self.invalid(
        "status", plain["status"],
        "send done, perhaps with a result of at most 64 bytes; or refused with a code of a-z, 0-9, "
          + "'.', '_' and '-'")
    }
  }

  private func document(_ plain: ForeignValue, _ key: String) throws -> GatewayDocument {
    func text(_ field: String, else usual: String? = nil) throws -> String {
      if case .text(let text) = plain[field] { return text }
      guard plain[field] == nil, let usual else {
        throw Self.invalid(field, plain[field], "give a text")
      }
      return usual
    }
    let type = try text("type")
    guard RelayContract.bodyType(of: type) != nil else {
      throw Self.invalid("type", plain["type"], "use a type of the channel, such as notice")
    }
    guard let hours = (plain["timeoutHours"] ?? .number("24")).text.flatMap({ UInt64($0) }),
      1...8_784 ~= hours
    else { throw Self.invalid("timeoutHours", plain["timeoutHours"], "use 1 to 8784") }
    guard plain["text"] == nil || plain["file"] == nil else {
      throw Self.invalid("file", nil, "give either text or file")
    }
    let file = try plain["text"] == nil ? Self.base64(plain, "file") : Array(text("text").utf8)
    do {
      let standard = try StandardDocument(type, body: plain["body"], file: file, suite: suite)
      let system = Channel.placeID(mailbox.name, of: chain.bytes, suite: suite)
      let packet = standard.packet(from: system.bytes, to: chain.bytes, key: key)
      guard packet.told.isEmpty else {
        throw Self.invalid("type", plain["type"], "only a chain can send this type")
      }
      let heading = GatewayDocument.Heading(
        messageType: type, sender: try text("sender", else: mailbox.name),
        recipient: try text("recipient"), policy: try text("policy", else: "default"),
        purpose: try text("purpose"), timeoutMs: clock.nowMs() + hours * 3_600_000,
        businessKey: packet.businessKey)
      return try GatewayDocument(
        id: DocumentID(origin: mailbox.name, key: key), heading: heading, body: packet.body.octets,
        content: standard.content.map {
          .init(schema: $0.schema, schemaVersion: 1, bytes: $0.bytes)
        })
    } catch let fault as ForeignFault {
      throw Self.invalid(type == "invoice.share" ? "file" : "body", plain["body"], fault.detail)
    } catch ModelFault.invalid(let field, let value, let remedy) {
      throw Self.invalid(field, .text(value), remedy)
    }
  }

  private static func status(_ outcome: GatewayOutcome, of key: String) -> ForeignValue {
    var fields: [String: ForeignValue] = ["key": .text(key), "status": .text("done")]
    switch outcome {
    case .pending: fields["status"] = .text("pending")
    case .done: break
    case .answered(let result): fields["result"] = .bytes(result)
    case .refused(let code):
      (fields["status"], fields["code"]) = (.text("refused"), .text("\(code)"))
    }
    return .fields(fields)
  }

  private static func object(_ json: [UInt8], with names: [String]) throws -> ForeignValue {
    guard case .fields(let given) = ForeignValue(json: json) else {
      let remedy = "send one object in JSON and UTF-8, with no name twice"
      throw invalid("request", .text("\(json.count) bytes"), remedy)
    }
    // Common libraries write an absent field as null.
    let fields = given.filter { $0.value != .null }
    if let unknown = fields.keys.sorted().first(where: { !names.contains($0) }) {
      throw invalid(unknown, fields[unknown], "the fields are \(names.joined(separator: ", "))")
    }
    return .fields(fields)
  }

  private static func base64(_ plain: ForeignValue, _ field: String) throws -> [UInt8]? {
    guard let value = plain[field] else { return nil }
    guard case .text(let text) = value,
      let bytes = Data(base64Encoded: text.filter { !$0.isNewline })
    else { throw invalid(field, value, "give its bytes in base64") }
    return Array(bytes)
  }

  private static func invalid(_ field: String, _ value: ForeignValue?, _ remedy: String) -> Problem
  {
    Problem(
      "connector.invalid", status: 400, field: field,
      value: String(decoding: value?.content.prefix(80) ?? [], as: UTF8.self), remedy: remedy)
  }
}
