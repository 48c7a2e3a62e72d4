package import Foundation
internal import Glibc

/// Keeps a second process from working in a folder. The system ends it with the process.
package struct FolderLock {
  private let handle: FileHandle

  /// Runs `body` while no other process holds the folder.
  package static func holding<Value>(
    _ folder: URL, ifHeld: (any Error)? = nil, _ body: (FolderLock) throws -> Value
  ) throws -> Value {
    let handle = try FileHandle(forReadingFrom: folder)
    defer { try? handle.close() }
    guard flock(handle.fileDescriptor, LOCK_EX | LOCK_NB) == 0 else {
      if let ifHeld { throw ifHeld }
      throw BackupStoreFault.refused(
        reason: "another backup or restore is working in \(folder.path): wait until it ends")
    }
    return try body(FolderLock(handle: handle))
  }

  /// Returns once the names in the folder survive a power loss.
  package func sync() throws { try handle.synchronize() }
}
