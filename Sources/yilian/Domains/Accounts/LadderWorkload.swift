internal import BuiltinContracts
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Workflows

/// Updates of personal data: each request changes the phone number in one made-up account.
struct LadderWorkload {
  /// The member who has the role for it in a new network.
  static let member = Accounts.recorder
  /// Calls of a request: one ends the old number, one adds the new.
  static let callsEach = 2
  /// Accounts that one transaction opens.
  private static let batch = 512

  private let ledger: RemoteLedger
  private let identity: Identity
  /// Each account with its present number.
  private var phones: [AccountChangeTag]

  /// Opens the accounts. They stay on the ledger.
  init(accounts count: Int, on ledger: RemoteLedger, by identity: Identity) async throws {
    (self.ledger, self.identity) = (ledger, identity)
    phones = (0..<count).map { _ in Self.newPhone(of: randomBytes(32).hex) }
    let region = try await ledger.member(identity.member).region.code
    for start in stride(from: 0, to: count, by: Self.batch) {
      let calls = phones[start...].prefix(Self.batch).flatMap { phone in
        var open = AccountOpen()
        open.draft.name = phone.record
        open.facts.place = region.isEmpty ? "460000" : region
        return [Self.call("open", open), Self.call("addTag", phone)]
      }
      for receipt in try await ledger.submit(calls, by: identity) {
        if case .refused(let refused) = receipt.outcome { throw LedgerClientFault(refused) }
      }
    }
  }

  /// One signed request for each account. All must be executed before the next ones are made.
  mutating func nextRequests() async throws -> [[UInt8]] {
    let validUntil = try await ledger.status().height + 500_000
    let former = phones
    phones = former.map { Self.newPhone(of: $0.record) }
    return try zip(former, phones).map { old, new in
      try ledger.sign(
        [Self.call("endTag", old), Self.call("addTag", new)], allOrNothing: true,
        validUntil: validUntil, by: identity
      ).encoded()
    }
  }

  private static func newPhone(of account: String) -> AccountChangeTag {
    var change = AccountChangeTag()
    change.record = account
    change.tag.tag = randomBytes(32).hex
    return change
  }

  private static func call(_ method: String, _ arguments: some WireMessage) -> Transaction.Call {
    Transaction.Call(contract: AccountContract.name, method: method, arguments: arguments.encoded)
  }
}
