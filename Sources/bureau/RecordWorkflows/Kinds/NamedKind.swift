package import BuiltinContracts
package import Documents
internal import LedgerClient
package import LedgerModel

/// A kind of record, as far as other records refer to it: the names of its assets and lists.
/// `RecordDomain` adds its imports and steps.
package protocol NamedKind: Sendable {
  static var contract: Contract { get }

  /// The schema of the contents that are files of the field; `nil` if there are none.
  static var contentSchema: UInt32? { get }

  /// A record's key, also from its printed name `KIND/KEY` and from its number as people write it.
  static func key(printedAs text: String) -> String
}

extension NamedKind {
  package static var contentSchema: UInt32? { nil }

  package static var name: String { contract.name }

  /// Whether everybody may ask for its records, which then have no sealed contents.
  package static var isPublic: Bool { asset("").isPublic }

  package static func asset(_ record: String) -> AssetID {
    let records = contract.assets.first { $0.value is any Recorded.Type }
    return AssetID(namespace: records?.namespace ?? name, key: record)
  }

  package static func key(printedAs text: String) -> String {
    RecordNumber.name(writtenAs: String(text.trimmingPrefix("\(asset("").namespace)/")))
  }

  /// One list of a party.
  /// - Parameter key: The party, the insurance if there are lists for each, and the period.
  package static func list(of party: String, _ key: String...) -> AssetID {
    AssetID(namespace: "\(name).\(party)", key: key.filter { !$0.isEmpty }.joined(separator: ":"))
  }

  /// The lists of a party, one for each day.
  package static func dailyLists(
    of party: String, _ code: String, insurance: String, from: CalendarDate, to: CalendarDate,
    atMost days: Int = 366
  ) -> [AssetID] {
    (from.daysSince1970...max(from, to).daysSince1970).prefix(days).map { day in
      list(of: party, code, insurance, "\(CalendarDate(daysSince1970: day).number)")
    }
  }
}
