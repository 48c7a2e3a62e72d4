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
    "Release 0.2.0 cannot open it afterwards: only a backup or other nodes lead back"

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
        "the index is built anew from the stored values: blocks wait for it",
        metadata: ["reason": "\(reason)"])
    case .progress(let percent):
      logger.notice("building the index", metadata: ["percent of this pass": "\(percent)"])
    case .migrationFailed:
      logger.error("the migration has failed: release 0.2.0 can go on with this data directory")
    case .rebuildFailed(let reason):
      logger.critical("cannot build the index: the node stops", metadata: ["reason": "\(reason)"])
    case .migrated: logger.notice("the data directory has format 2")
    case .rebuilt: logger.notice("the index is built: nothing is lost")
    case .checkpointFailed(let reason):
      logger.error(
        "cannot write a checkpoint of the index: nothing is lost, but the next start takes longer",
        metadata: ["reason": "\(reason)"])
    }
  }
}
