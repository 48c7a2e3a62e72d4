internal import LedgerModel
internal import Wire

// I19. No organisation and no other chain uses up the room of another.

extension CallScope {
  /// Refuses a unit that has all the postings that it may have on the invoice.
  func checkRoom(forPostingOf unit: Party, in invoice: InvoiceState) throws(Refusal) {
    guard rules > 1 else {
      guard invoice.postings.count >= InvoiceContract.Limit.postings else { return }
      throw Refusal(.tooLarge, field: "postings", value: "\(invoice.postings.count)")
    }
    let ofChain = invoice.postings.filter { $0.party.chain == unit.chain }
    let own = ofChain.count { $0.party == unit }
    guard own < InvoiceContract.Limit.postingsOfUnit else {
      throw Refusal(.tooLarge, field: "postings", value: "\(own) of \(unit)")
    }
    // Another chain can name any number of units.
    guard unit.chain.isEmpty || ofChain.count < InvoiceContract.Limit.ofOtherChain else {
      throw Refusal(.tooLarge, field: "postings", value: "\(ofChain.count) of the packet's chain")
    }
  }
}
