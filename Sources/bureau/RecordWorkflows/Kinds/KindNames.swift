package import BuiltinContracts
internal import LedgerClient
internal import LedgerModel

// The kinds to which invoices, settlements and accounts refer by name. Their imports and steps are
// in PaymentWorkflows, because those lead to the gate.

package enum Claims: NamedKind {
  package static let contract: Contract = ClaimContract.contract
  /// Schema 60: the application and its evidence.
  package static let contentSchema: UInt32? = 60
}

/// Batches of payments.
package enum Funds: NamedKind {
  package static let contract: Contract = FundContract.contract
  /// Schema 50: the payee table, with names and accounts.
  package static let payeeTable: UInt32 = FundContract.tableSchema
  package static let contentSchema: UInt32? = payeeTable
}

/// Only the methods of batches change payments, so this kind is for reading.
package enum Payments: NamedKind {
  package static let contract: Contract = Funds.contract.reading("payment")
}

/// Only the methods of batches change budgets, so this kind is for reading.
package enum Budgets: NamedKind {
  package static let contract: Contract = Funds.contract.reading("budget")
}

package enum Statements: NamedKind {
  package static let contract: Contract = StatementContract.contract
  /// Schema 40: the complete table.
  package static let contentSchema: UInt32? = 40
}

/// Policies, catalogues, code lists and plans.
package enum Publications: NamedKind {
  package static let contract: Contract = PublicationContract.contract

  /// `NAME/CODE` stands for one code of a publication.
  package static func key(printedAs text: String) -> String {
    let key = text.trimmingPrefix("\(asset("").namespace)/")
    let name = key.prefix { $0 != "/" }
    return RecordNumber.name(writtenAs: String(name)) + key.dropFirst(name.count)
  }
}

extension Contract {
  /// Declares a further kind that this contract keeps: its records and lists, without methods.
  fileprivate func reading(_ kind: String) -> Contract {
    Contract(
      kind, methods: [], assets: assets.filter { $0.namespace.split(separator: ".")[0] == kind })
  }
}
