internal import CFileIdentity
internal import Glibc
public import Storage
internal import Synchronization

/// A watermark in a file of its own, to lie outside the directory of the store.
///
///     number, 20 digits ‖ space ‖ identity of the file, 20 digits ‖ line feed ‖ words for people
///
/// The identity is made of birth and inode, which no copy shares: neither a copy of the file nor
/// one that was put back tells a number. Where the file system keeps no births, copies are not
/// noticed. A backup that is copied over the file keeps its inode, so the file is replaced by a new
/// one whenever the number rises after a start or after two seconds.
public final class WatermarkFile: Watermark {
  private struct State {
    /// Open for writing; `nil` before `begin` if there is no file yet, or only a copy.
    var file: Int32?
    var value: UInt64?
    /// When this process made the file; `nil` if it found it.
    var made: ContinuousClock.Instant?
  }

  private let path: String
  private let words: String
  private let state: Mutex<State>
  private static let digits = 20
  private static let lifetime = Duration.seconds(2)

  /// Reads the file, if there is one.
  /// - Parameter words: Written below the number, for those who wonder what the file is.
  /// - Throws: `cannotOpen` if it is there and this process may not write it.
  public init(path: String, words: String) throws(StorageFault) {
    self.path = path
    self.words = words
    let file = open(path, O_RDWR | O_CLOEXEC)
    guard file >= 0 else {
      guard errno == ENOENT else { throw Self.fault(path) }
      state = Mutex(State())
      return
    }
    let value = Self.value(of: file)
    if value == nil { close(file) }
    state = Mutex(State(file: value == nil ? nil : file, value: value))
  }

  deinit {
    state.withLock { state in
      guard let file = state.file else { return }
      fdatasync(file)
      close(file)
    }
  }

  public var value: UInt64? { state.withLock { $0.value } }

  public func begin(at number: UInt64) throws(StorageFault) {
    try state.withLock { (state) throws(StorageFault) in try renew(&state, at: number) }
  }

  /// A new file, so that copies of the old one are told apart from it.
  private func renew(_ state: inout State, at number: UInt64) throws(StorageFault) {
    let new = path + ".new"
    unlink(new)
    let file = open(new, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
    guard file >= 0 else { throw Self.fault(new) }
    let text = "\(Self.text(number)) \(Self.text(yilian_identity_of_file(file)))\n\(words)\n"
    guard Self.write(text, to: file), fsync(file) == 0, rename(new, path) == 0 else {
      let fault = Self.fault(path)
      close(file)
      throw fault
    }
    if let old = state.file { close(old) }
    state = State(file: file, value: number, made: .now)
    guard Self.syncFolder(of: path) else { throw Self.fault(path) }
  }

  public func raise(to number: UInt64) throws(StorageFault) {
    try state.withLock { (state) throws(StorageFault) in
      guard let file = state.file, let value = state.value, number > value else { return }
      guard Self.write(Self.text(number), to: file) else { throw Self.fault(path) }
      state.value = number
      // Without room for a new file the number is still right, and the next vote tries again.
      if state.made.map({ .now - $0 > Self.lifetime }) ?? true { try? renew(&state, at: number) }
    }
  }

  /// The number in such a file or in a copy of it, read without the right to write.
  package static func number(at path: String) -> UInt64? {
    let file = open(path, O_RDONLY | O_CLOEXEC)
    guard file >= 0 else { return nil }
    defer { close(file) }
    var bytes = [UInt8](repeating: 0, count: digits)
    guard read(file, &bytes, digits) == digits else { return nil }
    return UInt64(String(decoding: bytes, as: UTF8.self))
  }

  /// The number, if the file is the one that it was written into.
  private static func value(of file: Int32) -> UInt64? {
    var bytes = [UInt8](repeating: 0, count: 2 * digits + 1)
    guard pread(file, &bytes, bytes.count, 0) == bytes.count,
      let number = UInt64(String(decoding: bytes.prefix(digits), as: UTF8.self)),
      let identity = UInt64(String(decoding: bytes.suffix(digits), as: UTF8.self)),
      identity == yilian_identity_of_file(file)
    else { return nil }
    return number
  }

  private static func text(_ number: UInt64) -> String {
    let text = "\(number)"
    return String(repeating: "0", count: digits - text.utf8.count) + text
  }

  /// Writes at the file's beginning: in place, so that a crash leaves the old number or the new.
  private static func write(_ text: String, to file: Int32) -> Bool {
    let bytes = Array(text.utf8)
    return pwrite(file, bytes, bytes.count, 0) == bytes.count
  }

  private static func syncFolder(of path: String) -> Bool {
    let name = path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "."
    let folder = open(name.isEmpty ? "/" : name, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
    guard folder >= 0 else { return false }
    defer { close(folder) }
    return fsync(folder) == 0
  }

  private static func fault(_ path: String) -> StorageFault {
    .cannotOpen(
      path: path,
      reason: "\(String(cString: strerror(errno))): the node must be able to write there")
  }
}
