internal import Cryptography
public import Wire

/// The services whose signed identity checks count on a chain.
///
/// - Source: docs/spec/29-accounts.md, rule A8.
public struct Providers: Hashable, Sendable {
  /// Most providers of one chain: the settings are read for every block.
  private static let countMax: Int = 16

  /// In the order in which they were first registered.
  public private(set) var records: [WireProvider] = []
  /// Whether the genesis document says that the chain is a trial. No decision changes that.
  public private(set) var isTrial: Bool = false

  /// No provider, on a chain that is no trial.
  public init() {}

  /// The provider that is registered under a name.
  public subscript(name: String) -> WireProvider? {
    records.first { $0.name.utf8.elementsEqual(name.utf8) }
  }

  init(_ wire: WireSettings) throws(ModelFault) {
    isTrial = wire.trial
    for record in wire.providers { try set(record) }
  }

  func changed(by change: WireSettings) throws(ModelFault) -> Providers {
    guard !change.trial else {
      throw .invalid(
        field: "settings.trial", value: "true",
        remedy: "only a genesis document makes a chain a trial")
    }
    var next = self
    for record in change.providers {
      if record.signingKey.isEmpty {
        try next.withdraw(record.name)
      } else {
        try next.set(record)
      }
    }
    return next
  }

  func write(to wire: inout WireSettings) {
    wire.trial = isTrial
    wire.providers = records
  }

  private mutating func set(_ record: WireProvider) throws(ModelFault) {
    _ = try record.name.checkedName(field: "settings.providers.name")
    guard let suite = SuiteID(name: record.suite)?.suite else {
      throw .invalid(
        field: "settings.providers.suite", value: record.suite, remedy: "use sm, intl or nist")
    }
    guard (try? suite.publicKey(record.signingKey.octets, use: .signing)) != nil else {
      throw .invalid(
        field: "settings.providers.signing_key", value: record.signingKey.octets.prefix(40).hex,
        remedy: "use a public signing key of the suite \(record.suite)")
    }
    if let index = records.firstIndex(where: { $0.name == record.name }) {
      records[index] = record
      return
    }
    guard records.count < Self.countMax else {
      throw .invalid(
        field: "settings.providers", value: "\(records.count + 1)",
        remedy: "register at most \(Self.countMax): withdraw one first")
    }
    records.append(record)
  }

  private mutating func withdraw(_ name: String) throws(ModelFault) {
    guard self[name] != nil else {
      throw .invalid(
        field: "settings.providers.name", value: String(name.prefix(80)),
        remedy: "name a provider that is registered")
    }
    records.removeAll { $0.name == name }
  }
}
