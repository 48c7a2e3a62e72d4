import Foundation
import NIOCore
import NIOPosix
import Testing

@testable import NodeAssembly

@Suite("A machine that runs in steps on an event loop", .timeLimit(.minutes(10)))
struct LoopMailboxTests {
  private let mailbox = LoopMailbox<Int>()

  /// Runs the mailbox, and gives the test each step's messages.
  private func running(
    waitMs: Int = 3_600_000, step: @escaping @Sendable () -> Void = {},
    _ test: (AsyncStream<[Int]>, any EventLoop) async throws -> Void
  ) async throws {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let (loop, (steps, told)) = (group.next(), AsyncStream.makeStream(of: [Int].self))
    loop.execute {
      mailbox.open(on: loop) { messages in
        step()
        told.yield(messages)
        return waitMs
      }
    }
    await #expect(throws: Never.self) { try await test(steps, loop) }
    mailbox.close()
    try await group.shutdownGracefully()
  }

  @Test("Messages of several threads arrive in their order, those before the start too")
  func order() async throws {
    mailbox.send(-1)
    try await running { steps, _ in
      for thread in 0..<4 {
        Thread.detachNewThread { for count in 0..<500 { mailbox.send(4 * count + thread) } }
      }
      var all: [Int] = []
      for await messages in steps {
        all += messages
        if all.count >= 2_001 { break }
      }
      #expect(all.first == -1)
      for thread in 0..<4 {
        #expect(all.filter { $0 % 4 == thread } == (0..<500).map { 4 * $0 + thread })
      }
    }
  }

  @Test("The timer brings step after step without any message")
  func timer() async throws {
    try await running(waitMs: 1) { steps, _ in
      let first = await steps.prefix(4).reduce(into: [[Int]]()) { $0.append($1) }
      #expect(first == [[], [], [], []])
    }
  }

  @Test("A machine that is never idle lets the loop serve its sockets")
  func busy() async throws {
    let feed: @Sendable () -> Void = { mailbox.send(0) }
    try await running(step: feed) { _, loop in
      var ends: [Int32] = [0, 0]
      try #require(socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0, &ends) == 0)
      let channel = try await ClientBootstrap(group: loop).withConnectedSocket(ends[0]).get()
      shutdown(ends[1], Int32(SHUT_RDWR))
      close(ends[1])
      try await channel.closeFuture.get()
      #expect(!channel.isActive)
    }
  }

  @Test("A closed mailbox keeps no message, so their read credits are returned")
  func closed() {
    final class Message: Sendable {}
    let mailbox = LoopMailbox<Message>()
    weak var last: Message?
    func send() {
      let message = Message()
      last = message
      mailbox.send(message)
    }
    send()
    #expect(last != nil)
    mailbox.close()
    #expect(last == nil)
    send()
    #expect(last == nil)
  }
}
