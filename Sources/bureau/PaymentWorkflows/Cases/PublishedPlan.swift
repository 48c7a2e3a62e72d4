internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

/// A plan in force, with the newest value of its points (PT1, PT3).
struct PublishedPlan: Sendable {
  /// Leaves room for a value's name, and for a statement's line.
  private static let numberBytes: Int = 40

  let name: String
  let year: UInt32
  let plan: CasePlan
  /// The value in force; `nil` while the plan's own 点值 holds.
  private(set) var published: PlanValue?
  /// The newest value, if it has been withdrawn.
  private(set) var withdrawnValue: String?
  /// The publications that have the names of its values.
  private(set) var values: Named<PublicationState> = []

  var value: Figure { published?.value ?? plan.terms.value }

  /// - Returns: `nil` for a publication of another kind.
  /// - Throws: If the plan is faulty.
  init?(_ name: String, _ facts: PublicationFacts, documents: [[UInt8]], isNew: Bool = false) throws
  {
    guard facts.sort == .plan, let plan = try CasePlan(documents: documents, isNew: isNew) else {
      return nil
    }
    self.name = name
    year = facts.firstDay.year
    self.plan = plan
    let endsWithYear = facts.untilDate == 0 || LedgerDay(facts.untilDate) == .last(of: year)
    guard facts.firstDay == .first(of: year), endsWithYear else {
      throw Objection.usage(
        "the plan holds from \(facts.fromDate) until \(facts.untilDate): a plan for points is of "
          + "one whole year, so give 1 January as its first day, and 31 December or no last day")
    }
    guard name.utf8.count <= 7 + Self.numberBytes, Self.plan(ofValue: name) == name else {
      throw Objection.usage(
        "the plan is named \(name): give it at most \(Self.numberBytes) letters, and no ending "
          + "such as -DZ1, which its values get")
    }
  }

  func valueName(_ number: Int) -> String { "\(name)-DZ\(number)" }

  /// The plan whose value has this name; any other name stays.
  static func plan(ofValue name: String) -> String { name.replacing(/-DZ\d+$/, with: "") }

  /// Reads the plan's values, and takes the newest that was ever approved. Their numbered names
  /// prove that none is missing.
  mutating func readValues(on ledger: RemoteLedger) async throws {
    let atOnce = 16
    while values.count % atOnce == 0, values.count < PlanValue.countMax {
      let names = (1...atOnce).map { valueName(values.count + $0) }
      let states = try await ledger.messages(
        PublicationState.self, of: names.map(Publications.asset))
      let found = zip(names, states.prefix { $0 != nil }.compactMap(\.self))
      values += found.map { ($0, $1) }
      guard states.last ?? nil != nil else { break }
    }
    for (name, state) in values.reversed() where state.status != .proposed {
      if state.status == .inForce, let value = try await PlanValue(name, state, on: ledger),
        value.plan == self.name
      {
        published = value
        return
      }
      guard try await !ledger.wasApproved(name) else {
        withdrawnValue = name
        return
      }
    }
  }
}

/// The plans of one year. No list names them, so the log and the case tables suggest them.
struct PublishedPlans: Sendable {
  let year: UInt32
  private(set) var all: [PublishedPlan] = []
  private let registers: Registers
  private var seen: Set<String> = []

  init(of year: UInt32, on ledger: RemoteLedger) async throws {
    self.year = year
    registers = try await ledger.standing().registers
    try await add(ledger.approvedPublications(), on: ledger)
  }

  /// Adds the named publications that are plans for points in this year, and in force.
  mutating func add(_ names: Set<String>, on ledger: RemoteLedger) async throws {
    let new = names.filter { seen.insert($0).inserted }.sorted()
    for (name, state) in try await ledger.read(PublicationState.self, new.map(Publications.asset))
    where state.facts.sort == .plan && state.status == .inForce && !state.head.hasOrigin
      && state.facts.firstDay.year == year && PublishedPlan.plan(ofValue: name) == name
    {
      let documents = try await ledger.documents(of: Publications.asset(name), state.head)
      // The approval refuses a faulty plan. One from an earlier release has no effect.
      guard var plan = try? PublishedPlan(name, state.facts, documents: documents) else { continue }
      try await plan.readValues(on: ledger)
      all.append(plan)
    }
    all.sort { $0.name < $1.name }
  }

  /// The plans that list an institution. Only the agency that pays it sets its prices.
  func listing(_ institution: String, _ insurance: String) -> [PublishedPlan] {
    all.filter { published in
      published.plan.terms.insurance == insurance && published.plan.institutions[institution] != nil
        && registers.isPayer(of: institution, for: published.name, of: Publications.name)
    }
  }
}

extension Registers {
  /// Whether the agency that pays an institution speaks for a record's name.
  func isPayer(of institution: String, for name: String, of kind: String) -> Bool {
    guard let payer = register("agency", for: institution), let owner = register(kind, for: name)
    else { return false }
    return payer.chain.isEmpty && owner.chain.isEmpty
      && speaks(payer.organisation, for: owner.organisation)
  }
}

extension RemoteLedger {
  /// The names of all publications whose approval the log has.
  func approvedPublications() async throws -> Set<String> {
    var names: Set<String> = []
    try await scan(
      [Publications.asset("").namespace], sinceMs: 0, progress: { _, _ in },
      each: { if $0.operation == "approve" { names.insert($0.asset.key) } })
    return names
  }

  func wasApproved(_ publication: String) async throws -> Bool {
    try await events(of: Publications.asset(publication), since: 0)
      .contains { $0.operation == "approve" }
  }
}
