internal import LedgerModel
internal import Wire

/// Accounts (数字账户) of persons and units: who they are, and what authorities say of them.
///
/// Rules A1 to A6 are in docs/spec/29-accounts.md; README.md lists methods, roles and codes.
public enum AccountContract {
  /// What calls name.
  public static let name = "account"
  /// Opens accounts and checks identities.
  public static let registrar = "registrar"
  /// Sets standings.
  public static let handler = "handler"
  /// Confirms them.
  public static let reviewer = "reviewer"
  /// The kind of registers that say who sets which standing: `KIND:PLACE`, such as `black:460100`.
  static let standing = "standing"

  static let accounts = RecordKind<AccountState>(
    name: name, naming: .tag { $0.facts.place }, date: { _ in 0 }, isInForce: { _ in false },
    sums: [], isListed: false)

  public static let contract = Contract(
    name,
    methods: [
      accounts.put(
        AccountOpen.self, named: "open", by: registrar, to: .open, again: [.closed], check: check
      ).replacingWhatRecordsSaid, openForRecord,
      addTag, endTag, checkAtCounter, setOrCorrectStanding.proposingEntry,
      confirmAnyStanding.confirmingEntry, endStandingAndChange.endingEntry,
      moveEnrolment.confirmingEntry,
      accounts.attach(by: registrar, in: [.open], newestCounts: true),
      accounts.step(
        "close", by: .role(registrar), [.open], to: .closed,
        besides: { _, account, _ in account.tags.map { tagged($0.tag) } }, effect: close),
      accounts.annul(
        besides: { _, account, _ in
          account.tags.map { tagged($0.tag) } + account.standings.flatMap(lists(of:))
        }, effect: empty),
      shareStanding, recordCheck,
      adoptFiling,
    ],
    codes: [
      tagTaken, standingsFull, enrolled, changedThisMonth, otherList, unknownStanding, notProposed,
      standingOpen, otherPlace,
    ] + checkCodes,
    assets: accounts.assets + [
      .restricted(tags, value: AccountTagged.self, permits: { $0.asker.isKeeper }),
      .restricted(listed, value: RecordTotals.self, permits: { $0.asker.isKeeper }),
      .restricted(sharedNamespace, value: AccountShared.self, permits: { $0.asker.isKeeper }),
      checks,
    ],
    registers: [(name, registrar), (standing, handler)],
    messages: [DocumentMessage<StandingShare>.self])

  static let tagTaken = Refusal.Code(
    "account.tag_taken", "another account has this tag: end it there first")
  static let standingsFull = Refusal.Code(
    "account.standings_full", "the account has 16 of this kind: end one first")
  static let enrolled = Refusal.Code(
    "account.enrolled", "the person is enrolled in this insurance: use 'moveEnrolment'")
  static let changedThisMonth = Refusal.Code(
    "account.changed_this_month", "an institution is chosen once a month: choose again next month")
  static let otherList = Refusal.Code(
    "account.other_list",
    "an account cannot be on both the black and the white list: end the other entry first")
  static let unknownStanding = Refusal.Code(
    "account.unknown_standing", "the account has no status entry of this kind, number and status")
  static let notProposed = Refusal.Code(
    "account.not_proposed", "the new region must propose its enrolment first: 'setStanding'")
  static let standingOpen = Refusal.Code(
    "account.standing_open", "end the named status entry first")

  /// A1.
  @Sendable static func check(_ facts: AccountFacts) throws(Refusal) {
    if case .UNRECOGNIZED(let number) = facts.type {
      throw Refusal(Records.malformed, field: "facts.type", value: "\(number)")
    }
    if !facts.insurance.isEmpty {
      try facts.insurance.checkElement("facts.insurance", atMost: Records.Limit.codeBytes)
    }
  }

  /// A7. An account that the wrong registrar opened ends with all that is in it.
  @Sendable private static func empty(
    _ call: RecordAnnul, _ account: inout AccountState, _ scope: inout CallScope
  ) throws(Refusal) {
    for standing in account.standings where standing.status == .inForce {
      try scope.list(standing, of: call.record, by: -1)
    }
    account.standings = []
    account.changes = []
    try close(RecordStep(), &account, &scope)
  }

  /// A6. What is open keeps an account open; its tags are free again.
  @Sendable private static func close(
    _ call: RecordStep, _ account: inout AccountState, _ scope: inout CallScope
  ) throws(Refusal) {
    if let open = account.standings.first(where: { $0.status != .ended }) {
      throw Refusal(standingOpen, field: "standing", value: "\(open.kind) \(open.number)")
    }
    for tag in account.tags {
      try scope.append(to: tagged(tag.tag), "close", value: AccountTagged(), details: tag)
    }
    account.tags = []
  }
}

extension AccountState.Status: RecordStatus {}
extension AccountState: Recorded {}
extension AccountOpen: Recording {}

/// The methods that workflows call, with the types of their arguments.
package enum AccountMethods {
  private static let contract = AccountContract.contract

  package static let open = MethodHandle<AccountOpen>(contract, "open")
  package static let close = MethodHandle<RecordStep>(contract, "close")
  package static let checkIdentity = MethodHandle<AccountCheckIdentity>(contract, "checkIdentity")
  package static let addTag = MethodHandle<AccountChangeTag>(contract, "addTag")
  package static let endTag = MethodHandle<AccountChangeTag>(contract, "endTag")
  package static let setStanding = MethodHandle<AccountSetStanding>(contract, "setStanding")
  package static let confirmStanding = MethodHandle<AccountStandingStep>(
    contract, "confirmStanding")
  package static let endStanding = MethodHandle<AccountStandingStep>(contract, "endStanding")
  package static let moveEnrolment = MethodHandle<AccountStandingStep>(contract, "moveEnrolment")
  package static let shareStanding = MethodHandle<AccountShareStanding>(contract, "shareStanding")
}
