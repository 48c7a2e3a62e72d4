internal import Cryptography
internal import Foundation
internal import Glibc
internal import NetworkLayout
internal import Wording

extension KeyFile {
  /// The public part of the key file at a path.
  static func readPublic(at path: String) throws -> PublicIdentity {
    try read(path) { (text) throws(CryptographyFault) in try readPublic(text) }
  }

  /// Opens the key file at a path.
  static func open(_ path: String, passphraseFile: String) throws -> KeyFile {
    let passphrase = try SecretBytes(passphraseFile: passphraseFile)
    return try read(path) { (text) throws(CryptographyFault) in
      try decode(text, passphrase: passphrase)
    }
  }

  /// Reads a key file or a share, and names it in what goes wrong.
  static func read<Value>(
    _ path: String, _ parse: (String) throws(CryptographyFault) -> Value
  ) throws -> Value {
    let text = String(decoding: try Files.read(URL(filePath: path)), as: UTF8.self)
    do { return try parse(text) } catch { throw Failure.refused("\(path) does not open: \(error)") }
  }

  /// Replaces the file that a path leads to. It keeps its owner, so that a service still reads it
  /// after root has changed it.
  static func replace(_ path: String, by bytes: [UInt8]) throws {
    let file = URL(filePath: path).resolvingSymlinksInPath()
    var old = stat()
    let hasOwner = unsafe stat(file.path, &old) == 0
    try Files.replace(key: bytes, at: file)
    if hasOwner, geteuid() == 0 { unsafe lchown(file.path, old.st_uid, old.st_gid) }
  }

  /// These keys as a file under a passphrase.
  func encoded(passphrase: SecretBytes, strength: PassphraseStrength = .interactive) throws
    -> [UInt8]
  {
    let text = try Self.encode(
      name: identity.name, suite: identity.suite, signing: signing, sealing: sealing,
      passphrase: passphrase, strength: strength)
    return Array(text.utf8)
  }
}

extension SecretBytes {
  /// The passphrase in a file.
  convenience init(passphraseFile path: String) throws {
    self.init(copying: try Files.passphrase(in: URL(filePath: path)))
  }

  /// The passphrase in a file, which is created with a random one if it does not exist.
  convenience init(newPassphraseFile path: String) throws {
    if !FileManager.default.fileExists(atPath: path) {
      try Files.create(key: Array((randomBytes(24).hex + "\n").utf8), at: URL(filePath: path))
    }
    let passphrase = try Files.passphrase(in: URL(filePath: path))
    guard !passphrase.isEmpty else {
      throw Failure.refused("\(path) is empty: write a passphrase into it, or name a new file")
    }
    self.init(copying: passphrase)
  }
}
