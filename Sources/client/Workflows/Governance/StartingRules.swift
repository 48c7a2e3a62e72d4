internal import BuiltinContracts
package import LedgerModel
package import NetworkLayout
internal import SwiftProtobuf
package import Wire
package import Wording

/// The version of the rules and the safeguards that a new chain begins with.
package struct StartingRules {
  package let version: UInt64
  private let safeguards: [String]
  private let custodians: [WireCustodian]
  /// No founder makes the chain a trial for the others.
  private let isTrial: Bool

  /// - Parameters:
  ///   - version: The newest without this.
  ///   - participants: Of each founder. A safeguard is on if any of them names it.
  ///   - allSafeguards: Turns on all that the named version has. Without one it means those of
  ///     version 3, so that a script keeps working when a later version adds a safeguard.
  package init(version: UInt64?, participants: [Participants], allSafeguards: Bool = false) throws {
    let newest = BuiltinContracts.rules.newest
    self.version = version ?? newest
    guard 1...newest ~= self.version else {
      throw Objection.usage("the protocol version is \(self.version): use 1 to \(newest)")
    }
    let all = allSafeguards ? Safeguard.all(in: max(2, version ?? 3)).map(\.rawValue) : []
    safeguards = participants.flatMap { $0.safeguards ?? [] } + all
    custodians = participants.flatMap { $0.custodians ?? [] }.map(\.wire)
    isTrial = !participants.isEmpty && participants.allSatisfy { $0.trial == true }
    let named = custodians.map(\.organisation)
    if let twice = named.first(where: { id in named.count { $0 == id } > 1 }) {
      throw Objection.usage("custodians names \(twice) twice: name it once")
    }
    _ = try settings()
  }

  /// A notice for the founders that names the safeguards which the chain does not get.
  package func note(chain: String) -> Words? {
    guard version > 1 else {
      guard !safeguards.isEmpty || !custodians.isEmpty else { return nil }
      return "note: \(chain) has protocol version 1: its safeguards and custodians are left out"
    }
    let off = Safeguard.all(in: version).map(\.rawValue).filter { !safeguards.contains($0) }
    guard !off.isEmpty else { return nil }
    return "note: safeguards that are off on \(chain): \(off.joined(separator: ", ")). Name them "
      + "in a participants file, give --all-safeguards --rules-version \(version) to "
      + "'network create', or turn them on by a decision"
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
      wire.safeguards = safeguards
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
