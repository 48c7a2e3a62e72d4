internal import Synchronization

/// Bytes that come in pieces, from the beginning: a large file, or one inside an archive.
///
/// They can be read more than once, because what a file is and which encoding it has is known only
/// when all of it was seen.
public struct ByteSource: Sendable {
  /// Gives the next piece, empty at the end.
  public typealias Next = () throws(DocumentFault) -> [UInt8]

  private final class Kept: Sendable {
    let workbook: Mutex<Workbook?> = Mutex(nil)
  }

  /// How a table in it is read.
  package var choices = TableChoices.showing
  /// Where it lies on a disk, if it does.
  var path: String?
  private let open: @Sendable () throws(DocumentFault) -> Next
  private let kept: Kept = Kept()

  /// - Parameter open: Begins at the first byte.
  public init(_ open: @escaping @Sendable () throws(DocumentFault) -> Next) {
    self.open = open
  }

  /// Bytes in memory, in pieces of a given size.
  public init(_ bytes: [UInt8], pieceBytes: Int = 1 << 18) {
    open = { () throws(DocumentFault) in
      var rest = bytes[...]
      return { () throws(DocumentFault) in
        let piece = rest.prefix(pieceBytes)
        rest = rest.dropFirst(pieceBytes)
        return Array(piece)
      }
    }
  }

  /// Bytes in memory, from which something will be recorded.
  package init(_ bytes: [UInt8], choices: TableChoices) {
    self.init(bytes)
    self.choices = choices
  }

  /// Begins at the first byte.
  func start() throws(DocumentFault) -> Next { try open() }

  /// Reads it from the first byte to the last.
  package func forEachPiece(_ take: ([UInt8]) -> Void) throws(DocumentFault) {
    let next = try start()
    while case let piece = try next(), !piece.isEmpty { take(piece) }
  }

  /// All bytes of a file that is no larger than a document may be.
  package func document() throws(DocumentFault) -> [UInt8] {
    try bytes(most: FileLimits.document.bytes)
  }

  /// Its sheets, which are parsed once although several readers may try them.
  /// - Returns: `nil` for a file of another form.
  func workbook() throws(DocumentFault) -> Workbook? {
    if let workbook = kept.workbook.withLock({ $0 }) { return workbook }
    let workbook = try Workbook.read(document())
    kept.workbook.withLock { $0 = workbook }
    return workbook
  }

  /// The first bytes, which tell the file's form.
  package func head() throws(DocumentFault) -> [UInt8] {
    let headBytes = 4_096
    let next = try start()
    var head: [UInt8] = []
    while head.count < headBytes {
      let piece = try next()
      if piece.isEmpty { break }
      head += piece.prefix(headBytes - head.count)
    }
    return head
  }
}
