internal import BuiltinContracts
package import LedgerModel
internal import SwiftProtobuf
package import Wire
internal import Wording

// The changes of a chain's registry that a proposal carries, made from what people type.
extension WireChange {
  package init(_ kind: OneOf_Kind) {
    self.init()
    self.kind = kind
  }
}

extension WireChange.OneOf_Kind {
  package static func addOrganisation(_ id: String, name: String, region: String) -> Self {
    var record = WireOrganisationRecord()
    record.id = id
    record.name = name
    record.region = region
    return .addOrganisation(record)
  }

  package static func setRoles(of member: String, _ roles: [String]) -> Self {
    var record = WireMemberRoles()
    record.member = member
    record.roles = roles
    return .setMemberRoles(record)
  }

  /// Lets an organisation speak for the names of a kind that begin with a prefix.
  package static func give(_ kind: String, _ prefix: String, to organisation: String) -> Self {
    var range = WireRegister()
    range.kind = kind
    range.prefix = prefix
    range.organisation = organisation
    return .setRegister(range)
  }

  /// - Parameter issuer: The code of the issuer whose invoices it signs; empty for any.
  package static func trust(_ name: String, _ certificate: [UInt8], prefix: String, issuer: String)
    -> Self
  {
    var record = WireCertificateRecord()
    record.name = name
    record.certificate = certificate.data
    record.prefix = prefix
    record.issuer = issuer
    return .trustCertificate(record)
  }
}

extension WireValidatorRecord {
  package init(_ name: String, key: [UInt8]) {
    self.init()
    self.name = name
    signingKey = key.data
  }
}

extension Registers {
  /// The changes, with external systems named for ranges of invoices. A range keeps its system when
  /// it gets another holder, and its holder when it gets a system.
  package func naming(
    _ systems: [(prefix: String, name: String)], in kinds: [WireChange.OneOf_Kind]
  ) throws -> [WireChange.OneOf_Kind] {
    var unassigned = systems
    let given = kinds.map { kind -> WireChange.OneOf_Kind in
      guard case .setRegister(var range) = kind, range.kind == RecordKinds.invoice else {
        return kind
      }
      let index = unassigned.firstIndex { $0.prefix == range.prefix }
      let system = index.map { unassigned.remove(at: $0).name }
      range.place = system ?? register(range.kind, for: range.prefix)?.place ?? ""
      return .setRegister(range)
    }
    return try given
      + unassigned.map { prefix, name in
        guard var range = register(RecordKinds.invoice, for: prefix) else {
          throw Objection.usage(
            "no organisation records invoices \(prefix)…: see 'yilian register list'")
        }
        range.prefix = prefix
        range.place = name
        return .setRegister(range)
      }
  }
}

extension WireSettings {
  /// The settings that change: the others stay as they are.
  /// - Parameter custodian: An organisation, its levels and its registrars; or nothing.
  package static func changing(
    _ set: [String], rulesVersion: UInt64?, custodian: [String] = []
  ) throws -> WireSettings {
    var settings = WireSettings()
    settings.rulesVersion = rulesVersion ?? 0
    for word in set {
      let parts = word.split(separator: "=", maxSplits: 1).map(String.init)
      if let safeguard = parts.first.flatMap(Safeguard.init) {
        try settings.turn(safeguard, parts.dropFirst().joined())
        continue
      }
      guard parts.count == 2, let value = UInt64(parts[1]), value > 0 else {
        throw Objection.usage(
          "--set is '\(word)': use NAME=NUMBER with a number of 1 or more, or NAME=on "
            + "for \(Safeguard.allCases.map(\.rawValue).joined(separator: ", "))")
      }
      switch parts[0] {
      case "heartbeat_ms": settings.heartbeatMs = value
      case "block_calls": settings.blockCalls = value
      case "block_bytes": settings.blockBytes = value
      case "pool_transactions_per_member": settings.poolTransactionsPerMember = value
      case "pool_bytes_per_member": settings.poolBytesPerMember = value
      default:
        throw Objection.usage(
          "--set names '\(parts[0])': use heartbeat_ms, block_calls, block_bytes, "
            + "pool_transactions_per_member or pool_bytes_per_member")
      }
    }
    if !custodian.isEmpty { settings.custodians = [try WireCustodian(words: custodian)] }
    // The chain's refusal of a value does not name its bounds; this check does.
    var all = ChainSettings.standard.wire
    try all.merge(serializedBytes: settings.serializedBytes() as [UInt8])
    all.rulesVersion = max(all.rulesVersion, BuiltinContracts.rules.newest)
    all.lifted = []
    _ = try ChainSettings(all)
    return settings
  }

  private mutating func turn(_ safeguard: Safeguard, _ state: String) throws {
    let name = safeguard.rawValue
    guard !(safeguards + lifted).contains(name) else {
      throw Objection.usage("--set names \(name) twice: name it once")
    }
    switch state {
    case "on": safeguards.append(name)
    case "off": lifted.append(name)
    default: throw Objection.usage("--set \(name) is '\(state)': use on")
    }
  }
}

extension WireCustodian {
  fileprivate init(words: [String]) throws {
    guard words.count >= 2, let count = UInt32(words[1]), count > 0 else {
      throw Objection.usage(
        "--set-custodian is '\(words.joined(separator: " "))': give an organisation, its levels "
          + "of approval (1 or more), and any registrars")
    }
    self.init()
    organisation = words[0]
    levels = count
    registrars = Array(words.dropFirst(2))
  }
}
