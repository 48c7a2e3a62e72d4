internal import Foundation

/// One file in memory, and programs of the host that read it.
///
/// Each program is a process of its own with bounds on time, memory and what it writes, and without
/// the caller's environment. A fault in it ends the process and nothing else. Neither the file nor
/// what is made of it has a name on a disk: patients' data is gone with the last process that has
/// it, however that ends. A program can make temporary files only in a `ScratchFolder`.
struct Sandbox {
  /// The file, for arguments of programs that want a path.
  static let input = "/dev/stdin"
  /// What a program prints, for arguments that name a file to write.
  static let output = "/dev/stdout"

  private static let memoryMax = 1 << 30
  static let outputMax = 32 << 20
  /// A folder in which nobody can make a file, not even root.
  private static let closedFolder: String = "/proc"

  /// On a busy machine a program waits for a core, so the clock allows this many times its share.
  private static let slowdownMax: Int = 6

  private static let usualSeconds: Int = 10

  private let secondsMax: Int
  private let file: FileHandle

  /// - Parameter secondsMax: Most processor time that one program may take.
  init(_ bytes: [UInt8], secondsMax: Int = usualSeconds) throws(DocumentFault) {
    self.secondsMax = secondsMax
    do {
      file = try MemoryFile(bytes).handle
    } catch {
      throw .programFailed("the sandbox", reason: error.localizedDescription)
    }
  }

  /// A file on a disk stays there, so that its size costs no memory.
  init(_ source: ByteSource, secondsMax: Int = usualSeconds) throws(DocumentFault) {
    guard let handle = source.path.flatMap(FileHandle.init(forReadingAtPath:)) else {
      try self.init(source.document(), secondsMax: secondsMax)
      return
    }
    self.init(file: handle, secondsMax: secondsMax)
  }

  private init(file: FileHandle, secondsMax: Int) {
    self.secondsMax = secondsMax
    self.file = file
  }

  /// Runs a program with the file as its standard input, and waits for its end.
  /// - Parameters:
  ///   - succeeds: Exit codes that mean it read the file.
  ///   - scratch: For its temporary files; without one it can make none.
  ///   - allowance: Pays for what it prints.
  ///   - warned: Gets its standard error, if it succeeds.
  /// - Returns: What it printed.
  /// - Throws: `programMissing` naming the package to install, or `programFailed`.
  func run(
    _ program: String, _ arguments: [String], package: String, succeeds: Set<Int32> = [0],
    scratch: ScratchFolder? = nil, allowance: Allowance? = nil, warned: ((String) -> Void)? = nil
  ) throws(DocumentFault) -> [UInt8] {
    let search = ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin"
    guard
      search.split(separator: ":").contains(where: {
        FileManager.default.isExecutableFile(atPath: "\($0)/\(program)")
      })
    else { throw .programMissing(program, package: package) }
    let process = Process()
    process.executableURL = URL(filePath: "/usr/bin/env")
    let fileBytesMax = scratch == nil ? Self.outputMax : ScratchFolder.bytesMax
    let limited =
      ["timeout", "--signal=KILL", "\(secondsMax * Self.slowdownMax)"]
      + ["prlimit", "--cpu=\(secondsMax)"]
      + ["--as=\(Self.memoryMax)", "--fsize=\(fileBytesMax)", "--core=0", program]
    process.arguments = (scratch?.command ?? []) + limited + arguments
    defer { scratch?.remove() }
    let temporary = scratch?.path ?? Self.closedFolder
    process.environment = [
      "PATH": search, "HOME": "/nonexistent", "LC_ALL": "C.UTF-8", "TMPDIR": temporary,
      "MAGICK_TEMPORARY_PATH": temporary, "MAGICK_TMPDIR": temporary,
      "MAGICK_DISK_LIMIT": "\(fileBytesMax)",
    ]
    process.currentDirectoryURL = URL(filePath: Self.closedFolder)
    let (output, errors): (FileHandle, FileHandle)
    // Foundation may keep a process and its files for ever, so these are closed by hand.
    var handles: [FileHandle] = []
    defer { for handle in handles { try? handle.close() } }
    do {
      (output, errors) = (try MemoryFile().handle, try MemoryFile().handle)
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
      throw .programFailed(program, reason: DocumentFault.lackOfResources)
    }
    guard succeeds.contains(status) else {
      let words = String(decoding: Self.contents(of: errors), as: UTF8.self)
        .split(separator: "\n").first
      throw .programFailed(program, reason: words.map(String.init) ?? "it ended with \(status)")
    }
    warned?(String(decoding: Self.contents(of: errors), as: UTF8.self))
    try allowance?.spend(Self.size(of: output))
    return Self.contents(of: output)
  }

  private static func contents(of file: FileHandle) -> [UInt8] {
    let size = size(of: file)
    return [UInt8](unsafeUninitializedCapacity: size) { bytes, count in
      count = max(0, pread(file.fileDescriptor, bytes.baseAddress, size, 0))
    }
  }

  private static func size(of file: FileHandle) -> Int { Int((try? file.seekToEnd()) ?? 0) }
}

extension DocumentFault {
  fileprivate static let lackOfResources: String =
    "it needed more time or memory than a file may cost"

  /// Whether a program was stopped before it could judge the file.
  var isOfResources: Bool { description.contains(Self.lackOfResources) }
}
