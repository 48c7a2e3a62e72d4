package import Foundation

/// The tour through a trial's posts: `trial.json` in a desk's home, written by `network trial`.
///
/// - Source: docs/guides/workbench.md.
package struct TrialTour: Codable, Sendable {
  /// The login whose password opens the tour.
  package static let login: String = "admin"

  /// The month of the sample, as yyyymm.
  package let month: UInt32
  /// The logins as which the tour may act.
  package let persons: [String]
  /// The key file of the bank's member, relative to the home.
  package let bankKey: String
  /// The invoice and the entries of the tour's claim, by the names of the page's fields.
  package let papers: [String: String]

  package init(month: UInt32, persons: [String], bankKey: String, papers: [String: String]) {
    (self.month, self.persons, self.bankKey, self.papers) = (month, persons, bankKey, papers)
  }

  /// - Returns: `nil` if the home has none. Blocks.
  package static func read(in home: URL) -> TrialTour? {
    try? Files.decode(Self.self, from: file(in: home))
  }

  package func write(in home: URL) throws(LayoutFault) {
    try Files.encode(self, to: Self.file(in: home))
  }

  private static func file(in home: URL) -> URL { home.appending(path: "trial.json") }
}
