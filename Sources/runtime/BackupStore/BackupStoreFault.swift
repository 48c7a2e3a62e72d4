/// Why the files of a backup cannot be used.
package enum BackupStoreFault: Error, CustomStringConvertible {
  /// A file is not what was written.
  case damaged(file: String, reason: String)
  case refused(reason: String)

  package var description: String {
    switch self {
    case .damaged(let file, let reason): "the backup is damaged in \(file): \(reason)"
    case .refused(let reason): reason
    }
  }
}
