internal import Glibc
internal import Storage

/// Files in the directory of a store.
struct DiskFolder: StoreFolder {
  let path: String

  func open(_ name: String) throws(StorageFault) -> (any RandomAccessFile)? {
    let file = "\(path)/\(name)"
    let descriptor = Glibc.open(file, O_RDWR | O_CLOEXEC)
    return descriptor < 0 && errno == ENOENT ? nil : try DiskFile(descriptor, path: file)
  }

  func create(_ name: String) throws(StorageFault) -> any RandomAccessFile {
    let file = "\(path)/\(name)"
    unlink(file)
    return try DiskFile(Glibc.open(file, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0o600), path: file)
  }

  func rename(_ name: String, to other: String) throws(StorageFault) {
    let file = "\(path)/\(other)"
    guard Glibc.rename("\(path)/\(name)", file) == 0 else { throw StorageFault(errnoAt: file) }
    try DiskFile(Glibc.open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC), path: path).sync()
  }
}

/// Files without names in `TMPDIR`, which end with the process: for a reader of a store.
struct TemporaryFolder: StoreFolder {
  func open(_ name: String) -> (any RandomAccessFile)? { nil }

  func create(_ name: String) throws(StorageFault) -> any RandomAccessFile {
    // Not /tmp, which is often in memory.
    let folder = getenv("TMPDIR").map { String(cString: $0) } ?? "/var/tmp"
    let description = "a temporary file in \(folder) (TMPDIR names another folder)"
    let blanks = String(repeating: "X", count: 6)
    var template = Array("\(folder)/yilian-\(name)-\(blanks)".utf8CString)
    let file = try DiskFile(mkstemp(&template), path: description)
    unlink(template)
    return file
  }

  func rename(_ name: String, to other: String) {}
}

/// Uses `pread` and `pwrite`: a mapping would turn the device's errors into signals.
private final class DiskFile: RandomAccessFile {
  private let descriptor: Int32
  private let path: String

  /// - Parameter descriptor: The result of the system call that just opened the file.
  init(_ descriptor: Int32, path: String) throws(StorageFault) {
    guard descriptor >= 0 else {
      let remedy = "this user must be able to write a file there, with no folder in its place"
      throw .cannotOpen(path: path, reason: "\(String(cString: strerror(errno))): \(remedy)")
    }
    (self.descriptor, self.path) = (descriptor, path)
    posix_fadvise(descriptor, 0, 0, POSIX_FADV_RANDOM)
  }

  deinit { close(descriptor) }

  func read(into buffer: inout [UInt8], at offset: Int) throws(StorageFault) {
    var done = 0
    while done < buffer.count {
      let count = buffer.withUnsafeMutableBytes { bytes in
        pread(descriptor, bytes.baseAddress?.advanced(by: done), bytes.count - done, offset + done)
      }
      guard count != 0 else { return buffer.removeLast(buffer.count - done) }
      guard count > 0 || errno == EINTR else { throw StorageFault(errnoAt: path) }
      done += max(0, count)
    }
  }

  func write(_ bytes: [UInt8], at offset: Int) throws(StorageFault) {
    var done = 0
    while done < bytes.count {
      let count = bytes.withUnsafeBytes { bytes in
        pwrite(descriptor, bytes.baseAddress?.advanced(by: done), bytes.count - done, offset + done)
      }
      guard count > 0 || errno == EINTR else { throw StorageFault(errnoAt: path) }
      done += max(0, count)
    }
  }

  func announce(_ range: Range<Int>) {
    posix_fadvise(descriptor, range.lowerBound, range.count, POSIX_FADV_WILLNEED)
  }

  func sync() throws(StorageFault) {
    guard fsync(descriptor) == 0 else { throw StorageFault(errnoAt: path) }
  }
}

extension StorageFault {
  /// The failure of the last system call.
  fileprivate init(errnoAt path: String) {
    let reason = String(cString: strerror(errno))
    self.init(describedBy: "\(path): \(reason)")
  }
}
