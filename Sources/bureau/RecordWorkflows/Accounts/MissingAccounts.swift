internal import BuiltinContracts
internal import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
internal import Wording

extension Session {
  /// Opens an account unless there is one, even a closed one.
  /// - Parameter region: Without it the account is provisional, like one that a record opened: it
  ///   has the region of the identity number or else the member's, until a registrar corrects it.
  /// - Returns: The account's name, and whether it was missing.
  @discardableResult
  package func openMissingAccount(
    of owner: AccountOwner, name: String?, region: String? = nil, insurance: String = ""
  ) async throws -> (account: String, isNew: Bool) {
    let account = try await account(of: owner)
    guard try await ledger.record(Accounts.asset(account)).record?.isAnnulled ?? true else {
      return (account, false)
    }
    try owner.checkNumber()
    var place = region
    if region == nil, case .person(let number) = owner {
      var clues = PersonClues(
        number: number, name: name, region: String(number.prefix(6)), insurance: insurance)
      let memberRegion = try await member().region
      if !memberRegion.contains(clues.region) { clues.region = memberRegion.code }
      let calls = try await accountOpenings(for: [clues], ledger.blindIndexes(for: identity))
      if let call = calls.first {
        try await submit(Plan(call))
        return (account, true)
      }
      if clues.hasCardNumber { place = clues.region }
    }
    guard let place else { throw Objection.usage("the region code is '\("")': give six digits") }
    try await submit(
      change(accountOf: owner, .open(region: place, insurance: insurance, name: name)))
    return (account, true)
  }
}
