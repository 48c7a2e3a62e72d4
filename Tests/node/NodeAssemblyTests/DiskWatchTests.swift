import Logging
import Synchronization
import Testing

@testable import NodeAssembly

/// What an operator is told of a device that fills.
struct DiskWatchTests {
  /// A device whose free bytes change from one look to the next; the last number stays.
  private final class Device: Sendable {
    private let gibibytes: Mutex<[UInt64]>
    let warnings = Mutex<[String]>([])

    init(_ gibibytes: [UInt64]) { self.gibibytes = Mutex(gibibytes) }

    var isAtEnd: Bool { gibibytes.withLock { $0.count == 1 } }

    var watch: DiskWatch {
      let logger = Logger(label: "test") { _ in Handler(device: self) }
      return DiskWatch(
        free: { [self] in
          gibibytes.withLock { ($0.count > 1 ? $0.removeFirst() : $0[0]) << 30 }
        }, logger: logger, interval: (.milliseconds(1), .milliseconds(1)))
    }
  }

  private struct Handler: LogHandler {
    let device: Device
    var metadata: Logger.Metadata = [:]
    var logLevel = Logger.Level.warning

    subscript(metadataKey key: String) -> Logger.Metadata.Value? {
      get { metadata[key] }
      set { metadata[key] = newValue }
    }

    func log(event: LogEvent) {
      device.warnings.withLock { $0.append("\(event.metadata?["free"] ?? "")") }
    }
  }

  @Test(
    "A device below 10 GiB is told of once, and again only if there was clearly more in between",
    arguments: [
      ([50, 11, 9, 8, 7, 9], ["9216 MiB"]), ([9, 11, 9], ["9216 MiB"]),
      ([9, 13, 8, 50], ["9216 MiB", "8192 MiB"]), ([10, 50], []),
    ])
  func warns(gibibytes: [UInt64], warnings: [String]) async throws {
    let device = Device(gibibytes)
    let running = Task { [watch = device.watch] in await watch.run() }
    while !device.isAtEnd { try await Task.sleep(for: .milliseconds(1)) }
    try await Task.sleep(for: .milliseconds(20))
    running.cancel()
    await running.value
    #expect(device.warnings.withLock { $0 } == warnings)
  }

  @Test("A node that found no room starts anew once there are 2 GiB")
  func room() async {
    let device = Device([0, 1, 1, 2, 50, 50])
    await device.watch.waitForRoom()
    #expect(!device.isAtEnd, "it does not wait for more")
  }
}
