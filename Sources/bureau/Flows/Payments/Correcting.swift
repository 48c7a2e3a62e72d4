internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Workflows

extension Rule {
  /// A stopped payment or a debt. It stays on the list until the ledger shows its end.
  static let corrections: Rule = Rule(
    name: "corrections", role: .clerk, retries: true, isAutomatic: { _ in true },
    isDue: { _, _ in true }, perform: { try await $0.checkEnded($1) },
    decline: { try await $0.checkEnded($1) })
}

extension FlowContext {
  /// Follows debts, and under older rules the records whose end the contract tells no claim.
  var correcting: Follower {
    let kinds: Set = [
      Claims.name, ClaimContract.debtors, InvoiceContract.name, Settlements.name,
      SettlementContract.betweenLists,
    ]
    let steps: Set = [
      "debt", "overpaid", "paid", "unpaid", "recovery", "setOff", "checkDebt", "leave",
    ]
    let ends: Set = ["reverse", "unsettle", "void", "revoke", "refund", "annul"]
    let isTold = ledger.genesis.settings.has(.lateFacts)
    return follower(Rule.corrections.name, of: kinds) { events in
      let changed = events.withoutOpenings.filter { entry in
        let event = entry.event
        guard [InvoiceContract.name, Settlements.name].contains(event.asset.namespace) else {
          return steps.contains(event.operation)
            || todos[Job(.corrections, [event.asset]).id] != nil
        }
        if ends.contains(event.operation) { return true }
        if todos[Job(.corrections, [event.asset]).id] != nil { return true }
        return !isTold && event.sequence > 0 && ["receive", "deposit"].contains(event.operation)
      }.assets
      let waiting = changed.filter { todos[Job(.corrections, [$0]).id] != nil }
      var seen: Set<AssetID> = []
      for asset in try await waiting + session.corrected(by: session.visible(changed).values)
      where seen.insert(asset).inserted {
        do {
          try await follow(Job(.corrections, [asset]))
        } catch let obstacle as Obstacle where obstacle == .todosFull {
          // The ledger's list of debts has it, and later events must not wait.
        }
      }
    }
  }

  /// Follows the bank's later words. With its own place in the log, it also finds those that an
  /// earlier release has passed.
  var followingBankWords: Follower {
    follower("bank-words", of: [Payments.name]) { events in
      let changed = events.filter {
        ["correct", "defer"].contains($0.event.operation)
          || todos[Job(.corrections, [$0.event.asset]).id] != nil
      }
      for payment in changed.assets { try await follow(Job(.corrections, [payment])) }
    }
  }

  fileprivate func checkEnded(_ job: Job) async throws {
    for asset in job.assets {
      if let cause = try await session.openCorrection(of: asset) { throw cause }
    }
  }
}
