package import LedgerModel
internal import Wire

/// I40. All that an origin knows of one bill: each share and posting under the number of its file
/// or paper, and under a second number after an exchange (换开).
package struct BillEntry {
  /// The records under one number.
  struct Number {
    /// The ten-digit spelling.
    let name: String
    let paper: InvoicePaperState
    let shared: InvoiceSharedName
    /// The file, or a paper that this chain typed.
    let invoice: InvoiceState?
    /// The share of this chain's settlements that wait for the invoice.
    let waitingFen: Int64
  }

  /// A chain that knows the bill under one number. Only one party's claims count.
  struct Party: Equatable {
    let number: String
    /// Empty for this chain.
    let chain: [UInt8]
  }

  /// The e-invoice's number comes first.
  let numbers: [Number]
  /// The assets that were read, as far as those at hand name them.
  package let assets: [AssetID]
  /// I44. Whether a claim on its paper would stay unseen, because this chain lacks that number.
  private let lacksPaper: Bool

  /// - Parameter registers: `nil` if only the assets are wanted.
  package init(_ name: String, under registers: Registers? = nil, _ bytes: (AssetID) -> [UInt8]?) {
    var assets: [AssetID] = []
    let own = Number(name, bytes, &assets)
    var numbers = [own]
    if !own.paper.givenFor.isEmpty {
      let file = Number(own.paper.givenFor, bytes, &assets)
      if file.isExchanged(for: own) { numbers = [file, own] }
    } else if let name = own.invoice?.paperName {
      let paper = Number(name, bytes, &assets)
      if own.isExchanged(for: paper) { numbers = [own, paper] }
    }
    (self.numbers, self.assets) = (numbers, assets.distinct)
    lacksPaper =
      numbers.count > 1 && registers?.gives(paper: numbers[1].name) == false
      && !numbers[1].isReservedForFile && numbers[1].postings.isEmpty
  }

  /// The entry of the paper whose number its e-invoice has yet to get from another origin.
  package var unreservedPaper: InvoicePaperState? {
    lacksPaper && numbers[1].isUntyped ? numbers[1].paper : nil
  }

  /// The e-invoice whose exchange has yet to be joined under the present rules and registers.
  package var unjoinedFile: String? {
    guard numbers.count > 1, let invoice, case let paper = numbers[1] else { return nil }
    let isDue =
      paper.shared.joined
      ? invoice.awaitsReport != meetsUnknownAmount
      : lacksPaper || paper.invoice != nil || paper.fundFen > 0
    return isDue ? invoice.facts.name : nil
  }

  /// The claims that are posted under either number.
  package var claims: [String] {
    postings.map(\.posting.postingID).filter(\.namesClaim).map(ClaimContract.claim(ofPosting:))
  }

  /// I43. A settlement without an invoice that left no room for postings which were not asked for.
  package var alikeShare: String? {
    fundFen > 0 ? nil : numbers.map(\.paper.alikeShare).first { !$0.isEmpty }
  }

  /// The invoice whose amount and status count.
  var invoice: InvoiceState? { numbers[0].invoice }

  /// The funds' payment under either number.
  var fundFen: Int64 { numbers.map(\.fundFen).reduce(0, max) }

  var postings: [(party: Party, posting: InvoicePosting)] {
    numbers.flatMap { number in
      number.postings.map { (Party(number: number.name, chain: $0.chain.octets), $0) }
    }
  }

  /// Whether this chain is its origin, and more than one record or report tells of it.
  func isJoined(under registers: Registers) -> Bool {
    let isOwn =
      if let invoice, !invoice.hasTyped {
        !invoice.head.hasOrigin
      } else {
        registers.reserver(ofPaper: numbers[0].name) == nil || !numbers[0].paper.listeners.isEmpty
      }
    let paper = numbers[0].paper
    return isOwn
      && (numbers.count > 1 || !paper.chain.isEmpty || !paper.listeners.isEmpty
        || invoice?.hasBill == true)
  }

  /// The party of the oldest claim. A chain that cannot be told goes first: it would not yield.
  private var payer: Party? {
    let claims = postings.filter(\.posting.countsAsClaim)
    let untold = numbers.flatMap { number in
      number.paper.listeners.filter(\.isOlder).map {
        Party(number: number.name, chain: $0.chain.octets)
      }
    }
    return claims.first { untold.contains($0.party) }?.party
      ?? claims.min { $0.posting.timeMs < $1.posting.timeMs }?.party
  }

  /// The status for one party, without a version.
  func status(for party: Party) -> InvoiceBillStatus {
    var status = InvoiceBillStatus()
    status.fundFen = fundFen
    // A posting does not say whether the bank has paid, so the oldest claim waits for a newer one.
    status.paidElsewhere = postings.contains {
      $0.party != party && ($0.posting.isOwed || $0.posting.countsAsClaim)
    }
    if lacksPaper && party.number == numbers[0].name || alikeShare != nil {
      status.paidElsewhere = true
    }
    if let invoice, invoice.status == .reversed {
      (status.redCode, status.redNumber) = (invoice.relatedCode, invoice.relatedNumber)
    }
    guard invoice?.counts ?? true, payer ?? party == party else { return status }
    let plainFen = postings.map(\.posting).filter { !$0.postingID.namesClaim }.fen
    status.limitFen =
      invoice.map { max(0, $0.facts.amountFen - fundFen - plainFen) } ?? Records.Limit.amountFen
    return status
  }

  /// Whether the status stops a party's claims.
  func stops(_ party: Party) -> Bool {
    let fen = postings.filter { $0.party == party && $0.posting.countsAsClaim }.map(\.posting).fen
    let status = status(for: party)
    return fen > status.limitFen || fen > 0 && status.paidElsewhere
  }

  /// Whether a file or a share has met a reservation without an amount, or another origin's paper.
  package var meetsUnknownAmount: Bool {
    lacksPaper || (invoice != nil || fundFen > 0) && numbers.contains(where: \.lacksAmount)
  }

  /// Whether a chain has claimed too much, and has not acknowledged its status.
  package var hasUntoldExcess: Bool {
    numbers.contains { number in
      number.paper.listeners.contains {
        $0.toldVersion < $0.status.version
          && stops(Party(number: number.name, chain: $0.chain.octets))
      }
    }
  }

  /// Refuses new postings for which the bill has no room.
  /// - Parameter totalFen: The bill's amount as the party has it.
  func check(_ new: [InvoicePosting], by party: Party, totalFen: Int64) throws(Refusal) {
    try invoice?.checkUsable()
    if lacksPaper, party.number == numbers[0].name {
      throw Refusal(InvoiceContract.paperTaken, field: "invoice", value: numbers[1].name)
    }
    for number in numbers
    where number.lacksAmount
      && party != Party(number: number.name, chain: number.paper.chain.octets)
    {
      throw Refusal(InvoiceContract.paperTaken, field: "invoice", value: number.name)
    }
    if new.contains(where: \.postingID.namesClaim),
      let other = postings.first(where: { $0.posting.postingID.namesClaim && $0.party != party })
    {
      throw Refusal(ClaimContract.inClaim, field: "postings", value: other.posting.postingID)
    }
    let total = min(totalFen, invoice?.facts.amountFen ?? totalFen)
    let left = max(0, total - max(fundFen, invoice?.fundFen ?? 0) - postings.map(\.posting).fen)
    guard new.fen > left else { return }
    throw Refusal(
      InvoiceContract.exceedsRemaining, field: "amount_fen",
      value: "\(new.fen), \(left) remain of \(total)")
  }

  /// Whether another settlement has the bill under its other number.
  func hasOtherShare(than upload: InvoiceUpload, under name: String) -> Bool {
    numbers.contains { number in
      let known = number.invoice?.upload ?? number.shared.upload
      return number.name != InvoiceContract.tenDigitSpelling(of: name)
        && (!known.id.isEmpty && !known.isOfSameSettlement(as: upload) || number.waitingFen > 0
          || number.invoice?.hasLink == true)
    }
  }

  /// The file, or else another chain's paper as that chain has reported it.
  var invoiceOrPaper: InvoiceState? {
    guard invoice == nil, case let number = numbers[0], number.paper.hasFacts else {
      return invoice
    }
    var paper = InvoiceState()
    (paper.facts, paper.postings) = (number.paper.facts, number.postings)
    if number.shared.hasUpload { paper.upload = number.shared.upload }
    return paper
  }
}

extension BillEntry.Number {
  fileprivate init(_ spelt: String, _ bytes: (AssetID) -> [UInt8]?, _ read: inout [AssetID]) {
    let (entry, spellings) = (InvoiceContract.paper(spelt), InvoiceContract.nameAsset(spelt))
    let shared = InvoiceSharedName(stored: bytes(spellings)) ?? InvoiceSharedName()
    let invoices = [spelt, entry.key, shared.spelling].filter { !$0.isEmpty }
      .map(InvoiceContract.invoices.asset)
    let invoice = invoices.compactMap { InvoiceState(stored: bytes($0)) }.first { !$0.isAnnulled }
    let settlements = shared.settlements.map(SettlementContract.settlements.asset)
    let waiting = settlements.compactMap { SettlementState(stored: bytes($0)) }.filter {
      invoice == nil && $0.isInForce && !$0.isHeld
        && InvoiceContract.tenDigitSpelling(of: $0.paidInvoice) == entry.key
    }
    read += [entry, spellings] + invoices + settlements
    self.init(
      name: entry.key, paper: InvoicePaperState(stored: bytes(entry)) ?? InvoicePaperState(),
      shared: shared, invoice: invoice, waitingFen: waiting.map(\.fundsFen).reduce(0, max))
  }

  /// The postings that were made under this number.
  var postings: [InvoicePosting] {
    (invoice?.postings ?? []).filter { !$0.ofPaper } + paper.postings
  }

  fileprivate var fundFen: Int64 {
    let toldFen = paper.strictestStatus()?.fundFen ?? 0
    return invoice?.paidFundFen
      ?? max(waitingFen, toldFen, shared.upload.pooledFen + shared.upload.otherFundsFen)
  }

  /// A typed paper reserves its number for its own claims, and gives it back by a report.
  fileprivate var isUntyped: Bool { invoice == nil && !paper.hasReported }

  /// Whether another origin has given the number to this chain, for the e-invoice.
  fileprivate var isReservedForFile: Bool {
    isUntyped && paper.round > 0 && !paper.hasPassage && paper.refusal.isEmpty
  }

  /// Whether a chain has the number, and has not said what it has posted.
  fileprivate var lacksAmount: Bool {
    !paper.chain.isEmpty && !postings.contains { $0.chain == paper.chain }
  }

  fileprivate func isExchanged(for other: Self) -> Bool {
    invoice?.paperName == other.name && name != other.name
      && ["", name].contains(InvoiceContract.tenDigitSpelling(of: other.paper.givenFor))
  }
}

extension Registers {
  /// Whether every chain that pays a paper asks this one for its number.
  func gives(paper name: String) -> Bool {
    reserver(ofPaper: name) == nil
      && (isHub || register(InvoiceContract.name, for: name) != nil
        || records.allSatisfy(\.chain.isEmpty))
  }
}

extension InvoicePosting {
  /// Whether its chain asks the whole amount back already, so that no other claim yields to it.
  var isOwed: Bool { owed || !claim.isEmpty && transfer == .overpaid }

  var countsAsClaim: Bool { postingID.namesClaim && !isOwed }
}

// I42. The status limits this chain's claims.
extension InvoiceState {
  /// The ten-digit spelling of the paper that was given for it.
  fileprivate var paperName: String? {
    hasPaper ? InvoiceContract.tenDigitSpelling(of: "\(paper.code):\(paper.number)") : nil
  }

  /// The funds' payment by this record alone. A settlement that is held back gets no pooled share.
  fileprivate var paidFundFen: Int64 {
    var invoice = self
    invoice.clearBill()
    if !link.differing.isEmpty { invoice.link.pooledFen = 0 }
    return invoice.fundFen
  }

  /// The part of a claim's posting that the bill's status leaves no room for. The newest yields.
  func excessFen(of posting: InvoicePosting) -> Int64 {
    guard hasBill, posting.countsAsClaim else { return 0 }
    let plainFen = postings.filter { !$0.postingID.namesClaim }.fen
    let limit = min(bill.limitFen, facts.amountFen - max(bill.fundFen, paidFundFen) - plainFen)
    let earlier = postings.prefix { $0 != posting }.filter { $0.chain.isEmpty && $0.countsAsClaim }
    return min(posting.amountFen, max(0, earlier.fen + posting.amountFen - limit))
  }

  /// Whether the bill's status forbids the payment for a posting.
  package func isStoppedByBill(_ posting: InvoicePosting) -> Bool {
    bill.paidElsewhere || excessFen(of: posting) > 0
  }

  /// A paper is reversed with its e-invoice. A file learns of its red invoice by itself.
  mutating func follow(_ new: InvoiceBillStatus) {
    if hasTyped, !isAnnulled, new.redNumber != bill.redNumber {
      status = new.redNumber.isEmpty ? .recorded : .reversed
      (relatedCode, relatedNumber) = (new.redCode, new.redNumber)
    }
    bill = new
  }
}
