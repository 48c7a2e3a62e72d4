import Foundation
import HTTPServer
import NetworkLayout
import Synchronization
import Testing

@testable import Desk

@Suite struct UploadBudgetTests {
  /// Counts the requests that are inside at once.
  private final class Gauge: Sendable {
    let counts = Mutex((now: 0, most: 0, all: 0))

    func during(_ work: () async throws -> Void) async throws {
      counts.withLock { $0 = ($0.now + 1, max($0.most, $0.now + 1), $0.all + 1) }
      try await work()
      counts.withLock { $0.now -= 1 }
    }
  }

  private let users: [DeskOperator]

  init() throws {
    let home = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    defer { try? FileManager.default.removeItem(at: home) }
    for number in 1...8 {
      _ = try DeskOperator.add("P\(number)", roles: [], isProgram: true, home: home)
    }
    users = DeskOperator.all(home: home)
  }

  @Test("Of 32 large uploads one is read at a time, and a small one passes each")
  func largeAndSmall() async throws {
    let (budget, bodies, readings, small) = (UploadBudget(), Gauge(), Gauge(), Gauge())
    let file = [UInt8](repeating: 0x3C, count: 32 << 20)
    @Sendable func sendSmall(by user: DeskOperator) async throws {
      try await budget.bodies.use(by: user, weight: 5_000) {
        try await budget.reading(Array(file[..<5_000]), as: .file, by: user) {
          try await small.during {}
        }
      }
    }
    try await withThrowingDiscardingTaskGroup { tasks in
      for user in repeatElement(users, count: 4).joined() {
        tasks.addTask {
          try await budget.bodies.use(by: user, weight: file.count) {
            try await bodies.during {
              try await budget.reading(file, as: .file, by: user) {
                try await readings.during { try await sendSmall(by: user) }
              }
            }
          }
        }
      }
    }
    let counts = [bodies, readings, small].map { $0.counts.withLock { $0 } }
    #expect(counts.map(\.all) == [32, 32, 32])
    #expect(counts[0].most <= 5)
    #expect(counts[1].most == 1)
  }

  @Test("A request without room is told to come again, and keeps none")
  func noRoom() async throws {
    let slots = Slots([Slots.Lane(weights: 1...8, total: 8)], patience: .zero)
    func admits(_ user: Int, _ weight: Int) async throws -> Bool {
      do { return try await slots.use(by: users[user], weight: weight) { true } } catch let problem
        as Problem where problem.status == 429
      { return false }
    }
    let beside = try await slots.use(by: users[0], weight: 3) {
      try await [admits(0, 1), admits(1, 6), admits(1, 5)]
    }
    #expect(beside == [false, false, true])
    #expect(try await admits(0, 100))
  }
}
