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
  package var formers: [URL] { formerNumbers.map(former) }

  /// The files beside the current one that exist, the newest first.
  package var others: [URL] { [next].filter(Self.exists) + formers.reversed() }

  /// The name that the current file gets when the next one takes its place.
  package var retired: URL { former((formerNumbers.last ?? 0) + 1) }

  /// A destroyed key leaves a gap.
  private var formerNumbers: [Int] {
    let folder = current.deletingLastPathComponent().path
    let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
    return names.filter { $0.contains(".former-") }.compactMap { name in
      let number = name.firstMatch(of: #/\.former-([0-9]{1,9})\.key$/#).flatMap { Int($0.1) }
      return number.flatMap { former($0).lastPathComponent == name ? $0 : nil }
    }.sorted()
  }

  private func former(_ number: Int) -> URL { sibling("former-\(number)") }

  private func sibling(_ word: String) -> URL {
    let stem = current.pathExtension == "key" ? current.deletingPathExtension() : current
    return stem.appendingPathExtension(word).appendingPathExtension("key")
  }

  private static func exists(_ file: URL) -> Bool {
    FileManager.default.fileExists(atPath: file.path)
  }
}
