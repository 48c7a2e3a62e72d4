internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import LedgerModel
internal import Wording
internal import Workflows

struct InvoiceCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "invoice", abstract: "Records, shows, proves and uses e-invoices.",
    subcommands: [
      ImportInvoices.self, ShowInvoice.self, ListInvoices.self, InvoiceTrail.self,
      AuthenticateInvoice.self, VoucherForInvoice.self, WriteInvoiceLayout.self,
      LockInvoice.self, UnlockInvoice.self, PostInvoice.self, UnpostInvoice.self,
      ReportPayment.self, CheckInvoice.self, CompareInvoices.self, TransferPostings.self,
      PrintInvoice.self, ExchangePaper.self, AnnulInvoice.self, AuthoriseInvoice.self,
      RevokeInvoice.self, AttributeInvoice.self, ConfirmPayer.self, SupplyShares.self,
      ShareInvoices.self, RefuseInvoice.self, RequestInvoices.self, DialectCommand.self,
      EnterPapers.self,
    ])
}

/// The two arguments that name an invoice.
struct InvoiceName: ParsableArguments {
  @Argument(help: "The invoice's code (票据代码).")
  var code: String

  @Argument(help: "The invoice's number (票据号码).")
  var number: String

  var text: String { "\(code) \(number)" }
  var value: InvoiceNumber { (code, number) }

  var asset: AssetID { InvoiceContract.asset(code: code, number: number) }
}

/// The value of --amount.
func fen(_ amount: String) throws -> Int64 {
  guard let fen = Fen(yuan: amount) else {
    throw Failure.usage("--amount is '\(amount)': use yuan with at most two decimals")
  }
  return fen.rawValue
}
