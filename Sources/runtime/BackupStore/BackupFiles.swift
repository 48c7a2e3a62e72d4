internal import Buckets
package import Foundation
internal import NetworkLayout

/// The files of one backup, on a disk or in a bucket. All calls block.
package protocol BackupFiles: Sendable {
  /// The path or URL of the backup, for messages.
  var location: String { get }
  /// The size of each file by its name; none if the folder is missing.
  func sizes() throws -> [String: UInt64]
  /// Creates the folder if it is missing.
  func create() throws
  /// Runs `body` while no other process writes to the backup.
  func exclusively<Value>(_ body: () throws -> Value) throws -> Value
  /// A small file.
  func read(_ name: String) throws -> [UInt8]
  /// Replaces a small file in one step.
  func replace(_ name: String, with bytes: [UInt8]) throws
  /// A function that gives the next bytes of a file, and fewer than asked for only at its end.
  func source(_ name: String) throws -> (Int) throws -> [UInt8]
  /// Begins a file, in the place of one that an interrupted run left.
  func sink(_ name: String) throws -> FileSink

  func remove(_ name: String) throws
}

/// The files at a path of this machine, or of the bucket that a bucket file names.
package func backupFiles(at path: String, bucketFile: String?) throws -> any BackupFiles {
  guard let bucketFile else {
    guard !path.contains("://") else {
      throw BackupStoreFault.refused(
        reason: "\(path) is no folder: for an object store, use --bucket")
    }
    return DiskFiles(url: URL(filePath: path, directoryHint: .isDirectory))
  }
  let name = path.hasSuffix("/") ? String(path.dropLast()) : path
  guard Bucket.isName(name) else {
    throw BackupStoreFault.refused(
      reason: "the folder in the bucket is '\(path)': use a name such as backups/node-0, of "
        + "Latin letters, digits, dots and dashes")
  }
  return BucketFiles(name, in: try Bucket(file: URL(filePath: bucketFile)))
}

extension BackupFiles {
  package func location(of name: String) -> String { "\(location)/\(name)" }
}

/// A file that is being written.
package struct FileSink {
  let append: ([UInt8]) throws -> Void
  /// Returns once the file survives a power loss.
  let finish: () throws -> Void
}

/// A backup in a folder of this machine.
package struct DiskFiles: BackupFiles {
  let url: URL

  package init(url: URL) { self.url = url }

  package var location: String { url.path }

  package func sizes() throws -> [String: UInt64] {
    guard FileManager.default.fileExists(atPath: url.path) else { return [:] }
    var sizes: [String: UInt64] = [:]
    for name in try reading(location, { try FileManager.default.contentsOfDirectory(atPath: $0) }) {
      let facts = try? FileManager.default.attributesOfItem(atPath: location(of: name))
      sizes[name] = (facts?[.size] as? NSNumber)?.uint64Value
    }
    return sizes
  }

  package func create() throws {
    guard !FileManager.default.fileExists(atPath: url.path) else { return }
    try FileManager.default.createDirectory(
      at: url, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
  }

  package func exclusively<Value>(_ body: () throws -> Value) throws -> Value {
    try FolderLock.holding(url) { _ in try body() }
  }

  package func read(_ name: String) throws -> [UInt8] {
    try Files.read(url.appending(path: name), atMost: .max)
  }

  package func replace(_ name: String, with bytes: [UInt8]) throws {
    try Files.replace(key: bytes, at: url.appending(path: name))
  }

  package func source(_ name: String) throws -> (Int) throws -> [UInt8] {
    let path = location(of: name)
    let handle = try reading(path) { try FileHandle(forReadingFrom: URL(filePath: $0)) }
    return { count in try reading(path) { _ in Array(try handle.read(upToCount: count) ?? Data()) }
    }
  }

  package func sink(_ name: String) throws -> FileSink {
    try replace(name, with: [])
    let handle = try FileHandle(forWritingTo: url.appending(path: name))
    return FileSink {
      try handle.write(contentsOf: Data($0))
    } finish: {
      try handle.synchronize()
      try handle.close()
    }
  }

  package func remove(_ name: String) throws {
    try FileManager.default.removeItem(at: url.appending(path: name))
  }

  private func reading<Value>(_ path: String, _ step: (String) throws -> Value) throws -> Value {
    do { return try step(path) } catch {
      throw LayoutFault.unreadable(path: path, reason: error.localizedDescription)
    }
  }
}
