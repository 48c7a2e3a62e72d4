package import Foundation

/// A member's key file `NAME.key`, with `NAME.next.key`, `NAME.former-1.key` and so on beside it.
///
/// - Source: docs/operating/keys.md, "Rotate".
package struct MemberKeyFiles: Hashable, Sendable {
  package let current: URL

  package init(_ file: URL) { current = file }

  /// The key that waits for its decision.
  package var next: URL { sibling("next") }

  /// The oldest first.
  package var formers: [URL] {
    Array((1...).lazy.map { sibling("former-\($0)") }.prefix(while: Self.exists))
  }

  /// The files beside the current one that exist, the newest first.
  package var others: [URL] { [next].filter(Self.exists) + formers.reversed() }

  /// The name that the current file gets when the next one takes its place.
  package var retired: URL { sibling("former-\(formers.count + 1)") }

  private func sibling(_ word: String) -> URL {
    let stem = current.pathExtension == "key" ? current.deletingPathExtension() : current
    return stem.appendingPathExtension(word).appendingPathExtension("key")
  }

  private static func exists(_ file: URL) -> Bool {
    FileManager.default.fileExists(atPath: file.path)
  }
}
