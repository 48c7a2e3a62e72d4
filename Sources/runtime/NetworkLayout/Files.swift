public import Foundation
internal import Glibc

/// Why a file of a network or node folder cannot be used.
public enum LayoutFault: Error, Hashable, Sendable {
  case notANetwork(folder: String)
  /// It was made from a manifest, and each of its chains has a folder of its own.
  case severalChains(folder: String, chains: [String])
  case exists(path: String)
  case unreadable(path: String, reason: String)
  case unwritable(path: String, reason: String)
  case tooLarge(path: String, bytes: Int, limit: Int)
  case malformed(path: String, reason: String)
}

extension LayoutFault: CustomStringConvertible {
  public var description: String {
    switch self {
    case .notANetwork(let folder):
      "\(folder) is not a network folder: make one with 'yilian network create --dir \(folder)'"
    case .severalChains(let folder, let chains):
      "\(folder) holds several chains: name one of them, "
        + chains.map { "--dir \(folder)/\($0)" }.joined(separator: " or ")
    case .exists(let path): "\(path) exists already: keep it, and choose another path"
    case .unreadable(let path, let reason): "cannot read \(path): \(reason)"
    case .unwritable(let path, let reason): "cannot write \(path): \(reason)"
    case .tooLarge(let path, let bytes, let limit):
      "\(path) has \(bytes) bytes, and such a file has at most \(limit): check that it is the "
        + "right file, and divide a table"
    case .malformed(let path, let reason): "\(path) is malformed: \(reason)"
    }
  }
}

/// Reading and writing the files of a folder.
public enum Files {
  /// Bytes of a file with settings, keys or certificates.
  public static let settingsBytesMax: Int = 16 << 20
  /// Bytes of a table, a document or evidence that is read whole.
  public static let dataBytesMax: Int = 256 << 20

  /// - Parameter limit: A larger file is refused before any of it is read.
  public static func read(
    _ file: URL, atMost limit: Int = settingsBytesMax
  ) throws(LayoutFault) -> [UInt8] {
    var status = stat()
    // Foundation reads regular files only, and would blame the permissions.
    if unsafe stat(file.path, &status) == 0, Destination(mode: status.st_mode) == .stream {
      throw .unreadable(path: file.path, reason: "it is not a regular file: name a file")
    }
    guard status.st_size <= limit else {
      throw .tooLarge(path: file.path, bytes: status.st_size, limit: limit)
    }
    do {
      return [UInt8](try Data(contentsOf: file))
    } catch {
      let isFolder = (try? file.resourceValues(forKeys: [.isDirectoryKey]))?.isDirectory ?? false
      throw .unreadable(
        path: file.path, reason: isFolder ? "it is a folder" : error.localizedDescription)
    }
  }

  /// The passphrase in a file, without the end of its line.
  public static func passphrase(in file: URL) throws(LayoutFault) -> [UInt8] {
    var bytes = try read(file)
    if bytes.last == 0x0a { bytes.removeLast() }
    return bytes
  }

  /// Replaces a file at once. A pipe or a device is written to, and stays.
  /// - Parameter isSecret: Only the owner may read it.
  public static func write(
    _ bytes: [UInt8], to file: URL, isSecret: Bool = false
  ) throws(LayoutFault) {
    try createFolder(for: file)
    switch Destination(file) {
    case .file: break
    case .descriptor(let number):
      return try write(pieces(of: bytes), toInherited: number, named: file)
    case .stream: return try write(pieces(of: bytes), toStream: file)
    case .refused(let reason): throw .unwritable(path: file.path, reason: reason)
    }
    // Foundation would set the permissions only after it has written the bytes.
    if isSecret { return try replace(key: bytes, at: file) }
    do {
      try Data(bytes).write(to: file, options: .atomic)
    } catch {
      throw .unwritable(path: file.path, reason: error.localizedDescription)
    }
  }

  /// Writes a key's file, which only the owner may read. It must be new: no key replaces another.
  public static func create(key bytes: [UInt8], at file: URL) throws(LayoutFault) {
    try prepare(keyFile: file)
    let descriptor = unsafe open(file.path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
    guard descriptor >= 0 else {
      guard errno != EEXIST else { throw .exists(path: file.path) }
      throw .unwritable(path: file.path, reason: unsafe String(cString: strerror(errno)))
    }
    let handle = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
    do {
      try handle.write(contentsOf: Data(bytes))
      try handle.synchronize()
    } catch {
      throw .unwritable(path: file.path, reason: error.localizedDescription)
    }
  }

  /// Replaces a key's file at once: whatever happens, the old one or the new one is there.
  public static func replace(key bytes: [UInt8], at file: URL) throws(LayoutFault) {
    try prepare(keyFile: file)
    let new = unfinished(file)
    // Left by one that was broken off.
    unsafe unlink(new.path)
    try create(key: bytes, at: new)
    try put(new, inPlaceOf: file)
  }

  static func put(_ new: URL, inPlaceOf file: URL) throws(LayoutFault) {
    guard unsafe rename(new.path, file.path) == 0 else {
      let reason = unsafe String(cString: strerror(errno))
      unsafe unlink(new.path)
      throw .unwritable(path: file.path, reason: reason)
    }
    // The new name is durable once its folder is.
    let folder = unsafe open(file.deletingLastPathComponent().path, O_RDONLY | O_CLOEXEC)
    guard folder >= 0 else { return }
    defer { close(folder) }
    guard fsync(folder) == 0 else {
      throw .unwritable(path: file.path, reason: unsafe String(cString: strerror(errno)))
    }
  }

  private static func prepare(keyFile file: URL) throws(LayoutFault) {
    try createFolder(for: file)
    guard Destination(file) == .file else {
      throw .unwritable(path: file.path, reason: "it is not a regular file: name a file")
    }
  }

  /// Creates the folder that a file needs, and those above it.
  /// - Throws: `exists` if that reveals the file. `new/../old` leads nowhere until `new` exists, so
  ///   the caller took it for a free name.
  package static func createFolder(for file: URL) throws(LayoutFault) {
    let (files, folder) = (FileManager.default, file.deletingLastPathComponent())
    let mayAppear = file.pathComponents.contains("..") && !files.fileExists(atPath: file.path)
    do { try files.createDirectory(at: folder, withIntermediateDirectories: true) } catch {
      throw .unwritable(path: file.path, reason: error.localizedDescription)
    }
    if mayAppear, files.fileExists(atPath: file.path) { throw .exists(path: file.path) }
  }

  /// Where `replace` writes first. People do not give their own files such a name.
  public static func unfinished(_ file: URL) -> URL {
    file.deletingLastPathComponent().appending(path: ".\(file.lastPathComponent).unfinished")
  }

  /// Reads a value from a file of JSON, which has no other fields than the value.
  public static func decode<Value: Codable>(
    _ type: Value.Type, from file: URL
  ) throws(LayoutFault) -> Value {
    let bytes = try read(file)
    do { return try JSONOutline.decode(type, from: bytes) } catch {
      throw .malformed(path: file.path, reason: "\(error)")
    }
  }

  /// Writes a value as JSON that people can read, in the order of its names.
  public static func encode(_ value: some Encodable, to file: URL) throws(LayoutFault) {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    do {
      try write([UInt8](try encoder.encode(value)) + [0x0a], to: file)
    } catch let fault as LayoutFault {
      throw fault
    } catch {
      throw .unwritable(path: file.path, reason: "\(error)")
    }
  }
}
