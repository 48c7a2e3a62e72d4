internal import Cryptography
internal import Foundation
internal import NetworkLayout
internal import Wire
internal import Workflows

/// Makes key pairs and writes their encrypted files.
struct KeyMaker {
  let suiteID: SuiteID
  let passphrase: SecretBytes
  var strength: PassphraseStrength = .interactive

  func node(
    _ configuration: NodeConfiguration, home: URL
  ) throws -> WireValidatorRecord {
    let signing = try pair(configuration.name, to: home.appending(path: configuration.key))
      .signing.publicKey
    var record = WireValidatorRecord()
    record.name = configuration.name
    record.signingKey = signing.encoded.data
    return record
  }

  func member(
    _ member: Participants.Member, indexKey: SecretBytes, file: URL
  ) throws -> WireMemberRecord {
    let (signing, sealing) = try pair(member.id, to: file)
    var record = member.record(
      signing: signing.publicKey.encoded, sealing: sealing.publicKey.encoded)
    if member.indexKey {
      record.wrappedIndexKey = try suiteID.suite.wrap(indexKey, to: sealing.publicKey).data
    }
    return record
  }

  /// Makes two key pairs and their file.
  func pair(
    _ name: String, to file: URL
  ) throws -> (signing: PrivateKey, sealing: PrivateKey) {
    let suite = suiteID.suite
    let signing = try suite.generateSigningKey()
    let sealing = try suite.generateSealingKey()
    let text = try KeyFile.encode(
      name: name, suite: suiteID, signing: signing, sealing: sealing, passphrase: passphrase,
      strength: strength)
    try Files.create(key: Array(text.utf8), at: file)
    return (signing, sealing)
  }
}

extension KeyMaker {
  /// Makes keys under a new passphrase, which is kept in a file.
  init(_ suiteID: SuiteID, newPassphraseIn file: URL) throws {
    let passphrase = randomBytes(24).hex
    try Files.write(Array((passphrase + "\n").utf8), to: file, isSecret: true)
    self.init(
      suiteID: suiteID, passphrase: SecretBytes(copying: Array(passphrase.utf8)),
      strength: .unguessable)
  }
}
