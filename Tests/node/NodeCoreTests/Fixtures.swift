import Foundation
import FuzzEntries
import TestSupport

/// The folder of inputs and ledgers that every later version must read.
enum Fixtures {
  static let root = Checkout.fixtures

  /// Set to write the fixtures that belong to no release.
  static let isWriting = ProcessInfo.processInfo.environment["YILIAN_WRITE_FIXTURES"] != nil

  /// Whether a release lists the file in its `SHA256SUMS`. Such a file is never written.
  static func isReleased(_ file: URL) throws -> Bool {
    let releases = root.appending(path: "releases")
    return try FileManager.default.contentsOfDirectory(atPath: releases.path).contains { release in
      try String(contentsOf: releases.appending(path: "\(release)/SHA256SUMS"), encoding: .utf8)
        .split(separator: "\n")
        .contains { file.path.hasSuffix("/" + $0.trimmingPrefix(#/[0-9a-f]{64}  /#)) }
    }
  }

  static func folder(_ decoder: Decoder) -> URL {
    root.appending(path: "fuzz").appending(path: decoder.rawValue)
  }

  /// Every kept input of a decoder, by name.
  static func inputs(_ decoder: Decoder) throws -> [(name: String, bytes: [UInt8])] {
    try FileManager.default.contentsOfDirectory(atPath: folder(decoder).path).sorted().map {
      ($0, [UInt8](try Data(contentsOf: folder(decoder).appending(path: $0))))
    }
  }
}
