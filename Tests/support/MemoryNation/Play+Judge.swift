import BuiltinContracts
import Clocks
import Flows
import LedgerClient
import LedgerModel
import LedgerStore

@testable import ChainWorkflows
@testable import ClaimWorkflows

extension Play {
  /// Once all is at rest.
  func judgeEnd() async throws {
    try await nation.judgeEnd()
    for matter in matters {
      let name = "visit \(matter.visit.number)"
      for request in matter.requests where !request.isForged {
        try await judge(request, of: matter)
      }
      try judgeBalance(of: matter)
      if matter.hasConsent, !matter.wasRead { note(.unfinished, "\(name) was not read") }
      let recovered = try claims(of: matter).reduce(0) { $0 + $1.recovery.approvedFen }
      let isRecovered = matter.isRecovered && !paidLines(of: matter).isEmpty
      if !matter.mayBeHeld, recovered != (isRecovered ? Self.recoveredFen : 0) {
        note(.unfinished, "\(recovered) fen of \(name) are asked back")
      }
      try await judgeFinance(on: matter)
    }
    for way in nation.ways where try !way.unsettled().isEmpty {
      note(.unfinished, "\(way.source.name) has packets under way on \(way.channel)")
    }
  }

  /// Programs that read the whole log again find nothing to send.
  func judgeRepetition() async throws {
    let before = nation.chains.map { $0.names(in: "relay.sent").count }
    for desk in nation.desks { _ = desk.takeFailures() }
    nation.history.append("all programs lose their places")
    for program in nation.programs {
      // That follower tells the postings in force, as a new version after any event of the invoice.
      program.home.losePlaces(but: "feedback")
      await program.restart()
    }
    try await nation.settle()
    // A status has the version of the invoice's last event, also of one that sent none itself.
    let hasLateEvents = matters.contains {
      $0.share != nil || $0.correction != nil || $0.hasPaper || $0.meets(.duplicate)
    }
    let repeated: [String] = hasLateEvents ? ["invoice.status"] : []
    for (chain, count) in zip(nation.chains, before) {
      for (_, sent) in try chain.records(RelaySentPacket.self, "relay.sent").dropFirst(count)
      where !repeated.contains(sent.packet.messageType) {
        // A router retries a hold until the hub has a version that knows its type.
        if sent.packet.messageType == "settlement.hold", sent.outcome.metOlderChain { continue }
        note(.sentAgain, "\(chain.name): \(sent.packet.messageType) \(sent.packet.businessKey)")
      }
    }
    for desk in nation.desks {
      for failure in desk.takeFailures() { note(.unfinished, "\(desk.name): \(failure)") }
    }
  }

  private func lines(of matter: Matter) -> [Bureau.BankLine] {
    bureaus.flatMap(\.lines).filter { $0.account == matter.visit.account }
  }

  /// Hainan collects its hospitals' invoices. Elsewhere only the patient's application is a ground.
  func hasGround(_ handout: MemoryChain.Handout, on chain: String) -> Bool {
    guard handout.asset.namespace == InvoiceContract.name, chain != "finance" else { return true }
    guard chain != "hainan" else {
      return handout.member != "bank"
        || matters.contains { $0.hasConsent && $0.visit.invoice == handout.asset }
    }
    return matters.flatMap(\.requests).contains {
      !$0.isForged && !$0.claim.isEmpty && [$0.province, "national"].contains(chain)
        && [$0.visit.invoice.key, $0.visit.redInvoice.key, $0.paper].contains(handout.asset.key)
    }
  }

  private func judge(_ request: Matter.Request, of matter: Matter) async throws {
    let (number, causes) = (request.number, causes(of: request))
    let claim = try bureau(request.province).claim(request.claim)
    let words = "\(number) is \(claim?.statusName ?? "no claim"), with the to-dos \(causes)"
    let hasEnded = [.paid, .refused, .withdrawn, .recovered].contains(claim?.status)
    if !hasEnded, causes.isEmpty { note(.lost, words) }
    // A debt is a to-do of a claim that has ended.
    let isOwed =
      try (lateFundsFen(of: matter) > 0 || matter.hasPaper) && Set(causes) == ["claim.owed"]
    // So is a settlement that came after the patient was paid its share too.
    let hasShare = try receipts(of: matter).patient > Visit.benefitFen - Visit.shareFen
    let differs =
      try hasShare && Set(causes) == ["claim.differs"] && !settlements(of: matter).isEmpty
    if hasEnded && !causes.isEmpty && !matter.isCorrected && !isOwed && !differs
      || causes.contains(ApplicationCause.waiting.name)
    {
      note(.unfinished, words)
    }
    guard request.paper == nil else { return }
    let shown = try await nation.progress(of: number)?.status
    if shown != claim?.statusName ?? "held" {
      note(.untold, "\(words), and shown as \(shown ?? "")")
    }
  }

  private func judgeFinance(on matter: Matter) async throws {
    let (invoice, finance) = (matter.visit.invoice, nation["finance"])
    let state = try finance.value(InvoiceState.self, invoice)
    let paid = paidLines(of: matter).map(\.fen)
    let posted = (state?.postings ?? []).filter { posting in
      matter.requests.contains { $0.claim == ClaimContract.claim(ofPosting: posting.postingID) }
    }.map(\.amountFen)
    // These make several payments or postings for one bill.
    let isPlain = !matter.meets(.bounce, .higherBenefit, .lowerBenefit) && !matter.hasPaper
    guard matter.correction == nil, isPlain else {
      let hasOneNumber =
        !matter.has(.reissue) && !matter.meets(.duplicate, .paperFirst, .paperLater)
      if state != nil, posted.isEmpty, hasOneNumber, try receipts(of: matter).patient > 0 {
        note(.untold, "\(invoice) has no posting for \(paid)")
      }
      return
    }
    // CL22. Money that came back leaves the posting, unless a chain of older rules was on the way.
    let keptFen = try receipts(of: matter).patient
    let kept = matter.isRecovered && paid.count == 1 ? [keptFen] : paid
    if posted != kept, !hasOlderChain || posted != paid {
      note(.untold, "\(invoice) has the postings \(posted) for \(paid)")
    }
    if try receipts(of: matter).hospital > 0, state?.fundFen ?? 0 < Visit.shareFen {
      note(.untold, "\(invoice) lacks its settlement")
    }
    let bodies = try await finance.documents("posting.feedback", about: invoice.key, for: "finance")
    let told = bodies.filter { $0["form"] == "payment" }.compactMap { $0["status"]?.text }.sorted()
    let results = lines(of: matter).map { $0.isPaid ? "paid" : "failed" }.sorted()
    if told != results { note(.untold, "finance has \(told) of \(results) for \(invoice)") }
    if !paid.isEmpty, !bodies.contains(where: { $0["form"] == "invoice" }) {
      note(.untold, "finance has no feedback on the posting of \(invoice)")
    }
  }

  func note(_ kind: Finding.Kind, _ words: String) {
    nation.judge.note(kind, words)
  }
}

extension MemoryChain {
  /// Opens the documents that arrived for a member and whose keys have a text, the oldest first.
  func documents(_ type: String, about text: String, for member: String) async throws -> [JSON] {
    var bodies: [JSON] = []
    for (_, received) in try records(RelayReceivedPacket.self, "relay.received") {
      let (packet, session) = (received.packet, self[member])
      guard (packet.messageType, packet.recipient) == (type, member),
        packet.businessKey.contains(text), received.outcome.failure == .none
      else { continue }
      let file = try await session.ledger.document(
        in: PacketName(channel: packet.channel, sequence: packet.sequence), for: session.identity,
        timeMs: clock.nowMs())
      bodies.append(JSON.read(file.content) ?? .null)
    }
    return bodies
  }
}
