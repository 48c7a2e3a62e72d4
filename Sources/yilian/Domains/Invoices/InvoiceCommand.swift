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

/// The arguments that name an invoice: CODE NUMBER, or CODE:NUMBER as pages and proofs print it.
struct InvoiceName: ParsableArguments {
  @Argument(help: "The invoice's code (票据代码).")
  var code: String

  @Argument(help: "The invoice's number (票据号码), unless the first argument is CODE:NUMBER.")
  var number: String = ""

  mutating func validate() throws {
    guard number.isEmpty else { return }
    guard let parts = Self.parts(of: code) else {
      throw ValidationError("'\(code)' lacks the invoice's number: write CODE:NUMBER.")
    }
    (code, number) = parts
  }

  static func parts(of key: String) -> InvoiceNumber? {
    let parts = key.trimmingPrefix("\(InvoiceContract.name)/").split(separator: ":")
    return parts.count == 2 ? (String(parts[0]), String(parts[1])) : nil
  }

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
