internal import Foundation
internal import LedgerStore
internal import Logging

extension IndexOptions {
  /// Logs what happens to the index, and writes each checkpoint on a thread of its own.
  init(logger: Logger) {
    self.init(report: { $0.log(to: logger) }, inBackground: { Thread.detachNewThread($0) })
  }
}

extension IndexNotice {
  static let noWayBack: String =
    "Release 0.2.0 cannot open it afterwards: the only way back is a backup ('yilian node backup')"

  fileprivate func log(to logger: Logger) {
    switch self {
    case .migrating:
      logger.warning(
        """
        migrating the data directory from format 1 to format 2. \(Self.noWayBack). A node that is \
        stopped before the end keeps format 1
        """)
    case .rebuilding(let reason):
      logger.warning(
        "the index is built anew from the stored values: nothing is lost, but blocks wait for it",
        metadata: ["reason": "\(reason)"])
    case .progress(let percent, let leaves):
      logger.notice(
        "building the index", metadata: ["percent": "\(percent)", "values": "\(leaves)"])
    case .migrated: logger.notice("the data directory has format 2")
    case .rebuilt: logger.notice("the index is built")
    case .checkpointFailed(let reason):
      logger.error(
        "cannot write a checkpoint of the index: nothing is lost, but the next start takes longer",
        metadata: ["reason": "\(reason)"])
    }
  }
}
