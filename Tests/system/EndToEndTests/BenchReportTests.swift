import Testing
import Wire

@testable import yilian

@Suite("The report of a bench")
struct BenchReportTests {
  @Test("A node that was restarted leaves its own figures open, and the clients' stand")
  func restartedNode() {
    var before = WireStatusResponse()
    before.cpuMs = 900
    (before.stages.blocks, before.stages.records, before.stages.verifyNs) = (9, 90, 9_000)
    var report = BenchReport(record: .light, payload: 1_024, batchSize: 1, before: before)
    report.singles = [
      BenchResult(
        load: .single, clients: 1, records: 20, refused: 0, seconds: 2, latencies: [5],
        before: before, after: report.after, cpuMs: [])
    ]
    #expect(report.markdown.contains("| 1 | 20 | 0 | 10 | 5.00 | 5.00 | 5.00 | nan | nan | nan |"))
    #expect(report.markdown.contains("before compaction | nan bytes"))
  }

  @Test("A report says whether a quick build made it")
  func quickBuild() {
    let report = BenchReport(record: .light, payload: 1, batchSize: 1, before: WireStatusResponse())
    #if DEBUG
      #expect(report.markdown.contains("), quick build |"))
    #else
      #expect(!report.markdown.contains("quick build"))
    #endif
  }
}
