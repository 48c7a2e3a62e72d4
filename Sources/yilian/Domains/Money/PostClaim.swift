internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

// What is granted is posted on the invoices under the claim's name, before the claim is approved.

struct PostClaim: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "post", abstract: "Posts what is granted on the claim's invoices (入账).",
    discussion: """
      Each invoice gets a share by what is left of it. Invoices of another chain are posted there \
      as well, over --channel; the claim can be approved once that chain has agreed. Repeating \
      is safe.
      """)

  @OptionGroup var name: RecordName<Claims>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Claims.recorder)
      let claim = try await ledger.existing(ClaimState.self, name.asset)
      guard claim.isGranted || [.assessed, .reviewed].contains(claim.status) else {
        throw Failure.foreseen("record.wrong_status", "status", claim.statusName)
      }
      let shares = try await ledger.unposted(claim, named: name.record)
      guard !shares.isEmpty else { return Terminal.print("nothing is left to post") }
      let unit = try await ledger.member(identity.member).organisation
      let chain = try await crossing.otherChain(on: ledger)
      var others: [String] = []
      for share in shares {
        let done: Words = "posted \(Fen(rawValue: share.fen)) yuan of \(share.invoice.asset.key)"
        if !share.invoice.head.hasOrigin {
          let call = ledger.prepare(InvoiceContract.name, "post", share.call)
          try await perform(call, by: identity, on: ledger, done: done, json: false)
        } else if share.invoice.head.origin.chain == chain {
          let packet = try crossing.neededPacket("invoice.post", share.call(for: unit))
          try await cross(packet, content: nil, by: identity, on: ledger, done: done, json: false)
        } else {
          others.append(share.invoice.asset.key)
        }
      }
      guard others.isEmpty else {
        throw Failure.usage(
          "another chain recorded \(others.joined(separator: ", ")): repeat this with --channel "
            + "and --to for that chain")
      }
    }
  }
}

struct ApproveClaim: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "approve", abstract: "Approves a reviewed claim (终审), and posts its invoices.",
    discussion: """
      A reviewer who may post does both for this chain's invoices, or neither. Otherwise 'yilian \
      claim post' comes first.
      """)

  @OptionGroup var name: RecordName<Claims>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var decision: StepOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Claims.recorder)
      let claim = try await ledger.existing(ClaimState.self, name.asset)
      var step = decision.step(name.record, claim.head)
      // Repeated after a lost answer, it is the same call.
      if claim.status == .approved, decision.basedOn == nil { step.version -= 1 }
      var calls: [Transaction.Call] = []
      let mayPost = try await ledger.member(identity.member).roles.contains(
        InvoiceContract.reimburser)
      if claim.status == .reviewed, mayPost {
        calls = try await ledger.unposted(claim, named: name.record)
          .filter { !$0.invoice.head.hasOrigin }
          .map { ledger.prepare(InvoiceContract.name, "post", $0.call).call }
      }
      try await options.run(
        together: calls + [ledger.prepare(Claims.name, "approve", step).call], by: identity,
        on: ledger, done: "\(name.record) is \(ClaimState.inWords("approved"))")
    }
  }
}

/// Tells finance what became of the money for its invoices (入账反馈).
struct FeedBackClaim: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "feedback",
    abstract: "Tells finance the postings and the payment of a claim (入账反馈).",
    discussion: """
      Sends 'posting.feedback' under the claim's name, with the invoices that the other chain \
      recorded, and this chain's own. Send it again if the payment bounces.
      """)

  @OptionGroup var name: RecordName<Claims>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  private struct Feedback: Encodable {
    struct Posting: Encodable {
      var invoice: String
      var amountFen: Int64
    }

    var claim: String
    var postings: [Posting]
    var payment: String
    var status: String
    /// The bank's number and time of it, if the bank told them.
    var entry: String
    var timeMs: UInt64
  }

  func run() async throws {
    try await withLedger(connection) { ledger in
      let claim = try await ledger.existing(ClaimState.self, name.asset)
      guard !claim.payment.isEmpty else {
        throw Failure.refused("\(name.record) is in no payment yet")
      }
      let payment = try await ledger.existing(FundPaymentState.self, Payments.asset(claim.payment))
      let chain = try await crossing.otherChain(on: ledger)
      let postings = try await ledger.invoices(of: claim)
        .filter { !$0.head.hasOrigin || $0.head.origin.chain == chain }
        .map { Feedback.Posting(invoice: $0.asset.key, amountFen: $0.postedFen(for: name.record)) }
      let encoder = JSONEncoder()
      encoder.outputFormatting = .sortedKeys
      let content = try encoder.encode(
        Feedback(
          claim: name.record, postings: postings, payment: claim.payment,
          status: payment.statusName, entry: payment.result.entry, timeMs: payment.result.timeMs))
      try await crossing.send(
        document: Array(content), "posting.feedback", key: name.record,
        by: connection.identity(default: Claims.recorder), on: ledger, json: json)
    }
  }
}

/// The part of a claim that one invoice is still to get.
private struct Share {
  let claim: String
  let invoice: InvoiceState
  let fen: Int64

  var call: InvoicePost {
    .with {
      ($0.code, $0.number) = (invoice.facts.code, invoice.facts.number)
      ($0.amountFen, $0.postingID) = (fen, claim)
    }
  }

  func call(for unit: String) -> InvoiceRemotePost {
    .with {
      ($0.code, $0.number) = (invoice.facts.code, invoice.facts.number)
      ($0.amountFen, $0.postingID, $0.unit) = (fen, claim, unit)
    }
  }
}

extension RemoteLedger {
  /// The invoices that a claim names, which must be there.
  func invoices(of claim: ClaimState) async throws -> [InvoiceState] {
    var invoices: [InvoiceState] = []
    for name in claim.facts.invoices {
      let asset = AssetID(namespace: InvoiceContract.name, key: name)
      invoices.append(try await existing(InvoiceState.self, asset))
    }
    return invoices
  }

  /// Divides what is granted and not posted among the invoices that have no posting of the claim.
  fileprivate func unposted(_ claim: ClaimState, named name: String) async throws -> [Share] {
    let invoices = try await invoices(of: claim)
    guard !invoices.isEmpty else { return [] }
    let open = invoices.filter { $0.postedFen(for: name) == 0 }
    let posted = invoices.reduce(0) { $0 + $1.postedFen(for: name) }
    var (left, room) = (claim.grantedFen - posted, open.reduce(0) { $0 + $1.postableFen })
    guard Int64(open.count) <= left, left <= room, open.allSatisfy({ $0.postableFen > 0 }) else {
      throw Failure.refused(
        "claim.not_posted: \(Fen(rawValue: claim.grantedFen)) yuan are granted, "
          + "\(Fen(rawValue: posted)) posted and \(Fen(rawValue: room)) left, and each invoice "
          + "needs a share: assess the claim again, or revoke a posting with 'invoice unpost'")
    }
    return open.enumerated().map { place, invoice in
      // Rounding up leaves the others no more than they have room for; each keeps at least a fen.
      let part = (Int128(left) * Int128(invoice.postableFen) + Int128(room) - 1) / Int128(room)
      let fen = min(Int64(part), left - Int64(open.count - place - 1))
      (left, room) = (left - fen, room - invoice.postableFen)
      return Share(claim: name, invoice: invoice, fen: fen)
    }
  }
}

extension InvoiceState {
  var asset: AssetID { InvoiceContract.asset(code: facts.code, number: facts.number) }

  /// What can still be posted, as far as this chain knows of postings elsewhere.
  var postableFen: Int64 { max(0, remainingFen - max(0, use.postedFen - postedFen)) }
}

extension CrossingOptions {
  /// The id of the chain at the channel's other end; `nil` without a channel.
  fileprivate func otherChain(on ledger: RemoteLedger) async throws -> Data? {
    guard let channel else { return nil }
    let (terms, answer) = try await ledger.terms(channel)
    guard let terms else { throw Failure.noChannel(channel, answer.header) }
    return terms.remoteChain
  }
}
