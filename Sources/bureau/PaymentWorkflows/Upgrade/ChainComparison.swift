package import BuiltinContracts
package import ChainWorkflows
package import Clocks
internal import Cryptography
internal import Documents
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire
package import Wording

/// The governors' part in the comparison of a chain that may have lost records (funds.FU17).
package struct ChainComparison {
  private let decision: JointDecision
  private let governors: [Governor]
  private let hours: UInt64
  /// The session of a governor who may hold, if there is one.
  package let session: Session

  package init(_ decision: JointDecision, by governors: [Governor], hours: UInt64) async throws {
    let standing = try await decision.ledger.require(.successorChecks)
    let holder = governors.first { standing.registers.letHold($0.member.organisation) }
    guard let identity = try (holder ?? governors.first)?.identity() else {
      throw Objection.usage("no governor's key is here: name one with --as")
    }
    self.decision = decision
    self.governors = governors
    self.hours = hours
    let asker = Asker(nowMs: decision.clock.nowMs) { identity }
    session = Session(decision.ledger.asked(by: asker), as: identity, clock: decision.clock)
  }

  /// Compares a successor or a resumed chain with its neighbours, and leaves any other as it is.
  /// - Returns: A sentence for each difference, and for each hold that remains.
  package static func holds(
    on ledger: RemoteLedger, isResumed: Bool, afterComparing neighbours: [RemoteLedger],
    clock: ProgramClock, by governors: (RemoteLedger) async throws -> [Governor]
  ) async throws -> [Words] {
    guard isResumed || ledger.genesis.predecessor != nil,
      try await ledger.settings().has(.successorChecks)
    else { return [] }
    let comparison = try await ChainComparison(
      JointDecision(on: ledger, clock: clock) { _ in }, by: governors(ledger), hours: 1)
    if isResumed { try await comparison.begin() }
    var lines: [Words] = []
    for other in neighbours where try await !comparison.session.comparison().neighbours.isEmpty {
      lines += try await comparison.compare(with: other)
    }
    return try await lines + comparison.session.comparison().lines
  }

  /// Holds money until every bank and every neighbour is compared.
  package func begin() async throws {
    try await session.holdBanks()
    try await session.hold(session.ledger.channelIDs(), as: \.channels)
  }

  /// Stops invoices: nothing more is posted on them, and their claims are not paid.
  package func stop(invoices: [String]) async throws {
    try await session.hold(invoices, as: \.invoices)
  }

  /// Ends the holds of the channels to a neighbour that has seen nothing that this chain lacks.
  /// - Returns: A sentence for each channel that may have lost packets.
  package func compare(with other: RemoteLedger) async throws -> [Words] {
    let ledger = session.ledger
    let trust = try await ledger.trustedChain(other.genesis.lineageID).record
    guard trust?.idOfHeaders == other.genesis.chainID.bytes else {
      throw Objection("\(other.genesis.name) is not linked here: run 'yilian chain link' first")
    }
    // The neighbour's headers of a predecessor say nothing of a later restore.
    let events = try await ledger.trail(of: FundContract.comparison).fact?.events ?? []
    let start = try events.last { event in
      guard event.operation == "hold" else { return event.operation == "genesis" }
      return try !FundHold(strict: event.details, limit: Limits.argumentBytes).channels.isEmpty
    }
    let lost = try await other.records(lostBy: ledger.genesis)
    var differences: [Words] = []
    for own in try await session.comparison().neighbours
    where try await ledger.existingTerms(own.channel).remoteChain == trust?.chainID {
      let theirs =
        try await other.message(RelayChannelState.self, of: RelayContract.channel(own.channel))
        .message ?? RelayChannelState()
      let isLevel = theirs.received <= own.sent && theirs.sent <= own.received
      if isLevel || start?.operation == "genesis" && lost == 0 {
        try await end(own.hold, because: "the neighbour has nothing that this chain lacks")
      } else {
        differences.append(
          "\(own.hold): this chain had sent \(own.sent) packets and received \(own.received); the "
            + "neighbour has received \(theirs.received) and sent \(theirs.sent). Name the "
            + "invoices of the lost packets with --stop, then use --waive")
      }
    }
    return differences
  }

  /// Ends a hold by joint decision.
  package func end(_ hold: String, because reason: String) async throws {
    let state = try await session.comparison()
    guard state.holds.contains(hold) else {
      throw Objection("there is no hold '\(hold)': 'yilian chain compare' lists the holds")
    }
    let annulment = try await decision.annul(
      state.record(of: hold), because: reason, hours: hours, by: governors)
    if let annulment { try await session.submit(annulment.plan) }
  }
}

extension FundComparison {
  /// Each hold, with its cause and its next step.
  package var lines: [Words] {
    var lines: [Words] = banks.map {
      "\(Self.hold(ofBank: $0)): no order leaves until this bank has run 'yilian fund compare'"
    }
    for order in missing {
      lines.append(
        "\(order.hold): the bank has \(order.lines.count) payments for "
          + "\(Fen(rawValue: order.lines.fen)) yuan that this chain lacks. Make, review and order "
          + "that batch again; the bank then repeats 'yilian fund compare'")
    }
    for neighbour in neighbours {
      lines.append(
        "\(neighbour.hold): this neighbour's records wait for 'yilian chain compare --chain … "
          + "--chain-node …'")
    }
    for invoice in invoices {
      lines.append(
        "\(Self.hold(ofInvoice: invoice)): a lost packet concerned this invoice. If nothing was "
          + "paid on it, use 'yilian chain compare --waive'")
    }
    return lines
  }
}
