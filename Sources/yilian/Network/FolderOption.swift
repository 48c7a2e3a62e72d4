internal import ArgumentParser
internal import Foundation

/// The folder of a network that exists.
struct FolderOption: ParsableArguments {
  @Option(name: .customLong("dir"), help: "The network's folder. (default: YILIAN_DIR)")
  private var named: String?

  static var usual: String? {
    ProcessInfo.processInfo.environment["YILIAN_DIR"].flatMap { $0.isEmpty ? nil : $0 }
  }

  var dir: String { named ?? Self.usual ?? "" }

  func validate() throws {
    guard named ?? Self.usual == nil else { return }
    throw ValidationError("Name the network's folder with --dir DIR, or in YILIAN_DIR.")
  }
}
