package import Foundation

/// The time of a home's newest backup: the file `backed-up`, in seconds since 1970.
package struct BackupMark: Sendable {
  private let file: URL

  package init(home: URL) { file = home.appending(path: "backed-up") }

  /// `nil` for a home without backups. Blocks.
  package var seconds: UInt64? {
    (try? Files.read(file)).flatMap { UInt64(String(decoding: $0.dropLast(), as: UTF8.self)) }
  }

  /// Writes in place, because a backup's unit may write to this file alone. A backup counts also
  /// where that fails.
  package func note(atMs time: UInt64) {
    try? Data("\(time / 1_000)\n".utf8).write(to: file)
  }
}
