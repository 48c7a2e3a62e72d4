package import Foundation

extension URL {
  /// How a home's configuration names this file: by a relative path if it lies in the home or in
  /// the folder around it, so that these can move together.
  package func path(fromHome home: URL) -> String {
    let (file, home) = (absoluteURL.standardizedFileURL, home.absoluteURL.standardizedFileURL)
    func path(below folder: URL) -> String? {
      let (parts, start) = (file.pathComponents, folder.pathComponents)
      guard parts.count > start.count, parts.starts(with: start) else { return nil }
      return parts.dropFirst(start.count).joined(separator: "/")
    }
    if let inside = path(below: home) { return inside }
    let parent = home.deletingLastPathComponent()
    // Behind a link, ".." is another folder.
    let isLink = (try? FileManager.default.destinationOfSymbolicLink(atPath: home.path)) != nil
    guard !isLink, parent.pathComponents.count > 1, let beside = path(below: parent) else {
      return file.path
    }
    return "../\(beside)"
  }
}

extension URL {
  /// A path of a home's configuration, which is relative to this folder unless it is absolute.
  package func resolving(_ path: String) -> URL {
    path.hasPrefix("/") ? URL(filePath: path) : appending(path: path)
  }
}
