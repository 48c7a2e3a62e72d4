internal import Foundation

/// Copies a folder with its owners and permissions, and without what belongs to the old chain.
struct FolderCopy {
  private static let leftNames: Set<String> = [
    "newest-vote", "never-voted", "first-state", "lost+found",
  ]
  private static let leftEndings: Set<String> = ["pid", "log"]

  /// The paths of data directories and archives.
  let leftPaths: Set<String>
  /// Gets each original that is copied, and its copy.
  let copied: (URL, URL) throws -> Void

  /// Links are followed: a link in the copy could lead a program into the old folder.
  func copy(_ source: URL, to target: URL, within parents: Set<String> = []) throws {
    let (files, source) = (FileManager.default, source.resolvingSymlinksInPath())
    guard !leftPaths.contains(source.path), !parents.contains(source.path) else { return }
    let attributes = try files.attributesOfItem(atPath: source.path)
    switch attributes[.type] as? FileAttributeType {
    case .typeRegular?: try files.copyItem(at: source, to: target)
    case .typeDirectory?:
      try files.createDirectory(at: target, withIntermediateDirectories: true)
      let names = try files.contentsOfDirectory(atPath: source.path)
      // The files `*.log` of a router's store hold its data.
      let isStore = names.contains("CURRENT")
      for name in names where !Self.leftNames.contains(name) {
        let entry = source.appending(path: name)
        guard isStore || !Self.leftEndings.contains(entry.pathExtension) else { continue }
        try copy(entry, to: target.appending(path: name), within: parents.union([source.path]))
      }
    default: return
    }
    // The old folder may have been made read-only to protect it.
    let mode = attributes[.posixPermissions] as? NSNumber
    try files.setAttributes(
      [.posixPermissions: (mode?.intValue ?? 0o700) | 0o200], ofItemAtPath: target.path)
    try target.takeOwner(of: source)
    try copied(source, target)
  }
}

extension URL {
  /// Gives a file the owner of another, if the user is root.
  func takeOwner(of other: URL) throws {
    guard geteuid() == 0 else { return }
    let keys: [FileAttributeKey] = [.ownerAccountID, .groupOwnerAccountID]
    let attributes = try FileManager.default.attributesOfItem(atPath: other.path)
    try FileManager.default.setAttributes(
      attributes.filter { keys.contains($0.key) }, ofItemAtPath: path)
  }

  func lies(in folder: URL) -> Bool {
    standardizedFileURL.pathComponents.starts(with: folder.standardizedFileURL.pathComponents)
  }
}
