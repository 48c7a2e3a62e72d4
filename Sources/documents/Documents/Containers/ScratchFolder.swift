internal import Foundation
internal import Glibc

/// A private folder in memory for one run of a program that cannot do without temporary files.
///
/// A shell around the program makes the folder and removes it, also if the caller has been killed.
/// The caller removes it if the shell was killed, and a later run does if both were.
struct ScratchFolder {
  /// Most bytes of a file in it.
  static let bytesMax: Int = 512 << 20

  private static let parent: String = "/dev/shm"
  private static let prefix: String = "yilian-scratch-"
  /// Well above the time limit of a program.
  private static let abandonedAfterSeconds: Int = 60

  let path: String = "\(parent)/\(prefix)\(UUID().uuidString)"

  /// Runs the command that follows it while the folder exists.
  var command: [String] {
    let steps = [
      "trap '' HUP INT TERM", #"mkdir -m700 "$0"||exit"#, #""$@""#, "status=$?", #"rm -rf "$0""#,
      "exit $status",
    ]
    return ["sh", "-c", steps.joined(separator: ";"), path]
  }

  /// Removes this folder, and those that were abandoned.
  func remove() {
    let manager = FileManager.default
    try? manager.removeItem(atPath: path)
    for name in (try? manager.contentsOfDirectory(atPath: Self.parent)) ?? []
    where name.hasPrefix(Self.prefix) {
      let other = "\(Self.parent)/\(name)"
      var status = stat()
      guard lstat(other, &status) == 0, status.st_uid == geteuid(),
        time(nil) - status.st_mtim.tv_sec > Self.abandonedAfterSeconds
      else { continue }
      try? manager.removeItem(atPath: other)
    }
  }
}
