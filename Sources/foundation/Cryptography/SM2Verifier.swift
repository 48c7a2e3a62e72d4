internal import SM2Curve
internal import Synchronization

/// Checks SM2 signatures, and keeps the tables of recent signers.
// A class because threads share the tables.
final class SM2Verifier: Sendable {
  /// The one verifier of all suites, which are made wherever a chain's suite is named. Its state
  /// changes how long an answer takes, never the answer.
  static let shared = SM2Verifier()
  /// Most signers whose tables are kept: 32 MiB.
  static let signerCountMax = 4_096

  /// Most signers who have a large table besides: 8 MiB.
  static let busyCountMax = 32
  /// Signatures of one key for which a large table is made. However signers displace each other,
  /// making tables then costs a twentieth of their checks at most.
  static let busyChecks = 2_048

  /// Everything that depends on a public key alone.
  private final class Signer: Sendable {
    let checks = Atomic(0)
    let table: CombTable
    let identityDigest: [UInt8]

    init(_ key: PublicKey) {
      identityDigest = SM2Verifier.identityDigest(of: key)
      table = CombTable(validatedKey: key.encoded)
    }
  }

  /// The numbers a and b of the curve, then x and y of its generator.
  private static let curveParameters: [UInt8] = [
    0xffff_fffe_ffff_ffff, 0xffff_ffff_ffff_ffff, 0xffff_ffff_0000_0000, 0xffff_ffff_ffff_fffc,
    0x28e9_fa9e_9d9f_5e34, 0x4d5a_9e4b_cf65_09a7, 0xf397_89f5_15ab_8f92, 0xddbc_bd41_4d94_0e93,
    0x32c4_ae2c_1f19_8119, 0x5f99_0446_6a39_c994, 0x8fe3_0bbf_f266_0be1, 0x715a_4589_334c_74c7,
    0xbc37_36a2_f4f6_779c, 0x59bd_cee3_6b69_2153, 0xd0a9_877c_c62a_4740, 0x02df_32e5_2139_f0a0,
  ].flatMap { (word: UInt64) in withUnsafeBytes(of: word.bigEndian, Array.init) }

  private let adopted = Mutex<SM2Verification?>(nil)
  /// Signers by their encoded key, so that a key that is parsed again finds its table.
  private let signers: BoundedCache<Signer>

  private let busy = BoundedCache<CombTable>(capacity: busyCountMax)

  init(signerCountMax: Int = signerCountMax) { signers = BoundedCache(capacity: signerCountMax) }

  /// The number of tables kept.
  var signerCount: Int { signers.count }
  /// The number of large ones.
  var busyCount: Int { busy.count }

  /// The verification for callers that choose none.
  var verification: SM2Verification { adopted.withLock { $0 } ?? .tables }

  /// Z of GB/T 32918.2, section 5.5, which is hashed before each message.
  static func identityDigest(of key: PublicKey) -> [UInt8] {
    let identity = EllipticCurve.sm2.signerIdentity
    let bitCount = [0, UInt8(8 * identity.count)]
    let described = bitCount + identity + curveParameters + key.encoded.dropFirst()
    return HashFunction.sm3.hash(described.span).bytes
  }

  /// Sets the verification for callers that choose none, and makes what it needs.
  func adopt(_ verification: SM2Verification) {
    if verification == .tables { withExtendedLifetime(CombTable.largeGenerator) {} }
    adopted.withLock { $0 = verification }
  }

  /// Whether `signature` is `key`'s over `message`.
  func isValid(
    _ signature: Signature, of message: Span<UInt8>, by key: PublicKey,
    using chosen: SM2Verification?
  ) -> Bool {
    // A key has this form only after OpenSSL found it on the curve.
    guard let parsed = try? key.elliptic(.sm, .signing) else { return false }
    let adopted = adopted.withLock { $0 }
    switch chosen ?? adopted ?? .tables {
    case .openSSL:
      return parsed.isValid(signature, of: message)
    case .tables:
      let (table, signature, digest) = check(signature, of: message, by: key, adopted)
      return table.isValid(signature, ofDigest: digest, generator: Self.generator(adopted))
    }
  }

  /// Whether the lanes accept each claim; `nil` without lanes. Any other may still be valid.
  func acceptInLanes(_ claims: [SignatureClaim]) -> [Bool]? {
    guard SignatureLanes.isAvailable,
      claims.allSatisfy({ (try? $0.key.elliptic(.sm, .signing)) != nil })
    else { return nil }
    let adopted = adopted.withLock { $0 }
    let checks = claims.map { check($0.signature, of: $0.message.bytes.span, by: $0.key, adopted) }
    return SignatureLanes.accept(checks, generator: Self.generator(adopted))
  }

  private func check(
    _ signature: Signature, of message: Span<UInt8>, by key: PublicKey, _ adopted: SM2Verification?
  ) -> SignatureLanes.Check {
    let signer = signers.value(for: key.encoded) { Signer(key) }
    let digest = HashFunction.sm3.hash(prefix: signer.identityDigest, message)
    let table = adopted == .tables ? table(of: signer, key) : signer.table
    return (table, signature.bytes, digest.bytes)
  }

  private static func generator(_ adopted: SM2Verification?) -> CombTable {
    adopted == .tables ? .largeGenerator : .smallGenerator
  }

  /// A few gateways and the validators sign most of what a node checks.
  private func table(of signer: Signer, _ key: PublicKey) -> CombTable {
    let checks = signer.checks.wrappingAdd(1, ordering: .relaxed).newValue
    guard checks.isMultiple(of: Self.busyChecks) else { return busy[key.encoded] ?? signer.table }
    return busy.value(for: key.encoded) { CombTable(validatedKey: key.encoded, .large) }
  }
}
