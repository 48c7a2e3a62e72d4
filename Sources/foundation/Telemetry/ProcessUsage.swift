internal import Foundation
internal import Glibc
internal import Listening

/// What the process uses, as the kernel counts it.
public enum ProcessUsage {
  /// User and system CPU time, milliseconds.
  public static var cpuMs: UInt64 {
    var usage = rusage()
    unsafe getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &usage)
    let times = [usage.ru_utime, usage.ru_stime]
    return times.reduce(0) { $0 + UInt64($1.tv_sec) * 1_000 + UInt64($1.tv_usec) / 1_000 }
  }

  /// Bytes of memory in use: the second field of /proc/self/statm, in pages.
  public static var residentBytes: UInt64 {
    let pages = read("/proc/self/statm")?.split(separator: " ").dropFirst().first
    return (pages.flatMap { UInt64($0) } ?? 0) * pageBytes
  }

  /// Bytes of memory that the process may use: the machine's, or less by a control group.
  static var memoryLimitBytes: UInt64 {
    let machine = UInt64(clamping: sysconf(Int32(_SC_PHYS_PAGES))) * pageBytes
    return min(machine, groupLimitBytes(read) ?? .max)
  }

  /// The lowest limit of the process's control group (version 2) and of the groups above it.
  static func groupLimitBytes(_ read: (_ path: String) -> String?) -> UInt64? {
    let own = read("/proc/self/cgroup")?.split(separator: "\n").first { $0.hasPrefix("0::") }
    let groups = own?.dropFirst(3).split(separator: "/") ?? []
    return (0...groups.count).compactMap { depth in
      let path = (["/sys/fs/cgroup"] + groups.prefix(depth) + ["memory.max"]).joined(separator: "/")
      return read(path)?.split(separator: "\n").first.flatMap { UInt64($0) }
    }.min()
  }

  private static var pageBytes: UInt64 { UInt64(sysconf(Int32(_SC_PAGESIZE))) }

  private static func read(_ path: String) -> String? {
    try? String(contentsOf: URL(filePath: path), encoding: .utf8)
  }
}

extension Exposition {
  /// Adds what every program reports, under the names that Prometheus's own libraries use.
  public mutating func addProcess(version: String) {
    gauge("yilian_build_info", "The program's version.", [Sample(["version": version], 1)])
    counter(
      "process_cpu_seconds_total", "User and system CPU time.",
      Duration.milliseconds(ProcessUsage.cpuMs))
    gauge("process_resident_memory_bytes", "Memory in use.", ProcessUsage.residentBytes)
    gauge(
      "yilian_memory_limit_bytes", "Memory of the machine, or the control group's limit.",
      ProcessUsage.memoryLimitBytes)
    gauge("process_open_fds", "Open files and connections.", OpenFiles.count)
    gauge("process_max_fds", "Limit of open files and connections.", OpenFiles.limit)
    addDroppedLogLines()
    if let tracer = Tracer.shared {
      counter("yilian_dropped_spans_total", "Spans that reached no collector.", tracer.dropped)
    }
  }

  public mutating func addDroppedLogLines() {
    counter(
      "yilian_dropped_log_lines_total", "Log lines that were dropped, as nothing read the log.",
      LogQueue.shared.droppedCount)
  }
}
