internal import Cryptography
internal import Documents
internal import Foundation
internal import Wording

/// The files that a command was given, with what is in folders and ZIP archives.
struct FileList {
  let files: [OriginalFile]
  private let places: [String: Int]
  private let reader = OriginalFiles()

  init(_ paths: [String]) throws {
    var files: [OriginalFile] = []
    for path in paths {
      do { files += try OriginalFiles.list(at: path) } catch {
        throw Failure.usage(
          "\(path) cannot be read: \(Words(finished: error.localizedDescription))")
      }
    }
    self.files = files
    places = Dictionary(zip(files.map(\.name), files.indices)) { first, _ in first }
  }

  func source(of file: OriginalFile) throws(DocumentFault) -> ByteSource {
    try reader.source(of: file)
  }

  /// What lies beside a file and below.
  func folder(of file: OriginalFile) -> FileFolder {
    let end = file.name.lastIndex(of: "/").map(file.name.index(after:))
    let folder = file.name[..<(end ?? file.name.startIndex)]
    return FileFolder(
      paths: {
        files.lazy.map(\.name).filter { $0.hasPrefix(folder) }
          .map { String($0.dropFirst(folder.count)) }
      },
      open: { path throws(DocumentFault) in
        guard let place = places[folder + path] else {
          return file.isArchived ? nil : try neighbour(path, in: String(folder))
        }
        return try source(of: files[place])
      }, digest: Self.digest)
  }

  /// A file that was not named itself. A package reaches nothing outside of its folder.
  private func neighbour(_ path: String, in folder: String) throws(DocumentFault) -> ByteSource? {
    let base = URL(filePath: folder + ".").absoluteURL.resolvingSymlinksInPath()
    let file = base.appending(path: path).resolvingSymlinksInPath().path
    guard file.hasPrefix(base.path + "/"), FileManager.default.fileExists(atPath: file),
      let found = try? OriginalFiles.list(at: file).first(where: { $0.name == file })
    else { return nil }
    return try source(of: found)
  }

  private static func digest(_ algorithm: String, _ bytes: [UInt8]) -> [UInt8]? {
    switch algorithm {
    case "SHA256": SuiteID.intl.suite.hash(bytes.span).bytes
    case "SM3": SuiteID.sm.suite.hash(bytes.span).bytes
    default: nil
    }
  }
}
