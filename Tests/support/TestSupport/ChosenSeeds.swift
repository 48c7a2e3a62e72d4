internal import Foundation

/// The seeds that `YILIAN_SEEDS` names, such as `7` or `1-2000`; `nil` without it.
package let chosenSeeds: ClosedRange<UInt64>? = {
  guard let text = ProcessInfo.processInfo.environment["YILIAN_SEEDS"] else { return nil }
  let ends = text.split(separator: "-", omittingEmptySubsequences: false).map { UInt64($0) }
  guard ends.count <= 2, case let first?? = ends.first, case let last?? = ends.last, first <= last
  else {
    let message = "YILIAN_SEEDS is '\(text)': give a number, or a range such as 1-20\n"
    FileHandle.standardError.write(Data(message.utf8))
    _exit(2)
  }
  return first...last
}()
