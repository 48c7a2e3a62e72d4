import BuiltinContracts
import LedgerModel
import SwiftProtobuf
import Wire

// The further calls that a payment needs from version 2 on, and under the safeguard `payees`.
extension TestChain {
  static let payingAccount = "9900000009"

  /// Enters a claim's payee, or confirms it if another member has entered it.
  func namePayee(of claim: String, by member: String) throws -> Request {
    let content = Array("payee".utf8)
    var call = ClaimNamePayee()
    (call.record, call.version) = (Self.name(claim), version("claim", claim))
    call.sealed = try sealed(content, owner: member)
    call.commitment = call.sealed.commitment
    return Request(
      contract: "claim", method: "namePayee", arguments: call.encoded, contents: [content])
  }

  func confirmBasis(of claim: String) -> Request {
    var call = ClaimConfirmBasis()
    (call.record, call.version) = (Self.name(claim), version("claim", claim))
    return self.call("claim", "confirmBasis", call)
  }

  /// Under `payees`, two members have vouched for the claim's payee and basis.
  mutating func givenVouched(for claim: String) throws {
    guard has(.payees) else { return }
    for member in ["handler", "third"] { try given(member, namePayee(of: claim, by: member)) }
    if try claimed(claim).facts.restsOnName { try given("everything-2", confirmBasis(of: claim)) }
  }

  /// The owner's calls that name a batch's account and teller, and let reviewers open its table.
  func preparations(of batch: String, teller: String, reviewers: [String]) throws -> [Request] {
    let state = try self.batch(batch)
    guard settings.rulesVersion > 1, state.account.isEmpty else { return [] }
    func reader(_ member: String) throws -> RecordAddReader {
      try .with {
        ($0.record, $0.member) = (Self.name(batch), member)
        $0.keys = try state.head.contents.map { _ in try wrappedKey(member) }
      }
    }
    var terms = FundSetTerms()
    (terms.record, terms.account) = (Self.name(batch), Self.payingAccount)
    terms.bank = [try reader(teller)]
    let readers = try (has(.payees) ? reviewers : []).map(reader)
    return [call("fund", "setTerms", terms)] + readers.map { call("fund", "addReader", $0) }
  }
}
