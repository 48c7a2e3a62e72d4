internal import Foundation

/// The documents of an archive in their order, whether the ledger holds them or not. It is sealed
/// with the archive, so its commitment proves each of them.
/// - Source: docs/spec/30-archives.md, rule F6.
package struct DocumentList: Codable, Hashable, Sendable {
  package struct Entry: Codable, Hashable, Sendable {
    package let name: String
    /// Bytes. It is `nil`, like the digest, for a document that was missing when it was filed.
    package let size: Int?
    /// The algorithm, a colon, and hexadecimal digits.
    package let digest: String?

    package init(name: String, size: Int?, digest: String?) {
      self.name = name
      self.size = size
      self.digest = digest
    }

    package var fileDigest: FileDigest? { digest.flatMap(FileDigest.init(written:)) }
  }

  /// The schema of the sealed content.
  package static let schema: UInt32 = 34

  /// The digest of the main file.
  package let main: String
  package let documents: [Entry]

  package init(main: String, documents: [Entry]) {
    self.main = main
    self.documents = documents
  }

  package init?(json: [UInt8]) {
    guard let list = try? JSONDecoder().decode(Self.self, from: Data(json)) else { return nil }
    self = list
  }

  /// The algorithm of all its digests.
  package var algorithm: String { String(main.prefix { $0 != ":" }) }
}
