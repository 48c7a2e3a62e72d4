internal import BuiltinContracts
internal import LedgerModel

/// E-invoices and paper invoices, as other records name them.
enum Invoices {
  /// - Parameter invoice: Its code and number, as `CODE:NUMBER`.
  static func asset(_ invoice: String) -> AssetID {
    AssetID(namespace: InvoiceContract.name, key: invoice)
  }
}
