internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

/// The files of a desk's backup: the homes of all posts, and the files that these name beside them.
/// Paths are relative to the desk's home, and stay within the folder around it.
struct HomeContents {
  private static let fileBytesMax: Int = 16 << 20

  let chain: Digest
  let member: String
  private(set) var states: [(path: String, state: DeskState)] = []
  private(set) var files: [(path: String, url: URL)] = []
  private(set) var leftOut: [String] = []
  private let home: URL
  private let backup: String

  /// Blocks.
  /// - Parameter backup: The backup's own folder.
  init(home: URL, apartFrom backup: String) throws {
    try StateFile(home: home).checkForCommand()
    let own = try DeskConfiguration(home: home)
    (self.home, self.backup) = (home, URL(filePath: backup).standardizedFileURL.path)
    chain = try Genesis(document: Files.read(home.resolving(own.genesis))).lineageID
    member = try PublicIdentity(file: home.resolving(own.key)).name
    var named: [URL] = []
    for post in [home] + (own.posts ?? []).map(home.resolving) {
      let path = post == home ? "." : post.path(fromHome: home)
      guard Self.isNear(path) else {
        throw LayoutFault.unreadable(
          path: path, reason: "a restore could not bring this position back: move it into the home")
      }
      let configuration = try DeskConfiguration(home: post, inheriting: own.postgresql)
      let state = try DeskState(home: post, configuration, orIn: own.postgresql, forCommand: true)
      states.append((path, state))
      named += [post] + configuration.namedFiles(home: post)
    }
    // Only now, because opening a post's state moves its first operators out of their files.
    var found: [String: URL] = [:]
    for url in named { try collect(url, in: &found) }
    files = found.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
  }

  /// Whether a path stays within the folder around the home.
  static func isNear(_ path: String) -> Bool {
    !path.hasPrefix("/") && !path.isEmpty && !path.split(separator: "/").dropFirst().contains("..")
  }

  /// The desk makes these again.
  private static func isDerived(_ name: String) -> Bool {
    ["projection.sqlite", DeskState.fileName, "desk.log", "desk.pid", "."].contains {
      name.hasPrefix($0)
    } || ["incoming", "backed-up", RightsMark.fileName].contains(name)
  }

  private mutating func collect(_ url: URL, in found: inout [String: URL]) throws {
    let manager = FileManager.default
    let real = url.resolvingSymlinksInPath().path
    guard url.standardizedFileURL.path != backup,
      let facts = try? manager.attributesOfItem(atPath: real)
    else { return }
    let path = url.path(fromHome: home)
    if facts[.type] as? FileAttributeType == .typeDirectory {
      // A link to a folder could lead anywhere, or in a circle.
      guard url == home || (try? manager.destinationOfSymbolicLink(atPath: url.path)) == nil else {
        return leftOut.append(path)
      }
      for name in try manager.contentsOfDirectory(atPath: real) where !Self.isDerived(name) {
        try collect(url.appending(path: name), in: &found)
      }
    } else if Self.isNear(path), facts[.type] as? FileAttributeType == .typeRegular,
      (facts[.size] as? NSNumber)?.intValue ?? 0 <= Self.fileBytesMax
    {
      found[path] = url
    } else if !leftOut.contains(path) {
      leftOut.append(path)
    }
  }
}
