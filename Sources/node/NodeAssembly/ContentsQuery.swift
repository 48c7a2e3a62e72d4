internal import HTTPServer
internal import LedgerModel
internal import LedgerStore
internal import Wire

/// A member's question for several sealed contents under one use, each judged as a `SealedQuery`.
struct ContentsQuery: Sendable {
  /// As many as one use has records.
  private static let contentsMax: Int = 64
  private static let bytesMax: Int = 32 * 1_024

  /// In the order asked.
  let queries: [Result<SealedQuery, Problem>]
  /// The height of a state that is as new as each in which a right to read was judged.
  let judgedHeight: UInt64

  /// Checks the caller once, and the right to read for each content.
  init(decoding bytes: [UInt8], admission: Admission, ledger: Ledger, nowMs: UInt64)
    throws(Problem)
  {
    let signed: WireSignedQuery
    let body: WireQueryBody
    do {
      signed = try WireSignedQuery(strict: bytes, limit: Self.bytesMax)
      body = try WireQueryBody(strict: signed.body.octets, limit: Self.bytesMax)
    } catch {
      throw Problem(.wire(error))
    }
    guard 1...Self.contentsMax ~= body.contents.count else {
      throw Problem(
        "request.invalid", status: 400, field: "contents", value: "\(body.contents.count)",
        remedy: "ask for 1 to \(Self.contentsMax) contents")
    }
    let member = try signed.asker(
      body.member, chainID: body.chainID.octets, timeMs: body.timeMs, admission: admission,
      ledger: ledger, nowMs: nowMs)
    queries = body.contents.map { name in
      var one = body
      (one.namespace, one.key, one.attachment) = (name.namespace, name.key, name.attachment)
      return Result { () throws(Problem) in
        try SealedQuery(one, of: member, admission: admission, ledger: ledger, nowMs: nowMs)
      }
    }
    judgedHeight = ledger.executed.height
  }

  /// Answers as many as fit, and at least one.
  func answer(from ledger: Ledger, at anchor: Ledger.Anchor) throws(LedgerFault)
    -> WireContentsResponse
  {
    var response = WireContentsResponse()
    var (items, size): ([WireProofItem], Int) = ([], 0)
    for query in queries {
      var answer = WireContentAnswer()
      switch query {
      case .failure(let problem): answer.problem = WireProblem(problem)
      case .success(let query):
        let one = try query.answer(from: ledger, at: anchor)
        size += one.bundle.items.reduce(one.ciphertext.count) { $0 + $1.value.value.count }
        guard items.isEmpty || size <= LedgerService.batchBytes else { break }
        items += one.bundle.items
        (answer.ciphertext, answer.items) = (one.ciphertext, UInt32(one.bundle.items.count))
      }
      guard answer.hasProblem || answer.items > 0 else { break }
      response.answers.append(answer)
    }
    response.bundle = anchor.bundle(items)
    return response
  }
}
