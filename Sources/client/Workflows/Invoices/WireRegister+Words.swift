internal import BuiltinContracts
internal import Cryptography
package import Wire
package import Wording

extension WireRegister {
  /// Who speaks for which names, and which place has a say.
  package var words: Words {
    place.isEmpty ? holder : "\(holder); \(place) must acknowledge postings"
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
