internal import LedgerModel
internal import Wire

/// Publications (公布件) of an authority, for everybody: policies, catalogues, codes, rules, styles.
///
/// Rules P1 to P8 are in docs/spec/28-publications.md; README.md lists methods, roles and codes.
public enum PublicationContract {
  /// What calls name.
  public static let name = "publication"
  /// Publishes for its authority.
  public static let publisher = "publisher"

  static let publications = RecordKind<PublicationState>(
    name: name, isPublic: true, date: { $0.facts.fromDate }, isInForce: { $0.status == .inForce },
    sums: [])

  private static let proposalsSince: UInt64 = RuleChange.approvedPublications.since

  public static let contract = Contract(
    name,
    methods: [
      publications.put(
        PublicationPut.self, by: publisher, to: .inForce,
        beginning: { $0.sort.isFixed ? .proposed : .inForce },
        effect: { proposeNew($0, &$1, &$2) }, check: check),
      approve.since(
        .approvedPublications,
        replacing: publications.step(
          "approve", by: .role(publisher), [.proposed], to: .inForce, needsAnother: true)),
      publications.update(
        PublicationPut.self, by: publisher, in: [.proposed, .inForce],
        if: { publication, facts throws(Refusal) in
          try publication.checkChangeable()
          guard facts.sort == publication.facts.sort else {
            throw Refusal(otherSort, field: "facts.sort", value: "\(publication.facts.sort)")
          }
        }, check: check
      ).amended(in: proposalsSince, PublicationPut.self, perform: proposeUpdate),
      setItems.withOperator(PublicationSetItems.self) { (call, scope) throws(Refusal) in
        try scope.revisePersons(of: call.record, publications) { persons, scope in
          scope.add(call.operator, to: &persons, for: RecordPerson.steps)
        }
      }.widened(in: RuleChange.benefits.since) { (call: PublicationSetItems) in
        call.items.contains { $0.term.isScheme || $0.hasSources }
      }.widened(in: RuleChange.cityPolicies.since) { (call: PublicationSetItems) in
        call.items.contains(where: \.term.needsFourthRules)
      },
      publications.step(
        "withdraw", by: .role(publisher), [.proposed, .inForce], to: .withdrawn,
        effect: { _, publication, _ in publication.clearProposal() }
      ).amended(in: proposalsSince, RecordStep.self, perform: proposeWithdrawal),
      publications.adopt,
      discard.since(proposalsSince),
    ],
    codes: [overlaps, fixed, otherSort, noProposal],
    assets: publications.assets + [
      .open(items, value: PublicationItemState.self), .open(received, value: RecordTotals.self),
    ],
    registers: [(name, publisher)],
    messages: [
      RecordMessage<PolicyShare>.self, DocumentMessage<PolicyQuery>.self,
      RecordMessage<CatalogueShare>.self, ItemsMessage.self, DocumentMessage<CatalogueQuery>.self,
    ])

  static let overlaps = Refusal.Code(
    "publication.overlaps", "a later term of the code begins within this one: end it before")
  static let fixed = Refusal.Code(
    "publication.fixed", "an approved rule or plan does not change: publish a new one")

  static let otherSort = Refusal.Code(
    "publication.other_sort", "a publication cannot change its sort: publish a new one")

  /// P1. Title and days are well formed.
  @Sendable static func check(_ facts: PublicationFacts) throws(Refusal) {
    if case .UNRECOGNIZED(let number) = facts.sort {
      throw Refusal(Records.malformed, field: "facts.sort", value: "\(number)")
    }
    try facts.title.checkText("facts.title")
    if !facts.document.isEmpty { try facts.document.checkText("facts.document") }
    if facts.published != 0 { try facts.published.checkDate("facts.published") }
    try facts.fromDate.checkPeriod(until: facts.untilDate, "facts")
  }
}

extension PublicationState.Status: RecordStatus {}
extension PublicationState: Recorded {}
extension PublicationSetItems: LateOperator {}
extension PublicationPut: Recording {}

extension PublicationFacts.Sort {
  /// P3. Rules and plans are approved by another member, and then stay as they are.
  fileprivate var isFixed: Bool { self == .rule || self == .plan }
}

extension PublicationState {
  func checkChangeable() throws(Refusal) {
    guard status == .proposed || !facts.sort.isFixed else {
      throw Refusal(PublicationContract.fixed, field: "sort", value: "\(facts.sort)")
    }
  }
}

/// The methods that workflows call, with the types of their arguments.
package enum PublicationMethods {
  private static let contract = PublicationContract.contract

  package static let setItems = MethodHandle<PublicationSetItems>(contract, "setItems")
}
