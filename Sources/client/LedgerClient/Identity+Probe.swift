internal import Cryptography

extension Identity {
  /// Finds out whether the key's device works. The signed text has not the length of a digest, so
  /// it can stand for no transaction or query, and the signature is dropped. Blocks.
  package func probeSigning() throws {
    let (key, text) = (signing, Array("yilian probe 1".utf8))
    guard key.device != nil else { return }
    _ = try key.publicKey.suite.suite.sign(text.span, with: key)
  }
}
