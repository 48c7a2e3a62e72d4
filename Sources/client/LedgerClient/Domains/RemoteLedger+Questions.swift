public import BuiltinContracts
internal import Cryptography
public import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire

// Check codes (校验码): keepers compare them, and others ask a keeper (I23).

extension RemoteLedger {
  /// Compares a check code with the tag of an invoice's elements.
  /// - Returns: `unknown` if the invoice has no such tag, or the member no index key.
  public func compare(
    checkCode: String, with invoice: AssetID, by identity: Identity
  ) async throws(LedgerClientFault) -> InvoiceQuestion.Verdict {
    guard let value = try await value(of: invoice).fact,
      let known = value.subjects?.elements.octets, try await newestIndex(for: identity) != nil,
      let index = try await blindIndexes(for: identity).first(where: {
        $0.generation == known.first
      })
    else { return .unknown }
    let facts = try invoiceState(value.value).facts
    let tag = index.elements(
      code: facts.code, number: facts.number, checkCode: checkCode, date: facts.issueDate,
      amountFen: facts.amountFen)
    return tag.bytes == known ? .agrees : .differs
  }

  /// Asks a keeper whether a check code is an invoice's. Nobody else learns the code.
  /// - Returns: The question, whose value gets the verdict.
  public func ask(
    _ keeper: String, about checkCode: String, of invoice: AssetID, by identity: Identity
  ) async throws(LedgerClientFault) -> AssetID {
    let size = InvoiceContract.checkCodeBytes
    let code = Array((Array(checkCode.utf8) + [UInt8](repeating: 0, count: size)).prefix(size))
    let key = try await member(keeper).sealingKey
    var ask = InvoiceAsk.with {
      ($0.name, $0.record, $0.keeper) = (randomBytes(16).hex, invoice.key, keeper)
    }
    do throws(CryptographyFault) {
      ask.checkCode = try suite.wrap(
        SecretBytes(copying: code), to: suite.publicKey(key, use: .sealing)
      ).data
    } catch {
      throw .cryptography(error)
    }
    try await submitOne(prepare(InvoiceContract.name, "ask", ask), by: identity)
    return InvoiceContract.question(ask.name)
  }

  /// Replies to a question, if it is open and for this keeper.
  /// - Returns: Whether it replied now.
  public func reply(
    to asset: AssetID, by identity: Identity
  ) async throws(LedgerClientFault) -> Bool {
    guard let question = try await message(InvoiceQuestion.self, of: asset).message,
      question.verdict == .open, question.ask.keeper == identity.member
    else { return false }
    // What does not open differs like any wrong code: the asker learns nothing about the key.
    var code: [UInt8]?
    do throws(CryptographyFault) {
      code = try identity.unwrap(question.ask.checkCode.octets, suite: suite).copyBytes()
    } catch {
      guard error == .notAuthentic else { throw LedgerClientFault(ofKey: error) }
    }
    var reply = InvoiceReply.with { $0.name = asset.key }
    reply.verdict = try await compare(
      checkCode: code.map { String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self) } ?? "\0",
      with: AssetID(namespace: InvoiceContract.name, key: question.ask.record), by: identity)
    try await submitOne(prepare(InvoiceContract.name, "reply", reply), by: identity)
    return true
  }
}
