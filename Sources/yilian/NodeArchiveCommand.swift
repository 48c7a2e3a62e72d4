internal import ArgumentParser
internal import Backup
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

extension NodeCommand {
  struct Archive: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "archive",
      abstract: "Keeps the content of a node's old blocks in another folder.",
      discussion: """
        The node moves it there from its next start on, a little at a time, and still serves it. \
        Headers, certificates and the newest state stay in its data directory. If the archive's \
        device is gone, take 'archive' out of node.json: the node then starts without it, and \
        its status says from which height on it holds the ledger.
        """)

    @Option(help: "The node's home: the folder with its node.json.")
    var home: String

    @Option(help: "The archive's folder; its parent must exist.")
    var to: String

    @Option(help: "Number of the newest blocks whose content stays in the data directory.")
    var keepBlocks = 100_000

    @Option(help: """
      A JSON file that names an S3 bucket: contents go there, and the folder keeps their index.
      """)
    var bucket: String?

    func run() async throws {
      do {
        let folder = URL(filePath: home, directoryHint: .isDirectory)
        var configuration = try NodeConfiguration(home: folder)
        try NodeHome.checkFormat(of: URL(filePath: configuration.data, relativeTo: folder))
        let path = URL(filePath: to, directoryHint: .isDirectory).standardizedFileURL.path
        if let obstacle = obstacle(path, configuration) {
          throw Failure.usage("--to is \(path), \(obstacle)")
        }
        let stored = URL(filePath: path).path(fromHome: folder)
        if let archive = configuration.archive, ![path, stored].contains(archive.folder),
          hasBegun(archive.folder, configuration)
        {
          throw Failure.refused(
            "\(configuration.name) has an archive in \(archive.folder): stop the node, move that "
              + "folder, and change 'archive' in node.json")
        }
        let fewest = NodeConfiguration.Archive.keepBlocksMin
        guard keepBlocks >= fewest else {
          throw Failure.usage("--keep-blocks is \(keepBlocks): use \(fewest) or more")
        }
        // The node would go on writing to its present bucket, and split the archive.
        if bucket != nil, configuration.archive?.bucket != nil,
          let pid = HomeProcess(home: folder).any
        {
          throw Failure.refused(
            "\(home) is running (process \(pid)): stop it first, with 'kill \(pid)'")
        }
        let file = bucket.map { URL(filePath: $0).absoluteURL.standardizedFileURL }
        let location = try file.map { try NodeHome(folder).checkArchive(inBucket: $0) }
        var archive = NodeConfiguration.Archive(folder: stored, keepBlocks: keepBlocks)
        archive.bucket = file?.path(fromHome: folder) ?? configuration.archive?.bucket
        configuration.archive = archive
        try configuration.write(home: folder)
        Terminal.print(
          "\(configuration.name) keeps the content of all but its newest \(keepBlocks) blocks in "
            + "\(path)")
        if let location {
          Terminal.print("contents go on to \(location), which cannot be read without that folder")
        }
        Terminal.print(
          HomeProcess(home: folder).any.map {
            "it is running (process \($0)): restart it for this to take effect"
          } ?? "start it with: \(StartHint.command(home: home))")
      } catch {
        throw Failure(error)
      }
    }

    /// Why a node cannot have its archive there; `nil` if it can.
    private func obstacle(_ path: String, _ configuration: NodeConfiguration) -> Words? {
      let archive = URL(filePath: path, directoryHint: .isDirectory)
      let parent = archive.deletingLastPathComponent()
      guard parent.isFolder else {
        return "whose parent folder does not exist: create it, or mount its disk"
      }
      guard archive.isFolder || !FileManager.default.fileExists(atPath: path) else {
        return "which is a file: name a folder"
      }
      let data = URL(
        filePath: configuration.data, directoryHint: .isDirectory,
        relativeTo: URL(filePath: home, directoryHint: .isDirectory))
      return "\(archive.withoutLinks.path)/".hasPrefix("\(data.absoluteURL.withoutLinks.path)/")
        ? "which is in the node's data directory: name a folder outside of it" : nil
    }

    /// Whether there is something in an archive; one that no node could begin can be given up.
    private func hasBegun(_ folder: String, _ configuration: NodeConfiguration) -> Bool {
      let archive = URL(
        filePath: folder, directoryHint: .isDirectory,
        relativeTo: URL(filePath: home, directoryHint: .isDirectory)
      ).absoluteURL.standardizedFileURL
      return obstacle(archive.path, configuration) == nil
        && FileManager.default.fileExists(atPath: archive.appending(path: "CURRENT").path)
    }
  }
}

extension URL {
  /// Whether it is a folder, or a link to one.
  fileprivate var isFolder: Bool {
    var isFolder: ObjCBool = false
    return FileManager.default.fileExists(atPath: path, isDirectory: &isFolder)
      && isFolder.boolValue
  }

  /// The folder itself, which need not exist yet in its parent.
  fileprivate var withoutLinks: URL {
    isFolder
      ? resolvingSymlinksInPath()
      : deletingLastPathComponent().resolvingSymlinksInPath().appending(path: lastPathComponent)
  }
}
