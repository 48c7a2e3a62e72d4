/// The events that a search of the log asks for: those of some namespaces.
///
/// A term `NAMESPACE/TEXT` takes only the assets whose keys contain the text.
/// - Source: docs/spec/14-api.md, "Searching the log"
package struct EventFilter: Sendable {
  private var texts: [String: [String]] = [:]

  package init(_ terms: some Sequence<String>) {
    for term in terms {
      let namespace = term.prefix { $0 != "/" }
      texts[String(namespace), default: []].append(String(term[namespace.endIndex...].dropFirst()))
    }
  }

  package var namespaces: Set<String> { Set(texts.keys) }

  package func takes(_ asset: AssetID) -> Bool {
    texts[asset.namespace]?.contains { $0.isEmpty || asset.key.contains($0) } ?? false
  }
}
