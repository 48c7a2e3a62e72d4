// I21. What an invoice is used for is told to the chains that have a copy.

extension CallScope {
  /// What the invoice is used for now, for all units together.
  func use(of invoice: InvoiceState) -> InvoiceUse {
    var use = InvoiceUse()
    (use.annulled, use.after) = (invoice.isAnnulled, invoice.head.after)
    use.events = eventCount(of: InvoiceContract.invoices.asset(invoice.facts.name))
    use.postedFen = invoice.postedFen
    use.lockedUntilMs = hold(of: invoice)?.expiresMs ?? 0
    if invoice.status == .reversed {
      use.redCode = invoice.relatedCode
      use.redNumber = invoice.relatedNumber
    }
    return use
  }
}

extension InvoiceState {
  /// I33. The use that a hub passes on: the origin's last word, which counts the postings of all
  /// chains. A red invoice may have come before the status that names it.
  var useAtOrigin: InvoiceUse {
    var use = use
    if status == .reversed {
      use.redCode = relatedCode
      use.redNumber = relatedNumber
    }
    return use
  }

  /// The copy says what its origin told last. It is reversed as that is, also before the red
  /// invoice itself arrives.
  mutating func follow(_ use: InvoiceUse) {
    // Packets of two channels overtake each other.
    guard use.events >= self.use.events else { return }
    self.use = use
    guard !use.annulled, use.after == head.after else {
      status = .annulled
      return
    }
    guard !use.redNumber.isEmpty || status == .reversed else { return }
    // A red invoice that was annulled reverses nothing.
    status = use.redNumber.isEmpty ? .recorded : .reversed
    relatedCode = use.redCode
    relatedNumber = use.redNumber
  }
}
