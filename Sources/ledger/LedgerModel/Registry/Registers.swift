internal import Cryptography
public import Wire

/// Who speaks for which names (号段): nobody else records, reverses or ends what is named so.
///
/// - Source: docs/spec/06-registry.md, rule G10.
public struct Registers: Hashable, Sendable {
  /// The kind of registers that let one organisation act in the place of one that cannot. Others
  /// are called like the kind of record whose names they give.
  public static let organisation = "organisation"

  /// Most registers of a chain, all in one value.
  public static let countMax = 2_048

  /// Where they are kept on the ledger; absent while there is none.
  public static let asset = AssetID(namespace: "governance.registers", key: "current")

  /// In the order in which they were decided, each prefix of a kind once.
  public private(set) var records: [WireRegister] = []
  /// The place of each in `records`.
  private var places: [String: Int] = [:]
  /// Lengths that prefixes have, the longest first.
  private var lengths: [Int] = []

  public init() {}

  /// The register that decides for a name: of those that it begins with, the longest.
  public func register(_ kind: String, for name: String) -> WireRegister? {
    let bytes = name.utf8
    for length in lengths where length <= bytes.count {
      let prefix = String(decoding: bytes.prefix(length), as: UTF8.self)
      if let place = places[Self.key(kind, prefix)] { return records[place] }
    }
    return nil
  }

  /// No later byte of a name decides about its register.
  package var longestPrefix: Int { lengths.first ?? 0 }

  /// Whether one organisation acts for another: for itself, or as its successor.
  public func speaks(_ organisation: String, for other: String) -> Bool {
    organisation == other || successor(of: other) == organisation
  }

  private func successor(of organisation: String) -> String? {
    places[Self.key(Self.organisation, organisation)].map { records[$0].organisation }
  }

  /// Replaces the register of the same prefix, or adds one.
  package mutating func set(_ record: WireRegister) {
    let key = Self.key(record.kind, record.prefix)
    if let place = places[key] {
      records[place] = record
    } else {
      places[key] = records.count
      records.append(record)
      lengths = Set(records.map(\.prefix.utf8.count)).sorted(by: >)
    }
  }

  /// Takes those of a genesis document. No other chain is known yet.
  init(genesis records: [WireRegister], isOrganisation: (String) -> Bool) throws(ModelFault) {
    for record in records {
      try Self.check(record, isOrganisation: isOrganisation)
      guard record.chain.isEmpty, places[Self.key(record.kind, record.prefix)] == nil,
        self.records.count < Self.countMax
      else {
        throw .invalid(
          field: "genesis.registers", value: "\(record.kind) \(record.prefix)",
          remedy: "name each range once and no other chain, at most \(Self.countMax) ranges")
      }
      set(record)
    }
  }

  /// Checks a register by itself, as a genesis document or a decision has it.
  static func check(
    _ record: WireRegister, isOrganisation: (String) -> Bool
  ) throws(ModelFault) {
    guard 1...Limits.nameBytes ~= record.kind.utf8.count,
      record.kind.utf8.allSatisfy({ 0x61...0x7a ~= $0 })
    else {
      throw .invalid(
        field: "register.kind", value: record.kind,
        remedy: "use 'organisation', or the name of a kind of record in lower case")
    }
    guard record.prefix.utf8.count < AssetID.byteLimit,
      record.prefix.utf8.allSatisfy({ 0x21...0x7e ~= $0 }),
      record.kind != organisation || isOrganisation(record.prefix)
    else {
      throw .invalid(
        field: "register.prefix", value: record.prefix,
        remedy: "use how names of this kind begin, in printable ASCII characters")
    }
    // Nobody need act for what another chain records.
    guard
      isOrganisation(record.organisation) || record.organisation.isEmpty && !record.chain.isEmpty
    else {
      throw .invalid(
        field: "register.organisation", value: record.organisation,
        remedy: "name an organisation of this chain")
    }
    guard record.kind != organisation || record.chain.isEmpty else {
      throw .invalid(
        field: "register.chain", value: record.chain.octets.prefix(40).hex,
        remedy: "leave it out: an organisation has a successor on its own chain")
    }
    if record.namesHub { try record.checkPath() }
    if !record.place.isEmpty { try Channel.checkPlaceName(record.place, field: "register.place") }
  }

  private static func key(_ kind: String, _ prefix: String) -> String { "\(kind)/\(prefix)" }

  public var wire: WireRegisters {
    var wire = WireRegisters()
    wire.registers = records
    return wire
  }

  public init(decoding bytes: [UInt8]) throws(ModelFault) {
    do {
      for record in try WireRegisters(strict: bytes, limit: Limits.valueBytes).registers {
        set(record)
      }
    } catch {
      throw .wire(error)
    }
  }
}

extension Registry {
  /// A range of names gets another holder. Where its records are kept stays for good: two
  /// chains that both keep them would both have them paid.
  mutating func set(
    _ record: WireRegister, _ field: String
  ) throws(Refusal) -> [RegistryWrite] {
    try checked(field, "register") { () throws(ModelFault) in
      try Registers.check(record, isOrganisation: roster.contains)
    }
    if let known = registers.rival(of: record) {
      throw Refusal(.otherOrigin, field: "\(field).chain", value: "\(known.prefix) has another")
    }
    if record.namesHub {
      try checkHub(of: record, field)
    } else if !record.chain.isEmpty, !isKnown(chain: record.chain.octets) {
      throw Refusal(
        .unknownSubject, field: "\(field).chain", value: record.chain.octets.prefix(40).hex)
    }
    // A chain behind a hub is never trusted here, so its ranges readmit it.
    if !record.namesHub { try checkNotRetired(record.chain.octets, "\(field).chain") }
    var next = registers.readmitting(record.chain.octets)
    next.set(record)
    guard next != registers else {
      throw Refusal(.noChange, field: field, value: "\(record.kind) \(record.prefix)")
    }
    guard next.records.count <= Registers.countMax else {
      throw Refusal(.tooLarge, field: field, value: "\(next.records.count) registers")
    }
    registers = next
    return [RegistryWrite(asset: Registers.asset, value: next.wire.encoded)]
  }

  /// A chain that is trusted here, or a foreign one: that of a channel which the same decision
  /// sets, or of a range that was accepted so.
  private func isKnown(chain id: [UInt8]) -> Bool {
    guard id.count == Digest.byteCount else { return false }
    return chains[TrustedChain.asset(id).key] != nil
      || channels.values.contains { $0.remoteChain.octets == id && !$0.trustRoot.isEmpty }
      || registers.records.contains { $0.chain.octets == id && !$0.namesHub }
  }
}
