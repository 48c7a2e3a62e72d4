internal import Documents
internal import HTTPServer
internal import Projection
internal import Workflows

// Each sort of blocking work has a lane of threads, so that one that is stuck holds up no other.
extension ThreadLane {
  /// Short work for a request.
  static let home: ThreadLane = ThreadLane("home", threads: 8)
  /// A thread for each connection, so that callers wait for their turn without holding one.
  fileprivate static let searches: ThreadLane = ThreadLane(
    "searches", threads: Projection.readersMax)
  fileprivate static let projecting: ThreadLane = ThreadLane("projecting", threads: 1)
}

/// Does what waits for a disk or computes for long off the cooperative pool.
func blocking<Value: Sendable>(
  on lane: ThreadLane = .general, _ work: @escaping @Sendable () throws -> Value
) async throws -> Value {
  try await lane.run { Result(catching: work) }.get()
}

/// The same for work that parses these files. Pictures and PDF files are read by other programs.
/// - Throws: `Problem.busy` if those have not begun it within a minute.
func parsing<Value: Sendable>(
  _ files: [[UInt8]], _ work: @escaping @Sendable () throws -> Value
) async throws -> Value {
  let hasPicture = files.contains { file in
    switch FileForm(file) {
    case .pdf, .picture: true
    default: false
    }
  }
  guard hasPicture else { return try await blocking(work) }
  do {
    return try await ThreadLane.pictures.run(beginningWithin: .seconds(60), work)
  } catch is ThreadLane.Overdue {
    throw Problem.busy
  }
}

/// The same for work that reads files between its requests.
func offThePool<Value>(_ work: () async throws -> Value) async throws -> Value {
  try await withTaskExecutorPreference(ThreadLane.imports, operation: work)
}

extension Projection {
  /// Reads within the five seconds of a search, and the time that it takes to refuse one.
  func reading<Value: Sendable>(
    _ work: @escaping @Sendable (Projection) throws -> Value
  ) async throws -> Value {
    try await run(work, on: .searches, within: .milliseconds(6_500))
  }

  /// Writes after all earlier writes, also after those that were given up.
  func writing(_ work: @escaping @Sendable (Projection) throws -> Void) async throws {
    try await run(work, on: .projecting, within: .seconds(60))
  }

  private func run<Value: Sendable>(
    _ work: @escaping @Sendable (Projection) throws -> Value, on lane: ThreadLane,
    within time: Duration
  ) async throws -> Value {
    do {
      return try await lane.run(within: time) { try work(self) }
    } catch is ThreadLane.Overdue {
      throw ProjectionFault.silent
    }
  }
}
