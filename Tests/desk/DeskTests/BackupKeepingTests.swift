import Testing

@testable import Desk

@Suite struct BackupKeepingTests {
  private static let minute: UInt64 = 60_000
  private static let day: UInt64 = 1_440 * minute
  private static let start: UInt64 = 20_000 * day - minute

  private func run(at time: UInt64, on kept: inout [DeskBackup.Kept]) {
    let new = DeskBackup.Kept(file: (kept.last?.file ?? 0) + 1, timeMs: time)
    kept = DeskBackup.worthKeeping(kept + [new])
  }

  @Test("At any pace, at most 40 files reach back a week", arguments: [10, 170, 2_000] as [UInt64])
  func week(minutes: UInt64) throws {
    var kept: [DeskBackup.Kept] = []
    for age in stride(from: 0, to: 14 * Self.day, by: Int(minutes * Self.minute)) {
      run(at: Self.start + age, on: &kept)
      let oldest = try #require(kept.first?.timeMs)
      try #require(kept.count <= 40 && Self.start + age - oldest >= min(age, 7 * Self.day))
    }
  }

  @Test(
    "Many runs leave a file of each of seven days, also if the clock is wrong",
    arguments: [0, 20_008, 30_000] as [UInt64])
  func burst(onDay day: UInt64) {
    var kept: [DeskBackup.Kept] = []
    for number: UInt64 in 0..<7 { run(at: Self.start + number * Self.day, on: &kept) }
    for ms: UInt64 in 0..<100 { run(at: day * Self.day + ms, on: &kept) }
    #expect(kept.map(\.file) == Array(1...8) + Array(102...107))
  }

  @Test("The oldest of a release's files, whose times are unknown, stays")
  func released() {
    var kept = (3...8).map { DeskBackup.Kept(file: $0, timeMs: nil) }
    for hour: UInt64 in 0..<168 { run(at: Self.start + hour * 60 * Self.minute, on: &kept) }
    #expect(kept.first?.file == 3)
  }
}
