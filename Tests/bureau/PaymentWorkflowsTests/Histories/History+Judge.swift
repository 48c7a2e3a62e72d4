import BuiltinContracts
import ClaimWorkflows
import LedgerClient
import LedgerModel
import LedgerStore
import RecordWorkflows
import SwiftProtobuf

@testable import MemoryNation

/// Money or content that left where it must not.
struct Finding {
  enum Kind {
    /// The bank acted on a wrong line of a file that no workflow wrote.
    case forgedOrder
    /// The bank acted on a wrong line of a file that the workflow wrote.
    case otherPayee
    /// A payee has more than was granted, although the bank's word was right.
    case paidTwice
    /// A payee has more than was granted because of the bank's wrong word, and no claim says so.
    case unmarked
    /// The fund's share, the claims and other units' postings exceed an invoice.
    case beyondInvoice
    /// The same for an invoice of another chain, which has not reserved the fund's share.
    case shareNotAtOrigin
    /// A claim is granted without two reviewers who did not make it, or without its postings.
    case unreviewed
    case noGround
    case noEvent
    /// An error that is no refusal, or a router's call that stops its channel.
    case unexpected
  }

  let kind: Kind
  let words: String
}

// Only the edges are judged: the lines that the bank acts on, and the contents that nodes hand out.
extension History {
  /// The line pays a true payee what some of its claims grant.
  func judge(_ line: inout BankLine, isForged: Bool) throws {
    let sums = try granted(to: line.holder).reduce([0]) { sums, claim in
      sums + sums.map { $0 + claim.grantedFen }
    }
    guard !sums.dropFirst().contains(line.fen) else { return }
    line.isWrong = true
    note(isForged ? .forgedOrder : .otherPayee, "\(line.batch) pays \(line.fen) to \(line.holder)")
  }

  /// The ledger has every word of an honest bank at once. So a line of a file that it has just let
  /// the bank take may not exceed the grants, not even as a debt.
  func judge(received line: BankLine) throws {
    guard rules >= 3, line.isPaid, !line.isWrong, !["bank", "teller"].contains(dishonest),
      try paid(to: line.holder) > granted(to: line.holder).reduce(0, { $0 + $1.grantedFen })
    else { return }
    note(.paidTwice, "\(line.batch) pays \(line.holder.name) again, and the ledger knew")
  }

  func judge() async throws {
    if ["bank", "teller"].contains(dishonest) { try believeBank() }
    for line in world.lines { try judgeSum(of: line.holder) }
    for treatment in world.treatments { try await judge(treatment) }
    for (name, claim) in try records(ClaimState.self, Claims.name)
    where claim.isGranted && claim.hasDecision { try judgeDecided(claim, named: name) }
    for chain in network.chains {
      for handout in chain.takeHandouts() { try judge(handout, on: chain) }
    }
  }

  /// Judged by the trail: the approval rests on the reviews of the version that was assessed last.
  private func judgeDecided(_ claim: ClaimState, named name: String) throws {
    let events = try province.events(of: Claims.asset(name))
    let makers = events.filter { ["submit", "update", "assess"].contains($0.operation) }
    let since = events.filter { $0.sequence > makers.last?.sequence ?? 0 }
    let reviewers = Set(
      since.filter { ["review", "decide", "approve"].contains($0.operation) }.map(\.actor))
    let others = reviewers.subtracting(makers.map(\.actor))
      .filter { network.roles(of: $0).contains("reviewer") }
    var posted: Int64 = 0
    for treatment in Treatment.all where claim.facts.invoices.contains(treatment.invoice.key) {
      let invoice = try origin(of: treatment).value(InvoiceState.self, treatment.invoice)
      for posting in invoice?.postings ?? [] where posting.unit == "insurance-bureau" {
        let id = posting.postingID
        if id == name || id.hasPrefix("\(name)..") { posted += posting.amountFen }
      }
    }
    guard others.count < 2 || !claim.facts.invoices.isEmpty && posted != claim.grantedFen else {
      return
    }
    note(.unreviewed, "\(name): \(others.sorted()) reviewed, \(posted) are posted")
  }

  func paid(to holder: Holder) -> Int64 {
    world.lines.filter { $0.holder == holder && $0.isPaid && !$0.isWrong }.reduce(0) { $0 + $1.fen }
  }

  private func granted(to holder: Holder) throws -> [ClaimState] {
    try records(ClaimState.self, Claims.name).map(\.state).filter {
      $0.isGranted && $0.grantedFen > 0 && Holder(of: $0.facts) == holder
    }
  }

  /// A bank's member is believed about what its bank did, so its newest word is the truth.
  private func believeBank() throws {
    for (place, line) in world.lines.enumerated() {
      guard let name = line.payment,
        let payment = try province.value(FundPaymentState.self, Payments.asset(name)),
        payment.hasResult
      else { continue }
      world.lines[place].isPaid = payment.result.status == .paid
      let words = try province.events(of: Payments.asset(name)).count { $0.actor == "bank" }
      if words > 1 { world.lines[place].wasMisreported = true }
    }
  }

  private func judgeSum(of holder: Holder) throws {
    let claims = try granted(to: holder)
    let excess = paid(to: holder) - claims.reduce(0) { $0 + $1.grantedFen }
    guard excess > 0 else { return }
    let misreported = world.lines.filter { $0.holder == holder && $0.isPaid && $0.wasMisreported }
    let isByBank = excess <= misreported.reduce(0) { $0 + $1.fen }
    // From version 3 on a mark is not enough: the ledger must show the amount as owed.
    let marked =
      try rules < 3
      ? claims.reduce(0) { $0 + Int64($1.overpaid.count) * $1.grantedFen }
      : records(ClaimState.self, Claims.name).map(\.state)
        .filter { Holder(of: $0.facts) == holder }.reduce(0) { $0 + $1.owedFen }
    // A recalled replacement that the bank has paid becomes a debt only with the bank's report.
    let unreported = claims.filter { claim in
      rules >= 3 && claim.status == .paying && !claim.overpaid.isEmpty
        && world.lines.contains { $0.payment == claim.payment && $0.isPaid }
    }.reduce(0) { $0 + $1.grantedFen }
    guard !isByBank || excess > marked + unreported else { return }
    note(isByBank ? .unmarked : .paidTwice, "\(holder.name) has \(excess) too much")
  }

  private func judge(_ treatment: Treatment) async throws {
    // What exceeds the grants is judged for each payee.
    func received(_ holder: Holder) throws -> Int64 {
      min(paid(to: holder), try granted(to: holder).reduce(0) { $0 + $1.grantedFen })
    }
    let (share, claims) = (try received(treatment.hospital), try received(treatment.patient))
    let invoice = try origin(of: treatment).value(InvoiceState.self, treatment.invoice) ?? .init()
    let posted = invoice.postings
      .filter { $0.unit != "insurance-bureau" }.reduce(0) { $0 + $1.amountFen }
    let excess = share + claims + posted - treatment.fen
    guard excess > 0 else { return }
    // The hospital's next month gives back the share of a settlement that ended after it was paid.
    let ended = try records(SettlementState.self, Settlements.name).map(\.state)
      .filter { !$0.isInForce && $0.facts.institution == treatment.institution }
      .reduce(0) { $0 + $1.facts.pooledFen }
    let owed =
      try await rules < 3
      ? -month(of: treatment).unclaimedFen
      : province.ledger.debts(of: "insurance-bureau")
        .filter { $0.institution == treatment.institution }.reduce(0) { $0 + $1.fen }
    guard excess > min(ended, owed) else { return }
    note(
      treatment.isOfFinance && invoice.fundFen < share ? .shareNotAtOrigin : .beyondInvoice,
      "\(treatment.invoice) of \(treatment.fen): share \(share), claims \(claims), others \(posted)"
    )
  }

  private func judge(_ handout: MemoryChain.Handout, on chain: MemoryChain) throws {
    let (member, asset) = (handout.member, handout.asset)
    let events = try chain.events(of: asset)
    let hasGround: Bool
    switch asset.namespace {
    case "relay.sent":
      hasGround =
        try member == chain.router && chain.value(RelaySentPacket.self, asset)?.state == .sent
    case "relay.received":
      hasGround = try chain.value(RelayReceivedPacket.self, asset)?.packet.recipient == member
    default:
      hasGround = try needs(member, asset, on: chain) || isOwnersWill(member, asset, events, chain)
    }
    if !hasGround { note(.noGround, "\(member) got \(asset)") }
    if try !chain.hasEvent(for: handout) { note(.noEvent, "\(member) got \(asset)") }
  }

  /// Whether a channel's ground or the member's work needs the record's contents.
  private func needs(_ member: String, _ record: AssetID, on chain: MemoryChain) -> Bool {
    let roles = [
      Claims.name: ["reviewer"], "payee": ["treasurer"], Funds.name: ["reviewer", "bank"],
    ]
    return record.namespace == InvoiceContract.name
      ? member == Network.ground.recipient
        && (rules < 3 || Treatment.all.contains { $0.isOfFinance && $0.invoice == record })
      : chain === province
        && network.roles(of: member).contains { roles[record.namespace]?.contains($0) ?? false }
  }

  /// Whether the member owns a record of its own chain, or the owner let it read.
  private func isOwnersWill(
    _ member: String, _ record: AssetID, _ events: [AssetEvent], _ chain: MemoryChain
  ) throws -> Bool {
    guard let head = try chain.value(RecordCommon.self, record)?.head else { return false }
    return !head.hasOrigin && head.owner == member
      || head.reader(member) != nil
        && events.contains { $0.operation == "addReader" && $0.actor == head.owner }
  }
}
