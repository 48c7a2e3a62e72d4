internal import Foundation
internal import Glibc

/// The kind of thing that a path to be written leads to.
///
/// Files are replaced by renaming. That would also replace `/dev/null` or `/dev/stdout` for the
/// whole machine, so every writer asks here first.
enum Destination: Equatable {
  /// A regular file, a link to one, or nothing yet.
  case file
  /// A descriptor of this process, as `/dev/stdout` and `/dev/fd/63` name them.
  case descriptor(Int32)
  /// A named pipe or a character device.
  case stream
  case refused(reason: String)

  /// The kernel's own limit.
  private static let linksMax: Int = 40

  init(_ file: URL) {
    var (path, isOurs) = (file.path, true)
    var found = Destination.file
    for _ in 0..<Self.linksMax {
      let folder = Self.resolved((path as NSString).deletingLastPathComponent)
      if let number = Int32((path as NSString).lastPathComponent),
        folder == Self.resolved("/proc/self/fd")
      {
        found = .descriptor(number)
        break
      }
      var status = stat()
      guard unsafe lstat(path, &status) == 0 else { break }
      // Another user could have put it there, to read what is written or to send it elsewhere.
      isOurs = isOurs && (status.st_uid == 0 || status.st_uid == geteuid())
      guard let next = try? FileManager.default.destinationOfSymbolicLink(atPath: path) else {
        found = Destination(mode: status.st_mode)
        break
      }
      path = next.hasPrefix("/") ? next : "\(folder)/\(next)"
    }
    switch found {
    case .descriptor where !isOurs, .stream where !isOurs:
      self = .refused(reason: "it is another user's pipe, device or link: name a file")
    default: self = found
    }
  }

  init(mode: mode_t) {
    switch mode & S_IFMT {
    case S_IFREG: self = .file
    case S_IFIFO, S_IFCHR: self = .stream
    case S_IFDIR: self = .refused(reason: "it is a folder: name a file")
    default: self = .refused(reason: "it is a disk or a socket: name a file")
    }
  }

  private static func resolved(_ path: String) -> String {
    guard let real = unsafe realpath(path, nil) else { return path }
    defer { unsafe free(real) }
    return unsafe String(cString: real)
  }
}

extension Files {
  static func write(_ next: () throws(LayoutFault) -> [UInt8], toStream file: URL)
    throws(LayoutFault)
  {
    // Without the flag, opening a pipe would wait for a reader for ever.
    let descriptor = unsafe open(file.path, O_WRONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC)
    guard descriptor >= 0 else {
      guard errno == ENXIO else { throw lastFailure(writing: file) }
      throw .unwritable(path: file.path, reason: "nothing reads from it: start the reader first")
    }
    defer { close(descriptor) }
    try send(next, to: descriptor, named: file)
  }

  static func write(
    _ next: () throws(LayoutFault) -> [UInt8], toInherited descriptor: Int32, named file: URL
  ) throws(LayoutFault) {
    // The program's own files have `FD_CLOEXEC`, but its sockets and event queues may not.
    var status = stat()
    guard fcntl(descriptor, F_GETFD) == 0, unsafe fstat(descriptor, &status) == 0,
      descriptor <= STDERR_FILENO || [.file, .stream].contains(Destination(mode: status.st_mode))
    else {
      throw .unwritable(path: file.path, reason: "the caller has not opened it: name a file")
    }
    try send(next, to: descriptor, named: file)
  }

  static func send(
    _ next: () throws(LayoutFault) -> [UInt8], to descriptor: Int32, named file: URL
  ) throws(LayoutFault) {
    while case let piece = try next(), !piece.isEmpty {
      try send(piece, to: descriptor, named: file)
    }
  }

  private static func send(
    _ bytes: [UInt8], to descriptor: Int32, named file: URL
  ) throws(LayoutFault) {
    var rest = bytes[...]
    while !rest.isEmpty {
      let count = unsafe rest.withUnsafeBytes {
        unsafe Glibc.write(descriptor, $0.baseAddress, $0.count)
      }
      if count > 0 {
        rest = rest.dropFirst(count)
        continue
      }
      guard count < 0, errno == EAGAIN || errno == EINTR else { throw lastFailure(writing: file) }
      var room = pollfd(fd: descriptor, events: Int16(POLLOUT), revents: 0)
      unsafe poll(&room, 1, -1)
    }
  }

  static func lastFailure(writing file: URL) -> LayoutFault {
    let reason = unsafe String(cString: strerror(errno))
    return .unwritable(path: file.path, reason: reason)
  }
}
