internal import Synchronization

/// Counts what a workbook costs: a small file can repeat one long text in millions of cells.
final class WorkbookBudget {
  static let sheetsMax: Int = 256
  static let formatsMax: Int = 1 << 16
  static let growthMax: Int = 100
  private static let bytesRange: ClosedRange<Int> = (8 << 20)...(768 << 20)

  let share: CellMemory.Share?
  private let limit: Int
  private let gapsMax: Int
  private var spent: Int = 0
  private var gaps: Int = 0

  /// - Parameter isText: Whether the file is HTML or XML, in which an empty cell takes some bytes.
  init(fileBytes: Int, isText: Bool = false, memory: CellMemory? = .ofProcess.withLock { $0 }) {
    let range = Self.bytesRange
    let most = memory?.workbookBytes ?? range.upperBound
    limit = min(max(fileBytes * Self.growthMax, range.lowerBound), most)
    gapsMax = isText ? (1 << 20) + fileBytes / 4 : .max
    share = memory.map { CellMemory.Share(of: $0) }
  }

  func spend(_ bytes: Int) throws(DocumentFault) {
    spent += bytes
    guard spent <= limit else { throw .largeWorkbook("cells of more than \(limit) bytes") }
    try share?.grow(by: bytes)
  }

  /// Counts the empty cells before a value.
  func skip(_ cells: Int) throws(DocumentFault) {
    gaps += cells
    guard gaps <= gapsMax else { throw .largeWorkbook("more than \(gapsMax) empty cells") }
  }
}

/// A limit on the cells of all workbooks in memory: one archive can hold many.
package final class CellMemory: Sendable {
  /// The part of one workbook, which returns when its last sheet is dropped.
  final class Share: Sendable {
    private let memory: CellMemory
    private let bytes: Atomic<Int> = Atomic(0)

    init(of memory: CellMemory) { self.memory = memory }

    deinit { memory.taken.subtract(bytes.load(ordering: .relaxed), ordering: .relaxed) }

    func grow(by more: Int) throws(DocumentFault) {
      bytes.add(more, ordering: .relaxed)
      guard memory.taken.add(more, ordering: .relaxed).newValue > memory.bytes else { return }
      throw DocumentFault(
        code: "document.expands_too_far", place: "workbook", value: "\(memory.bytes) bytes",
        description: "The workbooks that are being read have too many cells together.",
        remedy: "Send this workbook again by itself.")
    }
  }

  static let ofProcess: Mutex<CellMemory?> = Mutex(nil)

  fileprivate let workbookBytes: Int
  private let bytes: Int
  private let taken: Atomic<Int> = Atomic(0)

  package init(bytes: Int, forOneWorkbook workbookBytes: Int) {
    (self.bytes, self.workbookBytes) = (bytes, workbookBytes)
  }

  /// Limits every workbook that this process reads from here on.
  package func enforce() { Self.ofProcess.withLock { $0 = self } }
}
