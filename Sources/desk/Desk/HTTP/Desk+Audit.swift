internal import HTTPServer
internal import Logging
internal import NetworkLayout
internal import Telemetry

// The chain knows only the member. Who acted for it, or read, is in the desk's log.
extension Desk {
  static let logIsBlocked: String = "nothing reads the desk's log: restart its reader"

  /// Refuses a request whose line could not be queued.
  func requireLog() throws(Problem) {
    guard isLogBlocked else { return }
    throw Problem(
      "desk.log_blocked", status: 503, field: "log", value: "",
      remedy: "nothing reads the desk's log, so nothing was done: its operator must restart the "
        + "log's reader", retryAfter: 5)
  }

  /// Logs what an operator is about to read.
  func audit(
    _ message: Logger.Message, by call: Call, _ facts: Logger.Metadata = [:]
  ) throws(Problem) {
    try requireLog()
    logger.info(message, metadata: facts.merging(["operator": "\(call.user.name)"]) { $1 })
  }

  var isLogBlocked: Bool { !LogQueue.shared.hasRoomForAudit }
}
