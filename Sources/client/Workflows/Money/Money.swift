package import BuiltinContracts
package import LedgerClient
package import LedgerModel
internal import Wording

package enum Statements: RecordDomain {
  package static let contract = StatementContract.contract
  package static let recorder = "insurance"
  /// Schema 40: the complete table.
  package static let contentSchema: UInt32? = 40
  package static let partyLists = [
    PartyLists(party: "recipient", isByInsurance: false, period: .day)
  ]
}

package enum Claims: RecordDomain {
  package static let contract = ClaimContract.contract
  package static let recorder = "insurance"
  /// Schema 60: the application and its evidence.
  package static let contentSchema: UInt32? = 60
  package static let partyLists = [
    PartyLists(party: "agency", isByInsurance: true, period: .day),
    PartyLists(party: "institution", isByInsurance: true, period: .year),
  ]
}

/// Batches of payments.
package enum Funds: RecordDomain {
  package static let contract = FundContract.contract
  package static let recorder = "treasurer"
  /// Schema 50: the payee table, with names and accounts.
  package static let payeeTable: UInt32 = 50
  package static let contentSchema: UInt32? = payeeTable
  package static let partyLists = [PartyLists(party: "bank", isByInsurance: true, period: .day)]
}

/// Only the methods of batches change payments, so this kind is for reading.
package enum Payments: RecordDomain {
  package static let contract = Funds.contract.reading("payment")
  package static let recorder = Funds.recorder
  package static let partyLists = [
    PartyLists(party: "batch", isByInsurance: false, period: .record),
    PartyLists(party: "institution", isByInsurance: false, period: .year),
  ]

  package static func list(ofRecord name: String, on ledger: RemoteLedger) async throws -> AssetID?
  {
    guard let batch = try await ledger.record(Funds.asset(name)).record as? FundState else {
      throw RecordFault(reason: "there is no batch \(name)")
    }
    return FundContract.payments(of: name, bank: batch.facts.bank)
  }
}

/// For reading, as payments are.
package enum Budgets: RecordDomain {
  package static let contract = Funds.contract.reading("budget")
  package static let recorder = Funds.recorder
}

extension Contract {
  /// Declares a further kind that this contract keeps: its records and lists, without methods.
  fileprivate func reading(_ kind: String) -> Contract {
    Contract(
      kind, methods: [], assets: assets.filter { $0.namespace.split(separator: ".")[0] == kind })
  }
}

extension String {
  /// The place with which a record's name begins.
  var placeOfRecord: String { String(prefix { $0 != ":" }) }

  /// A record's name, from a number that may lack its place.
  package func inPlace(of other: String) -> String {
    contains(":") ? self : "\(other.placeOfRecord):\(self)"
  }
}
