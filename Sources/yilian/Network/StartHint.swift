internal import Foundation
internal import NetworkLayout

/// The command that starts a node. Homes of the packages belong to services: a node that root
/// starts there by hand runs without their limits.
enum StartHint {
  private static let services = FolderOption.services

  static func command(home: String) -> String {
    let url = URL(filePath: home).absoluteURL.standardized
    return url.deletingLastPathComponent().path == services
      ? "systemctl start yilian-node@\(url.lastPathComponent)" : "yilian-node run --home \(home)"
  }

  /// For all nodes of a network's folder.
  static func command(dir: String) -> String {
    guard URL(filePath: dir).absoluteURL.standardized.path == services,
      let nodes = try? NetworkFolder(dir).readManifest().nodes
    else { return "yilian network start --dir \(dir)" }
    if NetworkFolder(dir).hasBureau { return "systemctl enable --now yilian.target" }
    return "systemctl start " + nodes.map { "yilian-node@\($0.home)" }.joined(separator: " ")
  }
}
