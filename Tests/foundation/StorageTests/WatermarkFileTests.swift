import Foundation
import RocksStorage
import Testing

@Suite("A watermark file tells its number to nobody but the home that it was made in")
struct WatermarkFileTests {
  private func open(_ path: String) throws -> WatermarkFile {
    try WatermarkFile(path: path + "/mark", words: "why")
  }

  @Test("It remembers the highest number that it was raised to")
  func raising() throws {
    try withTemporaryDirectory { path in
      let new = try open(path)
      #expect(new.value == nil)
      // Nobody relies on a number before it has begun.
      try new.raise(to: 5)
      #expect(new.value == nil)
      try new.begin(at: 7)
      for number in [9, 8] as [UInt64] { try new.raise(to: number) }
      // Not closed: the process may end at any moment.
      #expect(try open(path).value == 9)
      #expect(try String(contentsOfFile: path + "/mark", encoding: .utf8).hasSuffix("\nwhy\n"))
      try new.begin(at: 3)
      #expect(try open(path).value == 3)
    }
  }

  @Test("A copy tells nothing, even put back at the same place; a renamed home is no copy")
  func copies() throws {
    try withTemporaryDirectory { path in
      let (home, copy) = (path + "/home", path + "/copy")
      try FileManager.default.createDirectory(atPath: home, withIntermediateDirectories: true)
      try open(home).begin(at: 7)
      let cp = try Process.run(URL(filePath: "/bin/cp"), arguments: ["-a", home, copy])
      cp.waitUntilExit()
      try FileManager.default.moveItem(atPath: home, toPath: path + "/renamed")
      #expect(try open(path + "/renamed").value == 7)
      try FileManager.default.moveItem(atPath: copy, toPath: home)
      let mark = try open(home)
      #expect(mark.value == nil)
      try mark.begin(at: 4)
      #expect(try open(home).value == 4)
    }
  }

  @Test("What is no watermark tells nothing", arguments: ["", "7", "0000 0000\n"])
  func garbage(text: String) throws {
    try withTemporaryDirectory { path in
      try Data(text.utf8).write(to: URL(filePath: path + "/mark"))
      #expect(try open(path).value == nil)
    }
  }
}
