import BuiltinContracts
import Documents
import Foundation
import TestSupport
import Testing

@testable import RecordWorkflows

@Suite struct ArchiveReadingTests {
  @Test("An import says that it took the default channel, and only then")
  func channel() throws {
    let unnamed = try record { _ in }
    #expect((unnamed.call as? ArchivePut)?.facts.matter.channel == "窗口")
    #expect(unnamed.notes.count { "\($0)".contains("default channel 窗口") } == 1)
    for named in try [record { $0.channel = "窗口" }, record { $0.category = "insured" }] {
      #expect(!named.notes.contains { "\($0)".contains("channel") })
    }
  }

  @Test("An import says that a file without a retention period is kept for ever")
  func retention() throws {
    #expect(try !record { _ in }.notes.contains { "\($0)".contains("for ever") })
    #expect(try record(without: "保管期限") { _ in }.notes.contains { "\($0)".contains("for ever") })
  }

  private func record(
    without element: String = "none", _ options: (inout Archives.Reading) -> Void
  ) throws -> NewRecord {
    let path = Checkout.fixtures.appending(path: "files/archive-package.xml")
    let text = try String(contentsOf: path, encoding: .utf8).replacing(element, with: "其他")
    let description = try #require(try ArchiveDescription(xml: Array(text.utf8)))
    var reading = Archives.Reading()
    reading.place = "460000"
    options(&reading)
    return try reading.record(of: description.entries[0].file.get(), in: description)
  }
}
