internal import Cryptography
package import ForeignChains
internal import Foundation
package import GatewayKit
internal import LedgerClient
internal import LedgerModel

/// The call of a foreign contract that a document of this chain becomes.
package struct ForeignCall: Sendable {
  /// The function, then its arguments.
  package let arguments: [ForeignValue]
  /// The query that shows its effect, if the mapping has one.
  package let confirmation: [ForeignValue]?
  /// Whether the document's time has passed. An attempt that was sent may still take effect.
  package let isLate: Bool
  package let rule: TrustRoot.Submitted
  private let id: DocumentID
  private let expected: ForeignValue?

  init(
    _ document: GatewayDocument, by rule: TrustRoot.Submitted, _ facts: SourceFacts, nowMs: UInt64
  )
    throws(ForeignFault)
  {
    let heading = document.heading
    let fields = ForeignValue.fields([
      "id": .text("\(document.id)"), "sender": .text(heading.sender),
      "recipient": .text(heading.recipient), "purpose": .text(heading.purpose),
      "businessKey": .text(heading.businessKey), "timeoutMs": .number("\(heading.timeoutMs)"),
      "body": StandardDocument.fields(of: document.body, type: heading.messageType) ?? .null,
      "limitFen": facts.limitFen.map { .number("\($0)") } ?? .null,
      "unit": facts.unit.map(ForeignValue.text) ?? .null,
      "file": document.content.map { .bytes($0.bytes) } ?? .null,
    ])
    arguments = try ForeignValue.list(rule.call).filled(from: fields).elements ?? []
    confirmation = try rule.confirm.flatMap { (confirm) throws(ForeignFault) in
      try ForeignValue.list(confirm.query).filled(from: fields).elements
    }
    expected = try rule.confirm?.equals.filled(from: fields)
    isLate = heading.timeoutMs <= nowMs
    self.rule = rule
    id = document.id
  }

  /// The same for the same attempt, so that the foreign chain itself refuses a repetition.
  package func nonce(ofAttempt number: UInt32) -> [UInt8] {
    Array(sha256(Array("yilian call \(id) \(number)".utf8)).prefix(24))
  }

  /// Whether the answer to `confirmation` shows the call's effect.
  package func isConfirmed(by answer: ForeignValue) -> Bool {
    (try? rule.confirm?.answer.filled(from: answer))?.argument == expected?.argument
  }

  /// The declared meaning of the value that the function returned; `nil` if the rule has none.
  package func outcome(ofResult result: ForeignValue) throws(ForeignFault) -> GatewayOutcome? {
    guard let declared = rule.result else { return nil }
    let value = String(decoding: try declared.answer.filled(from: result).argument, as: UTF8.self)
    guard let meaning = declared.values[value], let code = GatewayCode(meaning) else {
      throw unknownResult(value)
    }
    return meaning == TrustRoot.Returned.done ? .done : .refused(code)
  }

  /// A result may hold a whole record, and with it names.
  package func unknownResult(_ value: String) -> ForeignFault {
    let shown = value.utf8.count <= 40 ? "'\(value)'" : "\(value.utf8.count) bytes"
    return ForeignFault(.unknownResult, "\(rule.type) \(id) returns \(shown)")
  }

  package func unconfirmed(in transaction: String) -> ForeignFault {
    ForeignFault(.unconfirmed, "confirm shows no effect of \(rule.type) \(id)").about(transaction)
  }

  /// The refusal that a contract's error stands for: that of the longest part which it contains.
  package func refusal(for reason: String) throws(ForeignFault) -> GatewayOutcome {
    let known = (rule.refusals ?? [:]).filter { $0.key.isEmpty || reason.contains($0.key) }
    let best = known.max { ($0.key.utf8.count, $0.key) < ($1.key.utf8.count, $1.key) }
    guard let code = best.flatMap({ GatewayCode($0.value) }) else {
      throw ForeignFault(.unknownRefusal, "\(rule.type) \(id) fails with '\(reason.prefix(200))'")
    }
    return .refused(code)
  }
}

extension GatewayOutcome {
  /// The trust root has no rule for the document's type.
  static let noMapping: GatewayOutcome = .refused(GatewayCode("foreign.no_mapping") ?? .conflict)
  /// The call was executed, and had no effect.
  package static let noEffect: GatewayOutcome = .refused(
    GatewayCode("foreign.no_effect") ?? .conflict)
}
