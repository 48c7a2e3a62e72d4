internal import Foundation
internal import Glibc

/// A file as somebody has it: alone, or in a ZIP archive.
public struct OriginalFile: Sendable, Hashable {
  /// Its path, for people; for one in an archive the archive's path comes before.
  public let name: String
  /// Its size, unpacked.
  public let bytesCount: Int

  /// Whether it is in a ZIP archive.
  public var isArchived: Bool { entry != nil }

  /// The path of the file on the disk that it is, or is inside of.
  package let path: String
  /// Its place in the archive.
  fileprivate let entry: Int?

  /// The file on the disk as a whole. An office document is a ZIP archive too.
  package var container: OriginalFile {
    guard isArchived else { return self }
    var status = stat()
    stat(path, &status)
    return OriginalFile(name: path, bytesCount: Int(status.st_size), path: path, entry: nil)
  }
}

/// Finds and reads files in folders and ZIP archives, one after the other, so that neither their
/// number nor their size together matters.
public final class OriginalFiles {
  /// Most bytes of one file that is read.
  public static let bytesMax = 32 << 20
  /// Most bytes of a table in an archive: a catalogue, or the settlements of a month.
  private static let tableBytesMax = 4 << 30

  /// The archive that was read last: its files mostly follow each other.
  private var archive: (path: String, archive: ZIPArchive, entries: [Int: ZIPArchive.Entry])?

  /// Takes nothing; one instance is used by one thread.
  public init() {}

  /// Every file at a path: itself, those in the folder and below, and those in each ZIP archive.
  /// What begins with a point, and what other systems add to archives, is left out.
  /// - Throws: Where there is nothing at the path, or a folder cannot be read.
  public static func list(at path: String) throws -> [OriginalFile] {
    let manager = FileManager.default
    var isFolder: ObjCBool = false
    guard manager.fileExists(atPath: path, isDirectory: &isFolder) else {
      throw CocoaError(.fileNoSuchFile, userInfo: [NSFilePathErrorKey: path])
    }
    guard isFolder.boolValue else { return files(at: path) }
    return try manager.subpathsOfDirectory(atPath: path).sorted().filter { !isHidden($0) }
      .flatMap { files(at: "\(path)/\($0)") }
  }

  /// Whether a name on the disk had bytes that are not UTF-8. Its path then leads to no file.
  package static func hasUnreadableName(_ path: String) -> Bool {
    path.unicodeScalars.contains("\u{FFFD}") && !FileManager.default.fileExists(atPath: path)
  }

  package static func isHidden(_ path: String) -> Bool {
    path.split(separator: "/").contains { part in
      part == "__MACOSX" || part.hasPrefix(".") && ![".", ".."].contains(part)
    }
  }

  /// Reads a file.
  public func read(_ file: OriginalFile) throws(DocumentFault) -> [UInt8] {
    guard file.bytesCount <= Self.bytesMax else {
      throw .tooLarge(bytes: file.bytesCount, limit: Self.bytesMax)
    }
    guard let entry = file.entry else {
      // Foundation is much slower, but reads a file whose size has changed, and words failures.
      let bytes = Self.beginning(of: file.path, count: file.bytesCount + 1)
      if !bytes.isEmpty, bytes.count == file.bytesCount { return bytes }
      do {
        return Array(try Data(contentsOf: URL(filePath: file.path)))
      } catch _ where Self.hasUnreadableName(file.path) {
        throw .unreadable(file.name, reason: "its name is not UTF-8: rename it")
      } catch {
        throw .unreadable(file.name, reason: error.localizedDescription)
      }
    }
    if archive?.path != file.path {
      let opened = try ZIPArchive(path: file.path)
      let entries = Dictionary(try opened.entries().map { ($0.index, $0) }) { first, _ in first }
      archive = (file.path, opened, entries)
    }
    guard let archive, let found = archive.entries[entry] else { throw .changed(file.name) }
    return try archive.archive.read(found)
  }

  /// A file of any size in pieces; those in archives are unpacked while they are read.
  public func source(of file: OriginalFile) throws(DocumentFault) -> ByteSource {
    // To open a large archive again costs more than to keep a small file of it.
    let keptBytes = 1 << 20
    guard let entry = file.entry else { return .file(at: file.path) }
    guard file.bytesCount > keptBytes else { return ByteSource(try read(file)) }
    return ByteSource { () throws(DocumentFault) in
      let archive = try ZIPArchive(path: file.path)
      guard let found = try archive.entries().first(where: { $0.index == entry }) else {
        throw .changed(file.name)
      }
      return try archive.pieces(of: found, most: Self.tableBytesMax)
    }
  }

  /// The file, or what is in it if it is an archive and no OFD document or workbook. One that
  /// cannot be opened is listed by itself: its reader is told why.
  private static func files(at path: String) -> [OriginalFile] {
    // Foundation would resolve the path part by part, and look up the owner's name.
    var status = stat()
    // A file that cannot be named stays in the list, so that its reader refuses it aloud.
    let isRegular = stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFREG
    guard isRegular || hasUnreadableName(path) else { return [] }
    let itself = OriginalFile(name: path, bytesCount: Int(status.st_size), path: path, entry: nil)
    guard case .zip = FileForm(beginning(of: path)), let archive = try? ZIPArchive(path: path),
      let entries = try? archive.entries(),
      !entries.contains(where: { $0.name.lowercased() == "ofd.xml" }),
      !XLSXFile.isSpreadsheet(entries)
    else { return [itself] }
    return entries.filter { !isHidden($0.name) }.map { entry in
      OriginalFile(
        name: "\(path)/\(entry.name)", bytesCount: Int(clamping: entry.bytes), path: path,
        entry: entry.index)
    }
  }

  private static func beginning(of path: String, count most: Int = 1_024) -> [UInt8] {
    let descriptor = open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return [] }
    defer { close(descriptor) }
    return [UInt8](unsafeUninitializedCapacity: most) { bytes, count in
      count = max(0, Glibc.read(descriptor, bytes.baseAddress, most))
    }
  }
}

extension ByteSource {
  /// A file, read in pieces from its beginning each time.
  public static func file(at path: String) -> ByteSource {
    let pieceBytes = 1 << 18
    var source = ByteSource { () throws(DocumentFault) in
      let handle: FileHandle
      do {
        handle = try FileHandle(forReadingFrom: URL(filePath: path))
      } catch {
        throw .unreadable(path, reason: error.localizedDescription)
      }
      return { () throws(DocumentFault) in
        do {
          return [UInt8](try handle.read(upToCount: pieceBytes) ?? Data())
        } catch {
          throw .unreadable(path, reason: error.localizedDescription)
        }
      }
    }
    source.path = path
    return source
  }
}

extension DocumentFault {
  /// The host does not give the file's bytes.
  static func unreadable(_ name: String, reason: String) -> DocumentFault {
    DocumentFault(
      code: "document.unreadable", place: "file", value: name,
      description: "The file cannot be read: \(clipped(reason, to: 200)).",
      remedy: "Check that the file is there and that you may read it.")
  }

  fileprivate static func changed(_ name: String) -> DocumentFault {
    .unreadable(name, reason: "the archive has changed")
  }
}
