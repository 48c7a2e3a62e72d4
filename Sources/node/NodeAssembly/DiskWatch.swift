internal import Logging

/// Looks how much of the store's device is free, and warns well before the node must stop.
struct DiskWatch: Sendable {
  /// Bytes; `nil` if the system does not tell.
  let free: @Sendable () -> UInt64?
  let logger: Logger
  /// Between two looks, and between two while the node waits for room.
  var interval = (usual: Duration.seconds(60), waiting: Duration.seconds(5))

  /// Below this an operator is told: a tenth of it is left when writing ends.
  private static let warnedBytes: UInt64 = 10 << 30
  /// A warning is repeated only if there was clearly more in between.
  private static let calmBytes: UInt64 = 12 << 30
  /// What a start needs and some blocks after it.
  private static let roomBytes: UInt64 = 2 << 30

  /// Runs until its task is cancelled.
  func run() async {
    var isWarned = false
    while !Task.isCancelled {
      let free = free() ?? .max
      if free < Self.warnedBytes, !isWarned {
        isWarned = true
        logger.warning(
          "the device is nearly full: below 1 GiB the node stops writing",
          metadata: ["free": "\(free >> 20) MiB"])
      } else if free > Self.calmBytes {
        isWarned = false
      }
      try? await Task.sleep(for: interval.usual)
    }
  }

  /// Returns once a new start would succeed, or the task is cancelled.
  func waitForRoom() async {
    while !Task.isCancelled, free() ?? .max < Self.roomBytes {
      try? await Task.sleep(for: interval.waiting)
    }
  }
}
