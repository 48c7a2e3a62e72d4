internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Wire
internal import Workflows

extension Rule {
  /// Reports a paper's postings to its origin, or gives its number back (I41).
  static let reportPaper: Rule = Rule(
    name: "reportPaper", role: .clerk, retries: true, isAutomatic: { _ in true },
    isDue: { _, _ in true }, perform: { try await $0.report($1, insists: false) },
    insist: { try await $0.report($1, insists: true) })

  /// At an origin: a fact has met a paper, and a chain that pays has not been told.
  static let tellPaper: Rule = Rule(
    name: "tellPaper", role: .clerk, retries: true, isAutomatic: { _ in true },
    isDue: { try await $0.untoldFact(of: $1) != nil },
    perform: { try await $0.join($1, insists: false) },
    insist: { try await $0.join($1, insists: true) })
}

extension FlowContext {
  /// A place under this name says that version 3 has given a paper's number to another chain.
  private static let earlierPapers: String = "earlier-papers"
  /// A place under this name counts the other chains' ranges for which earlier records are entered,
  /// and the types of reports that the ways to them carried.
  private static let enteredRanges: String = "entered-ranges"

  /// Follows the postings on papers, and the facts that meet the numbers which this chain gave.
  var followingPapers: Follower {
    let steps: Set = ["unpost", "recovery", "overpaid", "replace", "compensate"]
    let entries = InvoiceContract.paperEntries
    let standing = Set([ChainSettings.asset, Registers.asset, Channel.asset("")].map(\.namespace))
    let bills = [entries, InvoiceContract.sharedNames, InvoiceContract.name]
    return follower("papers", of: standing.union(bills)) { events, log in
      for entry in try await givenNumbers(in: events) {
        try await follow(Job(.tellPaper, [entry.invoice]))
      }
      guard rules.runs("postings") else { return }
      if events.assets.contains(where: { standing.contains($0.namespace) }) {
        try await enterEarlierRecords(in: log)
      }
      let changed = events.filter {
        $0.event.asset.namespace == entries
          ? ["post", "receive", "acknowledge", "compensate"].contains($0.event.operation)
          : steps.contains($0.event.operation)
      }
      for asset in try await changed.assets + exchangedCopies(in: events) {
        try await follow(Job(.reportPaper, [asset.invoice]))
      }
    }
  }

  /// The posted copies that may have learnt from these events of their exchange for paper (I45).
  private func exchangedCopies(in events: LogEvents) async throws -> [AssetID] {
    let told = events.filter {
      $0.event.asset.namespace == InvoiceContract.name && $0.event.operation == "receive"
        && $0.event.sequence > 0
    }
    guard !told.isEmpty else { return [] }
    return try await session.visible(told.assets).values.filter { value in
      guard let copy = InvoiceState(stored: value.value) else { return false }
      return copy.head.hasOrigin && copy.hasPaper && !copy.postings.isEmpty
    }.map(\.asset)
  }

  /// After the move to version 4, and after each new link or type, brings earlier papers,
  /// shares and repayments to the chains that compare them (I43, I44).
  private func enterEarlierRecords(in log: any LogSource) async throws {
    let standing = try await ledger.standing()
    let ranges = standing.registers.records.count { !$0.chain.isEmpty }
    guard standing.settings.has(.billEntries), ranges > 0 else { return }
    let channels = try await ledger.messages(
      WireChannelRecord.self, of: waysToPartners.map { Channel.asset($0.channel) }
    ).compactMap(\.self)
    let types = channels.count(where: \.carriesBills) + channels.count(where: \.carriesReservations)
    let links = UInt64(ranges + types)
    guard try await places.place(of: Self.enteredRanges).position < links else { return }
    let reports = BillReports(in: session, over: waysToPartners, insists: false)
    let end = try await log.mark(covering: ledger.provenLogSize).logSize
    var position: UInt64 = 0
    while position < end {
      let page = try await log.page(
        PageRequest(for: "papers", from: position) {
          [Settlements.name, InvoiceContract.name].contains($0.asset.namespace)
            || $0.asset.namespace == Claims.name && $0.operation == "recovery"
        })
      let settlements = page.events.filter { $0.event.operation == "put" }.assets
      try await reports.list(settlements)
      try await reserveShares(of: settlements)
      for paper in page.events.filter({ $0.event.operation == "putPaper" }).assets {
        try await follow(Job(.reportPaper, [paper]))
      }
      let repaid = page.events.assets.filter { $0.namespace == Claims.name }
      for value in try await session.visible(repaid).values {
        if let claim = ClaimState(own: value.value) { try await reportRepayment(of: claim) }
      }
      position = page.next
    }
    try await places.store(LogPlace(position: links), of: Self.enteredRanges)
  }

  /// Tells the origins of a claim's invoices that a part of its money has come back (CL22).
  func reportRepayment(of claim: ClaimState) async throws {
    guard claim.status == .paid, !claim.recovery.returned.isEmpty, rules.runs("postings")
    else { return }
    for name in claim.facts.invoices {
      let invoice = AssetID(namespace: InvoiceContract.name, key: name)
      try await follow(Job(.reportPaper, [invoice]))
    }
  }

  /// The entries of exchanged or other chains' papers that these events may concern. Version 3
  /// notes no e-invoice or share in an entry, so a chain that gave a number under it looks each up.
  private func givenNumbers(in events: LogEvents) async throws -> [AssetID] {
    func given(_ assets: [AssetID]) async throws -> [(asset: AssetID, entry: InvoicePaperState)] {
      try await session.visible(assets).values.compactMap { value in
        InvoicePaperState(stored: value.value).map { (asset: value.asset, entry: $0) }
      }.filter { !$0.entry.news(of: $0.asset.key).isEmpty || !$0.entry.givenFor.isEmpty }
    }
    var found = try await given(
      events.assets.filter { $0.namespace == InvoiceContract.paperEntries })
    if found.contains(where: { $0.entry.listeners.isEmpty && !$0.entry.chain.isEmpty }) {
      try await places.store(LogPlace(position: 1), of: Self.earlierPapers)
    }
    let facts = events.filter { ["putBlue", "reverse", "reserve"].contains($0.event.operation) }
    if !facts.isEmpty, try await places.place(of: Self.earlierPapers).position > 0 {
      found += try await given(facts.assets.map { InvoiceContract.paper($0.key) })
    }
    return found.map(\.asset)
  }

  fileprivate func report(_ job: Job, insists: Bool) async throws {
    try rules.checkRuns("postings")
    for invoice in job.assets {
      try await BillReports(in: session, over: waysToPartners, insists: insists).send(of: invoice)
    }
  }

  fileprivate func join(_ job: Job, insists: Bool) async throws {
    try await BillReports(in: session, over: waysToPartners, insists: insists)
      .join(paper: job.assets.first?.key ?? "", speaker: Profile.speaker)
    if let fact = try await untoldFact(of: job) { throw fact }
  }

  fileprivate func untoldFact(of job: Job) async throws -> LedgerClientFault? {
    try await ledger.untoldFact(ofBill: job.assets.first?.key ?? "")
  }
}

extension AssetID {
  fileprivate var invoice: AssetID { AssetID(namespace: InvoiceContract.name, key: key) }
}
