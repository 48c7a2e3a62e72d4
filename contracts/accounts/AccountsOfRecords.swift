internal import Cryptography
internal import LedgerModel
internal import Wire

// Accounts that a person's first record opens. A record knows less than a registrar: an invoice
// has no kind of insurance, and its region is the hospital's.

extension AccountContract {
  /// Opens a missing account, or gives one the profile and the kind of insurance that it lacks.
  static let openForRecord: Method = accounts.put(
    AccountOpen.self, named: "openForRecord", by: registrar, to: .open,
    effect: { _, account, _ in account.fromRecord = true }, check: check
  ).amendingOpenAccounts { (call, account, scope) throws(Refusal) in
    if account.head.contents.isEmpty, !call.draft.contents.isEmpty {
      try scope.setContents(of: &account.head, from: call.draft, isPublic: false)
    }
    if account.fromRecord, account.facts.insurance.isEmpty, !call.facts.insurance.isEmpty {
      account.facts.insurance = call.facts.insurance
      account.facts.place = call.facts.place
    }
  }.since(2)
}

extension Method {
  /// `open`, whose word replaces what a record said.
  var replacingWhatRecordsSaid: Method {
    amendingOpenAccounts { (call, account, scope) throws(Refusal) in
      guard account.fromRecord else { return }
      account.fromRecord = false
      account.facts.type = call.facts.type
      // Region and insurance follow an enrolment.
      if !account.standings.contains(where: { $0.kind == .enrolment && $0.status == .inForce }) {
        account.facts.place = call.facts.place
        if !call.facts.insurance.isEmpty { account.facts.insurance = call.facts.insurance }
      }
      let known = account.head.contents.map(\.commitment)
      guard call.draft.contents.contains(where: { !known.contains($0.commitment) }) else { return }
      try scope.setContents(of: &account.head, from: call.draft, isPublic: false)
    }
  }

  /// Lets a method that opens accounts change one that is open. The method's own checks come
  /// first, and its refusal stands if `change` changes nothing.
  fileprivate func amendingOpenAccounts(
    _ change:
      @escaping @Sendable (AccountOpen, inout AccountState, CallScope) throws(Refusal) ->
      Void
  ) -> Method {
    amended(in: 2, AccountOpen.self) { [name] (call, scope, open) throws(Refusal) in
      do throws(Refusal) { try open(&scope) } catch {
        guard [Records.duplicate, Records.conflict].contains(error.code),
          let (asset, before) = try? scope.ownAccount(call.draft.name)
        else { throw error }
        var account = before
        try change(call, &account, scope)
        guard account != before else { throw error }
        account.head.pass(through: scope.caller.id)
        // The tag of the name goes with the profile, and is for few.
        var details = call
        details.draft.clearSubjects()
        try scope.write(
          account, of: AccountContract.accounts, at: asset, name, details: details,
          subjects: account.head.contents == before.head.contents ? nil : call.draft.subjects)
      }
    }
  }
}

extension AccountMethods {
  package static let openForRecord: MethodHandle<AccountOpen> = MethodHandle(
    AccountContract.contract, "openForRecord")
}
