internal import Documents
internal import Foundation
internal import Wording

/// Lists what somebody hands over as proofs. Only hidden files are left out: whatever else cannot
/// be read gets an entry, because a verdict on a folder must cover all of it.
enum ProofFolder {
  enum Entry {
    case file(OriginalFile)
    case unread(name: String, reason: Words)
  }

  /// Whether a path names a folder or a ZIP archive.
  static func holdsFiles(_ path: String) -> Bool {
    isFolder(path) || (try? OriginalFiles.list(at: path))?.first?.isArchived == true
  }

  static func entries(at path: String) -> [Entry] { entries(at: path, within: []) }

  /// - Parameter parents: The real paths of the folders above, to which a link may lead back.
  private static func entries(at path: String, within parents: [String]) -> [Entry] {
    guard isFolder(path) else {
      let files = (try? OriginalFiles.list(at: path)) ?? []
      return files.isEmpty ? [.unread(name: path, reason: lack(at: path))] : files.map(Entry.file)
    }
    let real = URL(filePath: path).resolvingSymlinksInPath().path
    guard !parents.contains(real) else { return [] }
    guard let names = try? FileManager.default.contentsOfDirectory(atPath: path) else {
      return [.unread(name: path, reason: "the folder cannot be read: check its permissions")]
    }
    let folder = path.hasSuffix("/") ? path : path + "/"
    return names.sorted().filter { !OriginalFiles.isHidden($0) }
      .flatMap { entries(at: folder + $0, within: parents + [real]) }
  }

  private static func isFolder(_ path: String) -> Bool {
    var isFolder: ObjCBool = false
    return FileManager.default.fileExists(atPath: path, isDirectory: &isFolder)
      && isFolder.boolValue
  }

  private static func lack(at path: String) -> Words {
    if OriginalFiles.hasUnreadableName(path) { return "its name is not UTF-8: rename it" }
    return FileManager.default.fileExists(atPath: path)
      ? "it is no regular file, or an empty archive" : "there is no such file"
  }
}
