internal import LedgerModel
internal import Wire

// CL11. Only the patient changes an application. A handler's update adds papers to it.

extension Method {
  /// `update`, after which a claim that was made from an application still has that application.
  /// It keeps its payee too, unless it names further invoices.
  var keepingApplication: Method {
    amended(in: RuleChange.persons.since, ClaimSubmit.self) {
      (call, scope, update) throws(Refusal) in
      let asset = ClaimContract.asset(call.draft.name)
      let before = scope.value(of: asset, as: ClaimState.self)
      try update(&scope)
      // Invoices bound the amount, and no institution's claim has any.
      if scope.has(.keptApplications), let facts = before?.facts, !facts.application.isEmpty,
        !facts.invoices.isEmpty, call.facts.invoices.isEmpty
      {
        throw Refusal(
          ClaimContract.noBasis, field: "facts.invoices", value: "none for \(facts.application)")
      }
      guard scope.has(.persons), let before, let application = before.head.contents.first,
        !before.facts.application.isEmpty, !scope.subjects(of: asset).elements.isEmpty
      else { return }
      let head = try scope.record(call.draft.name, of: ClaimContract.claims).1.head
      // Only the owner has a key of the application.
      guard head.owner == before.head.owner else {
        throw Refusal(Records.notOwner, field: "draft.owner", value: head.owner)
      }
      let further = head.contents.filter { $0.fingerprint != application.fingerprint }
      // A copy is adopted by one call.
      guard further.count < Limits.attachmentsPerCall else {
        throw Refusal(.tooLarge, field: "draft.contents", value: "\(further.count) contents")
      }
      let keepsPayee =
        before.hasPayee && !call.facts.invoices.isEmpty
        && call.facts.invoices.allSatisfy(before.facts.invoices.contains)
      var payee = before.payee
      // The person who confirmed it may be the maker of this update.
      if scope.needsOutsiders { payee.confirmedBy = "" }
      try scope.revise(asset) { (claim: inout ClaimState) in
        claim.facts.application = before.facts.application
        claim.head.contents = [application] + further
        if keepsPayee { claim.payee = payee }
      }
    }
  }
}
