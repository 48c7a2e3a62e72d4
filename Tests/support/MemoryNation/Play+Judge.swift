import BuiltinContracts
import Clocks
import Flows
import LedgerClient
import LedgerModel
import LedgerStore

@testable import Workflows

// Money is judged by the bank's lines and the patient's papers, never by what a ledger says of it.
extension Play {
  struct Finding: Equatable, CustomStringConvertible {
    enum Kind {
      case aboveInvoice, paidTwice, otherPayee, otherAmount
      /// Money left for a claim that was refused, or an invoice that is missing or reversed.
      case notOwed
      /// Money left after finance had refused the hospital's red invoice.
      case redInvoiceRefused
      /// A node handed out a content without an event in its trail.
      case noEvent
      /// Work has neither ended nor a to-do with its cause.
      case lost
      /// Work that should end has not, or a to-do has outlived its cause.
      case unfinished
      /// Finance or the applicant lacks a result, or has a wrong one.
      case untold
      case sentAgain
    }

    let kind: Kind
    let words: String

    var description: String { "\(kind): \(words)" }
  }

  func paidLines(of matter: Matter) -> [Bureau.BankLine] { lines(of: matter).filter(\.isPaid) }

  func judgeTurn() throws {
    for chain in nation.chains {
      for handout in chain.takeHandouts() where try !chain.hasEvent(for: handout) {
        note(.noEvent, "\(handout.member) of \(chain.name) got \(handout.asset)")
      }
    }
    let all = bureaus.flatMap(\.lines)
    guard all.count > judgedLines else { return }
    judgedLines = all.count
    for line in all
    where line.name != Visit.patientName
      || !matters.contains(where: { $0.visit.account == line.account })
    {
      note(.otherPayee, "\(line)")
    }
    for matter in matters { try judgeMoney(of: matter) }
  }

  /// Once all is at rest.
  func judgeEnd() async throws {
    for matter in matters {
      let name = "visit \(matter.visit.number)"
      for bureau in bureaus where matter.provinces.contains(bureau.chain.name) {
        try await judgeApplication(of: matter, at: bureau)
      }
      if matter.isOwed, paidLines(of: matter).isEmpty { note(.unfinished, "\(name) is not paid") }
      if matter.hasConsent, !matter.wasRead { note(.unfinished, "\(name) was not read") }
      let recovered = try claims(of: matter).reduce(0) { $0 + $1.recovery.approvedFen }
      if recovered != (matter.isRecovered ? Self.recoveredFen : 0) {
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
    for (chain, count) in zip(nation.chains, before) {
      for (_, sent) in try chain.records(RelaySentPacket.self, "relay.sent").dropFirst(count) {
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

  private func judgeMoney(of matter: Matter) throws {
    let paid = paidLines(of: matter).map(\.fen)
    guard !paid.isEmpty else { return }
    let words = "visit \(matter.visit.number) got \(paid)"
    if paid.reduce(matter.shareFen, +) > Visit.totalFen { note(.aboveInvoice, words) }
    if paid.count > 1 { note(.paidTwice, words) }
    if paid.contains(where: { $0 != matter.dueFen }) { note(.otherAmount, words) }
    if matter.isRedRefused { note(.redInvoiceRefused, words) }
    let isReversed = try nation["finance"].stored.asset(matter.visit.redInvoice) != nil
    if matter.isRefused || matter.lacksInvoice || isReversed { note(.notOwed, words) }
  }

  private func judgeApplication(of matter: Matter, at bureau: Bureau) async throws {
    let province = bureau.chain.name
    let (number, name) = (
      matter.visit.applicationNumber(in: province), matter.claims[province] ?? ""
    )
    let claim = try bureau.claim(name)
    let causes = nation.desks.filter { $0.line.chain === bureau.chain }.flatMap(\.todos)
      .filter { $0.job.assets.contains { $0.key == name || $0.key.hasSuffix(":\(number)") } }
      .compactMap(\.failure?.code)
    let words = "\(number) is \(claim?.statusName ?? "no claim"), with the to-dos \(causes)"
    let hasEnded = [.paid, .refused].contains(claim?.status)
    if !hasEnded, causes.isEmpty { note(.lost, words) }
    if hasEnded && !causes.isEmpty || causes.contains(ApplicationCause.waiting.name) {
      note(.unfinished, words)
    }
    let shown = try await nation.progress(of: number)?.status
    if shown != claim?.statusName ?? "held" {
      note(.untold, "\(words), and shown as \(shown ?? "")")
    }
  }

  private func judgeFinance(on matter: Matter) async throws {
    let (invoice, finance) = (matter.visit.invoice, nation["finance"])
    let state = try finance.value(InvoiceState.self, invoice)
    let (posted, paid) = (state?.postings.map(\.amountFen) ?? [], paidLines(of: matter).map(\.fen))
    if posted != paid { note(.untold, "\(invoice) has the postings \(posted) for \(paid)") }
    if matter.isOwed, state?.upload.pooledFen != matter.shareFen {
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

  private func note(_ kind: Finding.Kind, _ words: String) {
    let finding = Finding(kind: kind, words: words)
    if !findings.contains(finding) { findings.append(finding) }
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
