package import BuiltinContracts
internal import ChainWorkflows
package import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

/// A Yilian chain that has not compared a claim's posting on a paper, or on an e-invoice that was
/// exchanged for paper.
///
/// - Source: docs/spec/07-invoices.md, rule I45.
package struct PaperWait: Sendable {
  package enum Cause: Sendable {
    /// The report has not been sent, or has no answer yet.
    case unreported
    /// The chain of the number, or the way there, does not know reports.
    case older
    /// A further origin did not know reports, so the contract sends it none before a new status.
    case leftOut
  }

  package let cause: Cause
  /// The chain's name, with the hub on the way there.
  package let chain: String

  package var refusal: LedgerClientFault {
    switch cause {
    case .unreported:
      .refused(
        code: InvoiceContract.paperWaits.name, field: "chain", value: chain,
        remedy: "the named chain has yet to compare the paper invoice: 'claim decide' has the desk "
          + "report it, or run 'claim post' with --channel and --to until nothing is left. If the "
          + "channel lacks invoice.reserve, bill.report or bill.status, run 'yilian chain upgrade'")
    case .older:
      .refused(
        code: InvoiceContract.paperWaits.name, field: "chain", value: chain,
        remedy: "the named chain, or a hub or channel on the way, cannot compare paper invoices: "
          + "their governors run 'yilian chain upgrade'. The desk then goes on by itself; without "
          + "a desk, repeat 'claim post'")
    case .leftOut:
      .refused(
        code: InvoiceContract.paperWaits.name, field: "chain", value: chain,
        remedy: "the named chain, or a hub or channel on the way, could not compare the paper "
          + "invoice: their governors run 'yilian chain upgrade'. That chain is asked again only "
          + "when the paper's status changes, so have the hospital replace the paper, and claim "
          + "the new invoice")
    }
  }
}

extension Session {
  /// The chains that have yet to compare a claim's postings on these invoices.
  package func paperWaits(of claim: String, among invoices: [InvoiceState]) async throws
    -> [PaperWait]
  {
    let papers = invoices.filter(\.needsComparison)
    guard !papers.isEmpty else { return [] }
    let standing = try await ledger.standing()
    guard standing.settings.has(.billEntries) else { return [] }
    let entries = try await ledger.messages(
      InvoicePaperState.self, of: papers.map { InvoiceContract.paper($0.asset.key) })
    let uncompared = zip(papers, entries).flatMap { paper, entry in
      paper.uncompared(for: claim, after: entry ?? InvoicePaperState(), standing.registers)
    }
    let names = try await ledger.names(ofChains: uncompared.map(\.chain), standing.registers)
    return uncompared.compactMap { chain, cause in
      names[chain].map { PaperWait(cause: cause, chain: $0) }
    }
  }

  /// The refusal for a paper whose number's chain cannot be asked; `nil` if that chain is foreign.
  func refusal(_ cause: PaperWait.Cause, byOriginOf paper: String) async throws
    -> LedgerClientFault?
  {
    let registers = try await ledger.standing().registers
    guard let chain = registers.reserver(ofPaper: paper)?.chain else { return nil }
    let name = try await ledger.names(ofChains: [chain], registers)[chain]
    return name.map { PaperWait(cause: cause, chain: $0).refusal }
  }

  /// Refuses a new posting on a paper while the chain of its number would not be asked for room.
  package func checkComparable(_ invoices: [InvoiceState]) async throws {
    let unasked = invoices.filter { $0.typed.reserved && !$0.typed.reports }
    guard !unasked.isEmpty, try await ledger.standing().settings.has(.billEntries) else { return }
    for paper in unasked {
      if let refusal = try await refusal(.older, byOriginOf: paper.asset.key) { throw refusal }
    }
  }
}

extension RemoteLedger {
  /// Whether a reservation or a report of one of these invoices is under way.
  package func awaitsAnswer(about invoices: [InvoiceState]) async throws -> Bool {
    guard !invoices.isEmpty else { return false }
    return try await read(
      InvoicePaperState.self, invoices.map { InvoiceContract.paper($0.asset.key) }
    ).contains(where: \.value.hasPassage)
  }
}

extension InvoiceState {
  /// Whether another number may stand for the same bill. An ordinary invoice costs no request.
  package var needsComparison: Bool { !isAnnulled && (hasTyped || head.hasOrigin && hasPaper) }

  /// The origins that have not compared a claim's postings on this invoice, each with the cause.
  fileprivate func uncompared(
    for claim: String, after entry: InvoicePaperState, _ registers: Registers
  ) -> [(chain: [UInt8], cause: PaperWait.Cause)] {
    // The origins follow from the reports that would be due once the claim is posted.
    var posted = self
    var settled = entry
    settled.clearPassage()
    for index in posted.postings.indices { posted.postings[index].clearPassage() }
    if postings(for: claim).isEmpty { posted.postings.append(.with { $0.postingID = claim }) }
    let claimPostings = posted.postings(for: claim)
    let reservingChain = registers.reserver(ofPaper: asset.key)?.chain
    var chains = posted.dueReports(after: settled, registers, isRepaid: head.hasOrigin)
      .map(\.report.origin.octets)
    if hasTyped, let reservingChain { chains.append(reservingChain) }
    chains += entry.origins.map(\.chain.octets).filter { hasTyped || $0 == reservingChain }
    var seen: Set<[UInt8]> = []
    return chains.filter { seen.insert($0).inserted }.compactMap { chain in
      let origin = entry[origin: chain]
      if claimPostings.allSatisfy(origin.hasCompared) { return nil }
      guard chain == reservingChain else { return (chain, origin.isOlder ? .leftOut : .unreported) }
      let isOlder = origin.isOlder || typed.reserved && !typed.reports
      return (chain, isOlder ? .older : .unreported)
    }
  }
}

extension InvoiceBillOrigin {
  /// An origin checks the room of a posting that is asked for. It records any other, and answers
  /// that one by a status.
  fileprivate func hasCompared(_ posting: InvoicePosting) -> Bool {
    let taken = reported.asked + (hasStatus ? reported.postings : [])
    return taken.contains {
      $0.postingID == posting.postingID && $0.amountFen == posting.amountFen
        && $0.timeMs == posting.timeMs
    }
  }
}
