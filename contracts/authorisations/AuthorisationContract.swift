internal import Cryptography
public import LedgerModel
internal import Wire

/// Who may read whose records, for which purpose and until when; and who did (统一授权).
///
/// Rules U1 to U18 are in docs/spec/26-authorisations.md; README.md lists methods and codes.
public enum AuthorisationContract {
  /// What calls name.
  public static let name = "authorisation"

  public enum Limit {
    /// Records of one use, and that an authorisation names.
    public static let records = 64
    /// How long nodes hand out contents for a use, in milliseconds: a day.
    public static let useMs: UInt64 = 24 * 3_600_000
    /// Longest authorisation, in milliseconds: a year.
    static let termMs: UInt64 = 366 * 24 * 3_600_000
    /// How old the check of an identity may be when somebody consents, in milliseconds.
    static let identityMs: UInt64 = 10 * 60_000
    /// How long a one-time code is good, in milliseconds.
    public static let codeMs: UInt64 = 5 * 60_000
    /// Approvals at a custodian.
    static let levels: UInt32 = 4
    /// A grantor's tags under other index keys than the account's.
    package static let tags: Int = 15
  }

  public static let contract = Contract(
    name,
    methods: [
      issueCode, requestByPerson, approveByPerson,
      acceptByPerson.widened(in: RuleChange.consentTags.since) { (call: AuthorisationAccept) in
        !call.tags.isEmpty
      },
      grant.widened(in: RuleChange.consentTags.since) { (call: AuthorisationGrant) in
        !call.tags.isEmpty
      },
      refuse.withOperator(AuthorisationDecision.self), use, hit, answer,
      revoke.withOperator(AuthorisationDecision.self),
    ],
    codes: [
      cannotOpen, unverified, expired, usedUp, outsideScope, notAsked, unknownCode, otherPerson,
      levelsMissing, notGrantor,
    ] + safeguardCodes,
    assets: [
      .restricted(
        name, value: AuthorisationState.self, permits: permits,
        opens: { value, opening in
          (try? AuthorisationState(strict: value, limit: Limits.valueBytes))?
            .isInForce(atMs: opening.timeMs) ?? false
        }),
      .restricted(
        Records.lists(of: name), value: RecordTotals.self, permits: { $0.asker.isKeeper }),
      .restricted(
        useNamespace, value: AuthorisationUseState.self, permits: permitsUse,
        opens: { value, opening in useState(value)?.opens(opening) ?? false },
        ground: { value in
          useState(value).flatMap { $0.use.authorisation.isEmpty ? nil : $0.use.authorisation }
            .map { asset($0) }
        }),
      .restricted(
        codeNamespace, value: AuthorisationCodeState.self, permits: { $0.asker.isKeeper }),
      hits,
    ],
    messages: [
      DocumentMessage<AuthorisationNews>.self, DocumentMessage<AuthorisationRevocation>.self,
    ])

  static let cannotOpen = Refusal.Code(
    "authorisation.cannot_open",
    "check the record's name, or ask its owner for the right to read it")
  package static let unverified = Refusal.Code(
    "authorisation.unverified",
    "check the person's identity for this authorisation first: it is good for ten minutes")
  static let expired = Refusal.Code(
    "authorisation.expired", "it is not in force, or no longer: ask the person again")
  static let usedUp = Refusal.Code(
    "authorisation.used_up", "it was used as often as the person allowed: ask again")
  static let outsideScope = Refusal.Code(
    "authorisation.outside_scope", "the person did not consent to access to the named record")
  static let notAsked = Refusal.Code(
    "authorisation.not_asked",
    "no access is waiting for these keys: it is already answered, or a day old")
  static let unknownCode = Refusal.Code(
    "authorisation.unknown_code",
    "a code is good for one request within five minutes: ask the person for a new one")
  static let otherPerson = Refusal.Code(
    "authorisation.other_person", "the request has another person's code: ask with a new one")
  static let levelsMissing = Refusal.Code(
    "authorisation.levels_missing", "another reviewer of the custodian must approve it first")
  static let notGrantor = Refusal.Code(
    "authorisation.not_grantor",
    "the registrar of the person's account decides this, or a reviewer of the custodian")

  static let useNamespace = "authorisation.use"

  public static func asset(_ authorisation: String) -> AssetID {
    AssetID(namespace: name, key: authorisation)
  }

  /// The asset that says that a member opens records.
  public static func asset(ofUse name: String) -> AssetID {
    AssetID(namespace: useNamespace, key: name)
  }

  /// U4. Keepers, who asked, and who may use it.
  @Sendable private static func permits(_ question: AssetKind.Question) -> Bool {
    if question.asker.isKeeper { return true }
    guard
      let state = question.value.flatMap({
        try? AuthorisationState(strict: $0, limit: Limits.valueBytes)
      })
    else { return false }
    return [state.facts.grantee, state.facts.custodian, state.registrar]
      .contains(question.asker.organisation)
  }

  /// U4. Who reads, and the owners who are asked for keys.
  @Sendable private static func permitsUse(_ question: AssetKind.Question) -> Bool {
    guard let state = question.value.flatMap(useState) else { return false }
    return state.member == question.asker.id
      || !state.use.authorisation.isEmpty && state.owners.contains(question.asker.id)
  }

  static func useState(_ value: [UInt8]) -> AuthorisationUseState? {
    try? AuthorisationUseState(strict: value, limit: Limits.valueBytes)
  }
}

extension AuthorisationReason {
  /// - Parameters:
  ///   - purpose: Why contents are opened.
  ///   - person: Who does so: a staff number or a desk, not a person's name.
  public init(_ purpose: String, by person: String) {
    self.init()
    self.purpose = purpose
    self.operator = person
  }
}

extension AuthorisationState {
  /// Whether it can be used at a time.
  public func isInForce(atMs time: UInt64) -> Bool { status == .granted && time < facts.expiresMs }
}

extension String {
  /// U1. Nobody takes such a name before its owner does.
  func checkRandomName(_ field: String) throws(Refusal) { try checkHex(field, bytes: 16) }
}

/// The methods that workflows call, with the types of their arguments.
package enum AuthorisationMethods {
  private static let contract = AuthorisationContract.contract

  package static let request = MethodHandle<AuthorisationRequest>(contract, "request")
  package static let approve = MethodHandle<AuthorisationDecision>(contract, "approve")
  package static let accept = MethodHandle<AuthorisationAccept>(contract, "accept")
  package static let grant = MethodHandle<AuthorisationGrant>(contract, "grant")
  package static let refuse = MethodHandle<AuthorisationDecision>(contract, "refuse")
  package static let revoke = MethodHandle<AuthorisationDecision>(contract, "revoke")
  package static let answer = MethodHandle<AuthorisationAnswer>(contract, "answer")
}
