public import Wire

/// A rule that refuses something that honest users may do on purpose. So each chain chooses it.
///
/// - Source: docs/spec/06-registry.md, rule G6.
public enum Safeguard: String, CaseIterable, Sendable {
  /// Only payees that two members confirmed are paid, from an account that was reviewed.
  case payees
  /// An organisation's consent needs its own levels of approval, and names its records.
  case custodians
  /// Owners accept the consents of named registrars only, and no registrar grants to itself.
  case registrars
  /// Every packet of a record needs a ground or a consent, and a use has its consent's purpose.
  case grounds
  /// The right to look up one record is no right to list them.
  case listing
  /// An application or consent rests only on an identity check in which the patient took part.
  case patients
  /// Each step that needs two people names its person by a staff number.
  case staff
  /// A claim on invoices needs an enrolment that the ledger knows.
  case enrolments
  /// A figure that decides money needs a second person: a policy, a catalogue, a payee, an entry.
  case authors

  /// The first version of the rules that has it.
  package var since: UInt64 {
    switch self {
    case .payees, .custodians, .registrars, .grounds, .listing: 2
    case .patients, .staff, .enrolments: 3
    case .authors: 4
    }
  }

  /// The safeguards that a version of the rules has.
  package static func all(in rules: UInt64) -> [Safeguard] { allCases.filter { $0.since <= rules } }
}

/// The safeguards that a chain has turned on, and what its custodians require.
public struct Safeguards: Hashable, Sendable {
  /// Most organisations whose registrars one custodian names.
  private static let registrarsMax: Int = 64
  /// Most approvals before a custodian's consent.
  private static let levelsMax: UInt32 = 4

  /// In the order of their declaration.
  public private(set) var enabled: [Safeguard] = []
  /// In the order in which they were first named.
  public private(set) var custodians: [WireCustodian] = []

  /// All are off.
  public init() {}

  /// Whether a safeguard is on.
  public func contains(_ safeguard: Safeguard) -> Bool { enabled.contains(safeguard) }

  /// The fewest approvals before an organisation's consent, under `custodians`.
  public func levels(of organisation: String) -> UInt32 {
    max(1, custodian(organisation)?.levels ?? 0)
  }

  /// The organisations whose registered consents an owner accepts, under `registrars`.
  public func registrars(of organisation: String) -> [String] {
    [organisation] + (custodian(organisation)?.registrars ?? [])
  }

  init(_ wire: WireSettings) throws(ModelFault) {
    if let name = wire.lifted.first {
      throw .invalid(field: "settings.lifted", value: name, remedy: "leave the safeguard out")
    }
    guard wire.rulesVersion >= wire.rulesNeeded else {
      throw .invalid(
        field: "settings.rules_version", value: "\(wire.rulesVersion)",
        remedy: "safeguards, providers and trials need protocol version 2")
    }
    self = try Safeguards().changed(by: wire, under: wire.rulesVersion)
  }

  func changed(by change: WireSettings, under rules: UInt64) throws(ModelFault) -> Safeguards {
    // A later safeguard is an unknown name. Version 1 refuses the field itself, in `init`.
    let known = Safeguard.all(in: max(rules, 2))
    let added = try Self.named(change.safeguards, among: known, field: "safeguards")
    let lifted = try Self.named(change.lifted, among: known, field: "lifted")
    if let both = added.first(where: lifted.contains) {
      throw .invalid(
        field: "settings.lifted", value: both.rawValue, remedy: "turn it either on or off")
    }
    var next = self
    next.enabled = Safeguard.allCases.filter { (enabled + added).contains($0) }
    next.enabled.removeAll(where: lifted.contains)
    for custodian in change.custodians { try next.set(custodian) }
    return next
  }

  func write(to wire: inout WireSettings) {
    wire.safeguards = enabled.map(\.rawValue)
    wire.custodians = custodians
  }

  private func custodian(_ organisation: String) -> WireCustodian? {
    custodians.first { $0.organisation.utf8.elementsEqual(organisation.utf8) }
  }

  private mutating func set(_ custodian: WireCustodian) throws(ModelFault) {
    for name in [custodian.organisation] + custodian.registrars
    where !(1...Limits.nameBytes ~= name.utf8.count) || !name.utf8.allSatisfy({ $0 < 0x7F }) {
      throw .invalid(field: "settings.custodians", value: name, remedy: "name an organisation")
    }
    guard custodian.levels <= Self.levelsMax else {
      throw .invalid(
        field: "settings.custodians.levels", value: "\(custodian.levels)",
        remedy: "use 1 to \(Self.levelsMax)")
    }
    if let index = custodians.firstIndex(where: { $0.organisation == custodian.organisation }) {
      custodians[index] = custodian
    } else {
      custodians.append(custodian)
    }
    // All of them must fit the value of one asset.
    let names = custodians.reduce(0) { $0 + 1 + $1.registrars.count }
    guard custodian.registrars.count <= Self.registrarsMax, names <= 2 * Roster.organisationsMax
    else {
      throw .invalid(
        field: "settings.custodians.registrars", value: "\(custodian.registrars.count)",
        remedy: "name at most \(Self.registrarsMax), and \(2 * Roster.organisationsMax) in all")
    }
  }

  private static func named(
    _ names: [String], among known: [Safeguard], field: String
  ) throws(ModelFault) -> [Safeguard] {
    if let other = names.first(where: { !known.map(\.rawValue).contains($0) }) {
      throw .invalid(
        field: "settings.\(field)", value: other,
        remedy: "use \(known.map(\.rawValue).joined(separator: ", "))")
    }
    return names.compactMap(Safeguard.init)
  }
}

extension WireSettings {
  /// The first version of the rules that knows all its fields.
  package var rulesNeeded: UInt64 {
    providers.contains(where: \.liveFace) ? 3 : namesSafeguards ? 2 : 1
  }

  /// Whether it has a field that version 1 of the rules does not know.
  public var namesSafeguards: Bool {
    !safeguards.isEmpty || !lifted.isEmpty || !custodians.isEmpty || trial || !providers.isEmpty
  }
}
