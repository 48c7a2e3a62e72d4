package import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
internal import Documents
internal import LedgerClient
package import LedgerModel
internal import Wire
package import Wording

/// The comparison of a presented invoice with the ledger.
package struct Authentication: Encodable {
  package var authentic = false
  package var differs: [Words] = []
  package var proven: ProvenState
  package var redFlushed: Bool?
  package var postedYuan: String?
}

extension Session {
  /// Compares an invoice's five elements (五要素) with the ledger.
  /// - Parameter keeper: The member to ask if this one cannot compare check codes; `nil` for the
  ///   invoice's owner.
  package func authenticate(
    _ invoice: InvoiceNumber, checkCode: String, date: UInt32, fen: Int64, keeper: String?,
    for purpose: String, by person: String?
  ) async throws -> (result: Authentication, state: InvoiceState?, header: BlockHeader) {
    let (state, answer) = try await ledger.invoice(code: invoice.code, number: invoice.number)
    var result = Authentication(proven: ProvenState(answer.header))
    guard let state, state.status != .annulled else {
      result.differs = ["code or number"]
      return (result, nil, answer.header)
    }
    if state.facts.issueDate != date { result.differs.append("date") }
    if state.facts.amountFen != fen { result.differs.append("amount") }
    if try await !isCheckCode(checkCode, of: state, keeper: keeper, for: purpose, by: person) {
      result.differs.append("check code")
    }
    result.authentic = result.differs.isEmpty
    result.redFlushed = state.status == .reversed
    result.postedYuan = "\(Fen(rawValue: state.postedFen))"
    return (result, state, answer.header)
  }

  /// Asks the other end of a channel whether an invoice is authentic, and used already.
  package func check(
    _ invoice: InvoiceNumber, date: UInt32, fen: Int64, over crossing: Crossing, waitSeconds: Int
  ) async throws -> (answer: InvoiceCheckAnswer, packet: PacketName) {
    let check = InvoiceCheck(invoice) {
      $0.issueDate = date
      $0.amountFen = fen
      $0.query = randomBytes(8).hex
    }
    let name = try await send(packet("invoice.check", check, over: crossing)).name
    let sent = try await ledger.wait(
      seconds: waitSeconds, for: RelayContract.sent(name.channel, name.sequence)
    ) { (sent: RelaySentPacket) in sent.state != .sent }
    guard let sent, sent.state == .acknowledged,
      let answer = try? InvoiceCheckAnswer(
        strict: sent.outcome.result.octets, limit: RelayContract.Limit.resultBytes)
    else { throw Objection("no answer: 'yilian packet show \(name)' has the packet's status") }
    return (answer, name)
  }

  /// Whether the check code is the invoice's. A member with the chain's index key compares its tag,
  /// a reader of the invoice compares its file, and any other member asks a keeper.
  private func isCheckCode(
    _ checkCode: String, of state: InvoiceState, keeper: String?, for purpose: String,
    by person: String?
  ) async throws -> Bool {
    let byTag = try await ledger.compare(checkCode: checkCode, with: state.asset, by: identity)
    guard byTag == .unknown else { return byTag == .agrees }
    guard state.head.contents(readableBy: identity.member).isEmpty else {
      let use = try await open([state.asset], for: purpose, by: person)
      return try await invoice(state.asset, under: use, readBy: InvoiceParser()).checkCode
        == checkCode
    }
    let keeper = keeper ?? state.head.owner
    let question = try await ledger.ask(keeper, about: checkCode, of: state.asset, by: identity)
    notify("asked \(keeper) to compare the check code")
    let answered = try await ledger.wait(seconds: 20, for: question) { (asked: InvoiceQuestion) in
      asked.verdict != .open
    }
    guard let verdict = answered?.verdict else {
      throw Objection(
        "\(keeper) has not replied: it must run 'yilian keeper serve', or name another --keeper")
    }
    guard verdict != .unknown else {
      throw Objection(
        "\(keeper) cannot compare the check code yet: run 'yilian invoice attribute' first")
    }
    return verdict == .agrees
  }
}
