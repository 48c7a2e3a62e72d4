import BuiltinContracts

/// The rules with one guard taken out. The histories must notice each.
enum Canary: CaseIterable {
  /// Reviewers take their step without opening the table.
  case reviewersSkipTable
  /// A claim enters a payment without a confirmed payee.
  case anyPayee
  /// Any sender sends any file as an order.
  case anyOrder
  /// The bank takes a file by hand without rebuilding it.
  case bankSkipsFile
  /// A treasurer's correction takes effect without the bank.
  case treasurerCorrects
  /// Invoices and settlements do not reserve each other.
  case noReservations

  var rules: RuleBook {
    switch self {
    case .reviewersSkipTable, .bankSkipsFile: BuiltinContracts.rules
    case .anyPayee: BuiltinContracts.rules.without(.payeeChecks)
    case .anyOrder: BuiltinContracts.rules.without(.decidedPackets)
    case .treasurerCorrects: BuiltinContracts.rules.without(.bankCorrections)
    case .noReservations: BuiltinContracts.rules.without(.reservations)
    }
  }

  /// Whether reviewers approve despite differences. Otherwise the gate's row
  /// `claim.settlements_differ` refuses a month whose share has no room on its invoice.
  var ignoresDifferences: Bool { self == .noReservations }

  /// What goes wrong without the guard, and the first seed that shows it.
  var expected: (kind: Finding.Kind, seed: UInt64) {
    switch self {
    case .reviewersSkipTable: (.otherPayee, 19)
    case .anyPayee: (.otherPayee, 16)
    case .anyOrder: (.forgedOrder, 5)
    case .bankSkipsFile: (.forgedOrder, 4)
    case .treasurerCorrects: (.paidTwice, 25)
    case .noReservations: (.beyondInvoice, 53)
    }
  }
}
