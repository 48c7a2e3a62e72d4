package import RecordWorkflows

/// Every kind of record that has workflows around its declared steps.
package enum RecordDomains {
  package static let all: [any RecordDomain.Type] = [
    Accounts.self, Archives.self, Settlements.self, Publications.self, Statements.self, Claims.self,
    Funds.self, Payments.self, Budgets.self,
  ]

  package static func named(_ contract: String) -> (any RecordDomain.Type)? {
    all.first { $0.name == contract }
  }
}
