internal import Synchronization

/// Opens files for several threads, and keeps one ZIP archive open for all of them. To open an
/// archive costs as much as it has files, so doing that for each file would be quadratic.
package final class SharedFiles: Sendable {
  private let reader: Mutex<OriginalFiles> = Mutex(OriginalFiles())

  package init() {}

  /// Reads nothing before its bytes are asked for.
  package func source(of file: OriginalFile) -> ByteSource {
    guard file.isArchived else { return .file(at: file.path) }
    return ByteSource { () throws(DocumentFault) in
      guard file.bytesCount <= OriginalFiles.bytesMax else {
        return try OriginalFiles().source(of: file).start()
      }
      let bytes = try self.reader.withLock { (reader) throws(DocumentFault) in try reader.read(file)
      }
      return try ByteSource(bytes).start()
    }
  }
}
