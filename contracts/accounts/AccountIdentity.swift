public import Cryptography
public import LedgerModel
internal import Wire

// A2, A3. By what an account is found, and whether somebody is who they say.

extension AccountContract {
  static let tags = "account.tag"

  /// The account of a person or unit.
  /// - Parameter tag: As the chain's blind index gives it.
  public static func asset(of tag: Digest) -> AssetID { accounts.asset(tag.hex) }

  /// Whose tag this is.
  public static func tagged(_ tag: String) -> AssetID { AssetID(namespace: tags, key: tag) }

  /// A2. A phone number or an insured person's code leads to the account from now on.
  static let addTag = Method(
    "addTag", roles: [registrar], arguments: AccountChangeTag.self,
    touches: { call in [accounts.asset(call.record), tagged(call.tag.tag)] },
    perform: { (call, scope) throws(Refusal) in
      var (asset, account) = try scope.ownAccount(call.record)
      try call.tag.tag.checkTag("tag.tag")
      let tag = tagged(call.tag.tag)
      if let taken = scope.value(of: tag, as: AccountTagged.self), !taken.account.isEmpty {
        throw Refusal(
          taken.account == call.record ? Records.duplicate : tagTaken, field: "tag.tag",
          value: call.tag.tag)
      }
      guard account.tags.count < Limit.tags else {
        throw Refusal(.tooLarge, field: "tags", value: "\(account.tags.count)")
      }
      account.tags.append(call.tag)
      var owner = AccountTagged()
      owner.account = call.record
      try scope.append(to: tag, "addTag", value: owner, details: call)
      try scope.write(account, of: accounts, at: asset, "addTag", details: call)
    })

  /// A2. What was attributed stays; who gets a recycled number gets nobody's past.
  static let endTag = Method(
    "endTag", roles: [registrar], arguments: AccountChangeTag.self,
    touches: { call in [accounts.asset(call.record), tagged(call.tag.tag)] },
    perform: { (call, scope) throws(Refusal) in
      var (asset, account) = try scope.ownAccount(call.record)
      guard let place = account.tags.firstIndex(where: { $0.tag == call.tag.tag }) else {
        throw Refusal(Records.notFound, field: "tag.tag", value: call.tag.tag)
      }
      account.tags.remove(at: place)
      try scope.append(to: tagged(call.tag.tag), "endTag", value: AccountTagged(), details: call)
      try scope.write(account, of: accounts, at: asset, "endTag", details: call)
    })

  /// A3. Each check is in the trail, failed ones too; the value has the latest.
  static let checkIdentity = Method(
    "checkIdentity", roles: [registrar], arguments: AccountCheckIdentity.self,
    touches: { call in [accounts.asset(call.record)] },
    perform: { (call, scope) throws(Refusal) in
      var (asset, account) = try scope.ownAccount(call.record)
      try call.check.provider.checkText("check.provider")
      if !call.check.purpose.isEmpty { try call.check.purpose.checkText("check.purpose") }
      guard call.check.reference.count <= Digest.byteCount else {
        throw Refusal(
          Records.malformed, field: "check.reference", value: "\(call.check.reference.count) bytes")
      }
      account.check = call.check
      account.check.timeMs = scope.timeMs
      try scope.write(account, of: accounts, at: asset, "checkIdentity", details: call)
    })

  /// Bounds, each far above what an account meets.
  package enum Limit {
    package static let tags = 16
    /// In force or proposed, of each kind and authority.
    static let standings = 16
    /// The newest that ended.
    static let ended = 64
  }
}

extension CallScope {
  /// The open account, for which the caller's organisation speaks.
  func ownAccount(_ record: String) throws(Refusal) -> (AssetID, AccountState) {
    let (asset, account) = try openAccount(record)
    try checkRegister(AccountContract.name, account.facts.place, field: "record")
    return (asset, account)
  }

  func openAccount(_ record: String) throws(Refusal) -> (AssetID, AccountState) {
    let (asset, account) = try self.record(record, of: AccountContract.accounts)
    guard account.status == .open else {
      throw Refusal(Records.wrongStatus, field: "status", value: "\(account.status)")
    }
    return (asset, account)
  }

  /// The day of the block in the time of the chain's people, UTC+8, as yyyymmdd.
  var today: UInt32 { UInt32(dayAtMs: timeMs) }
}
