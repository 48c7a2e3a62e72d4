package import Cryptography
package import Foundation
internal import NetworkLayout
internal import Wording

extension PublicIdentity {
  private struct Shown: Codable {
    var name: String
    var suite: String
    var signingKey: String
    var sealingKey: String
  }

  /// Reads the public part of a key file, or what `yilian key show --json` printed of it. So nobody
  /// has to send a private key, not even an encrypted one, to have it registered.
  package init(file: URL) throws {
    let bytes = try Files.read(file)
    guard bytes.first == UInt8(ascii: "{") else {
      try self.init(text: String(decoding: bytes, as: UTF8.self))
      return
    }
    let shown = try Files.decode(Shown.self, from: file)
    guard let suite = SuiteID(name: shown.suite)?.suite,
      let signing = try? suite.publicKey([UInt8](hex: shown.signingKey) ?? [], use: .signing),
      let sealing = try? suite.publicKey([UInt8](hex: shown.sealingKey) ?? [], use: .sealing)
    else {
      throw Objection(
        "\(file.path) does not hold two keys of suite '\(shown.suite)': ask for the output of "
          + "'yilian key show --json' again")
    }
    try self.init(name: shown.name, signing: signing, sealing: sealing)
  }
}
