import Testing

@testable import Telemetry

@Suite("Metrics") struct ExpositionTests {
  @Test("A name that another organisation chose cannot end its label or add a metric")
  func hostileLabel() {
    var page = Exposition()
    page.gauge("linked", "Help.", ["a\"} 1\nyilian_ready{x=\"\\": true].samples(by: "peer"))
    #expect(
      page.text == #"""
        # HELP linked Help.
        # TYPE linked gauge
        linked{peer="a\"} 1\nyilian_ready{x=\"\\"} 1

        """#)
  }

  @Test("Durations are written in seconds, with their sign")
  func seconds() {
    let texts = [1_500, -250, -3_000, 0].map { Duration.milliseconds($0).metricText }
    #expect(texts == ["1.5", "-0.25", "-3", "0"])
  }

  @Test("A histogram's bucket counts all that took at most as long as its bound")
  func buckets() {
    var histogram = Histogram()
    for milliseconds in [1, 3, 5, 60_000] { histogram.record(.milliseconds(milliseconds)) }
    var page = Exposition()
    page.histogram("t", "Help.", by: "route", ["r": histogram])
    for (bound, count) in [("0.001", 1), ("0.002", 1), ("0.005", 3), ("25", 3), ("+Inf", 4)] {
      #expect(page.text.contains("t_bucket{route=\"r\",le=\"\(bound)\"} \(count)\n"))
    }
    #expect(page.text.hasSuffix("t_sum{route=\"r\"} 60.009\nt_count{route=\"r\"} 4\n"))
  }

  @Test("A tally keeps few names, and loses no count")
  func boundedTally() {
    let tally = Tally()
    for number in 0..<1_000 { tally.count("\(number)") }
    tally.count("0")
    #expect(tally.counts.count == 257)
    #expect(tally.counts["0"] == 2 && tally.counts["other"] == 744)
  }

  @Test("The memory limit is the lowest of the control group and those above it")
  func memoryLimit() {
    var files = [
      "/proc/self/cgroup": "1:name=systemd:/\n0::/system.slice/yilian.service\n",
      "/sys/fs/cgroup/system.slice/yilian.service/memory.max": "max\n",
    ]
    #expect(ProcessUsage.groupLimitBytes { files[$0] } == nil)
    files["/sys/fs/cgroup/memory.max"] = "9000\n"
    files["/sys/fs/cgroup/system.slice/memory.max"] = "4000\n"
    #expect(ProcessUsage.groupLimitBytes { files[$0] } == 4_000)
  }
}
