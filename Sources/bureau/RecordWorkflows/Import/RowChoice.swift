package import BuiltinContracts
package import ChainWorkflows
package import Documents
internal import LedgerClient
internal import Wording

/// The rows that count where a catalogue's files have several for one thing.
package struct RowChoice: Sendable {
  package enum Facet: String, CaseIterable {
    case group, region
    case limitType = "limit-type"
    case shareType = "share-type"
  }

  private var chosen: [Facet: String] = [:]

  package init() {}

  /// - Parameter texts: The choices, each written like `group=310`.
  package init(_ texts: [String]) throws(Objection) {
    for text in texts {
      let parts = text.split(separator: "=").map(String.init)
      guard parts.count == 2, let facet = Facet(rawValue: parts[0]),
        chosen.updateValue(parts[1], forKey: facet) == nil
      else {
        throw .usage(
          "--only is '\(text)': give one of group=, region=, limit-type= and share-type=, each once"
        )
      }
    }
  }

  package subscript(facet: Facet) -> String? { chosen[facet] }

  /// Whether the choice decides for a row, against another that gives the same code another value.
  package func prefers(_ row: PublicationSource, to other: PublicationSource) -> Bool {
    guard row.sort == other.sort else {
      return row.sort == chosen[row.property == .limit ? .limitType : .shareType]
    }
    return row.region == chosen[.region]
  }

  /// A row that names no group, region or type holds for all.
  package func takes(_ entry: CatalogueEntry) -> Bool {
    let facets: [(Facet, String?)] = [
      (.group, entry.personGroup), (.region, entry.place), (.limitType, entry.limitType),
      (.shareType, entry.shareType),
    ]
    return facets.allSatisfy { facet, value in
      value == nil || [nil, value].contains(chosen[facet])
    }
  }
}
