package import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

// The notices that show a handler or a reviewer the amounts of a claim.

extension Session {
  /// Shows what a review of a claim decides on.
  package func show(_ claim: ClaimState, named name: String, _ decision: Decision) {
    guard decision.basedOn ?? claim.head.version == claim.head.version else { return }
    notify(
      "\(name), version \(claim.head.version): \(Fen(rawValue: claim.grantedFen)) yuan are "
        + "granted of \(Fen(rawValue: claim.facts.askedFen)) requested")
    show(claim.setOffs)
  }

  func show(_ setOffs: [ClaimSetOff]) {
    for debt in setOffs {
      let name = debt.claim.isEmpty ? "\(debt.period)" : debt.claim
      notify("\(Fen(rawValue: debt.fen)) yuan are set off against the debt of \(name)")
    }
  }

  func show(_ notes: [LedgerClientFault]) {
    for note in notes { notify("warning: \("\(note)")") }
  }
}
