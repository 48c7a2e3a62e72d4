public import Cryptography

/// What makes a submission unique: a member uses an idempotency key for one transaction, for ever.
///
/// The index has a leaf for each that was executed, beside those of the assets. So a node that
/// joins by a snapshot knows what has no effect a second time.
///
/// - Source: docs/spec/02-transactions.md, rule T5, and 04-state.md, rule S6.
public struct Submission: Hashable, Sendable {
  public let member: String
  public let idempotencyKey: [UInt8]
  /// The place in the index: `H(0x14 ‖ length of member 1 ‖ member ‖ idempotency key)`, in the half
  /// of what not everybody may ask for.
  public let indexKey: Digest

  public init(member: String, idempotencyKey: [UInt8], suite: any CryptoSuite) {
    self.member = member
    self.idempotencyKey = idempotencyKey
    var name = [UInt8](capacity: 1 + member.utf8.count + idempotencyKey.count)
    name.append(UInt8(truncatingIfNeeded: member.utf8.count))
    name += member.utf8
    name += idempotencyKey
    indexKey = suite.hash(.submissionKey, name).beginning(withBit: true)
  }

  /// What the leaf there commits to: `H(0x15 ‖ transaction id)`.
  public static func leafDigest(of transaction: Digest, _ suite: any CryptoSuite) -> Digest {
    suite.hash(.submission, transaction.bytes)
  }
}
