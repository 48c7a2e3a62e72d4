internal import Cryptography
package import Foundation
package import LedgerClient
internal import NetworkLayout
internal import Wording

extension Identity {
  /// Opens key files, which takes a moment on purpose.
  /// - Parameter formers: Key files that the member had before.
  package static func open(
    _ file: URL, formers: [URL] = [], passphrase passphraseFile: URL
  ) throws -> Identity {
    var identity = try read(file, passphraseFile) { text, passphrase throws(CryptographyFault) in
      try Identity(keyFile: text, passphrase: passphrase)
    }
    for former in formers {
      try read(former, passphraseFile) { text, passphrase throws(CryptographyFault) in
        try identity.addFormer(keyFile: text, passphrase: passphrase)
      }
    }
    return identity
  }

  private static func read<Value>(
    _ file: URL, _ passphraseFile: URL,
    _ use: (String, SecretBytes) throws(CryptographyFault) -> Value
  ) throws -> Value {
    let text = String(decoding: try Files.read(file), as: UTF8.self)
    let passphrase = try Files.passphrase(in: passphraseFile)
    do {
      return try use(text, SecretBytes(copying: passphrase))
    } catch .wrongPassphrase {
      throw Objection("the passphrase in \(passphraseFile.path) does not open \(file.path)")
    } catch {
      throw Objection("\(file.path) is not a usable key file: \(error)")
    }
  }
}
