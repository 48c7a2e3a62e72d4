package import LedgerModel
internal import SwiftProtobuf
internal import Wire

// A12. A filing (备案) of another province, in the person's account in the province of care.

extension AccountContract {
  /// The last version that was adopted of the document with a key.
  package static func adopted(_ key: String) -> AssetID { shared("from:\(key)") }

  /// The document's recipient enters what it has unsealed. Only a later version changes it.
  static let adoptFiling: Method = Method(
    "adoptFiling", roles: [handler], arguments: AccountAdoptFiling.self,
    touches: { call in
      [accounts.asset(call.record), adopted(call.key), PassedDocument.filing.asset(call.key)]
    },
    perform: { (call, scope) throws(Refusal) in
      guard scope.caller.isKeeper else {
        throw Refusal(Records.notKeeper, field: "member", value: scope.caller.id)
      }
      var (asset, account) = try scope.openAccount(call.record)
      var filing = try call.checkedFiling()
      filing.by = scope.caller.id
      try scope.checkArrival(of: call)
      var last = scope.value(of: adopted(call.key), as: AccountShared.self) ?? AccountShared()
      try last.checkFollows(call)
      if let place = account.place(.filing, filing.number) {
        guard last.hasEntry, account.standings[place].place == last.entry.place else {
          throw Refusal(Records.conflict, field: "standing.number", value: filing.number)
        }
        account.standings.remove(at: place)
      }
      account.standings.append(filing)
      account.forget(on: scope.today)
      let ofProvince = account.standings.count {
        $0.kind == .filing && $0.status != .ended && $0.place.hasPrefix(filing.place.prefix(2))
      }
      guard ofProvince <= Limit.standings else {
        throw Refusal(standingsFull, field: "standing.kind", value: "\(filing.kind)")
      }
      last.member = scope.caller.id
      last.account = call.record
      last.entry = filing
      last.version = call.version
      try scope.write(account, of: accounts, at: asset, "adoptFiling", details: call)
      try scope.append(to: adopted(call.key), "adoptFiling", value: last, details: last)
    }
  ).since(2)
}

extension AccountMethods {
  package static let adoptFiling: MethodHandle<AccountAdoptFiling> = MethodHandle(
    AccountContract.contract, "adoptFiling")
}

extension AccountAdoptFiling {
  fileprivate func checkedFiling() throws(Refusal) -> AccountStanding {
    guard standing.kind == .filing, [.inForce, .ended].contains(standing.status) else {
      throw Refusal(
        Records.malformed, field: "standing", value: "\(standing.kind) \(standing.status)")
    }
    var proposed = standing
    proposed.status = .proposed
    try proposed.check()
    return standing
  }
}

extension AccountShared {
  /// One document is of one filing of one person, and never goes back.
  fileprivate func checkFollows(_ call: AccountAdoptFiling) throws(Refusal) {
    guard version < call.version else {
      throw Refusal(Records.duplicate, field: "version", value: "\(call.version)")
    }
    guard !hasEntry || account == call.record && entry.number == call.standing.number else {
      throw Refusal(Records.conflict, field: "key", value: call.key)
    }
  }
}

extension CallScope {
  /// Refuses unless this version came for the caller, from the chain of the filing's region.
  fileprivate func checkArrival(of call: AccountAdoptFiling) throws(Refusal) {
    let asset = PassedDocument.filing.asset(call.key)
    guard let document = value(of: asset, as: RelayReceivedDocument.self),
      document.recipient == caller.id, document.version == call.version
    else { throw Refusal(Records.notArrived, field: "key", value: call.key) }
    let sender = document.firstChain.isEmpty ? document.origin : document.firstChain
    try checkOrigin(
      SettlementContract.name, call.standing.place, is: sender.octets, field: "standing.place")
  }
}
