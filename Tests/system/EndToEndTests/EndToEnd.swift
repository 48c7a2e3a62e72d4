import Cryptography
import Foundation
import LedgerClient
import NetworkLayout
import Testing

/// Scenarios with the real programs and the real client. One after the other: each starts nodes.
@Suite("End to end", .serialized)
struct EndToEnd {}

extension NetworkFolder {
  /// The member who asks where none is named.
  var asker: Asker {
    Asker(nowMs: { UInt64(Date().timeIntervalSince1970 * 1_000) }) { [self] in
      guard let member = try? readManifest().asker,
        let file = try? Files.read(key(of: member)), let secret = try? Files.read(passphrase)
      else { return nil }
      return try? Identity(
        keyFile: String(decoding: file, as: UTF8.self),
        passphrase: SecretBytes(copying: secret.filter { $0 != 0x0a }))
    }
  }
}
