internal import Cryptography
public import LedgerModel
internal import Wire

// I23. Only keepers can compare a check code (校验码) with its tag. Others ask one of them.

extension InvoiceContract {
  /// Bytes of a check code as it is wrapped.
  public static let checkCodeBytes = 32

  /// The asset of a question to a keeper.
  public static func question(_ name: String) -> AssetID {
    AssetID(namespace: "invoice.question", key: name)
  }

  /// A question is shown to the member who asks, and to the keeper who is asked.
  static let questions = AssetKind.restricted(question("").namespace, value: InvoiceQuestion.self) {
    guard let value = $0.value,
      let question = try? InvoiceQuestion(strict: value, limit: Limits.valueBytes)
    else { return false }
    return [question.member, question.ask.keeper].contains($0.asker.id)
  }

  /// Each question is an event in the invoice's trail and takes a turn: nobody guesses unseen.
  static let ask = Method(
    "ask", roles: [reimburser], arguments: InvoiceAsk.self,
    touches: { call in
      [question(call.name), invoices.asset(call.record), Member.asset(call.keeper)]
    },
    perform: { (call, scope) throws(Refusal) in
      try call.name.checkRandomName("name")
      guard call.checkCode.count == checkCodeBytes + scope.suite.wrapOverheadByteCount else {
        throw Refusal(
          Records.wrappedKey, field: "check_code", value: "\(call.checkCode.count) bytes")
      }
      guard try scope.member(call.keeper, field: "keeper").isKeeper else {
        throw Refusal(Records.notKeeper, field: "keeper", value: call.keeper)
      }
      guard scope.bytes(of: question(call.name)) == nil else {
        throw Refusal(Records.conflict, field: "name", value: call.name)
      }
      var (asset, invoice) = try scope.record(call.record, of: invoices)
      _ = try invoice.takeTurn(of: Party(id: scope.caller.organisation))
      // Other reimbursers see this trail, and could ask with the wrapped code.
      var details = call
      details.checkCode = [UInt8]().data
      try scope.write(invoice, of: invoices, at: asset, "ask", details: details)
      var asked = InvoiceQuestion()
      (asked.ask, asked.member) = (call, scope.caller.id)
      try scope.append(to: question(call.name), "ask", value: asked, details: call)
    })

  /// The keeper who was asked replies once.
  static let reply = Method(
    "reply", arguments: InvoiceReply.self,
    touches: { call in [question(call.name)] },
    perform: { (call, scope) throws(Refusal) in
      guard [.agrees, .differs, .unknown].contains(call.verdict) else {
        throw Refusal(Records.malformed, field: "verdict", value: "\(call.verdict.rawValue)")
      }
      guard var asked = scope.value(of: question(call.name), as: InvoiceQuestion.self),
        asked.ask.keeper == scope.caller.id
      else { throw Refusal(Records.notFound, field: "name", value: call.name) }
      guard asked.verdict == .open else {
        throw Refusal(
          asked.verdict == call.verdict ? Records.duplicate : Records.conflict, field: "name",
          value: call.name)
      }
      asked.verdict = call.verdict
      try scope.append(to: question(call.name), "reply", value: asked, details: call)
    })
}
