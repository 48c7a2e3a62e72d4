import Foundation
import NetworkLayout
import Testing

/// The devices are copies in a folder of the test, so that a fault cannot harm the machine's own.
@Suite("Writing to paths that are not files") final class DestinationTests {
  let folder = FileManager.default.temporaryDirectory.appending(path: "yilian-test-\(UUID())")
  var out: URL { folder.appending(path: "out") }
  var link: URL { folder.appending(path: "link") }

  init() throws {
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    try FileManager.default.createSymbolicLink(atPath: link.path, withDestinationPath: "out")
  }

  deinit { try? FileManager.default.removeItem(at: folder) }

  func kind(of file: URL) -> mode_t {
    var status = stat()
    lstat(file.path, &status)
    return status.st_mode & S_IFMT
  }

  func pipeWithReader() throws -> FileHandle {
    try #require(mkfifo(out.path, 0o666) == 0)
    let descriptor = open(out.path, O_RDWR | O_NONBLOCK | O_CLOEXEC)
    return FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
  }

  func waiting(in pipe: FileHandle) -> [UInt8] {
    var bytes = [UInt8](repeating: 0, count: 16)
    let count = read(pipe.fileDescriptor, &bytes, 16)
    return Array(bytes.prefix(max(0, count)))
  }

  func refusal(_ write: () throws -> Void) -> String {
    do { try write() } catch { return "\(error)" }
    return "written"
  }

  @Test("A device stays a device", .enabled(if: geteuid() == 0), arguments: [false, true])
  func device(isSecret: Bool) throws {
    let null: dev_t = 0x103
    try #require(mknod(out.path, S_IFCHR | 0o666, null) == 0)

    let outcome = refusal { try Files.write([1], to: out, isSecret: isSecret) }

    #expect(kind(of: out) == S_IFCHR)
    // A folder that is mounted with `nodev` opens no device.
    #expect((outcome == "written") == (FileHandle(forWritingAtPath: out.path) != nil))
  }

  @Test("A pipe's reader gets the bytes, also through a link", arguments: [false, true])
  func pipe(isSecret: Bool) throws {
    let reader = try pipeWithReader()

    try Files.write([1], to: out, isSecret: isSecret)
    try Files.write([2], to: link, isSecret: isSecret)

    #expect(waiting(in: reader) == [1, 2])
    #expect([out, link].map(kind) == [S_IFIFO, S_IFLNK])
  }

  @Test("A path through a missing folder replaces nothing", arguments: [false, true])
  func detour(isSecret: Bool) throws {
    func write(_ byte: UInt8, through missing: String) throws {
      let file = URL(filePath: "\(folder.path)/\(missing)/../out")
      try Files.write([byte], to: file, isSecret: isSecret)
    }
    try write(1, through: "a")

    #expect(refusal { try write(2, through: "b") }.contains("exists already"))
    #expect(try Files.read(out) == [1])
  }

  @Test("A socket among the descriptors gets nothing, since it may be the link to a node")
  func ownSocket() throws {
    var ends: [Int32] = [0, 0]
    try #require(socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0, &ends) == 0)
    defer { for end in ends { close(end) } }
    let path = URL(filePath: "/dev/fd/\(ends[0])")
    #expect(refusal { try Files.write([1], to: path) }.contains("has not opened it"))
  }

  @Test("Reading a pipe names the cause")
  func reading() throws {
    try #require(mkfifo(out.path, 0o600) == 0)
    #expect(refusal { _ = try Files.read(out) }.hasSuffix("not a regular file: name a file"))
  }

  @Test("A pipe without a reader is refused at once")
  func unread() throws {
    try #require(mkfifo(out.path, 0o600) == 0)
    #expect(refusal { try Files.write([1], to: out) }.hasSuffix("start the reader first"))
  }

  @Test(
    "Another user's pipe or link gets nothing", .enabled(if: geteuid() == 0),
    arguments: ["out", "link"])
  func planted(name: String) throws {
    let reader = try pipeWithReader()
    try #require(lchown(folder.appending(path: name).path, 1, 1) == 0)

    #expect(refusal { try Files.write([1], to: link, isSecret: true) }.contains("another user's"))
    #expect(waiting(in: reader).isEmpty)
  }

  @Test("Redirected output goes on where it was; a descriptor of the program itself is refused")
  func descriptor() throws {
    let log = folder.appending(path: "log")
    let descriptor = open(log.path, O_WRONLY | O_CREAT, 0o600)
    defer { close(descriptor) }
    try #require(symlink("/dev/fd/\(descriptor)", out.path) == 0)

    try Files.write([1], to: out, isSecret: true)
    try Files.write([2], to: out)
    try #require(fcntl(descriptor, F_SETFD, FD_CLOEXEC) == 0)

    #expect(refusal { try Files.write([3], to: out) }.contains("has not opened it"))
    #expect(try Files.read(log) == [1, 2])
    #expect(kind(of: out) == S_IFLNK)
  }

  @Test("A socket is refused and stays", arguments: [false, true])
  func socket(isSecret: Bool) throws {
    try #require(mknod(out.path, S_IFSOCK | 0o600, 0) == 0)
    #expect(refusal { try Files.write([1], to: out, isSecret: isSecret) }.hasSuffix("name a file"))
    #expect(kind(of: out) == S_IFSOCK)
  }

  @Test("A key that must be kept goes into no pipe")
  func key() throws {
    let reader = try pipeWithReader()
    #expect(refusal { try Files.replace(key: [1], at: out) }.hasSuffix("name a file"))
    #expect(kind(of: out) == S_IFIFO && waiting(in: reader).isEmpty)
  }

  @Test("A secret replaces a link to a file, and leaves that file alone")
  func linkToFile() throws {
    try Files.write([1], to: out)
    try Files.write([2], to: link, isSecret: true)
    #expect(try [out, link].map { try Files.read($0) } == [[1], [2]])
  }
}
