package import BuiltinContracts
package import ChainWorkflows

// The days and months of records, which their schemas have as plain numbers.

extension ClaimFacts {
  package var day: LedgerDay { LedgerDay(date) }
  package var periodMonth: LedgerMonth { LedgerMonth(period) }
}

extension ClaimBill {
  package var careDay: LedgerDay { LedgerDay(careDate) }
}

extension FundFacts {
  package var day: LedgerDay { LedgerDay(date) }
}

extension FundPayment {
  package var day: LedgerDay { LedgerDay(date) }
}

extension InvoiceFacts {
  package var issueDay: LedgerDay { LedgerDay(issueDate) }
}

extension PublicationFacts {
  package var firstDay: LedgerDay { LedgerDay(fromDate) }
}

extension SettlementFacts {
  package var day: LedgerDay { LedgerDay(date) }
}

extension StatementFacts {
  package var day: LedgerDay { LedgerDay(date) }
  package var periodMonth: LedgerMonth { LedgerMonth(period) }
}
