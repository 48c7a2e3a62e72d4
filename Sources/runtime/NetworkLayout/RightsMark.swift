package import Foundation

/// A file in a desk's home that changes with its staff, rules and keys. A path unit then starts the
/// desk's backup.
package struct RightsMark {
  package static let fileName: String = "rights-changed"

  private let file: URL

  package init(home: URL) { file = home.appending(path: Self.fileName) }

  package var value: [UInt8]? { try? Files.read(file) }

  package func touch() {
    try? Data(UUID().uuidString.utf8).write(to: file)
    Files.giveToFolderOwner(file)
  }
}
