internal import Foundation
internal import Glibc

/// One file in memory, and programs of the host that read it.
///
/// Each program is a process of its own with bounds on time, memory and what it writes, and without
/// the caller's environment. A fault in it ends the process and nothing else. Neither the file nor
/// what is made of it has a name on a disk: patients' data is gone with the last process that has
/// it, however that ends.
struct Sandbox {
  /// The file, for arguments of programs that want a path.
  static let input = "/dev/stdin"
  /// What a program prints, for arguments that name a file to write.
  static let output = "/dev/stdout"

  private static let memoryMax = 1 << 30
  private static let outputMax = 32 << 20

  private let secondsMax: Int
  private let file: FileHandle

  /// - Parameter secondsMax: Most that one program may take.
  init(_ bytes: [UInt8], secondsMax: Int = 10) throws(DocumentFault) {
    self.secondsMax = secondsMax
    do {
      file = try Self.memoryFile()
      try file.write(contentsOf: Data(bytes))
    } catch {
      throw .programFailed("the sandbox", reason: error.localizedDescription)
    }
  }

  /// Runs a program with the file as its standard input, and waits for its end.
  /// - Parameter succeeds: Exit codes that mean it read the file.
  /// - Returns: What it printed.
  /// - Throws: `programMissing` naming the package to install, or `programFailed`.
  func run(
    _ program: String, _ arguments: [String], package: String, succeeds: Set<Int32> = [0]
  ) throws(DocumentFault) -> [UInt8] {
    let search = ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin"
    guard
      search.split(separator: ":").contains(where: {
        FileManager.default.isExecutableFile(atPath: "\($0)/\(program)")
      })
    else { throw .programMissing(program, package: package) }
    let process = Process()
    process.executableURL = URL(filePath: "/usr/bin/env")
    process.arguments =
      ["timeout", "--signal=KILL", "\(secondsMax)", "prlimit", "--cpu=\(secondsMax)"]
      + ["--as=\(Self.memoryMax)", "--fsize=\(Self.outputMax)", "--core=0", program] + arguments
    process.environment = ["PATH": search, "HOME": "/nonexistent", "LC_ALL": "C.UTF-8"]
    process.currentDirectoryURL = URL(filePath: "/")
    let (output, errors): (FileHandle, FileHandle)
    // Foundation may keep a process and its files for ever, so these are closed by hand.
    var handles: [FileHandle] = []
    defer { for handle in handles { try? handle.close() } }
    do {
      (output, errors) = (try Self.memoryFile(), try Self.memoryFile())
      handles = [output, errors]
      try file.seek(toOffset: 0)
      process.standardInput = FileHandle(fileDescriptor: file.fileDescriptor, closeOnDealloc: false)
      process.standardOutput = output
      process.standardError = errors
      try process.run()
    } catch {
      throw .programFailed(program, reason: error.localizedDescription)
    }
    process.waitUntilExit()
    let status = process.terminationStatus
    let killed: Int32 = 128
    guard process.terminationReason == .exit, status < killed else {
      throw .programFailed(
        program, reason: "it needed more time or memory than a file may cost")
    }
    guard succeeds.contains(status) else {
      let words = String(decoding: Self.contents(of: errors), as: UTF8.self)
        .split(separator: "\n").first
      throw .programFailed(program, reason: words.map(String.init) ?? "it ended with \(status)")
    }
    return Self.contents(of: output)
  }

  /// A file that loses its name at once, and ends with the last process that has it open.
  private static func memoryFile() throws -> FileHandle {
    let name = "/yilian-\(UUID().uuidString)"
    let descriptor = shm_open(name, O_CREAT | O_EXCL | O_RDWR, 0o600)
    guard descriptor >= 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
    shm_unlink(name)
    return FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
  }

  private static func contents(of file: FileHandle) -> [UInt8] {
    try? file.seek(toOffset: 0)
    return (try? file.readToEnd()).map { Array($0) } ?? []
  }
}
