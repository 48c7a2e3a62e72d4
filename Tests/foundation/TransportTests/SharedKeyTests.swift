import Cryptography
import NIOCore
import Testing

@testable import Transport

/// Two processes that use one key, as after a machine was cloned.
struct SharedKeyTests {
  private static func time(_ milliseconds: Int64) -> NIODeadline {
    .uptimeNanoseconds(1_000_000_000) + .milliseconds(milliseconds)
  }

  @Test("Processes that follow one another are not taken for two that run")
  func restarts() {
    var watch = ProcessWatch()
    for process in 0..<10 as Range<UInt8> {
      let start = Int64(process) * 5_000
      watch.heard([process], at: Self.time(start))
      watch.heard([process], at: Self.time(start + 4_900))
      // What the earlier one had said before it ended is read a little late.
      if process > 0 { watch.heard([process - 1], at: Self.time(start + 500)) }
      #expect(!watch.isShared(now: Self.time(start + 4_900)))
    }
  }

  @Test("Processes that are heard in turn share the key, and it is forgotten when one has ended")
  func turns() {
    var watch = ProcessWatch()
    for round in 0..<30 as Range<Int64> {
      watch.heard([UInt8(round % 2)], at: Self.time(round * 100))
    }
    #expect(watch.isShared(now: Self.time(3_000)))
    for second in 4...100 as ClosedRange<Int64> { watch.heard([1], at: Self.time(second * 1_000)) }
    #expect(!watch.isShared(now: Self.time(100_000)))
  }

  @Test("Both processes and their peer name it, and they stop displacing each other")
  func named() async throws {
    let suite = SuiteID.intl.suite
    let identity = try suite.generateSigningKey()
    let peer = try await TestNode(allowing: [PeerKey(identity.publicKey.encoded)])
    let address = try peer.address()
    let first = try await TestNode(
      identity: identity, allowing: [peer.key], dialling: [address])
    try await eventually("the first is linked") { first.recorder.isUp(peer.key) }
    let second = try await TestNode(
      identity: identity, allowing: [peer.key], dialling: [address])
    try await eventually("the peer notices") {
      peer.metrics.peers[first.key]?.isKeyShared ?? false
    }
    for node in [first, second] {
      try await eventually("each process is told") {
        node.metrics.peers[peer.key]?.saysOwnKeyIsShared ?? false
      }
    }
    let links = peer.recorder.ups(of: first.key)
    #expect(links < 30)
    try await Task.sleep(for: .seconds(2))
    #expect(peer.recorder.ups(of: first.key) <= links + 1)
    #expect(peer.recorder.isUp(first.key))

    // Once one of them is stopped the other has the link.
    let (stays, ends) = first.recorder.isUp(peer.key) ? (second, first) : (first, second)
    try await ends.stop()
    try await eventually("the other one is linked") { stays.recorder.isUp(peer.key) }
    try await stays.stop()
    try await peer.stop()
  }
}
