import Foundation
import Testing

@testable import MemoryNation

@Suite struct FaultyNationTests {
  static let seeds: ClosedRange<UInt64> = {
    let ends = (ProcessInfo.processInfo.environment["YILIAN_SEEDS"] ?? "1-2").split(separator: "-")
      .compactMap { UInt64($0) }
    return ends[0]...ends[ends.count - 1]
  }()

  @Test("Under faults nothing is paid wrongly, and afterwards all work ends", arguments: seeds)
  func faults(seed: UInt64) async throws {
    let play = try await Play.played(seed: seed)
    try play.story.write(toFile: "/tmp/story-\(seed)", atomically: true, encoding: .utf8)
    #expect(play.findings.isEmpty)
  }
}
