package import Foundation

/// The homes of one chain's routers and desks on this machine: in its folder, or among the routers
/// of the manifest's folder around it.
package struct ChainHomes {
  /// A member's key file as one program opens it.
  package struct KeyUse {
    package let home: URL
    package let key: URL
    package let passphrase: URL
  }

  package private(set) var routers: [(home: URL, configuration: RouterConfiguration)] = []
  /// Each desk that is no post, with its posts.
  package private(set) var desks: [(home: URL, configuration: DeskConfiguration, posts: [URL])] = []

  package init(_ folder: NetworkFolder) throws(LayoutFault) {
    let genesis = try Files.read(folder.genesis)
    let around = ChainsFolder(folder.url.absoluteURL.standardized.deletingLastPathComponent().path)
    let places =
      [folder.url]
      + (around.isPresent ? [around.url.appending(path: ChainsFolder.routersName)] : [])
    for home in places.flatMap(Self.folders) where !HomeName(home: home).isReplaced {
      func has(_ name: String) -> Bool {
        FileManager.default.fileExists(atPath: home.appending(path: name).path)
      }
      func isOwn(_ path: String) -> Bool { (try? Files.read(home.resolving(path))) == genesis }
      if has(RouterConfiguration.fileName) {
        let configuration = try RouterConfiguration(home: home)
        if isOwn(configuration.genesis) { routers.append((home, configuration)) }
      } else if has(DeskConfiguration.fileName) {
        let configuration = try DeskConfiguration(home: home)
        let posts = (configuration.posts ?? []).map { home.resolving($0).standardizedFileURL }
        if isOwn(configuration.genesis) { desks.append((home, configuration, posts)) }
      }
    }
    let posts = Set(desks.flatMap(\.posts).map(\.path))
    desks.removeAll { posts.contains($0.home.path) }
  }

  /// The key files of members that these programs open.
  package func keyUses() throws(LayoutFault) -> [KeyUse] {
    var uses: [KeyUse] = []
    func add(_ keys: [String?], under passphrase: String, in home: URL) {
      uses += keys.compactMap(\.self).map {
        KeyUse(
          home: home, key: home.resolving($0).standardizedFileURL,
          passphrase: home.resolving(passphrase))
      }
    }
    for (home, router) in routers {
      let further =
        (router.shares ?? []).map(\.memberKey) + (router.gateways ?? []).map(\.memberKey)
      add([router.memberKey] + further, under: router.passphrase, in: home)
    }
    for home in desks.flatMap({ [$0.home] + $0.posts }) {
      let desk = try DeskConfiguration(home: home)
      add([desk.key, desk.governorKey], under: desk.passphrase, in: home)
    }
    var known: Set<String> = []
    return uses.filter { known.insert($0.key.path).inserted }
  }

  private static func folders(in folder: URL) -> [URL] {
    ((try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []).sorted()
      .map { folder.appending(path: $0).absoluteURL.standardizedFileURL }
  }
}

extension Files {
  /// Gives a file that root has written to the owner of its folder, which may be a service.
  package static func giveToFolderOwner(_ file: URL) {
    var folder = stat()
    guard geteuid() == 0, unsafe stat(file.deletingLastPathComponent().path, &folder) == 0 else {
      return
    }
    unsafe lchown(file.path, folder.st_uid, folder.st_gid)
  }
}
