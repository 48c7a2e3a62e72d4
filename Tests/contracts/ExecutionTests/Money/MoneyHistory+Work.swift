import BuiltinContracts
import Cryptography
import LedgerModel
import SwiftProtobuf
import TestSupport
import Wire

// The ordinary work of an agency, with the slips that people make.

extension MoneyHistory {
  /// An amount, or now and then a fen more.
  private func careless(_ fen: Int64) -> Int64 { random.chance(4) ? fen + 1 : fen }

  /// Mostly a member who has not worked on the record yet.
  private func hand(of agency: Agency, for head: RecordHead) -> Member {
    let fresh = agency.members.filter { !head.hands.contains($0.id) }
    return any(of: fresh.isEmpty || random.chance(10) ? agency.members : fresh) ?? agency.members[0]
  }

  private func claims(
    on index: Int, of agency: Agency, _ statuses: ClaimState.Status...
  ) -> [(name: String, state: ClaimState)] {
    chains[index].all("claim", ClaimState.self).filter {
      $0.name.hasPrefix(agency.place) && !$0.state.head.hasOrigin
        && statuses.contains($0.state.status)
    }
  }

  func submitClaim(on index: Int, _ agency: Agency) throws {
    let (chain, name) = (chains[index], newNumber(on: index, in: agency))
    let paid = any(of: claims(on: index, of: agency, .paid))
    let statement = any(of: chain.all("statement", StatementState.self))
    var facts = ClaimFacts()
    facts.askedFen = Int64(random.number(0..<3) * 400)
    var invoices: [String] = []
    switch (random.number(0..<12), paid, statement) {
    case (0..<3, let (other, claim)?, _):
      (facts.business, facts.corrects) = (.recovery, other)
      facts.institution = claim.facts.institution
      facts.askedFen = -max(1, claim.grantedFen / Int64(random.number(1..<3)))
    case (3, let (other, claim)?, _):
      (facts.business, facts.corrects, facts.askedFen) = (.makeUp, other, 300)
      invoices = claim.facts.invoices.map { String($0.suffix(1)) }
    case (4..<6, _, let (other, statement)?):
      let isFinding = statement.facts.sort == .finding
      (facts.business, facts.institution) = (isFinding ? .recovery : .clearing, TestChain.hospital)
      (facts.basis, facts.askedFen) = ("statement/\(other)", -statement.facts.lines.fen)
    case (6, _, _):
      let year: ClaimYear = try chain.chain.value(
        ClaimContract.year(2_026, of: TestChain.hospital, insurance: "310"))
      let days = SettlementContract.lists(of: TestChain.hospital, insurance: "310", in: 202_601)
      let pooled = days.reduce(0) { $0 + (chain.lists[$1]?.fen.dropFirst().first ?? 0) }
      (facts.business, facts.askedFen) = (.month, careless(pooled - year.claimed(in: 202_601)))
    case (7, _, _): facts.business = .prepayment
    case (8, _, _):
      (facts.business, facts.basis) = (.special, "task/\(agency.place):\(random.number(0..<3))")
    default:
      (facts.business, facts.askedFen) = (.remote, Int64(random.number(1..<6) * 500))
      invoices = Array(Self.invoices.shuffled(using: &random).prefix(random.number(1..<3)))
    }
    let settlements = invoices.filter {
      chain.records["settlement"]?["460100:S\($0)"] != nil && !random.chance(5)
    }
    let submission = chain.chain.claim(
      name, facts.business, facts.askedFen, invoices: invoices, settlements: settlements,
      person: random.chance(3) ? 7 : 0x11, ofHospital: !facts.institution.isEmpty
    ) { ($0.agency, $0.basis, $0.corrects) = (agency.organisation, facts.basis, facts.corrects) }
    try call(on: index, agency.members[0], submission)
  }

  func advanceClaim(on index: Int, _ agency: Agency) throws {
    let open = claims(on: index, of: agency, .submitted, .accepted, .assessed, .reviewed)
    guard let (name, claim) = any(of: open) else { return try submitClaim(on: index, agency) }
    let (calls, handler) = (chains[index].chain, agency.members[0])
    switch claim.status {
    case .submitted: try call(on: index, handler, calls.take("claim", "accept", name))
    case .accepted:
      let fen = try granted(claim, on: index)
      let assessment = try calls.assess(name, careless(fen)) {
        guard random.chance(50) else { return }
        $0.items = [StatementLine("pool", fen: fen / 2), StatementLine("aid", fen: fen - fen / 2)]
      }
      try call(on: index, handler, assessment)
    case .assessed:
      try call(on: index, hand(of: agency, for: claim.head), calls.take("claim", "review", name))
    default:
      for invoice in claim.facts.invoices where random.chance(90) {
        let share = claim.grantedFen / Int64(claim.facts.invoices.count)
        try post(String(invoice.suffix(1)), careless(share), id: name, on: index, agency)
      }
      let step = random.chance(88) ? "approve" : random.chance(70) ? "refuse" : "return"
      try call(on: index, hand(of: agency, for: claim.head), calls.take("claim", step, name))
    }
    if random.chance(20) { forward(claim: name, from: index) }
  }

  private func granted(_ claim: ClaimState, on index: Int) throws -> Int64 {
    guard claim.facts.business == .clearing else { return claim.facts.askedFen }
    let list = ClaimContract.list(2_026, of: TestChain.hospital, insurance: "310")
    return -claim.facts.askedFen - (chains[index].lists[list]?.fen.last ?? 0)
  }

  /// The first chain is told a claim's status.
  func forward(claim name: String, from index: Int) {
    guard index > 0, name.hasPrefix(agencies[0].place) else { return }
    let body = RecordForwarded.with {
      ($0.record, $0.version) = (name, chains[index].chain.version("claim", name))
    }
    channels[index - 1].back.send("claim.status", body, by: agencies[0].members[0])
  }

  func generateBatch(on index: Int, _ agency: Agency) throws {
    var chosen = claims(on: index, of: agency, .approved).shuffled(using: &random).prefix(3)
    // Somebody tries to have a claim paid once more.
    if random.chance(15) { chosen += claims(on: index, of: agency, .paying, .paid).suffix(1) }
    guard !chosen.isEmpty else { return }
    let isNetted = random.chance(25)
    try pay(
      isNetted ? [chosen.map(\.name)] : chosen.map { [$0.name] }, on: index, by: agency,
      summary: random.chance(20) ? "S\(random.number(0..<2))" : "")
  }

  /// A new batch with a payment for each group of claims.
  func pay(
    _ groups: [[String]], on index: Int, by agency: Agency, summary: String = "",
    teller: String = "bank"
  ) throws {
    for claim in groups.joined() { try vouch(for: claim, on: index, agency) }
    let (calls, batch) = (chains[index].chain, newNumber(on: index, in: agency))
    var add = FundAdd()
    add.record = batch
    add.payments = try groups.map { claims in
      var entry = FundAdd.Entry()
      (entry.name, entry.claims) = (newNumber(on: index, in: agency), claims)
      entry.amountFen = try claims.reduce(0) { $0 + (try calls.claimed($1).grantedFen) }
      return entry
    }
    let total = add.payments.reduce(0) { $0 + $1.amountFen }
    let owner = agency.members[0]
    let generate = try calls.generate(batch, count: UInt64(groups.count), total, by: owner.id) {
      $0.summary = summary
    }
    try call(on: index, agency.members[0], generate)
    if try !call(on: index, agency.members[0], calls.call("fund", "add", add)) {
      try call(on: index, agency.members[0], calls.step("fund", "revoke", batch))
      return
    }
    let preparations = try chains[index].chain.preparations(
      of: batch, teller: teller, reviewers: agency.members.dropFirst().map(\.id))
    for request in preparations { try call(on: index, owner, request) }
  }

  private func vouch(for name: String, on index: Int, _ agency: Agency) throws {
    let chain = chains[index]
    guard chain.chain.has(.payees), try chain.chain.claimed(name).payee.confirmedBy.isEmpty
    else { return }
    for member in agency.members.prefix(2) {
      try call(on: index, member, chain.chain.namePayee(of: name, by: member.id))
    }
    try call(on: index, agency.members[1], chain.chain.confirmBasis(of: name))
  }

  func payments(of batch: String, on index: Int) -> [(name: String, state: FundPaymentState)] {
    chains[index].all("payment", FundPaymentState.self).filter { $0.state.facts.batch == batch }
  }

  func advanceBatch(on index: Int, _ agency: Agency) throws {
    let batches = chains[index].all("fund", FundState.self).filter {
      $0.name.hasPrefix(agency.place)
        && ($0.state.waiting.count > 0 || $0.state.status.rawValue < 7 || random.chance(10))
    }
    guard let (name, batch) = any(of: batches) else { return try generateBatch(on: index, agency) }
    let calls = chains[index].chain
    guard let (key, payment) = any(of: payments(of: name, on: index)) else { return }
    let stop = FundStop.with { ($0.record, $0.payments) = (name, [key]) }
    var result = FundResult()
    (result.payment, result.amountFen, result.entry) = (key, careless(payment.facts.amountFen), "E")
    let bank = try member(random.chance(95) ? "bank" : "other-bank")
    switch batch.status {
    case .returned, .revoked:
      try call(on: index, agency.members[1], calls.call("fund", "release", stop))
    case _ where random.chance(4):
      try call(on: index, agency.members[0], calls.call("fund", "stop", stop))
    case .ordered where random.chance(90):
      result.status = random.chance(80) ? .paid : .failed
      let report = FundReport.with { ($0.record, $0.results) = (name, [result]) }
      try call(on: index, bank, calls.call("fund", "report", report))
    case .answered where random.chance(75): try reconcile(name, batch, on: index, agency)
    case .ordered, .answered, .reconciled:
      result.status = payment.status == .paid ? .bounced : .paid
      let correct = FundCorrect.with { ($0.record, $0.result) = (name, result) }
      try call(
        on: index, random.chance(70) ? bank : hand(of: agency, for: RecordHead()),
        calls.call("fund", "correct", correct))
    default: try takeNextStep(of: name, batch, on: index, agency)
    }
  }

  func takeNextStep(of name: String, _ batch: FundState, on index: Int, _ agency: Agency) throws {
    let step = ["accept", "review", "recheck", "approve", "order"][batch.status.rawValue]
    let member =
      ["accept", "order"].contains(step) ? agency.members[0] : hand(of: agency, for: batch.head)
    try call(on: index, member, chains[index].chain.take("fund", step, name))
  }

  /// The bank's totals are counted from the notebook, not from the batch.
  func reconcile(_ name: String, _ batch: FundState, on index: Int, _ agency: Agency) throws {
    let seen = payments(of: name, on: index).filter { $0.state.facts.amountFen != 0 }
    func tally(_ statuses: FundPaymentState.Status...) -> (UInt64, Int64) {
      let own = seen.filter {
        naive[index].payments[$0.name].map { statuses.contains($0.status) } == true
      }
      return (UInt64(own.count), own.reduce(0) { $0 + $1.state.facts.amountFen })
    }
    let member = agency.members.first { $0.id != batch.orderedBy } ?? agency.members[0]
    let request = chains[index].chain.reconcile(
      name, paid: tally(.paid), unpaid: tally(.failed, .bounced))
    guard try call(on: index, member, request) else {
      throw MoneyInvariants.Broken(description: "\(name) does not take the bank's totals")
    }
  }
}

// Progress: from wherever a history ends, ordinary steps bring every record to its end.
extension MoneyHistory {
  /// - Parameter bySuccessors: Whether the agencies and the bank are gone, and others act for them.
  func windUp(bySuccessors: Bool) throws {
    for channel in channels.flatMap({ [$0.out, $0.back] }) { try channel.drain() }
    var (actors, bank) = (agencies, try member("bank"))
    if bySuccessors {
      actors = try agencies.map {
        try Self.agency("after-\($0.place)", $0.place, first: "heir", on: chains)
      }
      bank = try member("other-bank")
      let heirs = zip(agencies, actors).map { ($0.organisation, $1.organisation) }
      for chain in chains {
        try chain.decide((heirs + [("bank", bank.organisation)]).map { .successor(of: $0, $1) })
      }
    }
    for index in chains.indices {
      for agency in actors {
        var rounds = 0
        while try finishSomething(on: index, agency, bank) {
          rounds += 1
          guard rounds < 200 else { throw MoneyInvariants.Broken(description: unfinished(index)) }
        }
      }
    }
  }

  /// - Returns: Whether there was anything to do.
  private func finishSomething(on index: Int, _ agency: Agency, _ bank: Member) throws -> Bool {
    let (chain, before) = (chains[index], operations)
    for (name, batch) in chain.all("fund", FundState.self) where name.hasPrefix(agency.place) {
      try finish(name, batch, on: index, agency, bank)
    }
    for (name, statement) in chain.all("statement", StatementState.self)
    where name.hasPrefix(agency.place) && [.issued, .disputed].contains(statement.status) {
      try call(on: index, agency.members[0], chain.chain.take("statement", "withdraw", name))
    }
    for (name, claim) in claims(
      on: index, of: agency, .submitted, .accepted, .assessed, .reviewed, .approved)
    {
      let step =
        claim.status == .submitted ? "withdraw" : claim.isGranted ? "annulReview" : "refuse"
      let member = agency.members.last { !claim.head.hands.contains($0.id) } ?? agency.members[0]
      guard try !call(on: index, member, chain.chain.take("claim", step, name)) else { continue }
      try pay([[name]], on: index, by: agency, teller: bank.id)
    }
    return operations > before
  }

  private func finish(
    _ name: String, _ batch: FundState, on index: Int, _ agency: Agency, _ bank: Member
  ) throws {
    let calls = chains[index].chain
    let waiting = payments(of: name, on: index).filter { $0.state.status == .waiting }
    let stop = FundStop.with { ($0.record, $0.payments) = (name, waiting.map(\.name)) }
    // From version 2 on, only a batch's owner names its teller and readers: successors begin anew.
    let mayGoOn = calls.settings.rulesVersion == 1 || batch.head.owner == agency.members[0].id
    switch batch.status {
    case .reconciled: return
    case .returned, .revoked:
      guard !waiting.isEmpty else { return }
      try call(on: index, agency.members[0], calls.call("fund", "release", stop))
    case .answered: try reconcile(name, batch, on: index, agency)
    case .ordered:
      var report = FundReport()
      report.record = name
      report.results = waiting.map { key, payment in
        .with { ($0.payment, $0.status, $0.amountFen) = (key, .paid, payment.facts.amountFen) }
      }
      try call(on: index, bank, calls.call("fund", "report", report))
    case _
    where batch.facts.summary.isEmpty && batch.head.hands.count < 5 && !waiting.isEmpty && mayGoOn:
      try takeNextStep(of: name, batch, on: index, agency)
    default:
      try call(on: index, agency.members[0], calls.call("fund", "stop", stop))
      try call(on: index, agency.members[0], chains[index].chain.take("fund", "revoke", name))
    }
  }

  private func unfinished(_ index: Int) -> String {
    let claims = chains[index].all("claim", ClaimState.self).filter { $0.state.status.rawValue < 6 }
    let batches = chains[index].all("fund", FundState.self).filter { $0.state.status.rawValue < 7 }
    return "stuck: \(claims.prefix(3)) \(batches.prefix(1))"
  }
}
