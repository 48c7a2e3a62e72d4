package import Foundation
internal import Glibc

/// The end of a secret file whose beginning is known last. It waits on the disk, without a name.
package final class Spool {
  private static let pieceBytes: Int = 1 << 20

  private let file: URL
  private var handle: FileHandle?
  package private(set) var byteCount: Int = 0

  package init(endOf file: URL) { self.file = file }

  package var isStandardOutput: Bool { Destination(file) == .descriptor(STDOUT_FILENO) }

  package func append(_ bytes: [UInt8]) throws(LayoutFault) {
    if handle == nil { handle = try unnamedFile() }
    try writing { try handle?.write(contentsOf: Data(bytes)) }
    byteCount += bytes.count
  }

  /// Gives one piece of the whole file after the other, and an empty one at its end.
  package func pieces(after beginning: [UInt8]) -> () throws(LayoutFault) -> [UInt8] {
    var first: [UInt8]? = beginning
    return { [self] () throws(LayoutFault) in
      try writing {
        guard let piece = first.take() else {
          return [UInt8](try handle?.read(upToCount: Self.pieceBytes) ?? Data())
        }
        try handle?.seek(toOffset: 0)
        return piece
      }
    }
  }

  /// Replaces the file at once. A pipe or a device is written to, and stays.
  package func write(after beginning: [UInt8]) throws(LayoutFault) {
    guard handle != nil else { return try Files.write(beginning, to: file, isSecret: true) }
    let next = pieces(after: beginning)
    switch Destination(file) {
    case .descriptor(let number): try Files.write(next, toInherited: number, named: file)
    case .stream: try Files.write(next, toStream: file)
    case .refused(let reason): throw .unwritable(path: file.path, reason: reason)
    case .file:
      let new = Files.unfinished(file)
      defer { unsafe unlink(new.path) }
      let output = try created(new)
      try Files.send(next, to: output.fileDescriptor, named: file)
      try writing { try output.synchronize() }
      try Files.put(new, inPlaceOf: file)
    }
  }

  private func unnamedFile() throws(LayoutFault) -> FileHandle {
    var place = Files.unfinished(file)
    if Destination(file) != .file {
      place = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    }
    defer { unsafe unlink(place.path) }
    return try created(place)
  }

  private func created(_ place: URL) throws(LayoutFault) -> FileHandle {
    try Files.createFolder(for: place)
    // Left by a command that was broken off.
    unsafe unlink(place.path)
    let descriptor = unsafe open(place.path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
    guard descriptor >= 0 else { throw Files.lastFailure(writing: file) }
    return FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
  }

  private func writing<Value>(_ body: () throws -> Value) throws(LayoutFault) -> Value {
    do { return try body() } catch {
      throw .unwritable(path: file.path, reason: error.localizedDescription)
    }
  }
}

extension Files {
  /// Gives one piece of a file of any size after the other, and an empty one at its end.
  package static func pieces(of file: URL) throws(LayoutFault) -> () throws(LayoutFault) -> [UInt8]
  {
    do { return pieces(of: try read(file, atMost: 0)) } catch {
      // Any other fault is told as for a file that is read whole.
      guard case .tooLarge = error else { throw error }
    }
    guard let handle = FileHandle(forReadingAtPath: file.path) else {
      throw .unreadable(path: file.path, reason: unsafe String(cString: strerror(errno)))
    }
    return { () throws(LayoutFault) in
      do { return [UInt8](try handle.read(upToCount: 1 << 20) ?? Data()) } catch {
        throw .unreadable(path: file.path, reason: error.localizedDescription)
      }
    }
  }

  /// The same for bytes in memory.
  package static func pieces(of bytes: [UInt8]) -> () throws(LayoutFault) -> [UInt8] {
    var unread: [UInt8]? = bytes
    return { () throws(LayoutFault) in unread.take() ?? [] }
  }
}
