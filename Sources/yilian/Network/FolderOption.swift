internal import ArgumentParser
internal import Foundation
internal import NetworkLayout

/// The folder of a network that exists.
struct FolderOption: ParsableArguments {
  @Option(name: .customLong("dir"), help: "The network's folder. (default: YILIAN_DIR)")
  private var named: String?

  /// The folder of the packages' services.
  static let services: String = "/var/lib/yilian"

  static var inEnvironment: String? {
    ProcessInfo.processInfo.environment["YILIAN_DIR"].flatMap { $0.isEmpty ? nil : $0 }
  }

  /// That of the services counts on a machine that has gone live from `bureau.json`.
  static var usual: String? {
    let hasBureau = FileManager.default.fileExists(atPath: "\(services)/\(BureauFile.fileName)")
    return inEnvironment ?? (hasBureau ? services : nil)
  }

  var dir: String { named ?? Self.usual ?? "" }

  func validate() throws {
    guard named ?? Self.usual == nil else { return }
    throw ValidationError("Name the network's folder with --dir DIR, or in YILIAN_DIR.")
  }
}
