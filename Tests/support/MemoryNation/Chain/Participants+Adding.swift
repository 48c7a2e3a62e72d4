import BuiltinContracts
import Foundation
import LedgerModel
import NetworkLayout

extension Participants {
  /// Adds a member. A new organisation comes with its governor.
  mutating func add(_ id: String, of organisation: String, roles: [String]) throws {
    members.append(
      try decoded([
        "id": id, "organisation": organisation, "roles": roles, "region": "",
        "indexKey": roles.contains(InvoiceContract.issuer),
      ]))
    guard !organisations.contains(where: { $0.id == organisation }) else { return }
    organisations.append(try decoded(["id": organisation, "name": organisation, "region": ""]))
    try add("\(organisation)-governor", of: organisation, roles: [Governance.governor])
  }
}

func decoded<Value: Decodable>(_ object: [String: Any]) throws -> Value {
  try JSONDecoder().decode(Value.self, from: JSONSerialization.data(withJSONObject: object))
}
