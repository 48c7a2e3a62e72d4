internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
package import Documents
internal import LedgerClient
internal import LedgerModel
package import LightVerifier
internal import Wire

/// The persons who are enrolled in a community, or within a station's scope.
///
/// An index finds candidates by their labels. Only an account's proven value decides.
package struct Residents: Sendable {
  /// A person must be within each.
  private let scopes: [Station.Scope]

  /// - Returns: `nil` if nothing narrows the persons.
  package init?(of community: String?, within scope: Station.Scope?, on day: CalendarDate) {
    let named = community.map {
      Station.Scope(
        unit: BlindIndex.normalised($0), region: "", reaches: [.unit], today: LedgerDay(day))
    }
    scopes = [named, scope].compactMap(\.self).filter { !$0.isAll }
    if scopes.isEmpty { return nil }
  }

  /// Each of these persons has a label of each list. The index must apply them all, or its cursors
  /// would tell of persons outside the scope.
  package var labels: [[String]] {
    scopes.map { scope in
      scope.reaches.map { reach in
        reach == .unit ? Self.label(ofUnit: scope.unit) : Self.label(ofRegion: scope.region)
      }.sorted()
    }
  }

  package func includes(_ value: ProvenValue) -> Bool {
    guard let account = AccountState(stored: value.value) else { return false }
    return account.facts.type != .unitCode && scopes.allSatisfy { $0.covers(account) }
  }

  /// The labels of an account: the community and the regions of each enrolment in force.
  package static func labels(of value: ProvenValue) -> [String] {
    let enrolments = (AccountState(stored: value.value)?.standings ?? []).filter {
      $0.kind == .enrolment && $0.status == .inForce
    }
    let labels = enrolments.flatMap { entry in
      let place = entry.place
      let regions = ["000000", place.prefix(2) + "0000", place.prefix(4) + "00", place]
      return regions.map(label(ofRegion:)) + [
        label(ofUnit: BlindIndex.normalised(entry.institution))
      ]
    }
    return Set(labels).subtracting([label(ofUnit: "")]).sorted()
  }

  private static func label(ofUnit code: String) -> String { "unit \(code)" }
  private static func label(ofRegion code: String) -> String { "region \(code)" }
}
