import Foundation
import GatewayKit
import Testing

@Suite("Calls to an outbox's disk") struct DiskCallsTests {
  @Test("A call that hangs shows from outside, until it ends")
  func hanging() async throws {
    let disk = DiskCalls()
    let release = DispatchSemaphore(value: 0)
    #expect(disk.longestWait == .zero)

    async let call: Void = disk.run { release.wait() }
    while disk.longestWait < .milliseconds(5) { try await Task.sleep(for: .milliseconds(1)) }
    release.signal()
    try await call

    #expect(disk.longestWait == .zero)
  }
}
