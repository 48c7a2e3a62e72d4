package import GatewayKit
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

/// The system's end of the exchange: it opens a router's envelope, and seals a gateway's answer.
/// - Source: docs/spec/22-gateways.md, rules A15 to A17.
package struct EnvelopeServer: Sendable {
  private let gateway: any Gateway
  private let keys: EnvelopeKeys

  package init(_ gateway: any Gateway, keys: EnvelopeKeys) {
    self.gateway = gateway
    self.keys = keys
  }

  /// - Throws: `EnvelopeFault` or `ModelFault` for a wrong request, or a transient fault.
  package func answer(_ envelope: [UInt8], at operation: Operation) async throws -> [UInt8] {
    let opened = try SealedEnvelope(opening: envelope, with: keys)
    let request = try JSONForm.decode(
      WireGatewayRequest.self, opened.payload, limit: SealedEnvelope.bytesMax)
    guard let question = request.question, question.operation == operation else {
      throw EnvelopeFault.wrong(field: "path", value: operation.path)
    }
    var answer = WireGatewayAnswer()
    do {
      answer.answer = try await reply(to: question)
    } catch GatewayFault.refused(let code) {
      answer.refusal = code.description
    }
    return try SealedEnvelope(
      sealing: JSONForm.encode(answer), answering: opened.digest, with: keys
    )
    .bytes
  }

  private func reply(to question: WireGatewayRequest.OneOf_Question) async throws
    -> WireGatewayAnswer.OneOf_Answer
  {
    switch question {
    case .deliver(let document):
      return .outcome(WireGatewayOutcome(try await gateway.deliver(GatewayDocument(document))))
    case .outcome(let id):
      return .outcome(WireGatewayOutcome(try await gateway.outcome(of: DocumentID(id))))
    case .documents(let query):
      let page = try await gateway.documents(
        after: GatewayCursor(query.cursor.octets), limit: max(1, Int(query.limit)))
      var answer = WireGatewayPage()
      answer.documents = page.documents.map { WireGatewayDocument($0) }
      answer.cursor = (page.cursor?.bytes ?? []).data
      return .page(answer)
    case .settle(let settlement):
      try await gateway.settle(
        DocumentID(settlement.id), as: settlement.outcome.checked() ?? .pending)
      return .settled(settlement)
    }
  }
}

/// For files that also import Foundation, which has an `Operation` of its own.
package typealias RESTOperation = Operation
