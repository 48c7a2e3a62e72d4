import Foundation
import PackagePlugin

/// Generates the function `builtCommit()` for the target that uses this plugin.
///
/// SwiftPM caches `Context.gitInformation` and the results of prebuild commands, so both go stale
/// after a commit. A build command runs again whenever one of its inputs changes.
@main
struct StampCommit: BuildToolPlugin {
  func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
    let root = context.package.directoryURL
    let script = root.appending(path: "Sources/runtime/StampCommit/stamp")
    let output = context.pluginWorkDirectoryURL.appending(path: "BuiltCommit.swift")
    return [
      .buildCommand(
        displayName: "Reading the commit", executable: URL(filePath: "/bin/sh"),
        arguments: [script.path, root.path, output.path],
        inputFiles: [script] + gitDirectory(of: root), outputFiles: [output])
    ]
  }

  /// Git creates a lock file there whenever HEAD moves, which changes the directory's time.
  /// - Returns: Nothing outside a checkout.
  private func gitDirectory(of root: URL) -> [URL] {
    let git = root.appending(path: ".git")
    // In a worktree or a submodule, `.git` is a file that names the directory.
    guard let link = try? String(contentsOf: git, encoding: .utf8) else {
      return FileManager.default.fileExists(atPath: git.path) ? [git] : []
    }
    let path = link.trimmingPrefix("gitdir:").trimmingCharacters(in: .whitespacesAndNewlines)
    let directory = path.hasPrefix("/") ? URL(filePath: path) : root.appending(path: path)
    return FileManager.default.fileExists(atPath: directory.path) ? [directory.standardized] : []
  }
}
