public import Cryptography
internal import Documents
package import LedgerModel

/// Tags by which members who hold the chain's index key find persons and check documents, and which
/// tell nobody else anything (D12).
///
/// - Source: docs/spec/10-sealing.md, rules C7, C8 and C10.
public struct BlindIndex: Sendable {
  /// Which of the chain's index keys this is: 0 for the first. Tags begin with it.
  public let generation: UInt8
  private let key: SecretBytes
  let suite: any CryptoSuite

  /// - Parameter key: 32 bytes, the same for all members of a chain.
  public init(key: SecretBytes, generation: UInt8 = 0, suite: any CryptoSuite) {
    self.key = key
    self.generation = generation
    self.suite = suite
  }

  /// The tag of a person: generation ‖ HMAC(key, domain ‖ 1 ‖ identity number).
  /// - Parameter identifier: In any spelling: a person has one tag, whoever typed the number.
  public func person(_ identifier: String) -> Digest {
    let normalised = Self.normalised(identifier)
    return tag(.blindPerson, [1] + Array((Self.lengthened(normalised) ?? normalised).utf8))
  }

  /// The tag of a unit: HMAC(key, domain ‖ 2 ‖ its code), in any spelling.
  public func unit(_ code: String) -> Digest {
    tag(.blindPerson, [2] + Array(Self.normalised(code).utf8))
  }

  /// The tag of a phone number: HMAC(key, domain ‖ 4 ‖ number), in any spelling.
  public func phone(_ number: String) -> Digest {
    tag(.blindPerson, [4] + Array(Self.normalised(number).utf8))
  }

  /// The tag of an insured person's code (参保人编码): HMAC(key, domain ‖ 5 ‖ code), in any spelling.
  public func insuredPerson(_ code: String) -> Digest {
    tag(.blindPerson, [5] + Array(Self.normalised(code).utf8))
  }

  /// The tag of the name in an account: HMAC(key, domain ‖ 7 ‖ account ‖ the name's letters). With
  /// it a member who cannot open the account compares a name.
  package func name(_ name: String, ofAccount account: String) -> Digest {
    tag(.blindPerson, [7] + Array(account.utf8) + Array(name.lowercased().filter(\.isLetter).utf8))
  }

  /// The blinding of a claim's commitment to its payee. Two members who enter the same name and
  /// account get the same commitment: HMAC(key, domain ‖ 6 ‖ claim), its last 16 bytes.
  package func payeeBlinding(ofClaim claim: String) -> [UInt8] {
    Array(tag(.blindPerson, [6] + Array(claim.utf8)).bytes.suffix(16))
  }

  /// A commitment to fields of a standing payee: HMAC(key, domain ‖ 8 ‖ each field ‖ 0), its last
  /// 16 bytes.
  package func standingPayee(_ fields: [String]) -> [UInt8] {
    Array(tag(.blindPerson, [8] + fields.flatMap { Array($0.utf8) + [0] }).bytes.suffix(16))
  }

  /// The blinding of a list of documents: HMAC(key, domain ‖ 9 ‖ name ‖ 0 ‖ list), after the
  /// generation. It is `nil` for other contents, whose blindings only their sealer can compute.
  func blinding(of content: PlainContent, in record: AssetID) -> [UInt8]? {
    guard content.schema == DocumentList.schema else { return nil }
    return tag(.blindPerson, [9] + Array(record.description.utf8) + [0] + content.bytes).bytes
  }

  /// The commitment to a list of documents that was sealed with this key.
  package func commitment(to content: PlainContent, in record: AssetID) -> [UInt8]? {
    blinding(of: content, in: record).map {
      SealedContent.commitment(content.bytes, schema: content.schema, blinding: $0, suite: suite)
        .bytes
    }
  }

  /// I37. The tag of a paper invoice's typed file. No printed elements begin with this byte.
  package func paper(_ file: [UInt8]) -> Digest { tag(.blindElements, [1] + file) }

  /// C7. An identity number of the first generation as the second writes it: with the century and a
  /// check digit.
  /// - Returns: `nil` unless it has 15 digits with a day of birth.
  static func lengthened(_ identifier: String) -> String? {
    let digits = identifier.utf8.map { Int($0) - 0x30 }
    guard digits.count == 15, digits.allSatisfy({ 0...9 ~= $0 }) else { return nil }
    let numbers = stride(from: 6, to: 12, by: 2).map { digits[$0] * 10 + digits[$0 + 1] }
    guard CalendarDate(year: 1_900 + numbers[0], month: numbers[1], day: numbers[2]) != nil else {
      return nil
    }
    let long = digits[..<6] + [1, 9] + digits[6...]
    return long.map(String.init).joined() + IdentityNumber.checkDigit(of: Array(long))
  }

  /// Whether a text has the form of an identity number, but not its check digit.
  package static func hasWrongCheckDigit(_ identifier: String) -> Bool {
    let text = normalised(identifier)
    let digits = text.utf8.dropLast().map { Int($0) - 0x30 }
    guard digits.count == 17, digits.allSatisfy({ 0...9 ~= $0 }),
      18...20 ~= digits[6] * 10 + digits[7]
    else { return false }
    return !text.hasSuffix(IdentityNumber.checkDigit(of: digits))
  }

  /// C7. The identifier without blanks and what cannot be seen, in upper case, and with ordinary
  /// letters and digits for the wide ones of East Asian keyboards.
  package static func normalised(_ identifier: String) -> String {
    if identifier.utf8.allSatisfy({ 0x21...0x60 ~= $0 }) { return identifier }
    var normalised = String.UnicodeScalarView()
    for scalar in identifier.unicodeScalars
    where !scalar.isControl && !scalar.properties.isWhitespace {
      let isWide = 0xFF01...0xFF5E ~= scalar.value
      let narrow = isWide ? Unicode.Scalar(scalar.value - 0xFEE0) ?? scalar : scalar
      let isSmall = 0x61...0x7A ~= narrow.value
      normalised.append(isSmall ? Unicode.Scalar(narrow.value - 0x20) ?? narrow : narrow)
    }
    return String(normalised)
  }

  /// C7. The key's generation, and then the first 31 bytes of the code.
  func tag(_ domain: Domain, _ content: [UInt8]) -> Digest {
    let message = [domain.rawValue] + content
    let code = suite.authenticate(message.span, key: key).bytes
    guard let tag = Digest([generation] + code.dropLast()) else {
      preconditionFailure("a tag is as long as a digest")
    }
    return tag
  }
}

// C10. The key is given to members, and replaced.
extension BlindIndex {
  /// A new key.
  public init(newOfGeneration generation: UInt8, suite: any CryptoSuite) {
    self.init(
      key: SecretBytes(randomByteCount: BlindIndexKey.byteCount), generation: generation,
      suite: suite)
  }

  /// The key, wrapped to a member's sealing key.
  public func wrapped(to sealingKey: [UInt8]) throws(CryptographyFault) -> [UInt8] {
    try suite.wrap(key, to: suite.publicKey(sealingKey, use: .sealing))
  }

  /// The key, sealed with the one that replaces it: who has the newest has all.
  public func sealed(
    with newest: BlindIndex, on chainID: Digest
  ) throws(CryptographyFault) -> [UInt8] {
    let nonce = randomBytes(suite.nonceByteCount)
    let bytes = key.copyBytes()
    return try nonce
      + suite.seal(
        bytes.span, key: newest.keyOfFormers, nonce: nonce,
        authenticating: newest.associated(generation, chainID).span)
  }

  /// The index under a former key.
  /// - Parameter sealed: As `sealed` gave it.
  public func former(
    _ sealed: [UInt8], generation: UInt8, on chainID: Digest
  ) throws(CryptographyFault) -> BlindIndex {
    let key = try suite.open(
      Array(sealed.dropFirst(suite.nonceByteCount)).span, key: keyOfFormers,
      nonce: Array(sealed.prefix(suite.nonceByteCount)),
      authenticating: associated(generation, chainID).span)
    return BlindIndex(key: key, generation: generation, suite: suite)
  }

  /// Whether both make the same tags.
  public func isSame(as other: BlindIndex) -> Bool { person("") == other.person("") }

  private var keyOfFormers: SecretBytes {
    let derived = suite.authenticate([Domain.formerIndexKey.rawValue].span, key: key)
    return SecretBytes(copying: Array(derived.bytes.prefix(suite.symmetricKeyByteCount)))
  }

  private func associated(_ former: UInt8, _ chainID: Digest) -> [UInt8] {
    [Domain.formerIndexKey.rawValue] + chainID.bytes + [generation, former]
  }
}
