internal import Foundation
internal import Glibc

/// Bytes in a file that lies on no disk and has no name. It ends with the last process that has it
/// open, however that process ends.
package final class MemoryFile: Sendable {
  let handle: FileHandle

  /// Opens the file again, in this process and while this object lives.
  package var path: String { "/proc/self/fd/\(handle.fileDescriptor)" }

  package init(_ bytes: [UInt8] = []) throws {
    let name = "/yilian-\(UUID().uuidString)"
    let descriptor = shm_open(name, O_CREAT | O_EXCL | O_RDWR, 0o600)
    guard descriptor >= 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
    shm_unlink(name)
    handle = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
    try handle.write(contentsOf: Data(bytes))
  }
}
