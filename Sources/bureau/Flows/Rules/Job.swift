package import LedgerModel
internal import NetworkLayout
internal import Workflows

/// One thing that a rule has to do.
package struct Job: Codable, Hashable, Sendable {
  /// The detail that names the member who waits for a job.
  static let asker: String = "member"

  /// The name of its `Rule`.
  package let rule: String
  /// The records that it is about, each as `NAMESPACE/KEY`.
  package let records: [String]
  /// Further facts for the rule, or for the person who decides.
  package let details: [String: String]

  package init(_ rule: Rule, _ assets: [AssetID], details: [String: String] = [:]) {
    self.rule = rule.name
    records = assets.map { "\($0)" }
    self.details = details
  }

  package var assets: [AssetID] { records.compactMap { AssetID(named: $0) } }

  /// The same for equal jobs. It names no person, so it may stand in an address.
  /// Stored to-dos have it as their file name, so its bytes never change.
  package var id: String {
    let parts: JSON = [.text(rule), .texts(records), .object(details.mapValues(JSON.text))]
    return String(
      DeskOperator.digest(of: String(decoding: parts.encoded, as: UTF8.self)).prefix(32))
  }
}

/// A job that waits for a person or for another try.
package struct Todo: Codable, Sendable {
  package let job: Job
  package let sinceMs: UInt64
  /// Why the last try failed; `nil` if the job is for a person to decide.
  package let failure: Obstacle?

  /// Whether it has failed, and not for lack of a record that is expected to come.
  package var isFailing: Bool { failure?.awaited.isEmpty ?? false }
}
