package import BuiltinContracts
package import ChainWorkflows
package import Cryptography
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import Wire
internal import Wording

// An invoice that is matched with a person by phone waits for a second member's confirmation.

extension Session {
  /// Confirms that an invoice is the person's with whom another member matched it by phone.
  /// - Parameter person: The identity number that the payer has given.
  package func confirmPayer(of invoice: AssetID, person: String) async throws -> Plan {
    let match = try await ledger.message(
      InvoicePhoneMatch.self, of: InvoiceContract.match(invoice.key)
    ).message
    let tags = try await ledger.blindIndexes(for: identity).map { $0.person(person).bytes }
    if let match, !tags.contains(match.payer.subjects.first?.tag.octets ?? []) {
      throw Objection(
        """
        \(invoice.key) is matched with another person than --person: check the identity number, \
        or let its owner use 'yilian invoice attribute --person'
        """)
    }
    return InvoiceMethods.confirmPayer { $0.record = invoice.key }
  }

  /// The invoices of a year that are matched with a person by phone, and wait for confirmation.
  package func unconfirmedInvoices(of tags: [Digest], in year: UInt32) async throws
    -> [InvoiceState]
  {
    guard try await ledger.standing().settings.rulesVersion > 1 else { return [] }
    let lists = tags.map { InvoiceContract.matched(tag: $0.bytes, year: year) }
    let names = try await ledger.listed(in: lists)
    let matches = try await ledger.messages(
      InvoicePhoneMatch.self, of: names.map(InvoiceContract.match))
    let values = try await ledger.allValues(
      of: names.map { AssetID(namespace: InvoiceContract.name, key: $0) })
    return try zip(matches, values).compactMap { match, value in
      guard let match, let value, match.confirmer.isEmpty,
        value.subjects ?? RecordSubjects() == match.former
      else { return nil }
      let invoice = try ledger.invoiceState(value.value)
      return !invoice.isAnnulled && invoice.head.after == match.after ? invoice : nil
    }
  }
}
