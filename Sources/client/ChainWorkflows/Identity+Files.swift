package import Cryptography
package import Foundation
package import LedgerClient
internal import NetworkLayout
internal import Wording

extension Identity {
  /// Opens key files, which takes a moment on purpose.
  /// - Parameter formers: Key files that the member had before, unless they lie beside `file`.
  package static func open(
    _ file: URL, formers: [URL] = [], passphrase passphraseFile: URL
  ) throws -> Identity {
    Identity(
      try KeyFile(opening: file, passphrase: passphraseFile), at: file,
      formers: try formers.map { try KeyFile(opening: $0, passphrase: passphraseFile) },
      passphrase: SecretBytes(copying: try Files.passphrase(in: passphraseFile)))
  }
}

extension KeyFile {
  package init(opening file: URL, passphrase passphraseFile: URL) throws {
    let text = String(decoding: try Files.read(file), as: UTF8.self)
    let passphrase = try Files.passphrase(in: passphraseFile)
    do {
      self = try KeyFile.decode(text, passphrase: SecretBytes(copying: passphrase))
    } catch .wrongPassphrase {
      throw Objection("the passphrase in \(passphraseFile.path) does not open \(file.path)")
    } catch {
      if error.isOfDevice { throw LedgerClientFault(ofKey: error) }
      throw Objection("\(file.path) is not a usable key file: \(error)")
    }
  }
}
