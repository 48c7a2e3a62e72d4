internal import BuiltinContracts
internal import Cryptography
package import LedgerModel
internal import SwiftProtobuf
package import Wire
internal import Wording

/// What registers and grounds call the kinds of records that commands speak of.
package enum RecordKinds {
  package static var invoice: String { InvoiceContract.name }
  /// The kinds that routers forward by themselves.
  package static var forwarded: [String] {
    RecordRoute.namespaces.keys.sorted() + PassedDocument.allCases.map(\.rawValue)
  }
}

extension Registers {
  /// What this chain must decide so that it takes the records that another one records from there.
  /// - Parameters:
  ///   - other: The other chain's registers.
  ///   - genesis: Of the other chain.
  ///   - hub: The channel to the hub that passes them on; `nil` for a direct link, which wins.
  /// - Throws: `Objection` if both record the same invoices: they would be reimbursed on each.
  package func following(
    _ other: Registers, of genesis: Genesis, on own: Genesis, through hub: WireChannelRecord? = nil
  ) throws -> [WireRegister] {
    try following(other, of: (genesis.lineageID, genesis.name), on: own, through: hub)
  }

  /// The same for a chain of which only the id and the name are known.
  func following(
    _ other: Registers, of genesis: (lineageID: Digest, name: String), on own: Genesis,
    through hub: WireChannelRecord?
  ) throws -> [WireRegister] {
    var missing = rerouting(genesis.lineageID.bytes, through: hub)
    for range in other.recorded {
      let known = register(range.kind, for: range.prefix)
      guard known?.chain.octets != genesis.lineageID.bytes else { continue }
      // The register without a prefix is of all invoices that no other one names.
      let isFree = known.map { $0.prefix.isEmpty && $0.chain.isEmpty && !range.prefix.isEmpty }
      let clash = recorded.first {
        $0.kind == range.kind && !range.prefix.isEmpty && $0.prefix.hasPrefix(range.prefix)
      }
      guard isFree ?? true, clash == nil else {
        guard range.kind == InvoiceContract.name else {
          throw Objection(
            "chains \(own.name) and \(genesis.name) both record \(range.kind) \(range.prefix)…: "
              + "give each chain ranges of its own ('yilian register list')")
        }
        let names: Words = range.prefix.isEmpty ? "all invoices" : "invoices \(range.prefix)…"
        throw Objection(
          "chains \(own.name) and \(genesis.name) both record \(names), so that each could "
            + "reimburse them: give each chain ranges of its own ('yilian register list', "
            + "'yilian governance propose --give-invoices', \"registers\" of a manifest)")
      }
      missing.append(
        WireRegister.with {
          $0.kind = range.kind
          $0.prefix = range.prefix
          $0.chain = genesis.lineageID.bytes.data
          $0.place = range.place
          $0.lead(through: hub)
        })
    }
    return missing
  }

  /// Whether this chain takes records from another one without a hub.
  package func followsDirectly(_ chain: [UInt8]) -> Bool {
    records.contains { $0.chain.octets == chain && !$0.namesHub }
  }

  /// The registers of a chain that name another path than this one, and the one that names its hub.
  private func rerouting(_ chain: [UInt8], through hub: WireChannelRecord?) -> [WireRegister] {
    var known = records.filter { $0.chain.octets == chain && $0.namesHub }
    if hub != nil, path(to: chain) == nil {
      known.append(
        WireRegister.with {
          $0.kind = Self.chain
          $0.prefix = chain.hex
          $0.chain = chain.data
        })
    }
    return known.compactMap { before in
      var register = before
      register.lead(through: hub)
      return register == before ? nil : register
    }
  }

  /// Ranges that this chain records itself and can pass on. Names of other records than invoices
  /// begin with a place, and a register without one claims nothing against other chains.
  var recorded: [WireRegister] {
    records.filter { range in
      let isForwarded = RecordRoute.namespaces[range.kind] != nil && !range.prefix.isEmpty
      return range.chain.isEmpty && (range.kind == InvoiceContract.name || isForwarded)
    }
  }
}

extension WireRegister {
  fileprivate mutating func lead(through hub: WireChannelRecord?) {
    through = hub?.id ?? ""
    self.hub = hub?.remoteChain ?? [UInt8]().data
  }
}
