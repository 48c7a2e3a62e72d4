internal import CMalloc
internal import Documents
internal import Foundation
internal import NetworkLayout
internal import Workflows

/// The memory of a desk's uploads and previews: 256 MiB for bodies, and 1 GiB for reading them.
///
/// A request waits for room before its body is received, and again before the body is read.
/// - Source: docs/spec/41-desk.md.
struct UploadBudget: Sendable {
  private static let light: Slots.Lane = Slots.Lane(
    weights: (8 << 20)...(128 << 20), total: 256 << 20)
  private static let heavy: Slots.Lane = Slots.Lane(
    weights: (128 << 20)...(768 << 20), total: 768 << 20)
  /// After a reading that may have taken more, free memory returns to the system.
  private static let trimmedBytes: Int = 32 << 20

  /// Apart from reading, because a file may take an hour to arrive.
  let bodies: Slots = Slots([
    Slots.Lane(weights: (256 << 10)...(256 << 10), total: 32 << 20),
    Slots.Lane(weights: (256 << 10)...(4 << 20), total: 64 << 20),
    Slots.Lane(weights: (4 << 20)...OriginalFiles.bytesMax, total: 160 << 20),
  ])
  private let readings: Slots = Slots([light, heavy], patience: .seconds(60))

  /// Holds this process's workbooks and allocator to the budget.
  static func enforce() {
    // Cells are in memory twice while hidden ones are left out.
    CellMemory(bytes: (light.total + heavy.total) / 2, forOneWorkbook: heavy.total / 2).enforce()
    // By default each thread keeps up to 64 MiB that it has freed.
    mallopt(M_MMAP_THRESHOLD, 1 << 20)
    mallopt(M_TRIM_THRESHOLD, 2 << 20)
  }

  /// Runs the work on a body once there is room for the most that reading it can take.
  func reading<Value>(
    _ body: [UInt8], as form: Route.Body, by user: DeskOperator, _ work: () async throws -> Value
  ) async throws -> Value {
    let cost = try await blocking { Self.cost(of: body, as: form) }
    return try await readings.use(by: user, weight: cost) {
      // The next file may be read on another thread, which cannot use this one's free memory.
      defer { if cost > Self.trimmedBytes { malloc_trim(0) } }
      return try await work()
    }
  }

  private static func cost(of body: [UInt8], as form: Route.Body) -> Int {
    guard case .fields(let fields) = form else {
      return ReadingCost.bytes(of: body, cores: ProcessInfo.processInfo.activeProcessorCount)
    }
    // Pictures in Base64 are only copied. A table is parsed, and so is each value of the JSON.
    let parsed =
      fields["table"] == nil
      ? body.count { $0 == UInt8(ascii: ",") || $0 == UInt8(ascii: "[") || $0 == UInt8(ascii: "{") }
      : body.count
    return ReadingCost.copies * body.count + ReadingCost.growth * parsed
  }
}
