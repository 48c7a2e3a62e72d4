public import BuiltinContracts
public import Cryptography
public import LedgerModel
internal import Wire

/// Why sealed content cannot be read or trusted.
public enum SealingFault: Error, Hashable, Sendable {
  /// The asset has no key wrapped to this member.
  case noKey(member: String)
  /// The wrapped key does not open with the member's key, or opens to another content's key.
  case wrongKey(member: String, grantor: String)
  /// The ciphertext is not the one that the ledger names.
  case otherContent(expected: Digest)
  /// The content opens but is not what was committed to.
  case otherCommitment
  case cryptography(CryptographyFault)
}

extension SealingFault: CustomStringConvertible {
  public var description: String {
    switch self {
    case .noKey(let member): "no key of this content is wrapped to \(member): ask the owner"
    case .wrongKey(let member, let grantor):
      "the key that \(grantor) wrapped for \(member) does not open the content: "
        + "name a former key with --former-key, or ask \(grantor) to revoke and authorise again"
    case .otherContent(let digest): "the node sent something else than content \(digest)"
    case .otherCommitment: "the content does not match its commitment on the ledger"
    case .cryptography(let fault): "\(fault)"
    }
  }
}

/// Content encrypted under a key of its own, with the commitment that stays the same wherever the
/// content is encrypted again (D13).
///
///     attachment  nonce ‖ AEAD(data key, r 32 ‖ plaintext)
///     commitment  HMAC(r, domain ‖ schema 4 ‖ plaintext)
///
/// `r` follows from the sealer's key and the content, so that the sealer's contents can be told
/// equal without being opened; nobody else can compute it.
/// - Source: docs/spec/10-sealing.md, rules C1 to C4.
public struct SealedContent: Sendable {
  /// Schema 1: the original file of an e-invoice.
  public static let invoiceFile: UInt32 = 1
  /// Schema 2: a further file of an e-invoice, such as its print.
  public static let furtherFile: UInt32 = 2
  /// Schema 4: what the main file says, in the standard form of its kind.
  package static let standardForm: UInt32 = 4
  /// Most bytes of content that fit in an attachment.
  public static let bytesMax = Limits.attachmentBytes - 256

  public let attachment: [UInt8]
  public let attachmentDigest: Digest
  public let commitment: Digest
  public let schema: UInt32
  /// Wrapped to whoever may read.
  public let dataKey: SecretBytes

  /// Seals `plaintext` as content of `asset`.
  /// - Parameter blinding: `r`, if that does not follow from the sealer's key.
  public init(
    sealing plaintext: [UInt8], schema: UInt32, of asset: AssetID, chainID: Digest,
    by sealer: Identity, suite: any CryptoSuite, blinding: [UInt8]? = nil
  ) throws(CryptographyFault) {
    self = try Self.sealing(
      [(plaintext, asset)], schema: schema, chainID: chainID, by: sealer, suite: suite,
      blindings: blinding.map { [$0] })[0]
  }

  private init(
    _ attachment: [UInt8], _ digest: Digest, _ commitment: Digest, _ schema: UInt32,
    _ key: SecretBytes
  ) {
    (self.attachment, attachmentDigest, self.commitment) = (attachment, digest, commitment)
    (self.schema, dataKey) = (schema, key)
  }

  /// Seals several files, each under its own key. Their three hashes each share the suite's lanes.
  static func sealing(
    _ files: [(plaintext: [UInt8], asset: AssetID)], schema: UInt32, chainID: Digest,
    by sealer: Identity, suite: any CryptoSuite, blindings given: [[UInt8]]? = nil
  ) throws(CryptographyFault) -> [SealedContent] {
    let blindings =
      given
      ?? suite.authenticate(
        each: files.map { blinded($0.plaintext, asset: $0.asset) },
        keys: Array(repeating: sealer.sealing.secret, count: files.count)
      ).map(\.bytes)
    let commitments = suite.authenticate(
      each: files.map { committed($0.plaintext, schema: schema) },
      keys: blindings.map { SecretBytes(copying: $0, in: .ordinary) })
    let keys = files.map { _ in
      SecretBytes(randomByteCount: suite.symmetricKeyByteCount, in: .ordinary)
    }
    let attachments = try files.indices.map { (index) throws(CryptographyFault) -> [UInt8] in
      let nonce = randomBytes(suite.nonceByteCount)
      let bound = associated(files[index].asset, chainID: chainID, commitment: commitments[index])
      let content = blindings[index] + files[index].plaintext
      return try nonce
        + suite.seal(content.span, key: keys[index], nonce: nonce, authenticating: bound.span)
    }
    let digests = suite.hashes(domain: Domain.attachment.rawValue, of: attachments)
    return files.indices.map {
      Self(attachments[$0], digests[$0], commitments[$0], schema, keys[$0])
    }
  }

  /// The message that a call carries, with the data key wrapped to the owner.
  public func wire(owner: Member, suite: any CryptoSuite) throws(CryptographyFault)
    -> RecordContent
  {
    wire(ownerKey: try Self.wrap(dataKey, to: owner, suite: suite))
  }

  func wire(ownerKey: RecordWrappedKey) -> RecordContent {
    var sealed = RecordContent()
    sealed.attachment = attachmentDigest.bytes.data
    sealed.commitment = commitment.bytes.data
    sealed.schema = schema
    sealed.ownerKey = ownerKey
    return sealed
  }

  /// Wraps a data key to a member.
  public static func wrap(
    _ key: SecretBytes, to member: Member, suite: any CryptoSuite
  ) throws(CryptographyFault) -> RecordWrappedKey {
    try wrap(each: [key], to: member, suite: suite)[0]
  }

  static func wrap(
    each keys: [SecretBytes], to member: Member, suite: any CryptoSuite
  ) throws(CryptographyFault) -> [RecordWrappedKey] {
    var wrapped = RecordWrappedKey()
    wrapped.recipient = member.id
    wrapped.keyID = Member.keyID(of: member.sealingKey, suite: suite).data
    return try suite.wrap(each: keys, to: suite.publicKey(member.sealingKey, use: .sealing)).map {
      wrapped.wrapped = $0.data
      return wrapped
    }
  }

  /// Opens the data key that was wrapped to `reader`.
  public static func dataKey(
    _ wrapped: RecordWrappedKey, of reader: Identity, grantor: String, suite: any CryptoSuite
  ) throws(SealingFault) -> SecretBytes {
    do {
      return try suite.unwrap(
        wrapped.wrapped.octets, with: reader.sealing(named: wrapped.keyID.octets, suite: suite))
    } catch {
      if error.isOfDevice { throw .cryptography(error) }
      throw .wrongKey(member: reader.member, grantor: grantor)
    }
  }

  /// Opens content and checks it against what the ledger commits to.
  /// - Returns: Also `r`, with which others can repeat that check.
  public static func open(
    _ ciphertext: [UInt8], _ sealed: RecordContent, of asset: AssetID, chainID: Digest,
    key: SecretBytes, reader: String, grantor: String, suite: any CryptoSuite
  ) throws(SealingFault) -> (plaintext: [UInt8], blinding: [UInt8]) {
    let digest = suite.hash(.attachment, ciphertext)
    guard digest.bytes == sealed.attachment.octets else {
      throw .otherContent(expected: Digest(sealed.attachment.octets) ?? .zero)
    }
    guard let commitment = Digest(sealed.commitment.octets),
      ciphertext.count > suite.nonceByteCount
    else { throw .otherCommitment }
    let nonce = Array(ciphertext.prefix(suite.nonceByteCount))
    let body = Array(ciphertext.dropFirst(suite.nonceByteCount))
    let associated = associated(asset, chainID: chainID, commitment: commitment)
    let content: [UInt8]
    do {
      content = try suite.open(
        body.span, key: key, nonce: nonce, authenticating: associated.span
      ).copyBytes()
    } catch .notAuthentic, .wrongLength {
      throw .wrongKey(member: reader, grantor: grantor)
    } catch {
      throw .cryptography(error)
    }
    let (blinding, plaintext) = (
      Array(content.prefix(Digest.byteCount)), Array(content.dropFirst(Digest.byteCount))
    )
    guard
      Self.commitment(plaintext, schema: sealed.schema, blinding: blinding, suite: suite)
        == commitment
    else { throw .otherCommitment }
    return (plaintext, blinding)
  }

  /// The blinding with which anybody can check that a file is one of a record's contents.
  /// - Returns: `nil` unless `sealer` sealed these very bytes.
  public static func blinding(
    of plaintext: [UInt8], among contents: [RecordContent], of asset: AssetID, by sealer: Identity,
    suite: any CryptoSuite
  ) -> [UInt8]? {
    let message = blinded(plaintext, asset: asset)
    let blindings = sealer.sealingKeys.map {
      suite.authenticate(message.span, key: $0.secret).bytes
    }
    return blindings.first { blinding in
      contents.contains {
        commitment(plaintext, schema: $0.schema, blinding: blinding, suite: suite).bytes
          == $0.commitment.octets
      }
    }
  }

  /// The message whose HMAC is `r`.
  private static func blinded(_ plaintext: [UInt8], asset: AssetID) -> [UInt8] {
    let name = asset.description.utf8
    var message = begin(0, capacity: 4 + name.count + plaintext.count)
    message.append(bigEndian: UInt32(name.count))
    message += name
    message += plaintext
    return message
  }

  /// The message whose HMAC is the commitment.
  private static func committed(_ plaintext: [UInt8], schema: UInt32) -> [UInt8] {
    var message = begin(1, capacity: 4 + plaintext.count)
    message.append(bigEndian: schema)
    message += plaintext
    return message
  }

  private static func begin(_ use: UInt8, capacity: Int) -> [UInt8] {
    var message = [UInt8](capacity: 2 + capacity)
    message.append(Domain.sealedContent.rawValue)
    message.append(use)
    return message
  }

  static func commitment(
    _ plaintext: [UInt8], schema: UInt32, blinding: [UInt8], suite: any CryptoSuite
  ) -> Digest {
    let message = committed(plaintext, schema: schema)
    return suite.authenticate(message.span, key: SecretBytes(copying: blinding, in: .ordinary))
  }

  /// Binds a ciphertext to its chain, asset and commitment.
  private static func associated(
    _ asset: AssetID, chainID: Digest, commitment: Digest
  ) -> [UInt8] {
    var message = begin(2, capacity: 160)
    message.append(digest: chainID)
    message.append(UInt8(truncatingIfNeeded: asset.namespace.utf8.count))
    message += asset.namespace.utf8
    message.append(bigEndian: UInt32(asset.key.utf8.count))
    message += asset.key.utf8
    message.append(digest: commitment)
    return message
  }
}
