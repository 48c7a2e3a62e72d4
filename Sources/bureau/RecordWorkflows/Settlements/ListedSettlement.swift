package import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import Wording

/// A settlement on the ledger, with what all funds paid of it (基金支付总额).
///
/// Its facts have the pooled fund and "others". Those are the other funds, and also what the
/// institution bears and what family accounts paid. Only its sealed message tells them apart.
package struct ListedSettlement {
  package let asset: AssetID
  package let state: SettlementState
  /// The bounds of what all funds paid: the pooled share with none, and with all, of the "others".
  /// They are equal once the message is read.
  package private(set) var fund: ClosedRange<Int64>

  package init(_ asset: AssetID, _ state: SettlementState) {
    self.asset = asset
    self.state = state
    let pooledFen = state.facts.pooledFen
    let withOthersFen = pooledFen &+ state.facts.otherFen
    fund = min(pooledFen, withOthersFen)...max(pooledFen, withOthersFen)
  }

  /// The settlement's number, without its region code.
  var number: String { String(asset.key.split(separator: ":").last ?? "") }

  /// Takes the funds' sum of a message that has the facts of the record.
  fileprivate mutating func take(_ file: [UInt8]) {
    guard let shares = Settlement(file: file)?.shares,
      shares.total?.rawValue == state.facts.totalFen,
      let sum = shares.fund?.rawValue
    else { return }
    fund = sum...sum
  }
}

extension Session {
  /// Opens the chosen settlements that the member may read, and takes their funds' sums. The
  /// ledger records that, as it does every opening.
  package func readFunds(
    of settlements: inout [ListedSettlement], for purpose: String = "settlement reconcile",
    where isNeeded: (ListedSettlement) -> Bool
  ) async throws {
    let readable = settlements.indices.filter {
      isNeeded(settlements[$0])
        && !settlements[$0].state.head.contents(readableBy: identity.member).isEmpty
    }
    do {
      for positions in readable.chunks(of: AuthorisationContract.Limit.records) {
        let use = try await open(
          positions.map { settlements[$0].asset }, for: purpose, by: nil)
        var unread = positions[...]
        try await contents(of: positions.map { settlements[$0].asset }, under: use) { _, file in
          settlements[unread.removeFirst()].take(file)
        }
      }
    } catch  where !error.isOutage {
      notify("the settlements could not be opened: \(String(describing: error))")
    }
  }
}
