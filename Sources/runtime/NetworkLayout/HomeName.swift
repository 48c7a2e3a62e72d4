package import Foundation

/// The name under which a home was last started or restored. The file `.started-as` has it, and in
/// a second line the folder's inode. `packaging/start-homes` reads the first line too.
/// - Source: docs/operating/backup.md, "A home that was moved aside".
package struct HomeName {
  private let home: URL

  package init(home: URL) { self.home = home.absoluteURL.resolvingSymlinksInPath() }

  /// The earlier name of a home that was renamed or copied since.
  package var former: String? { stored.first.flatMap { $0 == home.lastPathComponent ? nil : $0 } }

  /// Whether the home was renamed, and another has taken its place. A copy is no such home: it may
  /// be a standby's, and its program notices that its data may be old.
  package var isReplaced: Bool {
    guard let former, stored.last == Self.inode(of: home) else { return false }
    let other = Self.inode(of: home.deletingLastPathComponent().appending(path: former))
    return other != nil && other != stored.last
  }

  /// Notes the present name, and refuses a home that was replaced. A full disk stops no start.
  package func claim() throws(LayoutFault) {
    if isReplaced, let former {
      throw .unwritable(
        path: home.path,
        reason: "this home was moved aside, and \(former) has replaced it: start that one")
    }
    let settings = [
      NodeConfiguration.fileName, RouterConfiguration.fileName, DeskConfiguration.fileName,
    ]
    guard settings.contains(where: { Self.inode(of: home.appending(path: $0)) != nil }),
      let inode = Self.inode(of: home), stored != [home.lastPathComponent, inode]
    else { return }
    try? Files.write(Array("\(home.lastPathComponent)\n\(inode)\n".utf8), to: file)
  }

  private var file: URL { home.appending(path: ".started-as") }

  private var stored: [String] {
    ((try? Files.read(file)) ?? []).split(separator: 0x0a).map {
      String(decoding: $0, as: UTF8.self)
    }
  }

  private static func inode(of file: URL) -> String? {
    var facts = stat()
    return unsafe stat(file.path, &facts) == 0 ? "\(facts.st_ino)" : nil
  }
}
