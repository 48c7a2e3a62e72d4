internal import COpenSSL

// Public keys as other tools read and write them: docs/spec/12-key-files.md, "Public keys".

extension PublicIdentity {
  private static let begin: String = "-----BEGIN PUBLIC KEY-----"
  private static let end: String = "-----END PUBLIC KEY-----"
  private static let nameLine: String = "name: "

  /// The name, then the signing key and the sealing key as PEM blocks.
  public var pem: String {
    let blocks = [("signing", signing), ("sealing", sealing)].map { use, key in
      let der = Self.prefix(of: key.suite, key.use) + key.encoded
      let lines = stride(from: 0, to: der.count, by: 48).map { start in
        let part = Array(der[start...].prefix(48))
        var text = [UInt8](repeating: 0, count: 65)
        let count = EVP_EncodeBlock(&text, part, Int32(part.count))
        return String(decoding: text.prefix(Int(count)), as: UTF8.self) + "\n"
      }
      return "\(use) key:\n\(Self.begin)\n\(lines.joined())\(Self.end)\n"
    }
    return "\(Self.nameLine)\(name)\n" + blocks.joined()
  }

  /// Reads public keys: what `pem` writes, or the public part of a key file.
  public init(text: String) throws(CryptographyFault) {
    guard text.contains("-----BEGIN ") else {
      self = try KeyFile.readPublic(text)
      return
    }
    let lines = text.split(whereSeparator: \.isNewline)
    guard let line = lines.first(where: { $0.hasPrefix(Self.nameLine) }) else {
      throw .malformedKeyFile(reason: "the line 'name' is missing: use 'yilian key import'")
    }
    let keys = try Self.keys(in: text)
    guard keys.count == 2 else {
      throw .malformedKeyFile(reason: "it must hold a signing key, then a sealing key")
    }
    try self.init(
      name: String(line.dropFirst(Self.nameLine.count)),
      signing: Self.key(keys[0], .signing), sealing: Self.key(keys[1], .sealing))
  }

  /// Joins two PEM files with one public key each, as `openssl pkey -pubout` writes them.
  public init(name: String, signingPEM: String, sealingPEM: String) throws(CryptographyFault) {
    func only(_ text: String, _ use: KeyUse) throws(CryptographyFault) -> PublicKey {
      let keys = try Self.keys(in: text)
      guard keys.count == 1 else {
        throw .malformedKeyFile(reason: "each file must hold one block 'PUBLIC KEY'")
      }
      return try Self.key(keys[0], use)
    }
    try self.init(
      name: name, signing: only(signingPEM, .signing), sealing: only(sealingPEM, .sealing))
    guard signing.encoded != sealing.encoded else {
      throw .malformedKeyFile(reason: "one key must not both sign and seal: make a second one")
    }
  }

  private static func keys(in text: String) throws(CryptographyFault) -> [[UInt8]] {
    guard !text.contains("PRIVATE KEY-----") else {
      throw .malformedKeyFile(
        reason: "it holds a private key: send only what 'openssl pkey -pubout' prints")
    }
    return text.split(separator: begin, omittingEmptySubsequences: false).dropFirst().map { block in
      let digits = Array(block.utf8.prefix { $0 != UInt8(ascii: "-") }.filter { $0 > 0x20 })
      var der = [UInt8](repeating: 0, count: digits.count)
      // Its count includes a zero for each `=`.
      let count = Int(EVP_DecodeBlock(&der, digits, Int32(clamping: digits.count)))
      return Array(der.prefix(max(0, count - digits.count { $0 == UInt8(ascii: "=") })))
    }
  }

  private static func key(_ der: [UInt8], _ use: KeyUse) throws(CryptographyFault) -> PublicKey {
    guard let id = SuiteID.allCases.first(where: { der.starts(with: prefix(of: $0, use)) }) else {
      throw .malformedKeyFile(
        reason: "use uncompressed keys of SM2 or P-256, or Ed25519 to sign and X25519 to seal")
    }
    return try id.suite.publicKey(Array(der.dropFirst(prefix(of: id, use).count)), use: use)
  }

  /// A SubjectPublicKeyInfo up to the key's own bytes (RFC 5480, RFC 8410).
  private static func prefix(of suite: SuiteID, _ use: KeyUse) -> [UInt8] {
    let digits =
      switch (suite, use) {
      case (.sm, _): "3059301306072a8648ce3d020106082a811ccf5501822d034200"
      case (.nist, _): "3059301306072a8648ce3d020106082a8648ce3d030107034200"
      case (.intl, .signing): "302a300506032b6570032100"
      case (.intl, .sealing): "302a300506032b656e032100"
      }
    return [UInt8](hex: digits) ?? []
  }
}
