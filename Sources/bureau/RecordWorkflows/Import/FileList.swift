internal import Cryptography
package import Documents
internal import Foundation
internal import NetworkLayout
internal import Wording

/// The files that a command was given, with what is in folders and ZIP archives.
package struct FileList {
  /// What threads can share of a list: each reads with its own.
  package struct Names: Sendable {
    fileprivate let files: [OriginalFile]
    fileprivate let places: [String: Int]
    /// How tables are read.
    let choices: TableChoices
  }

  package let names: Names
  private let reader = OriginalFiles()

  package init(_ paths: [String], choices: TableChoices = TableChoices()) throws {
    var files: [OriginalFile] = []
    for path in paths {
      do { files += try OriginalFiles.list(at: path) } catch {
        throw RecordFault(
          reason:
            "\(path) cannot be read: \(Words(finished: error.localizedDescription))")
      }
    }
    let places = Dictionary(zip(files.map(\.name), files.indices)) { first, _ in first }
    names = Names(files: files, places: places, choices: choices)
  }

  package init(_ names: Names) {
    self.names = names
  }

  package var files: [OriginalFile] { names.files }

  func bytes(of file: OriginalFile) throws(DocumentFault) -> [UInt8] {
    try reader.read(file)
  }

  package func source(of file: OriginalFile) throws(DocumentFault) -> ByteSource {
    var source = try reader.source(of: file)
    source.choices = names.choices
    return source
  }

  /// What lies beside a file and below.
  package func folder(of file: OriginalFile) -> FileFolder {
    let end = file.name.lastIndex(of: "/").map(file.name.index(after:))
    let folder = file.name[..<(end ?? file.name.startIndex)]
    return FileFolder(
      paths: {
        files.lazy.map(\.name).filter { $0.hasPrefix(folder) }
          .map { String($0.dropFirst(folder.count)) }
      },
      open: { path throws(DocumentFault) in
        guard
          let found = names.places[folder + path].map({ files[$0] }) ?? neighbour(path, of: file)
        else { return nil }
        return try source(of: found)
      }, digest: Self.digest)
  }

  /// A file that a line of JSON names: in the line's ZIP archive, or else on the disk.
  /// - Parameter onDisk: Whether lines may name files of this machine.
  func bytes(at path: String, namedIn lines: OriginalFile, onDisk: Bool) throws -> [UInt8] {
    if lines.isArchived, let place = names.places[Self.name(path, beside: lines)] {
      return try bytes(of: files[place])
    }
    guard onDisk else {
      throw RecordFault(
        reason: "\(path) was not sent: send the lines with their 'files' in one ZIP archive, "
          + "or put JSON into the line as its 'content'")
    }
    let folder = URL(filePath: lines.name).deletingLastPathComponent()
    let file = URL(filePath: path, relativeTo: folder)
    do { return try Files.read(file, atMost: Files.dataBytesMax) } catch {
      throw RecordFault(reason: "\(path) cannot be read: \(error)")
    }
  }

  /// The files of the list that its lines of JSON name. Faults are told when the lines are read.
  func filesNamedByLines<Kind: RecordDomain>(of kind: Kind.Type) -> Set<String> {
    let sources = files.filter { $0.name.hasSuffix(".jsonl") }
    guard sources.count < files.count else { return [] }
    var named: Set<String> = []
    for file in sources {
      guard var lines = try? TextLines(source(of: file)) else { continue }
      while let line = try? lines.next() {
        let paths = (try? RecordLine<Kind>(line))?.files ?? []
        let beside = paths.map { Self.name($0, beside: file) }
        named.formUnion(beside.filter(names.places.keys.contains))
      }
    }
    return named
  }

  private static func name(_ path: String, beside file: OriginalFile) -> String {
    let folder = file.name.lastIndex(of: "/").map { file.name[...$0] } ?? ""
    return folder + path.split(separator: "/").filter { $0 != "." }.joined(separator: "/")
  }

  /// A file that was not named itself. A package reaches nothing outside of its folder.
  func neighbour(_ path: String, of package: OriginalFile) -> OriginalFile? {
    guard !package.isArchived else { return nil }
    let base = URL(filePath: package.name).absoluteURL.deletingLastPathComponent()
      .resolvingSymlinksInPath()
    let file = base.appending(path: path).resolvingSymlinksInPath().path
    guard file.hasPrefix(base.path + "/") else { return nil }
    return try? OriginalFiles.list(at: file).first { $0.path == file }?.container
  }

  static func digest(_ algorithm: String, _ source: ByteSource) throws(DocumentFault)
    -> String?
  {
    guard var hash = RunningHash(algorithm) else { return nil }
    try source.forEachPiece { hash.add($0) }
    return hash.finish().hex
  }
}

extension [OriginalFile] {
  /// A page of a PDF takes some tenths of a second, and people want to see progress.
  private static let portionCount = 64
  /// For data, which is read at once, and for an archive, which each portion opens anew.
  private static let largePortionCount = 1_024
  private static let portionBytes = 16 << 20

  /// The files in their order, in portions that fit in memory.
  var portions: [[OriginalFile]] {
    var portions: [[OriginalFile]] = []
    var bytes = 0
    for file in self {
      let size = Swift.min(file.bytesCount, OriginalFiles.bytesMax)
      let isData = [".xml", ".json"].contains(where: file.name.lowercased().hasSuffix)
      let most = isData || file.isArchived ? Self.largePortionCount : Self.portionCount
      if bytes + size > Self.portionBytes || portions.last.map({ $0.count >= most }) != false {
        portions.append([])
        bytes = 0
      }
      portions[portions.count - 1].append(file)
      bytes += size
    }
    return portions
  }
}
