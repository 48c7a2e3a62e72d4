internal import Flows
internal import Foundation
internal import NetworkLayout
internal import Wording

/// Whether each home's service can use its files. A unit writes only in the home, and reads as the
/// home's owner.
struct UnitAccess {
  private var homes: [(home: URL, files: [URL], posts: [URL])] = []
  private let isOfServices: Bool

  init(_ folder: NetworkFolder, _ nodes: [LocalNode], _ others: ChainHomes) throws {
    isOfServices = folder.url.absoluteURL.standardized.path == FolderOption.services
    for home in nodes.map(\.home) {
      let node = try NodeConfiguration(home: home)
      let paths = [node.genesis, node.key, node.passphrase, node.tlsCertificate, node.tlsKey]
      homes.append(
        (home, (paths + [NodeConfiguration.fileName]).compactMap { $0.map(home.resolving) }, []))
    }
    let uses = try others.keyUses()
    for (home, router) in others.routers {
      let paths = [RouterConfiguration.fileName, router.genesis, router.key, router.passphrase]
      let keys = uses.filter { $0.home == home }.flatMap {
        [$0.key] + MemberKeyFiles($0.key).others
      }
      homes.append((home, (paths + (router.nodeCertificates ?? [])).map(home.resolving) + keys, []))
    }
    for (home, _, posts) in others.desks {
      let files = try ([home] + posts).flatMap {
        try [$0.appending(path: DeskConfiguration.fileName)]
          + DeskConfiguration(home: $0).namedFiles(home: $0)
      }
      homes.append((home, files, posts))
    }
  }

  func conditions() -> [Condition] {
    homes.map { home, files, posts in
      let outside = isOfServices ? posts.first { !Self.lies($0, in: home) } : nil
      let fault: Words? =
        outside.map { "the unit cannot write to the position \($0.path): move it into the home" }
        ?? files.lazy.compactMap { obstacle(to: $0, of: home) }.first
      let name = home.lastPathComponent
      return Condition(
        fault == nil, "\(name) is usable by its service", else: "\(name): \(fault ?? "")")
    }
  }

  private func obstacle(to file: URL, of home: URL) -> Words? {
    var (facts, own) = (stat(), stat())
    guard stat(file.path, &facts) == 0, stat(home.path, &own) == 0 else {
      return "\(file.path) is missing: put it back, or correct the home's settings"
    }
    if facts.st_mode & S_IROTH != 0 { return nil }
    guard !isOfServices || Self.lies(file, in: home) else {
      return "the service cannot read \(file.standardizedFileURL.path): copy it into the home"
    }
    // The first start gives a home of root to the service.
    guard facts.st_uid != own.st_uid, own.st_uid != 0 else { return nil }
    return "\(file.path) belongs to another user: chown -R --reference=\(home.path) \(home.path)"
  }

  private static func lies(_ file: URL, in home: URL) -> Bool {
    file.absoluteURL.standardizedFileURL.path.hasPrefix(
      home.absoluteURL.standardizedFileURL.path + "/")
  }
}
