import Foundation
import Testing
import Waiting

@testable import NodeAssembly

/// A thread that waits for a value which others change.
struct MonitorTests {
  @Test("Who waits gets what another thread puts in, long before its time is over")
  func wakes() {
    let monitor = Monitor<[Int]>([])
    Thread.detachNewThread {
      usleep(20_000)
      monitor.change { $0.append(7) }
    }
    let start = ContinuousClock.now
    #expect(monitor.value(upToMs: 60_000) { !$0.isEmpty } == [7])
    #expect(ContinuousClock.now - start < .seconds(30))
  }

  @Test("Who waits in vain goes on when its time is over, and not before")
  func endsInVain() {
    let monitor = Monitor(0)
    for milliseconds in [-5, 0, 30, 1_050] {
      let start = ContinuousClock.now
      #expect(monitor.value(upToMs: milliseconds) { $0 > 0 } == 0)
      #expect(ContinuousClock.now - start >= .milliseconds(milliseconds))
    }
  }

  @Test("No change is lost where many threads make them")
  func counts() {
    let monitor = Monitor(0)
    for _ in 0..<8 {
      Thread.detachNewThread { for _ in 0..<1_000 { monitor.change { $0 += 1 } } }
    }
    #expect(monitor.value(upToMs: 60_000) { $0 == 8_000 } == 8_000)
  }

  @Test("A mailbox gives everything that has come, in order, and then nothing")
  func mailbox() {
    let mailbox = Mailbox<Int>()
    for message in 0..<5 { mailbox.send(message) }
    #expect(mailbox.receive(waitMs: 0) == [0, 1, 2, 3, 4])
    #expect(mailbox.receive(waitMs: 0) == [])
  }
}

extension Monitor {
  /// The value once it is as wanted, or when the time is over.
  fileprivate func value(upToMs milliseconds: Int, _ isReady: (Value) -> Bool) -> Value {
    wait(upToMs: milliseconds, until: isReady) { $0 }
  }
}
