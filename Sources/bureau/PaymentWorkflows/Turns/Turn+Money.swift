internal import BuiltinContracts
internal import LedgerModel
internal import Wire

// Whose turn it is with a claim or a batch.
extension Turn {
  mutating func note(_ claim: ClaimState, _ viewer: Viewer) {
    guard !claim.head.hasOrigin else {
      fits = ["namePayee": false, "confirmBasis": false, "writeOff": false, "checkDebt": false]
      return
    }
    needs = claim.needs
    due = dueStep(of: claim, viewer)
    fits = ["namePayee": [.assessed, .approved].contains(claim.status)]
  }

  private func dueStep(of claim: ClaimState, _ viewer: Viewer) -> String? {
    let isReviewer = viewer.works(as: AccountContract.reviewer)
    let isHandler = viewer.works(as: AccountContract.handler)
    let reviews =
      isReviewer && !claim.head.hands.contains(viewer.member.id) && !viewer.isAmong(claim.workers)
    // A reviewer's position may have the handler's role too, and is not asked to do its work.
    let handles = isHandler && (claim.head.owner == viewer.member.id || !isReviewer)
    let isStopped = !claim.debt.causes.isEmpty || !claim.overpaid.isEmpty
    switch claim.status {
    case .submitted where handles: return claim.facts.invoices.isEmpty ? "accept" : "grant"
    case .accepted where handles: return claim.facts.invoices.isEmpty ? "assess" : "grant"
    case .assessed where reviews: return "review"
    case .reviewed where claim.isDecided:
      return handles && !viewer.isPostingAutomatic ? "post" : nil
    case .reviewed where reviews:
      return viewer.standing.settings.has(.payeeChecks) ? "decide" : "approve"
    case .approved where isStopped: return reviews ? "annulReview" : nil
    default: break
    }
    if needs.contains(.entry), handles, claim.status != .reviewed { return "enterPayee" }
    // A reviewer of the claim may confirm a later payee, but nobody who made the claim.
    let isMaker = viewer.isAmong(claim.workers.filter { !$0.reviews })
    if needs.contains(.basis), isHandler, !isMaker { return "confirmBasis" }
    guard claim.status == .approved else { return nil }
    if needs.contains(.confirmation) {
      return isReviewer && !isMaker && claim.payee.enteredBy != viewer.member.id ? "namePayee" : nil
    }
    return viewer.works(as: FundContract.treasurer) && needs.isEmpty ? "pay" : nil
  }

  mutating func note(_ batch: FundState, _ viewer: Viewer) {
    let isOwner = batch.head.owner == viewer.member.id
    let isTreasurer = viewer.works(as: FundContract.treasurer)
    let isItsBank = viewer.works(as: FundContract.bank) && viewer.speaks(for: batch.facts.bank)
    let reviews =
      viewer.works(as: AccountContract.reviewer) && !batch.head.hands.contains(viewer.member.id)
      && !viewer.isAmong(batch.workers)
    let isUnordered = [.generated, .accepted, .reviewed, .rechecked, .approved]
      .contains(batch.status)
    fits = [
      "correct": [.ordered, .answered, .reconciled].contains(batch.status),
      "report": batch.status == .ordered, "override": isUnordered,
      "stop": isUnordered || batch.status == .ordered && batch.receivedBy.isEmpty,
      "release": [.returned, .revoked].contains(batch.status) && batch.waiting.count > 0,
      "setTerms": isUnordered && batch.account.isEmpty && isOwner,
    ]
    // The bank corrects its own word. A treasurer who had no part in the batch may propose that.
    bar("correct", unless: isItsBank || isTreasurer && !batch.makers.contains(viewer.member.id))
    bar("report", unless: isItsBank)
    bar("stop", unless: isUnordered ? isTreasurer : isItsBank)
    guard !batch.head.hasOrigin else {
      fits = fits.mapValues { _ in false }
      return
    }
    due =
      switch batch.status {
      case .generated where isTreasurer && isOwner: "accept"
      case .accepted where reviews: "review"
      case .reviewed where reviews: "recheck"
      case .rechecked where reviews: "approve"
      case .approved where isTreasurer && isOwner: "order"
      case .ordered where isItsBank: "report"
      case .answered where isTreasurer && batch.makers.last != viewer.member.id: "reconcile"
      default: nil
      }
  }
}

extension ClaimState {
  /// A month's claims may share one payment, so each of them needs its payee, whichever way its
  /// money goes.
  fileprivate var needs: [Turn.Need] {
    guard [.assessed, .reviewed, .approved].contains(status),
      facts.assessment.grantedFen > 0 || facts.isMonthly
    else { return [] }
    return Turn.Need.allCases.filter { need in
      switch need {
      case .entry: payee.enteredBy.isEmpty
      case .confirmation: !payee.enteredBy.isEmpty && payee.confirmedBy.isEmpty
      case .basis: facts.restsOnName && basisConfirmedBy.isEmpty
      }
    }
  }
}
