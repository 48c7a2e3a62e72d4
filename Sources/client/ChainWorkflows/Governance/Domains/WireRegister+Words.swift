internal import BuiltinContracts
internal import Cryptography
internal import LedgerModel
package import Wire
package import Wording

extension WireRegister {
  /// Who speaks for which names, and which place has a say.
  package var words: Words {
    place.isEmpty ? path : "\(path); \(place) must acknowledge postings"
  }

  private var path: Words {
    guard !marksRetiredChain else { return "chain \(prefix) is retired" }
    guard kind != Registers.hub else { return "make this chain a hub, run by \(organisation)" }
    guard kind != Registers.chain || chain.isEmpty else {
      return namesHub
        ? "let the hub on channel \(through) speak for chain \(prefix)"
        : "let no hub speak for chain \(prefix)"
    }
    return namesHub ? "\(holder), through channel \(through)" : holder
  }

  private var holder: Words {
    guard kind == InvoiceContract.name else {
      guard chain.isEmpty else { return "accept \(kind) \(prefix)… from chain \(chain.octets.hex)" }
      return "let \(organisation) act for \(kind) \(prefix)"
    }
    let names: Words = prefix.isEmpty ? "all other invoices" : "invoices \(prefix)…"
    guard !chain.isEmpty else { return "let \(organisation) record \(names)" }
    return organisation.isEmpty
      ? "accept \(names) from chain \(chain.octets.hex)"
      : "accept \(names) from chain \(chain.octets.hex); \(organisation) acts for them here"
  }
}
