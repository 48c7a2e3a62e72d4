internal import BuiltinContracts
internal import LedgerClient
package import LedgerModel
package import NetworkLayout
internal import SwiftProtobuf
package import Wire
package import Wording

/// The rules that a new chain begins with: a version, and all safeguards that it has.
package struct StartingRules {
  package let version: UInt64
  private let custodians: [WireCustodian]
  /// Whether all founders asked for a trial: none makes the chain a trial for the others.
  private let isTrial: Bool

  /// - Parameters:
  ///   - version: The protocol version; `nil` for the newest.
  ///   - participants: The participants of each founder.
  package init(version: UInt64?, participants: [Participants]) throws {
    let newest = BuiltinContracts.rules.newest
    self.version = version ?? newest
    guard 1...newest ~= self.version else {
      throw Objection.usage("the protocol version is \(self.version): use 1 to \(newest)")
    }
    custodians = participants.flatMap { $0.custodians ?? [] }.map(\.wire)
    isTrial = !participants.isEmpty && participants.allSatisfy { $0.trial == true }
    let named = custodians.map(\.organisation)
    if let twice = named.first(where: { id in named.count { $0 == id } > 1 }) {
      throw Objection.usage("custodians names \(twice) twice: name it once")
    }
    _ = try settings()
  }

  /// Whether the founders named a version below the newest.
  package var isOlder: Bool { version < BuiltinContracts.rules.newest }

  /// A notice for founders who named an older version.
  package func note(chain: String) -> Words? {
    guard isOlder else { return nil }
    guard version < ChainSettings.safeRulesVersion else {
      return "note: \(chain) has protocol version \(version): 'yilian chain upgrade' moves it to "
        + "the newest"
    }
    return "note: \(chain) has protocol version \(version): it pays no claim until 'yilian chain "
      + "upgrade' has moved it"
  }

  /// Version 1 writes nothing, so that programs that know no other version read the document.
  package func write(to genesis: inout WireGenesis) throws {
    guard version > 1 else { return }
    let known = genesis.organisations.map(\.id)
    genesis.settings = try settings().wire
    // A file may have lost an organisation. An entry of one level only ever allows more.
    genesis.settings.custodians.removeAll { !known.contains($0.organisation) && $0.levels <= 1 }
    try genesis.settings.custodians.checkOrganisations(among: known)
  }

  package func settings() throws -> ChainSettings {
    var wire = ChainSettings.standard.wire
    wire.rulesVersion = version
    if version > 1 {
      wire.safeguards = Safeguard.all(in: version).map(\.rawValue)
      wire.custodians = custodians
      wire.trial = isTrial
    }
    return try ChainSettings(wire)
  }
}

extension Participants.Custodian {
  var wire: WireCustodian {
    var wire = WireCustodian()
    wire.organisation = organisation
    wire.levels = levels ?? 1
    wire.registrars = registrars ?? []
    return wire
  }
}

extension [WireCustodian] {
  /// The chain accepts any name, and a misspelt one would have no effect.
  func checkOrganisations(among known: [String]) throws {
    for name in flatMap({ [$0.organisation] + $0.registrars }) where !known.contains(name) {
      throw Objection.usage(
        "'\(name)' is named as a custodian or registrar, but is no organisation of the chain: "
          + "use one of \(known.joined(separator: ", "))")
    }
  }
}
