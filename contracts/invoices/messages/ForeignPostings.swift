package import LedgerModel

// I11. A foreign contract may know nothing of the funds' share. So this chain counts the postings
// that the origin's status reports beside that share.

extension InvoiceState {
  /// The amount that the postings of all units at the origin may reach together.
  package var postingLimitFen: Int64 { max(0, facts.amountFen - fundFen) + postedShare.fen }

  /// Refuses a new posting for which other units' postings at the origin leave no room.
  package func checkRoomAtOrigin(for amount: Int64) throws(Refusal) {
    let acknowledged = postings.filter {
      $0.transfer == .none && (!$0.hasPassage || $0.passage.ending)
    }
    let elsewhere = postedAtOriginFen - acknowledged.reduce(0) { $0 + $1.amountFen }
    guard elsewhere > 0, amount > remainingFen - elsewhere else { return }
    throw Refusal(
      InvoiceContract.exceedsRemaining, field: "amount_fen",
      value: "\(amount), \(max(0, remainingFen - elsewhere)) remain of \(facts.amountFen)")
  }

  /// Refuses a posting that is on its way to the origin, by what the origin has reported since.
  package func checkStillFits(_ id: String, of unit: String) throws(Refusal) {
    guard let posting = posting(id, of: Party(id: unit)).map({ postings[$0] }),
      posting.transfer == .none, posting.hasPassage, !posting.passage.ending
    else { return }
    try checkUsable()
    guard posting.amountFen > facts.amountFen - fundFen - postedAtOriginFen else { return }
    throw Refusal(
      InvoiceContract.exceedsRemaining, field: "amount_fen", value: "\(posting.amountFen)")
  }
}
