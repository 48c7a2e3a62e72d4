package import Cryptography
package import LedgerModel
internal import Wire

// FU12. Each copy of the bank's file is recorded, and the bank takes a batch once.

extension FundContract {
  /// A treasurer writes the bank's file. The first writing names the account, if nothing else did.
  static let write: Method = Method(
    "write", roles: [treasurer], arguments: FundFile.self,
    touches: { call in [batch(call.record)] },
    perform: { (call, scope) throws(Refusal) in
      try call.check()
      var (asset, batch) = try scope.record(call.record, of: batches, for: .role(treasurer))
      try batch.checkUnanswered()
      try scope.checkReader(of: batch)
      if batch.account.isEmpty {
        batch.account = call.account
        batch.accountUnreviewed = true
      }
      try batch.check(account: call.account)
      try scope.write(batch, of: batches, at: asset, "write", details: call)
    }
  ).since(2)

  /// The bank takes a file that came by hand, unless the batch reached it before.
  static let receive: Method = Method(
    "receive", roles: [bank], arguments: FundFile.self,
    touches: { call in [batch(call.record)] },
    derives: { call, state in deliveryAssets(of: call.record, state) },
    perform: { (call, scope) throws(Refusal) in
      try call.check()
      var (asset, batch) = try scope.record(call.record, of: batches)
      try scope.checkBank(of: batch, named: call.record)
      try batch.checkUnanswered()
      try batch.check(account: call.account)
      try scope.checkUndelivered(batch)
      batch.receivedBy = scope.caller.id
      try scope.write(batch, of: batches, at: asset, "receive", details: call)
    }
  ).since(2)

  static let otherAccount: Refusal.Code = Refusal.Code(
    "fund.other_account", "the batch is paid from the account that the ledger has for it")
  static let delivered: Refusal.Code = Refusal.Code(
    "fund.delivered", "the bank has this batch, by the named packet or member: pay it only once")

  /// The batch, and the use of its newest packet's business key.
  static func deliveryAssets(of name: String, _ state: AssetLookup) -> [AssetID] {
    [batch(name)] + (batches.record(in: state(batch(name)))?.packetAsset.map { [$0] } ?? [])
  }
}

extension CallScope {
  func checkReader(of batch: FundState) throws(Refusal) {
    guard !batch.head.contents(readableBy: caller.id).isEmpty else {
      throw Refusal(Records.notReader, field: "member", value: caller.id)
    }
  }

  /// Refuses if the bank took a file, or a packet has the batch and was not compensated.
  func checkUndelivered(_ batch: FundState) throws(Refusal) {
    guard batch.receivedBy.isEmpty else {
      throw Refusal(FundContract.delivered, field: "received_by", value: batch.receivedBy)
    }
    let use = batch.packetAsset.flatMap { value(of: $0, as: RelayBusinessKeyUse.self) }
    guard let use, !use.released else { return }
    throw Refusal(FundContract.delivered, field: "packet", value: "\(use.channel):\(use.sequence)")
  }
}

extension FundState {
  /// Refuses a batch that must not reach the bank as it is.
  func checkUnanswered() throws(Refusal) {
    try checkNoResult()
    guard warnings.recalled == 0 else {
      throw Refusal(FundContract.recalled, field: "payments", value: "\(warnings.recalled)")
    }
  }

  /// A further file of a batch that the bank works on could be paid a second time.
  func checkNoResult() throws(Refusal) {
    try checkStatus(in: [.ordered])
    guard (paidByBank + failed + bounced).count == 0 else {
      throw Refusal(Records.wrongStatus, field: "status", value: "answered")
    }
  }

  fileprivate func check(account other: String) throws(Refusal) {
    guard other == account else {
      throw Refusal(
        FundContract.otherAccount, field: "account", value: "\(other), the batch has \(account)")
    }
  }

  package var packetAsset: AssetID? {
    custody.packetKey.isEmpty ? nil : RelayContract.sentKey(PaymentOrder.name, custody.packetKey)
  }
}

extension FundCustody {
  /// Adds a stopped payment to the hash chain: H(chain ‖ name).
  package mutating func addStop(_ payment: String, suite: any CryptoSuite) {
    stops = suite.hash((stops.octets + Array(payment.utf8)).span).bytes.data
    stopCount += 1
  }
}

extension FundFile: Reasoned {
  fileprivate func check() throws(Refusal) {
    try checkReason()
    try account.checkAccount()
    try format.checkElement("format", atMost: Records.Limit.codeBytes)
    guard commitment.count == Digest.byteCount else {
      throw Refusal(Records.malformed, field: "commitment", value: "\(commitment.count) bytes")
    }
  }
}
