package import BuiltinContracts
package import ChainWorkflows
internal import LedgerClient

extension Session {
  /// Sets the meaning of one code of a publication, from its term's first day on.
  /// - Parameter code: Any text, such as an aid identity in Chinese.
  package func set(_ term: PublicationTerm, for code: String, in publication: String) -> Plan {
    var item = PublicationItem()
    item.code = RecordNumber.of(code)
    item.term = term
    return PublicationMethods.setItems {
      $0.record = publication
      $0.items = [item]
    }
  }
}
