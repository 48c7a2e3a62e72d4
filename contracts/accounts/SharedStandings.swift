package import Cryptography
package import LedgerModel
internal import Wire

// A packet's public part names no account. So a call beside it names the entry that it rests on.

extension AccountContract {
  static let sharedNamespace: String = "account.shared"

  /// The last packet that told of the entry with a key.
  package static func shared(_ key: String) -> AssetID {
    AssetID(namespace: sharedNamespace, key: key)
  }

  /// The key under which an entry of an account travels.
  package static func key(
    ofEntry kind: AccountStanding.Kind, _ number: String, of account: String, suite: any CryptoSuite
  ) -> String {
    String(suite.hash(Array("\(account):\(kind):\(number)".utf8).span).hex.prefix(32))
  }

  /// A handler of the entry's authority lets it leave the chain.
  static let shareStanding: Method = Method(
    "shareStanding", roles: [handler], arguments: AccountShareStanding.self,
    touches: { call in [accounts.asset(call.account), shared(call.key)] },
    perform: { (call, scope) throws(Refusal) in
      let account = try scope.record(call.account, of: accounts).1
      guard let index = account.place(call.kind, call.number) else {
        throw Refusal(unknownStanding, field: "number", value: call.number)
      }
      try scope.checkSpeaker(for: account.standings[index])
      guard call.key == key(ofEntry: call.kind, call.number, of: call.account, suite: scope.suite)
      else { throw Refusal(Records.malformed, field: "key", value: call.key) }
      var value = AccountShared()
      value.member = scope.caller.id
      value.height = scope.height
      value.account = call.account
      value.entry = account.standings[index]
      try scope.append(to: shared(call.key), "shareStanding", value: value, details: value)
    }
  ).since(2)
}
