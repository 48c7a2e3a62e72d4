internal import CLibZip
internal import Glibc

/// Owns one open ZIP archive of libzip's, from a file or from bytes.
///
/// Nothing is unpacked before it is asked for, and nothing is written anywhere.
final class ZIPArchive {
  /// What an archive may cost.
  struct Limits {
    /// Most entries: a province's invoices of a day.
    var entries = 200_000
    /// Most bytes of an entry, unpacked.
    var entryBytes = 32 << 20
    /// Most times that an entry may grow, once it has a megabyte. Invoices grow tenfold.
    var ratio = 200
  }

  struct Entry {
    let index: Int
    /// The path in the archive, with `/` between its parts.
    let name: String
    let bytes: UInt64
    let packedBytes: UInt64
    let isEncrypted: Bool
  }

  /// For faults, such as `ZIP archive`.
  private let title: String
  private let archive: OpaquePointer
  private let limits: Limits

  /// Opens a file.
  init(
    path: String, title: String = "ZIP archive", limits: Limits = Limits()
  ) throws(DocumentFault) {
    var code: Int32 = 0
    guard let archive = zip_open(path, ZIP_RDONLY, &code) else {
      throw .damaged(title, reason: Self.words(of: code))
    }
    (self.archive, self.title, self.limits) = (archive, title, limits)
    try checkCount()
  }

  /// Opens an archive in memory, of which it keeps a copy.
  init(
    _ bytes: [UInt8], title: String = "ZIP archive", limits: Limits = Limits()
  ) throws(DocumentFault) {
    var error = zip_error_t()
    zip_error_init(&error)
    defer { zip_error_fini(&error) }
    let copy = malloc(max(1, bytes.count))
    bytes.withUnsafeBytes { bytes in
      if let copy, let start = bytes.baseAddress { memcpy(copy, start, bytes.count) }
    }
    // The source frees the copy, and the archive the source.
    guard let source = zip_source_buffer_create(copy, UInt64(bytes.count), 1, &error) else {
      free(copy)
      throw .damaged(title, reason: Self.words(of: error.zip_err))
    }
    guard let archive = zip_open_from_source(source, ZIP_RDONLY, &error) else {
      zip_source_free(source)
      throw .damaged(title, reason: Self.words(of: error.zip_err))
    }
    (self.archive, self.title, self.limits) = (archive, title, limits)
    try checkCount()
  }

  deinit {
    zip_discard(archive)
  }

  /// Every file in the archive, in its order; folders are left out.
  func entries() throws(DocumentFault) -> [Entry] {
    var entries: [Entry] = []
    for index in 0..<zip_get_num_entries(archive, 0) {
      var stat = zip_stat_t()
      guard zip_stat_index(archive, UInt64(index), ZIP_FL_ENC_RAW, &stat) == 0 else {
        throw .damaged(title, reason: "entry \(index + 1) cannot be found")
      }
      let name = Self.name(stat.name)
      guard !name.hasSuffix("/") else { continue }
      entries.append(
        Entry(
          index: Int(index), name: name, bytes: stat.size, packedBytes: stat.comp_size,
          isEncrypted: stat.encryption_method != 0))
    }
    return entries
  }

  /// Unpacks an entry, whatever size its header claims.
  func read(_ entry: Entry) throws(DocumentFault) -> [UInt8] {
    let next = try pieces(of: entry, most: limits.entryBytes)
    var bytes: [UInt8] = []
    while true {
      let piece = try next()
      guard !piece.isEmpty else { return bytes }
      bytes += piece
    }
  }

  /// Unpacks an entry piece by piece, for tables that are larger than memory should be.
  /// - Parameter most: Bytes after which it is refused, or fewer if it grows beyond the ratio.
  func pieces(of entry: Entry, most: Int) throws(DocumentFault) -> ByteSource.Next {
    if entry.name.split(separator: "/").contains("..") || entry.name.hasPrefix("/") {
      throw .outsideContainer(title, name: entry.name)
    }
    guard !entry.isEncrypted else { throw .encrypted(title) }
    let growth = 1 << 20
    // The header may claim any size.
    let (expanded, overflow) = Int(clamping: entry.packedBytes)
      .multipliedReportingOverflow(by: limits.ratio)
    let most = min(most, max(growth, overflow ? .max : expanded))
    guard let file = OpenEntry(self, entry) else {
      throw .damaged(title, reason: "“\(entry.name)” cannot be unpacked")
    }
    let title = title
    var count = 0
    return { () throws(DocumentFault) in
      let piece = file.next()
      count += piece.count
      guard count <= most else {
        throw .expandsTooFar(
          title, what: "more than \(most) bytes in “\(entry.name)”", limit: "\(most) bytes")
      }
      // Ends early for a damaged entry, whose check sum or size differs.
      let claimed = Int(clamping: entry.bytes)
      guard count <= claimed, !piece.isEmpty || (count == claimed && !file.isDamaged) else {
        throw .damaged(title, reason: "“\(entry.name)” has other bytes than it should")
      }
      return piece
    }
  }

  /// Owns an entry that is being unpacked, and keeps its archive open.
  private final class OpenEntry {
    private static let pieceBytes = 1 << 18

    private let archive: ZIPArchive
    private let file: OpaquePointer

    var isDamaged: Bool { zip_error_code_zip(zip_file_get_error(file)) != 0 }

    init?(_ archive: ZIPArchive, _ entry: Entry) {
      guard let file = zip_fopen_index(archive.archive, UInt64(entry.index), 0) else { return nil }
      (self.archive, self.file) = (archive, file)
    }

    deinit {
      zip_fclose(file)
    }

    func next() -> [UInt8] {
      [UInt8](unsafeUninitializedCapacity: Self.pieceBytes) { buffer, count in
        count = max(0, Int(zip_fread(file, buffer.baseAddress, UInt64(Self.pieceBytes))))
      }
    }
  }

  private func checkCount() throws(DocumentFault) {
    let count = Int(zip_get_num_entries(archive, 0))
    guard count <= limits.entries else {
      throw .expandsTooFar(title, what: "\(count) files", limit: "\(limits.entries)")
    }
  }

  /// Names are in UTF-8 or, from Windows in China, in GBK; what the header says about it is often
  /// wrong.
  private static func name(_ pointer: UnsafePointer<CChar>?) -> String {
    guard let pointer else { return "" }
    let bytes = Array(UnsafeRawBufferPointer(start: pointer, count: strlen(pointer)))
    let name = String(validating: bytes, as: UTF8.self) ?? TextDecoder.chinese(bytes)
    return name.replacing("\\", with: "/")
  }

  private static func words(of code: Int32) -> String {
    var error = zip_error_t()
    zip_error_init_with_code(&error, code)
    defer { zip_error_fini(&error) }
    return zip_error_strerror(&error).map { String(cString: $0) } ?? "error \(code)"
  }
}
