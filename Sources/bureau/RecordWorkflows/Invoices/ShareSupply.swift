internal import BuiltinContracts
package import ChainWorkflows
internal import Clocks
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire
internal import Wording

/// States the fund's share of each invoice that a member owns from a legacy chain, as its sealed
/// file has it (I35). It needs no memory of earlier runs.
package struct ShareSupply {
  package struct Outcome: Encodable {
    package var supplied: Int = 0
    /// By invoice: the yuan by which its postings and the fund's share exceed its amount.
    package var overpaid: [String: String] = [:]
    /// By invoice: why it still lacks its share.
    package var left: [String: String] = [:]
    /// By owner: how many invoices of other members lack their share.
    package var waiting: [String: Int] = [:]

    fileprivate mutating func noteExcess(of state: InvoiceState) {
      let excess = state.postedFen + state.fundFen - max(0, state.facts.amountFen)
      if excess > 0 { overpaid[state.asset.key] = "\(Fen(rawValue: excess))" }
    }
  }

  /// The number of events that are read at once.
  private static let eventsAtOnce: Int = 256

  private let session: Session
  private let parser: InvoiceParser
  private let reason: AuthorisationReason

  package init(in session: Session, parser: InvoiceParser, operator name: String?) {
    self.session = session
    self.parser = parser
    reason = AuthorisationReason("invoice supply", by: name ?? session.identity.member)
  }

  package func run(progress: (Outcome) -> Void) async throws -> Outcome {
    let ledger = session.ledger
    guard ledger.genesis.predecessor != nil else {
      throw Objection("\(ledger.genesis.name) is no successor chain: its invoices lack nothing")
    }
    let isKeeper = try await session.member().isKeeper
    let index = isKeeper ? try await ledger.blindIndex(for: session.identity) : nil
    var position: UInt64 = 0
    var outcome = Outcome()
    while ledger.genesis.inherits(position: position) {
      let page = try await ledger.events(
        from: position, in: [InvoiceContract.name], most: Self.eventsAtOnce)
      let invoices = page.events.filter { $0.event.sequence == 0 }.map(\.event.asset)
      var toSupply: [AssetID] = []
      for case let value? in try await ledger.allValues(of: invoices) {
        let state = try ledger.invoiceState(value.value)
        guard !state.isAnnulled else { continue }
        switch (state.head.owner == session.identity.member, state.lacksShare) {
        case (true, true): toSupply.append(value.asset)
        case (true, false): outcome.noteExcess(of: state)
        case (false, true): outcome.waiting[state.head.owner, default: 0] += 1
        case (false, false): break
        }
      }
      try await supply(toSupply, index: index, &outcome)
      position = page.next
      progress(outcome)
    }
    return outcome
  }

  private func supply(_ invoices: [AssetID], index: BlindIndex?, _ outcome: inout Outcome)
    async throws
  {
    let ledger = session.ledger
    let identity = session.identity
    var unread = invoices[...]
    var calls: [(call: InvoiceSupply, after: InvoiceState)] = []
    try await ledger.mainFiles(
      of: invoices, by: identity, nowMs: session.clock.nowMs,
      opening: { [reason] (records) async throws(LedgerClientFault) in
        try await ledger.open(records, because: reason, by: identity)
      },
      take: { files in
        for file in files {
          let name = unread.removeFirst().key
          do {
            calls.append(try read(file.get(), index: index))
          } catch {
            outcome.left[name] = "\(error)"
          }
        }
      })
    guard !calls.isEmpty else { return }
    let receipts = try await ledger.submit(
      calls.map { ledger.prepare("supply", $0.call).call }, by: identity)
    for (receipt, (_, after)) in zip(receipts, calls) {
      if case .refused(let refused) = receipt.outcome, !refused.isDoneAlready {
        outcome.left[after.asset.key] = "\(LedgerClientFault(refused))"
        continue
      }
      outcome.supplied += 1
      outcome.noteExcess(of: after)
    }
  }

  private func read(_ file: MainFile, index: BlindIndex?) throws -> (InvoiceSupply, InvoiceState) {
    let invoice = try InvoiceFiles(file).invoice(readBy: parser)
    var state = try session.ledger.invoiceState(file.value.value)
    var call = InvoiceSupply()
    call.facts = session.ledger.facts(of: invoice)
    // Else the call could name another invoice of this owner.
    guard state.facts(completedBy: call.facts).encoded == call.facts.encoded else {
      throw Objection("its file has other facts than the ledger: have the invoice annulled")
    }
    if let index { call.subjects = index.subjects(of: invoice) }
    state.facts = call.facts
    return (call, state)
  }
}
